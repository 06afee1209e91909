/** The name of an exit, and the anomaly that shows it. */

import {
	type Anomaly,
	behaviorName,
	describeStack,
	errorPattern,
	type FaultEvent,
	maskText,
	type NodeId,
	type Program,
} from '../../../model/index.ts';
import { logExcerpt, messageOfTrace } from '../../../model/support/log-excerpt.ts';
import { formatSeconds } from '../../../model/support/words.ts';
import { crashOf, type Exit } from '../../../runtimes/exits.ts';
import { StackResolver } from '../../../runtimes/simulation/linux/stacks/stack-resolver.ts';
import type { ProgramFailure } from '../../drive/program-failure.ts';
import type { RecordedRun } from '../../execute/execute.ts';

const logLinesMax = 20;
const framesMax = 6;

/** Lines that say why a program gives up, the most telling first. */
const errorLines: readonly RegExp[] = [
	/\b(?:panic|fatal|assert)/i,
	/error|exception|fail|cannot|can't|could not|exit/i,
];
const reportsError = /error|fatal|fail|cannot|can't|could not|unable|corrupt|giving up/i;
/** A frame, a cause, or a detail that a database driver adds to its message. */
const continuesTrace = /^[\s(]|^(?:Caused by|DETAIL|HINT|CONTEXT|\[SQL|\[parameters):/;
/** The date, the time and the pid before the text of a line: `2026-01-01 10:00:00.123 UTC [17] `. */
const prefix = /^.{0,40}?\d\d:\d\d:\d\d\S*(?:\s+(?:UTC|\S*\d\S*|\W+)(?=\s))*\s*/;

/** The same in every run, and for every replica: `exit of api with code 2: panic: connection lost`. */
export function nameOfExit(exit: Exit, program: Program): string {
	const crash = crashOf(exit);
	const subject = `${exit.process === 'child' ? 'a child of ' : ''}${roleNameOf(program, exit.node)}`;
	const error = crash === undefined ? errorLineOf(exit) : undefined;
	const head = `exit of ${subject} ${howOf(exit)}`.trim();
	return behaviorName(error === undefined ? head : `${head}: ${errorPattern(error)}`);
}

export function roleNameOf(program: Program, node: NodeId): string {
	if (program.kind === 'compose') return node.replace(/-\d+$/, '');
	const role = program.kind === 'roles' ? program.roles.find(({ nodes }) => nodes.includes(node)) : undefined;
	return role?.name ?? 'a node';
}

function howOf(exit: Exit): string {
	const cause = crashOf(exit) ?? exit.signal;
	if (cause !== undefined) return `by ${cause}`;
	return exit.code === undefined ? '' : `with code ${exit.code}`;
}

/** The last line of a server that has come up may be about any request, unless it reads like an error. */
function errorLineOf({ lastLines, failedStartAfter }: Exit): string | undefined {
	// A secret is no longer recognized after its digits are replaced.
	const lines = lastLines.filter((line) => line.trim() !== '').map((line) => maskText(line));
	const complaint = errorLines.map((words) => lines.findLast((line) => words.test(line))).find(Boolean);
	const line = lastWordsOf(lines) ?? complaint ?? (failedStartAfter === undefined ? undefined : lines.at(-1));
	if (line === undefined) return undefined;
	return /"(?:msg|message)":\s*"((?:[^"\\]|\\.)*)"/.exec(line)?.[1] ?? line.replace(prefix, '');
}

/** The message of the last stack trace, unless the program has handled that exception, and has reported another error since. */
function lastWordsOf(lines: readonly string[]): string | undefined {
	const thrown = messageOfTrace(lines);
	if (thrown === undefined || /^(?:panic|fatal error): /.test(thrown)) return thrown;
	const later = lines.slice(lines.lastIndexOf(thrown) + 1).filter((line) => !continuesTrace.test(line));
	return later.findLast((line) => reportsError.test(line)) ?? thrown;
}

/** @param cause a sentence about the faults, if more is known than which was the last one */
export async function anomalyOfExit(exit: Exit, { test, faults }: RecordedRun, cause?: string): Promise<Anomaly> {
	const { node, time, log } = exit;
	const stack = await stackOf(exit);
	const evidence = [
		...(stack === undefined ? [] : [`Its stack: ${stack}`]),
		...(log.length === 0 ? ['Its log is empty.'] : ['The end of its log:', ...excerptOf(exit)]),
	];
	const summary = [`${headlineOf(exit)}.`, ...evidence].join('\n');
	const when = time < 0 ? 'in the first start' : `at ${formatSeconds(time)}`;
	return {
		type: 'node-crashed',
		message: `${summary}\nIt happened ${when}. ${cause ?? lastFaultBefore(time, faults)}`,
		summary,
		operations: [],
		at: { timeNanos: time, node },
		exit: { name: nameOfExit(exit, test.program), process: exit.process, code: exit.code, signal: exit.signal },
		log: excerptOf(exit),
	};
}

/** For a node program that crashed, flooded the cluster or never finished an event. */
export async function anomalyOfFailure(
	{ type, error, node, time }: ProgramFailure,
	{ faults, exits }: RecordedRun,
): Promise<Anomaly> {
	const exit = exits.find(({ endsRun }) => endsRun);
	const stack = exit && (await stackOf(exit));
	const summary = stack === undefined ? error.message : `${error.message}\nIts stack: ${stack}`;
	const message = `${summary}\nIt happened at ${formatSeconds(time)}. ${lastFaultBefore(time, faults)}`;
	return {
		type,
		message,
		summary,
		operations: [],
		at: { timeNanos: time, node },
		...(exit && { log: excerptOf(exit) }),
	};
}

/** A sentence that names the last fault event until this time. */
export function lastFaultBefore(time: number, faults: readonly FaultEvent[]): string {
	const last = faults.findLast((event) => (event.orderedAt ?? event.time) <= time);
	return last === undefined
		? 'There was no fault before it.'
		: `The last fault before it: \`${last.fault.kind}\` (${last.type}) at ${formatSeconds(last.orderedAt ?? last.time)}.`;
}

function headlineOf(exit: Exit): string {
	const { node, process, program, code } = exit;
	const subject = process === 'child' ? `The child process \`${program}\` of ${node}` : node;
	const cause = crashOf(exit) ?? exit.signal;
	return `${subject} exited${code === undefined ? '' : ` with code ${code}`}${cause === undefined ? '' : ` (${cause})`}`;
}

/** A sanitizer prints the stack first, and then a dump of the memory. */
function excerptOf({ log }: Exit): readonly string[] {
	const report = log.findLastIndex((line) => /(?:ERROR|WARNING): \w+Sanitizer/.test(line));
	return report === -1 ? logExcerpt(log, logLinesMax) : log.slice(report, report + logLinesMax);
}

async function stackOf({ stack }: Exit): Promise<string | undefined> {
	if (stack === undefined) return undefined;
	using resolver = new StackResolver();
	resolver.add(stack);
	const [resolved] = await resolver.resolve();
	return describeStack(resolved?.frames, framesMax);
}
