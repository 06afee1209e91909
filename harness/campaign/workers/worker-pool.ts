import type { Piscina } from 'piscina';
import type { PlannedRun } from '../../model/index.ts';
import { listenToWorkers } from '../../model/support/phases.ts';
import { RunLimit, type ThreadLink } from './run-limit.ts';
import { type ExecutedRun, failedRun } from './run-planned.ts';

/** The grace period for a simulation after the campaign's budget runs out, and for shrinking after an interruption. Most need less. */
const graceMs = 1_000;

/** A task whose CPU time is limited. */
export interface MeasuredTask {
	/** The worker passes this to `linkThread`. */
	readonly thread?: ThreadLink;
}

/** A task of a campaign's worker: one simulation. */
export interface WorkerTask extends MeasuredTask {
	readonly planned: PlannedRun;
	/** Whether the run stores what it has recorded if it is interrupted. The pool sets it. */
	readonly keepsUnfinished?: boolean;
	/** The folder for runs that are not valid; `null` to store none. */
	readonly out: string | null;
	/** The user's config. The worker loads it too, for its systems. */
	readonly configFile: string | null;
}

export interface WorkerPool {
	/**
	 * Rejects only if the signal aborts. If the thread ends for another reason, that is the result of its run. Returns
	 * undefined if the budget ended the run. It does so only while no run has ended, so that the campaign cannot pass: failing runs are
	 * the slow ones.
	 */
	run(task: WorkerTask, signal: AbortSignal, budgetMs?: number): Promise<ExecutedRun | undefined>;
	/** Calls a function that the worker exports under this name. Rejects with its error. */
	call<Result>(name: string, task: object, signal: AbortSignal): Promise<Result>;
	/** The same for a function that limits its own time, and returns what it has if the signal aborts. See `withInterruption`. */
	callUnlimited<Result>(name: string, task: object, signal: AbortSignal): Promise<Result>;
	close(): Promise<void>;
}

/**
 * Runs simulations in threads, one for each core. Terminates the thread of an aborted run, and of a run that takes
 * more than `runTimeoutMs` of CPU time, because a program with an infinite loop would never end.
 *
 * @param file the worker's module: `bin/campaign-worker`
 */
export function createWorkerPool(file: string, jobs: number, runTimeoutMs: number): WorkerPool {
	let pool: Promise<Piscina> | undefined;
	let hasEndedRun = false;
	const getPool = () => (pool ??= startPool(file, jobs));
	return {
		async run(task, signal, budgetMs = Number.POSITIVE_INFINITY) {
			const startedAt = performance.now();
			// Until a run has ended, an unfinished one is all that the user would get.
			const keepsUnfinished = !hasEndedRun;
			const isOverBudget = () => !hasEndedRun && performance.now() - startedAt > budgetMs + graceMs;
			using limit = new RunLimit(runTimeoutMs, isOverBudget, signal, keepsUnfinished ? graceMs : 0);
			try {
				const threads = await getPool();
				const run = await threads.run({ ...task, keepsUnfinished, thread: limit.thread }, { signal: limit.signal });
				hasEndedRun = true;
				return run as ExecutedRun;
			} catch (error) {
				if (signal.aborted) throw error;
				if (limit.reached === 'budget') return undefined;
				const reason = limit.reached === 'cpu' ? timeoutMessage(runTimeoutMs) : endedThread(error);
				return failedRun(task.planned, reason, Math.round(performance.now() - startedAt));
			}
		},
		async call(name, task, signal) {
			using limit = new RunLimit(runTimeoutMs, () => false, signal);
			try {
				const threads = await getPool();
				return await threads.run({ ...task, thread: limit.thread }, { name, signal: limit.signal });
			} catch (error) {
				throw limit.reached === 'cpu' ? timeoutMessage(runTimeoutMs) : error;
			}
		},
		async callUnlimited(name, task, signal) {
			using limit = new RunLimit(Number.POSITIVE_INFINITY, () => false, signal, graceMs);
			const threads = await getPool();
			return await threads.run({ ...task, thread: limit.thread }, { name, signal: limit.signal });
		},
		async close() {
			const threads = await pool;
			if (threads === undefined) return;
			// The thread of an aborted run may exit later. Piscina would replace it, and nothing would terminate the
			// new one.
			threads.options.minThreads = 0;
			await threads.destroy();
		},
	};
}

/** The package takes a tenth of a second to load, which only campaigns need. */
async function startPool(file: string, jobs: number): Promise<Piscina> {
	listenToWorkers();
	const { Piscina } = await import('piscina');
	return new Piscina({
		// Node.js aborts the process if a thread is terminated in `require` of an ES module. Piscina uses `import` only if `require`
		// fails, which it does for this form of the path.
		filename: `${file}/.`,
		minThreads: 1,
		maxThreads: jobs,
		idleTimeout: 10_000,
		// Simulated programs open and close raw file descriptors, which Node.js would warn about.
		trackUnmanagedFds: false,
		// A simulation creates millions of short-lived objects. A larger young generation halves the cost of garbage
		// collection.
		resourceLimits: { maxYoungGenerationSizeMb: 192, stackSizeMb: 64 },
	});
}

function timeoutMessage(runTimeoutMs: number): Error {
	return new Error(
		`The run timed out after ${runTimeoutMs / 1000} s of CPU time. Does the system have an infinite loop? If not, increase --run-timeout`,
	);
}

function endedThread(error: unknown): Error {
	const { code, message } = error as NodeJS.ErrnoException;
	if (code !== 'ERR_WORKER_OUT_OF_MEMORY') return new Error(`The run's worker thread failed: ${message}`);
	return new Error('The run exceeded the memory limit of its thread. Use a shorter --time or a lower --rate');
}
