import { type CommandBaseline, describeEnd } from '../../../runtimes/simulation/exec/check/baseline.ts';
import type { CrashTest } from '../../../runtimes/simulation/exec/check/crash-test.ts';
import {
	changesIn,
	contentsOf,
	differingPaths,
	type FileChanges,
	noChanges,
} from '../../../runtimes/simulation/exec/check/file-changes.ts';
import type { CrashFinding } from '../../../runtimes/simulation/exec/check/report.ts';
import type { CommandHooks, CommandRun, CommandRuns } from '../../../runtimes/simulation/exec/check/runs.ts';
import { fileOf } from '../../../runtimes/simulation/os/files/file-system.ts';

/** What is wrong with a state. */
export interface StateProblem extends Pick<CrashFinding, 'type' | 'message'> {
	/** The run that shows it, if any. */
	readonly run: CommandRun | undefined;
}

/** Judges states. It runs each script once for each distinct state. */
export class StateJudge {
	readonly #test: CrashTest;
	readonly #runs: CommandRuns;
	readonly #baseline: CommandBaseline;
	readonly #checks = new Map<string, CommandRun>();
	readonly #results = new Map<string, CommandRun>();
	#isRepeatable: boolean | undefined;

	constructor(test: CrashTest, runs: CommandRuns, baseline: CommandBaseline) {
		this.#test = test;
		this.#runs = runs;
		this.#baseline = baseline;
		for (const { hash } of [noChanges, baseline.final]) this.#checks.set(hash, baseline.check);
		if (baseline.result !== undefined) this.#results.set(baseline.final.hash, baseline.result);
	}

	get stateCount(): number {
		return this.#checks.size;
	}

	async check(state: FileChanges): Promise<StateProblem | undefined> {
		const run = await this.#once(this.#checks, this.#test.check, state, this.#baseline.check);
		if (run.exitCode === 0) return undefined;
		return {
			type: run.hang === undefined ? 'check-fails' : 'check-hangs',
			message: `The check ${describeEnd(run)}.`,
			run,
		};
	}

	/** Judges what a power failure leaves after a successful exit. @param atExit the state without the power failure */
	async durability(state: FileChanges, atExit: FileChanges): Promise<StateProblem | undefined> {
		const problem = {
			type: 'not-durable',
			message: 'The command has succeeded, but a power failure loses its result.',
		} as const;
		if (this.#test.result !== undefined) return this.#failing(problem, this.#test.result, state);
		const { final } = this.#baseline;
		const paths = differingPaths(this.#data(state), this.#data(atExit));
		// An error may leave files behind that are no part of the result.
		const result = contentsOf(final);
		const isLost = atExit.hash === final.hash ? paths.length > 0 : paths.some((path) => result.has(path));
		return isLost ? { ...problem, run: undefined } : undefined;
	}

	/** Judges the state in which the command has succeeded after an error. */
	async result(state: FileChanges, command: CommandRun): Promise<StateProblem | 'undecided' | undefined> {
		const problem = {
			type: 'result-missing',
			message: 'The command exits with code 0, but its result is missing.',
		} as const;
		if (this.#test.result !== undefined) return this.#failing(problem, this.#test.result, state);
		const comparisons = this.#test.data.map((root) => compareResult(state, this.#baseline.final, root));
		if (comparisons.every((one) => one === 'there')) return undefined;
		const isMissing = comparisons.includes('untouched') || (comparisons.includes('wrong') && (await this.#repeats()));
		return isMissing ? { ...problem, run: command } : 'undecided';
	}

	/** Whether the command leaves the same data with another seed, and so with other times and random numbers. */
	async #repeats(): Promise<boolean> {
		if (this.#isRepeatable !== undefined) return this.#isRepeatable;
		this.#isRepeatable = false;
		const exited: CommandHooks['exited'] = (moment, disk) => {
			const { changes } = this.#runs.stateAfter('kill', moment, disk);
			this.#isRepeatable = differingPaths(this.#data(changes), this.#data(this.#baseline.final)).length === 0;
		};
		await this.#runs.command({ seed: String(BigInt(this.#test.seed) ^ 1n), exited }, this.#baseline.command);
		return this.#isRepeatable;
	}

	async #failing(
		problem: Omit<StateProblem, 'run'>,
		script: string,
		state: FileChanges,
	): Promise<StateProblem | undefined> {
		const run = await this.#once(this.#results, script, state, this.#baseline.result);
		return run.exitCode === 0
			? undefined
			: { ...problem, message: `${problem.message} The result command ${describeEnd(run)}.`, run };
	}

	async #once(
		known: Map<string, CommandRun>,
		script: string,
		state: FileChanges,
		usual: CommandRun | undefined,
	): Promise<CommandRun> {
		if (!known.has(state.hash)) known.set(state.hash, await this.#runs.script(script, state, usual));
		return known.get(state.hash)!;
	}

	#data(state: FileChanges): FileChanges {
		return changesIn(state, this.#test.data);
	}
}

/**
 * - `there`: each change of the result is there.
 * - `untouched`: the result is missing, and the data is as before the command.
 * - `wrong`: no file of the result is right.
 * - `unclear`: other bytes may be a timestamp or an optional file, or the result may be in a log that was not merged.
 */
type Comparison = 'there' | 'untouched' | 'wrong' | 'unclear';

/**
 * Compares the data below one path after an error with that of the run without a fault.
 *
 * @param final the state after the run without a fault
 */
function compareResult(state: FileChanges, final: FileChanges, root: string): Comparison {
	const expected = [...contentsOf(changesIn(final, [root]))];
	const actual = contentsOf(changesIn(state, [root]));
	const isThere = ([path, content]: readonly [string, string]): boolean => actual.get(path) === content;
	if (expected.every(isThere)) return 'there';
	const further = furtherFiles(state, final);
	const hasSomeResult = expected.some((change) => isThere(change) && !change[1].startsWith('directory'));
	if (hasSomeResult || [...further.values()].includes('used')) return 'unclear';
	return [...actual.keys()].every((path) => further.has(path)) ? 'untouched' : 'wrong';
}

/** The files that only this state has written. One that is empty, or has the very bytes of a result, still waits for its rename. */
function furtherFiles(state: FileChanges, final: FileChanges): ReadonlyMap<string, 'used' | 'unused'> {
	const expected = contentsOf(final);
	const contents = new Set(expected.values());
	const further = state.written.filter(({ path, kind }) => kind === 'file' && !expected.has(path));
	return new Map(
		further.map(({ path, content, records }) => [
			path,
			contents.has(`file ${content}`) || fileOf(records).size === 0 ? 'unused' : 'used',
		]),
	);
}
