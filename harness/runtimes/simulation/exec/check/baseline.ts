import { describeUnsimulated, UsageError } from '../../../../model/index.ts';
import type { CrashTest } from './crash-test.ts';
import { changesIn, differingPaths, type FileChanges, noChanges } from './file-changes.ts';
import type { CommandHooks, CommandRun, CommandRuns } from './runs.ts';

/** The `result` of a command whose changes are optional. */
const noResult = 'true';

/** The runs without a fault. */
export interface CommandBaseline {
	/** The files after the command. */
	readonly final: FileChanges;
	readonly command: CommandRun;
	/** The slower of its runs before and after the command. */
	readonly check: CommandRun;
	readonly result: CommandRun | undefined;
	/** With `durable` and without `result`: whether the command leaves the same data with another seed, and so with other times and random numbers. */
	readonly isRepeatable?: boolean;
}

/** Runs the command and the scripts without a fault. Throws a `UsageError` if they cannot judge a state. */
export async function runBaseline(
	test: CrashTest,
	runs: CommandRuns,
	visit: CommandHooks['visit'],
): Promise<CommandBaseline> {
	const expectSuccess = (what: string, run: CommandRun): CommandRun => {
		if (run.exitCode !== 0) throw unexpectedFailure(what, run, runs);
		return run;
	};
	const before = expectSuccess('the check to pass before the command', await runs.script(test.check, noChanges));
	let final = noChanges;
	const exited: CommandHooks['exited'] = (moment, disk) => {
		final = runs.stateAfter('kill', moment, disk).changes;
	};
	const command = expectSuccess('the command to succeed without a fault', await runs.command({ visit, exited }));
	const after = expectSuccess('the check to pass after the command', await runs.script(test.check, final));
	const check = {
		...after,
		virtualMs: Math.max(before.virtualMs, after.virtualMs),
		cpuMs: Math.max(before.cpuMs, after.cpuMs),
	};
	if (test.result === undefined) {
		const isRepeatable = test.durable && (await repeats(test, runs, command, final));
		return { final, command, check, result: undefined, isRepeatable };
	}
	const result = expectSuccess('the result command to pass after the command', await runs.script(test.result, final));
	const needsResult = test.durable || test.result !== noResult;
	if (needsResult && (await runs.script(test.result, noChanges, result)).exitCode === 0)
		throw new UsageError(
			'Expected the result command to fail before the command, but it passes, so it cannot recognise the result',
		);
	return { final, command, check, result };
}

async function repeats(
	{ seed, data }: CrashTest,
	runs: CommandRuns,
	usual: CommandRun,
	final: FileChanges,
): Promise<boolean> {
	let isSame = false;
	const exited: CommandHooks['exited'] = (moment, disk) => {
		const { changes } = runs.stateAfter('kill', moment, disk);
		isSame = differingPaths(changesIn(changes, data), changesIn(final, data)).length === 0;
	};
	await runs.command({ seed: String(BigInt(seed) ^ 1n), exited }, usual);
	return isSame;
}

function unexpectedFailure(what: string, run: CommandRun, { unsimulated }: CommandRuns): UsageError {
	const details = [...run.output, ...run.threads, describeUnsimulated(unsimulated) ?? []].flat();
	const lines = details.map((line) => `\n  ${line}`).join('');
	return new UsageError(`Expected ${what}, but it ${describeEnd(run)}${lines === '' ? '' : ':'}${lines}`);
}

/** `exits with code 1`, `is deadlocked` */
export function describeEnd({ hang, exitCode }: CommandRun): string {
	return hang ?? `exits with code ${exitCode}`;
}
