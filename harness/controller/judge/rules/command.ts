/** The rules of `exec --check`: what a command may leave after a crash or a failed syscall. */
import { posix } from 'node:path';
import { usualRecoveryMs } from '../../../model/index.ts';
import { formatSeconds, listOf } from '../../../model/support/words.ts';
import { type CommandBaseline, describeEnd } from '../../../runtimes/simulation/exec/check/baseline.ts';
import type { CrashTest } from '../../../runtimes/simulation/exec/check/crash-test.ts';
import {
	changesIn,
	contentsOf,
	differingPaths,
	type FileChanges,
	noChanges,
	otherOwnerships,
	type WrittenEntry,
} from '../../../runtimes/simulation/exec/check/file-changes.ts';
import type { CrashFinding } from '../../../runtimes/simulation/exec/check/report.ts';
import { type CommandRun, slowdownMax } from '../../../runtimes/simulation/exec/check/runs.ts';
import { fileOf } from '../../../runtimes/simulation/os/files/file-system.ts';
import { type InvalidFinding, type UnknownFinding, unknown } from '../finding.ts';

/** What a trial has observed. */
export interface RecordedTrial {
	readonly test: CrashTest;
	readonly baseline: CommandBaseline;
	/** The run with the failed syscall. Absent if the trial ends with a crash. */
	readonly command?: CommandRun | undefined;
	/** Absent if the command hangs. */
	readonly state?: CheckedState;
	/** For a power failure after a successful exit: the files without it. */
	readonly atExit?: FileChanges | undefined;
}

/** The files that a trial has left, and the runs of the user's scripts on them. */
export interface CheckedState {
	readonly files: FileChanges;
	readonly check: CommandRun;
	/** Undefined if the test has no such script, or no result is due. */
	readonly result: CommandRun | undefined;
}

export interface CommandFailure extends InvalidFinding {
	readonly anomaly: InvalidFinding['anomaly'] & Pick<CrashFinding, 'type'>;
	/** The run that shows it, if any. */
	readonly run: CommandRun | undefined;
}

export type CommandFinding = CommandFailure | UnknownFinding;

export const commandChecker = 'exec';
export const unclearResult: UnknownFinding = unknown(
	commandChecker,
	'The files do not show whether the result is there after each fault.',
);

/** The most basic finding comes first. */
export function commandFindings(trial: RecordedTrial): readonly CommandFinding[] {
	return [hangingCommand, failedCheck, missingResult, lostResult, lateEnd, survivingChildren].flatMap(
		(rule) => rule(trial) ?? [],
	);
}

function hangingCommand({ command, state }: RecordedTrial): CommandFinding | undefined {
	if (command === undefined || state !== undefined) return undefined;
	return failure('command-hangs', `The command ${describeEnd(command)}.`, command);
}

function failedCheck({ state }: RecordedTrial): CommandFinding | undefined {
	if (state === undefined || state.check.exitCode === 0) return undefined;
	const { check } = state;
	return failure(check.hang === undefined ? 'check-fails' : 'check-hangs', `The check ${describeEnd(check)}.`, check);
}

/** Only the user knows whether the changed files are the result, and says so with `durable` or `result`. They may be a cache or a log. */
function missingResult({ test, baseline, command, state }: RecordedTrial): CommandFinding | undefined {
	if (state === undefined || command?.exitCode !== 0) return undefined;
	const missing = failure('result-missing', 'The command exits with code 0, but its result is missing.', command);
	if (state.result !== undefined) return unlessItPasses(state.result, missing);
	const comparison = compareResult(state.files, baseline.final, test.data);
	if (comparison === 'there') return undefined;
	const isMissing = comparison === 'untouched' || (comparison === 'wrong' && baseline.isRepeatable);
	return isMissing && test.durable ? missing : unclearResult;
}

/** Any one of the changed files may be the result, and the others a cache or a log. So the result is only known to be lost if all are. */
function lostResult({ test, baseline: { final }, state, atExit }: RecordedTrial): CommandFinding | undefined {
	if (!test.durable || state === undefined || atExit === undefined) return undefined;
	const lost = failure('not-durable', 'The command has succeeded, but a power failure loses its result.', undefined);
	if (state.result !== undefined) return unlessItPasses(state.result, lost);
	const undone = pathsUnlike(changesIn(state.files, test.data), changesIn(atExit, test.data));
	const changed = pathsUnlike(noChanges, changesIn(atExit, test.data));
	// Modification times are not compared.
	if (changed.length === 0 && atExit.hash === final.hash) return unclearResult;
	const hasLog = furtherFiles(state.files, atExit, atExit.written).used.length > 0;
	if (!changed.some((path) => undone.includes(path))) {
		// A file that comes back may be a lock, or a journal that undoes the result. After an error, it may be any leftover.
		return (undone.length > 0 || hasLog) && atExit.hash === final.hash ? unclearResult : undefined;
	}
	const isAllLost = leavesOf(changed).every((path) => undone.includes(path));
	return isAllLost && !hasLog ? lost : unclearResult;
}

