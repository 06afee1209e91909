import { errorPattern, type History } from '../../../model/index.ts';
import { countOf } from '../../../model/support/words.ts';

/** The maximum number of errors in a reason. */
const errorsMax = 3;

/**
 * The most frequent errors of some operations, with their numbers: `status 500 (90 of 93 operations), timeout (3)`.
 * Errors that differ only in ids and numbered names count as one: `there is no job j…`.
 *
 * @param invoked the indices of their invocations
 */
export function frequentErrors(history: History, invoked: readonly number[]): string {
	const groups = new Map<string, { text: string; count: number }>();
	for (const index of invoked) {
		const error = errorOf(history, index) ?? 'no reason recorded';
		const pattern = errorPattern(error, { keepsCodes: true });
		const group = groups.get(pattern);
		if (group === undefined) groups.set(pattern, { text: error, count: 1 });
		else {
			group.count++;
			if (group.text !== error) group.text = pattern;
		}
	}
	const [most, ...others] = [...groups.values()].sort((a, b) => b.count - a.count).slice(0, errorsMax);
	if (most === undefined) return 'no operation failed';
	const first = `${describe(most.text)} (${most.count} of ${countOf(invoked.length, 'operation')})`;
	return [first, ...others.map(({ text, count }) => `${describe(text)} (${count})`)].join(', ');
}

/** The error of the operation that was invoked at this index, if its history has one. */
export function errorOf(history: History, invoked: number): string | undefined {
	const completion = history.columns.partners[invoked]!;
	return completion === -1 ? 'no answer before the run ended' : history.event(completion).error;
}

/** One line. An error page is reduced to its title. */
function describe(error: string): string {
	const line = error.replace(/\s+/g, ' ').replace(/<(?:!doctype|html).*?<title>([^<]*)<.*/i, '$1');
	return line.trim();
}
