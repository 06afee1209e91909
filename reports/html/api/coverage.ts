import { legible } from '../../text/format-value.ts';
import type { CoverageData, CoverageRow } from './api-data.ts';

const textMax = 400;

/** Reads the remark of the checker `api-objects` as a table. Returns `null` for any other remark. */
export function coverageIn(remark: string | undefined): CoverageData | null {
	const [head = '', ...lines] = remark?.split('\n') ?? [];
	const [, total] = /^Tested \d+ of (\d+) operations of the API.*:$/.exec(head) ?? [];
	if (total === undefined) return null;
	const named = lines.flatMap((line) => rowsOf(line.trim()));
	const rows = withOthers(named, Number(total)).map(({ subject, result, details }) => ({
		subject: legible(subject, textMax),
		result,
		details: legible(details, textMax),
	}));
	return { title: legible(head.slice(0, -1), textMax), rows };
}

/** Adds a row for the operations that no line names, unless a line explains the rest. */
function withOthers(rows: readonly CoverageRow[], total: number): readonly CoverageRow[] {
	const isComplete = rows.some(({ subject }) => subject === 'the rest');
	if (isComplete || rows.filter(({ subject }) => /^[A-Z]+ \//.test(subject)).length >= total) return rows;
	const details = 'no rule was learned for them, or none of their requests succeeded';
	return [...rows, { subject: 'the rest', result: 'not tested', details }];
}

function rowsOf(line: string): readonly CoverageRow[] {
	if (/^[A-Z]+ \//.test(line))
		return line.split(/, (?=[A-Z]+ \/)/).map((operation) => {
			const [, subject = operation, details = ''] = /^(\S+ \S+) \((.*)\)$/.exec(operation) ?? [];
			return { subject, result: 'tested', details };
		});
	const [, subject = line, details = ''] = /^(?:Skipped|Ignored) (.*?)(?:: | (?=because )|$)(.*)/.exec(line) ?? [];
	return [{ subject, result: 'not tested', details }];
}
