import type { TestOptions } from '../../model/index.ts';
import { maskText } from '../../model/index.ts';
import { formatSyscall, withSyscallLog } from '../../runtimes/shared/syscall-log.ts';
import { type RunEnvironment, runTest } from '../run-test.ts';

type Environment = Omit<RunEnvironment, 'out'>;

/** How many runs are compared with the first one. */
const attempts = 3;
const linesPerChunk = 4096;
const contextLines = 3;

/** The syscalls of a run. There may be millions, so they are stored outside of the JavaScript heap. */
type Log = readonly Buffer[];

/**
 * Runs a test several times with a syscall log, and describes the first syscall at which two runs differ. A normal run keeps no such log, so
 * the recorded run cannot be one of the two. Returns undefined if the test runs no Linux program.
 */
export async function firstDifferentSyscall(
	options: TestOptions,
	environment: Environment,
): Promise<string | undefined> {
	const log = await record(options, environment);
	if (log.length === 0) return undefined;
	for (let attempt = 0; attempt < attempts; attempt++) {
		const difference = await compareWith(log, options, environment);
		if (difference !== undefined) return maskText(difference);
	}
	const causes = 'a file or setting of the host has changed since the original run, or the cause is rare';
	return `${attempts + 1} more runs made identical syscalls. Either ${causes}.`;
}

async function record(options: TestOptions, environment: Environment): Promise<Log> {
	const chunks: Buffer[] = [];
	const lines: string[] = [];
	const flush = (): void => void chunks.push(Buffer.from(JSON.stringify(lines.splice(0))));
	await withSyscallLog(
		(syscall) => {
			if (lines.push(formatSyscall(syscall)) === linesPerChunk) flush();
		},
		() => runTest(options, environment),
	);
	if (lines.length > 0) flush();
	return chunks;
}

function* linesOf(log: Log): Generator<string, undefined> {
	for (const chunk of log) yield* JSON.parse(chunk.toString()) as string[];
}

/** Runs the test until its first difference from the log. */
async function compareWith(log: Log, options: TestOptions, environment: Environment): Promise<string | undefined> {
	const expected = linesOf(log);
	const found = new AbortController();
	const signal = AbortSignal.any([found.signal, ...(environment.signal ? [environment.signal] : [])]);
	const before: string[] = [];
	let difference: string | undefined;
	const compare = (line: string | undefined): void => {
		if (difference !== undefined) return;
		const other = expected.next().value;
		if (line !== other) {
			difference = describe(before, other, line);
			found.abort();
		} else if (before.push(line ?? '') > contextLines) before.shift();
	};
	await withSyscallLog(
		(syscall) => compare(formatSyscall(syscall)),
		() => runTest(options, { ...environment, signal }),
	).catch((error: unknown) => {
		if (difference === undefined) throw error;
	});
	compare(undefined);
	return difference;
}

function describe(before: readonly string[], one = 'no more syscalls', other = 'no more syscalls'): string {
	return [
		'Two more runs with the same seed first differ at this syscall:',
		...before.map((line) => `  both:  ${line}`),
		`  run 1: ${one}`,
		`  run 2: ${other}`,
	].join('\n');
}
