/** Finds the errors in the logs of a failed run that ordinary operation does not have. */
import { errorPattern, type NodeId, truncate } from '../../model/index.ts';
import { timeOfLine, withoutTime } from '../../model/support/log-excerpt.ts';
import { countOf, formatSeconds } from '../../model/support/words.ts';
import type { Cluster } from '../../runtimes/cluster.ts';

/** The lines of each node. The simulation puts the time before each line. */
export type Logs = ReadonlyMap<NodeId, readonly string[]>;

/** The occurrences of one error. Times are in nanoseconds, and undefined if the log has none. */
export interface LoggedError {
	readonly pattern: string;
	readonly node: NodeId;
	readonly text: string;
	readonly firstAt: number | undefined;
	readonly lastAt: number | undefined;
	readonly count: number;
}

/** A log level, the name of an exception, or its `repr` in Python. */
const isError =
	/\b(?:ERROR|FATAL|PANIC|CRITICAL|SEVERE)\b|(?:^|[[:="])(?:[Ee]rror|[Ff]atal|panic)\b|\w(?:Error|Exception)\b|\b[A-Z][a-z]+(?:[A-Z][a-z]+)+\(['"]|panicked at/;
/** A frame of a stack trace, the source line below it, or a line that the runtime has added. */
const isNoMessage = /^\s|^\(.*\)$|^\S+ faultline: /;
const lengthMax = 300;

/** All lines that the runtime still has. */
export function logsOf(cluster: Cluster): Logs {
	return new Map(cluster.nodes.map((node) => [node, cluster.logTail(node, Number.POSITIVE_INFINITY)]));
}

/** The errors of all logs, in the order of their first occurrences. */
export function errorsIn(logs: Logs): readonly LoggedError[] {
	const errors = new Map<string, LoggedError>();
	for (const [node, lines] of logs) {
		for (const line of lines) {
			const text = withoutTime(line);
			if (!isError.test(text) || isNoMessage.test(text)) continue;
			const time = timeOfLine(line);
			const pattern = errorPattern(truncate(text, lengthMax));
			const first = errors.get(pattern) ?? { pattern, node, text, firstAt: time, lastAt: time, count: 0 };
			errors.set(pattern, { ...first, lastAt: time && Math.max(time, first.lastAt ?? time), count: first.count + 1 });
		}
	}
	return [...errors.values()].sort((a, b) => (a.firstAt ?? 0) - (b.firstAt ?? 0));
}

/**
 * Describes the first of the errors, and the most frequent one if that is another.
 *
 * @param since when the failure began, in nanoseconds. Errors that had ended by then count only if there are no others
 */
export function describeLoggedErrors(errors: readonly LoggedError[], since: number): readonly string[] {
	const current = errors.filter(({ lastAt = since }) => lastAt >= since);
	const [first, ...others] = current.length > 0 ? current : errors;
	if (first === undefined) return [];
	const most = others.reduce((a, b) => (b.count > a.count ? b : a), first);
	return [first, ...(most === first ? [] : [most])].map(describe);
}

function describe({ node, text, firstAt, count }: LoggedError): string {
	const when = firstAt === undefined ? '' : `, first at ${formatSeconds(firstAt)}`;
	return `${node} logged ${countOf(count, 'time')}${when}: ${truncate(text, lengthMax)}`;
}
