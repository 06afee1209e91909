import { legible } from '../../text/format-value.ts';
import type { CoverageData, CoverageRow } from './api-data.ts';

const textMax = 400;

/** Reads the remark of the checker `api-objects` as a table. Returns `null` for any other remark. */
export function coverageIn(remark: string | undefined): CoverageData | null {
	const [head = '', ...lines] = remark?.split('\n') ?? [];
	if (!/^Tested \d+ of \d+ operations of the API.*:$/.test(head)) return null;
	const rows = lines
		.flatMap((line) => rowsOf(line.trim()))
		.map(({ subject, result, details }) => ({
			subject: legible(subject, textMax),
			result,
			details: legible(details, textMax),
		}));
	return { title: legible(head.slice(0, -1), textMax), rows };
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