/** As in a recovery, a long wait may be intended. The user's limit decides that. */
function lateEnd({ test, baseline, command, state }: RecordedTrial): CommandFinding | undefined {
	if (test.timeLimitMs !== undefined) return undefined;
	const runs = [
		{ name: 'command', run: command, usual: baseline.command },
		{ name: 'check', run: state?.check, usual: baseline.check },
		{ name: 'result command', run: state?.result, usual: baseline.result },
	];
	for (const { name, run, usual } of runs) {
		if (run === undefined || usual === undefined || run.virtualMs <= usualRecoveryMs + usual.virtualMs * slowdownMax)
			continue;
		const took = formatSeconds(run.virtualMs * 1e6);
		return unknown(
			commandChecker,
			`After a fault, the ${name} took ${took}. Set --time-limit to say how long it may take.`,
		);
	}
	return undefined;
}

function survivingChildren({ baseline, command }: RecordedTrial): CommandFinding | undefined {
	const names = [...new Set([...baseline.command.survivors, ...(command?.survivors ?? [])])];
	if (names.length === 0) return undefined;
	const subject = baseline.command.survivors.length > 0 ? 'The command' : 'After a failed syscall, the command';
	return unknown(
		commandChecker,
		`${subject} leaves ${listOf(names)} running, and what happens after its exit was not tested. Make it wait for its children.`,
	);
}

function unlessItPasses(
	result: CommandRun,
	{ anomaly: { type, message } }: CommandFailure,
): CommandFailure | undefined {
	return result.exitCode === 0
		? undefined
		: failure(type, `${message} The result command ${describeEnd(result)}.`, result);
}

function failure(type: CrashFinding['type'], message: string, run: CommandRun | undefined): CommandFailure {
	return { checker: commandChecker, level: 'invalid', anomaly: { type, message, operations: [] }, run };
}

/**
 * - `there`: each change of the result is there.
 * - `untouched`: the result is missing, and the data is as before the command.
 * - `wrong`: no file of the result is right.
 * - `unclear`: other bytes may be a timestamp or an optional file, the result may be in a log that was not merged, or a
 *   further change may not matter.
 */
type Comparison = 'there' | 'untouched' | 'wrong' | 'unclear';

/**
 * Compares the data after an error with that of the run without a fault.
 *
 * @param final the state after the run without a fault
 */
function compareResult(state: FileChanges, final: FileChanges, data: readonly string[]): Comparison {
	const expected = contentsOf(changesIn(final, data));
	const paths = [...expected.keys()];
	const actual = contentsOf(changesIn(state, data));
	const isThere = (path: string): boolean => actual.get(path) === expected.get(path);
	if (paths.every(isThere)) return hasSideEffects(changesIn(state, data), changesIn(final, data)) ? 'unclear' : 'there';
	const hasSomeResult = leavesOf(paths).some(isThere);
	// A retry may give a new file another name, so only the replacement of an existing file is known to need a rename.
	const replacements = final.written.filter(({ before }) => before !== undefined);
	const { used, unused } = furtherFiles(state, final, replacements);
	if (hasSomeResult || used.length > 0) return 'unclear';
	return [...actual.keys()].every((path) => unused.includes(path)) ? 'untouched' : 'wrong';
}

/** Whether a mode or an owner differs, or a file that had existed and is no part of the result. An error may leave new files behind. */
function hasSideEffects(state: FileChanges, final: FileChanges): boolean {
	const created = new Set(state.written.filter(({ before }) => before === undefined).map(({ path }) => path));
	const hasOtherOwnership = otherOwnerships(state, final).length > 0 || otherOwnerships(final, state).length > 0;
	return hasOtherOwnership || differingPaths(state, final).some((path) => !created.has(path));
}

/** A directory alone is no result if the command has also changed what is in it. */
function leavesOf(paths: readonly string[]): readonly string[] {
	const parents = new Set(paths.map((path) => posix.dirname(path)));
	return paths.filter((path) => !parents.has(path));
}

/** The paths with another content, mode or owner. */
function pathsUnlike(actual: FileChanges, expected: FileChanges): readonly string[] {
	return [...differingPaths(actual, expected), ...otherOwnerships(actual, expected).map(({ path }) => path)];
}

/**
 * The paths of the files that only this state has written, also outside the data. A file is unused if it is empty, or has the very bytes
 * of one of the `targets` and so still waits for its rename. A used one may be a log that has the result.
 */
function furtherFiles(
	state: FileChanges,
	usual: FileChanges,
	targets: readonly WrittenEntry[],
): Record<'used' | 'unused', readonly string[]> {
	const expected = contentsOf(usual);
	const further = state.written.filter(({ path, kind }) => kind === 'file' && !expected.has(path));
	const isUnused = ({ content, records }: WrittenEntry): boolean =>
		fileOf(records).size === 0 || targets.some((target) => target.content === content);
	return {
		used: further.filter((file) => !isUnused(file)).map(({ path }) => path),
		unused: further.filter(isUnused).map(({ path }) => path),
	};
}
