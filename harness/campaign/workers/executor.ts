import { RunCache } from '../../controller/execute/run-cache.ts';
import type { RunEnvironment } from '../../controller/run-test.ts';
import {
	History,
	type HistoryEvent,
	type PlannedRun,
	type RunRecord,
	type RuntimeName,
	type TestOptions,
	traitsOf,
} from '../../model/index.ts';
import { createRuntime } from '../../runtimes/index.ts';
import type { Runtime } from '../../runtimes/runtime.ts';
import type { Shrunk } from '../shrink/shrink.ts';
import { type ShrinkResult, type ShrinkTask, shrinkOne } from '../shrink-failures.ts';
import { type ExecutedRun, runPlanned } from './run-planned.ts';
import { createWorkerPool } from './worker-pool.ts';

/** Executes the runs of a campaign. */
export interface Executor {
	/**
	 * Returns undefined if a simulation was stopped because the budget ran out.
	 *
	 * @param budgetMs no limit unless given
	 */
	run(planned: PlannedRun, budgetMs?: number): Promise<ExecutedRun | undefined>;
	/** The current number of parallel runs, if that changes during the campaign. */
	capacity?(): number;
	close(): Promise<void>;
}

/** A task other than a campaign run, such as a benchmark repetition. */
export interface WorkerJob<Task extends { readonly options: TestOptions }, Result> {
	/** The export of `bin/campaign-worker` that calls `run` in a thread. */
	readonly name: string;
	run(task: Task, environment: RunEnvironment): Promise<Result>;
}

/** An executor on this host. */
export interface JobExecutor extends Executor {
	/** Rejects with the error of the job. */
	call<Task extends { readonly options: TestOptions }, Result>(
		job: WorkerJob<Task, Result>,
		task: Task,
	): Promise<Result>;
	/** Shrinks and explains a failure. If the signal aborts, the smallest run so far is the result. */
	shrink(task: ShrinkTask): Promise<ShrinkResult>;
}

export interface ExecutorOptions extends Omit<RunEnvironment, 'runtime' | 'onFolder'> {
	/** The folder for runs that are not valid. Without it, none is stored. */
	readonly out?: string;
	readonly signal: AbortSignal;
	/** The module that runs one simulation in a thread: `bin/campaign-worker`. */
	readonly workerFile: string;
	/** The user's config. Workers load it too, for its systems. */
	readonly configFile: string | null;
	/** The number of simulations at a time. */
	readonly jobs: number;
	readonly runTimeoutMs: number;
}

/** Simulations are CPU-bound and run in worker threads. Runs in other runtimes mostly wait, so they run in this thread. */
export function createExecutor(runtime: RuntimeName, options: ExecutorOptions): JobExecutor {
	const { workerFile, configFile, jobs, runTimeoutMs, ...environment } = options;
	const { out, signal } = environment;
	if (traitsOf(runtime).deterministic) {
		const pool = createWorkerPool(workerFile, jobs, runTimeoutMs);
		return {
			run: (planned, budgetMs) => pool.run({ planned, out: out ?? null, configFile }, signal, budgetMs),
			call: ({ name }, task) => pool.call(name, { task, out: out ?? null, configFile }, signal),
			shrink: async (task) => fromMessage(await pool.callUnlimited('shrink', { task, out: null, configFile }, signal)),
			close: () => pool.close(),
		};
	}
	return createLocalExecutor(environment);
}

/** Executes every run in this thread. Required for systems that no module exports. */
export function createLocalExecutor(environment: Omit<RunEnvironment, 'runtime' | 'onFolder'>): JobExecutor {
	const runtimes = new Map<string | undefined, Runtime>();
	const cache = new RunCache();
	const environmentOf = (options: TestOptions): RunEnvironment => {
		const runtime = runtimes.get(options.image) ?? createRuntime(options);
		runtimes.set(options.image, runtime);
		return { ...environment, runtime };
	};
	return {
		run: (planned) => runPlanned(planned, { ...environmentOf(planned.options), cache }),
		call: (job, task) => job.run(task, environmentOf(task.options)),
		shrink: (task) => shrinkOne(task, environment),
		close: async () => {},
	};
}

/** A `ShrinkResult` as plain data, which a thread can send. Its run has no trace. */
export interface ShrinkMessage extends Omit<ShrinkResult, 'shrunk'> {
	readonly shrunk?: Omit<Shrunk, 'run'> & {
		readonly run: Omit<RunRecord, 'history' | 'trace'>;
		readonly events: readonly HistoryEvent[];
	};
}

export function toMessage({ shrunk, ...rest }: ShrinkResult): ShrinkMessage {
	if (shrunk === undefined) return rest;
	const { history, trace: _, ...run } = shrunk.run;
	return { ...rest, shrunk: { ...shrunk, run, events: [...history.events()] } };
}

function fromMessage({ shrunk, ...rest }: ShrinkMessage): ShrinkResult {
	if (shrunk === undefined) return rest;
	const { run, events, ...others } = shrunk;
	return { ...rest, shrunk: { ...others, run: { ...run, history: History.of(events) } } };
}
