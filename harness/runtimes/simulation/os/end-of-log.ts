import { logExcerpt } from '../../../model/support/log-excerpt.ts';
import { adviceOnUsers } from './users.ts';

const linesMax = 20;

/** The last lines of a server's log, for an error message. */
export function endOfLog(lines: readonly string[]): string {
	return lines.length === 0
		? 'Its log is empty'
		: `The end of its log:\n${logExcerpt(lines, linesMax).join('\n')}${adviceOnUsers(lines)}`;
}
