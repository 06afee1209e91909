import {
	type Checker,
	defineChecker,
	type History,
	type Judgement,
	type Operation,
} from '../../../harness/model/index.ts';
import { countOf } from '../../../harness/model/support/words.ts';
import { refuseOptions } from '../../shared/refuse-options.ts';
import { isOtherPair, isOtherTransaction, isSameValue } from './contradictions.ts';
import { kindOf } from './kinds.ts';
import { SeenValues } from './seen-values.ts';

/** A position in `eventTypes`. */
const OK = 1;

/**
 * The checker `client-answers`: a client must return the value that it was asked to write. Otherwise it performed a different
 * operation or mixed up its responses, so the history does not show what the system was asked. The verdict is then `unknown`: a
 * client bug must not be blamed on the system.
 *
 * "5" for 5 is not a contradiction, and neither is a version, a count or an id.
 */
export const clientAnswers: Checker = defineChecker({
	name: 'client-answers',
	description: 'a client returns the value that it was asked to write; otherwise the verdict is unknown',
	prepare(options) {
		refuseOptions('client-answers', options);
		return ({ history }) => judge(history);
	},
});

function judge(history: History): Judgement {
	const suspects = findSuspects(history);
	const wrong = suspects.length === 0 ? [] : contradictions(history, suspects);
	const [first] = wrong;
	if (first === undefined) return { valid: true, anomalies: [] };
	const { process, f, key, input, output, invoked } = first;
	const asked = `\`${f}${key === undefined ? '' : ` ${JSON.stringify(key)}`} ${JSON.stringify(input)}\``;
	const others = wrong.length === 1 ? '' : `, and ${countOf(wrong.length - 1, 'similar answer')}`;
	const reason =
		`the client returned \`${JSON.stringify(output)}\` for ${asked} (process ${process}, index ${invoked}${others}). ` +
		'So the history does not show what the system was asked. Send the requested value, and return it, null or nothing else';
	return { valid: 'unknown', anomalies: [], reason };
}

/** The changes that succeeded with a different value than the requested one. Most histories have none. */
function findSuspects(history: History): readonly Operation[] {
	const { columns, length } = history;
	const isChange = columns.functions.map((f) => kindOf(f) !== undefined);
	const suspects: Operation[] = [];
	for (let index = 0; index < length; index++) {
		if (columns.types[index] !== OK || !isChange[columns.functionIds[index]!]) continue;
		const invoked = columns.partners[index]!;
		const asked = columns.ordinal(invoked);
		const answered = columns.ordinal(index);
		if (asked === 0 || answered === 0 || (asked > 0 && asked === answered)) continue;
		if (!isSameValue(columns.value(invoked), columns.value(index))) suspects.push(history.operation(invoked));
	}
	return suspects;
}

function contradictions(history: History, suspects: readonly Operation[]): readonly Operation[] {
	const seen = new SeenValues(history.operations());
	return suspects.filter((operation) => {
		const { f, input, output } = operation;
		switch (kindOf(f)) {
			case 'pair':
				return isOtherPair(input, output);
			case 'transaction':
				return isOtherTransaction(input, output);
			case 'holder':
				return seen.isOfOther(operation);
			default:
				return seen.isStoredInstead(operation);
		}
	});
}
