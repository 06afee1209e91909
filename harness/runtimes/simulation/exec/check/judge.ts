import { fileOf } from '../../os/files/file-system.ts';
import { type Baseline, describeEnd } from './baseline.ts';
import type { CrashTest } from './crash-test.ts';
import {
	changesIn,
	contentsOf,
	differingPaths,
	type FileChanges,
	noChanges,
	type WrittenEntry,
} from './file-changes.ts';
import type { CrashFinding } from './report.ts';
import type { CommandHooks, Run, Runs } from './runs.ts';

/** What is wrong with a state. */
export interface Problem extends Pick<CrashFinding, 'type' | 'message'> {
	/** The run that shows it, if any. */
	readonly run: Run | undefined;
}

/** Judges states. It runs each script once for each distinct state. */
export class Judge {
	readonly #test: CrashTest;
	readonly #runs: Runs;
	readonly #baseline: Baseline;
	readonly #checks = new Map<string, Run>();
	readonly #results = new Map<string, Run>();
	#isRepeatable: boolean | undefined;

	constructor(test: CrashTest, runs: Runs, baseline: Baseline) {
		this.#test = test;
		this.#runs = runs;
		this.#baseline = baseline;
		for (const { hash } of [noChanges, baseline.final]) this.#checks.set(hash, baseline.check);
		if (baseline.result !== undefined) this.#results.set(baseline.final.hash, baseline.result);
	}

	get stateCount(): number {
		return this.#checks.size;
	}

	async check(state: FileChanges): Promise<Problem | undefined> {
		const run = await this.#once(this.#checks, this.#test.check, state, this.#baseline.check);
		if (run.exitCode === 0) return undefined;
		return {
			type: run.hang === undefined ? 'check-fails' : 'check-hangs',
			message: `The check ${describeEnd(run)}.`,
			run,
		};
	}

	/** Judges what a power failure leaves after a successful exit. @param atExit the state without the power failure */
	async durability(state: FileChanges, atExit: FileChanges): Promise<Problem | undefined> {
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
	async result(state: FileChanges, command: Run): Promise<Problem | 'undecided' | undefined> {
		const problem = {
			type: 'result-missing',
			message: 'The command exits with code 0, but its result is missing.',
		} as const;
		if (this.#test.result !== undefined) return this.#failing(problem, this.#test.result, state);
		const [expected, actual] = [this.#baseline.final, state].map((one) => contentsOf(this.#data(one)));
		if ([...expected!].every(([path, content]) => actual!.get(path) === content)) return undefined;
		for (const root of this.#test.data) if (await this.#lacksResult(state, root)) return { ...problem, run: command };
		return 'undecided';
	}

	/**
	 * Other bytes prove little: they may be a timestamp or an optional file, or the result may be in a log that was not merged. So this
	 * is true only if no file below the root is right, and no further file can hold the result.
	 */
	async #lacksResult(state: FileChanges, root: string): Promise<boolean> {
		const { final } = this.#baseline;
		const [expected, actual] = [contentsOf(changesIn(final, [root])), contentsOf(changesIn(state, [root]))];
		const files = [...expected].filter(([, content]) => content !== 'directory ');
		if (
			expected.size === 0 ||
			(files.length > 0 ? files : [...expected]).some(([path, content]) => actual.get(path) === content)
		)
			return false;
		const known = contentsOf(final);
		const contents = new Set(known.values());
		const further = state.written.filter(({ path, kind }) => kind === 'file' && !known.has(path));
		// A file with the very bytes of the result was meant to be renamed.
		const isUnused = ({ content, records }: WrittenEntry): boolean =>
			contents.has(`file ${content}`) || fileOf(records).size === 0;
		if (!further.every(isUnused)) return false;
		return further.filter(({ path }) => actual.has(path)).length === actual.size || (await this.#repeats());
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

	async #failing(problem: Omit<Problem, 'run'>, script: string, state: FileChanges): Promise<Problem | undefined> {
		const run = await this.#once(this.#results, script, state, this.#baseline.result);
		return run.exitCode === 0
			? undefined
			: { ...problem, message: `${problem.message} The result command ${describeEnd(run)}.`, run };
	}

	async #once(known: Map<string, Run>, script: string, state: FileChanges, usual: Run | undefined): Promise<Run> {
		if (!known.has(state.hash)) known.set(state.hash, await this.#runs.script(script, state, usual));
		return known.get(state.hash)!;
	}

	#data(state: FileChanges): FileChanges {
		return changesIn(state, this.#test.data);
	}
}
