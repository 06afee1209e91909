import { existsSync } from 'node:fs';
import { join } from 'node:path';
import type { RunEnvironment } from '../controller/run-test.ts';
import { loadRun } from '../controller/store/load-run.ts';
import { versions } from '../controller/store/versions.ts';
import {
	behaviorsToReview,
	type CampaignRun,
	kindOfBehavior,
	kindOfFailure,
	mainAnomaly,
	type SmallestRun,
	traitsOf,
} from '../model/index.ts';
import { AbortedError } from '../runtimes/runtime-error.ts';
import { measureSimulation, measureTime } from '../runtimes/shared/host/cpu-time.ts';
import { Deadline } from '../runtimes/shared/host/deadline.ts';
import { shrinkAndExplain } from './explain-failure.ts';
import { runKey } from './plan/plan.ts';
import type { Shrunk } from './shrink/shrink.ts';
import { formatExtent } from './shrink/trials/extent.ts';
import { formatReproductionRate } from './shrink/trials/reproduction-rate.ts';

/** The main anomaly of a campaign's run, or one of its behaviors to review. */
export interface FailureOfRun {
	readonly run: CampaignRun;
	/** The name of the behavior; absent for an anomaly. */
	readonly toReview?: string;
}

/** The smallest run that fails like a run of the campaign. */
export interface ShrunkFailure extends FailureOfRun {
	readonly shrunk: Shrunk;
	/** The `repro.json` of this run. */
	readonly file: string;
}

/** One failure to shrink, as plain data. */
export interface ShrinkTask extends FailureOfRun {
	/** The folder for its repro, story and report. */
	readonly directory: string;
	/** See `ShrinkOptions`. */
	readonly budgetMs: number;
	/**
	 * After this real time, shrinking and story end as if they were interrupted. A confirmation on Linux uses almost no CPU time, but
	 * keeps its worker from the search.
	 */
	readonly limitMs: number;
}

export interface ShrinkResult {
	/** Absent if it was interrupted or paused before its first run had ended. */
	readonly shrunk?: Shrunk;
	/** Whether `limitMs` has ended it. */
	readonly isPaused: boolean;
	/** The time of shrinking and story, as `budgetMs` counts it. */
	readonly usedMs: number;
}

export interface ShrinkerOptions {
	/** The total time budget for all failures, as in `ShrinkOptions`; 0 disables shrinking. */
	readonly budgetMs: number;
	/** Called for a failure that cannot be shrunk. The run still counts as failed. */
	onError?(failure: FailureOfRun, error: Error): void;
	/** Called with the failures that were skipped because the budget ran out. */
	onLeftOut?(failures: readonly FailureOfRun[]): void;
}

/** Shrinks and explains one failure of each kind, within one budget. */
export class Shrinker {
	readonly shrunk: ShrunkFailure[] = [];
	readonly #options: ShrinkerOptions;
	readonly #tried = new Map<string, FailureOfRun>();
	/** The keys of the failures whose shrinking or story has reached its limit. */
	readonly #paused = new Set<string>();
	#leftMs: number;

	constructor(options: ShrinkerOptions) {
		this.#options = options;
		this.#leftMs = options.budgetMs;
	}

	/** Whether the failure is of a new kind, and the budget has time left. */
	wants(failure: FailureOfRun): boolean {
		return this.#leftMs > 0 && needsCause(failure.run) && !this.#tried.has(keyOf(failure));
	}

	/**
	 * Writes the repro, the story and the report into the folder of the run. Further behaviors of the same run get subfolders.
	 * Returns the real time that it took, in milliseconds.
	 *
	 * @param waiting the number of failures that may come after it
	 * @param limitMs the time after which it pauses. `shrinkRest` continues from the repro
	 */
	async shrink(
		failure: FailureOfRun,
		waiting: number,
		execute: (task: ShrinkTask) => Promise<ShrinkResult>,
		limitMs: number = Number.POSITIVE_INFINITY,
	): Promise<number> {
		const { run } = failure;
		const key = keyOf(failure);
		const earlier = [...this.#tried.values()].filter((other) => other.run === run && keyOf(other) !== key).length;
		const directory = earlier === 0 ? run.directory! : join(run.directory!, `review-${earlier}`);
		// A failure at a fault point is short already, so it leaves time for the others.
		const budgetMs = run.fault === undefined ? this.#leftMs : this.#leftMs / (1 + waiting);
		this.#tried.set(key, failure);
		const elapsedMs = measureTime();
		const result = await execute({ ...failure, directory, budgetMs, limitMs }).catch((error): ShrinkResult => {
			// The pool of workers rejects its tasks when the campaign is interrupted.
			if (!['AbortError', 'AbortedError'].includes(error.name)) this.#options.onError?.(failure, error);
			return { isPaused: false, usedMs: elapsedMs() };
		});
		const { shrunk, isPaused, usedMs } = result;
		if (shrunk) this.#keep({ ...failure, shrunk, file: join(directory, 'repro.json') });
		this.#leftMs -= usedMs;
		if (isPaused) this.#paused.add(key);
		return elapsedMs();
	}

	/** A continued search replaces its earlier result. */
	#keep(failure: ShrunkFailure): void {
		const index = this.shrunk.findIndex((other) => keyOf(other) === keyOf(failure));
		if (index === -1) this.shrunk.push(failure);
		else this.shrunk[index] = { ...failure, shrunk: { ...failure.shrunk, before: this.shrunk[index]!.shrunk.before } };
	}

	/** Shrinks the kinds that are left, in this thread. If the signal aborts, the smallest run so far is the result. */
	async shrinkRest(runs: readonly CampaignRun[], environment: ShrinkEnvironment): Promise<readonly ShrunkFailure[]> {
		// Even without a budget, each gets the rest of its story.
		for (const key of this.#paused)
			if (!environment.signal?.aborted)
				await this.shrink(this.#tried.get(key)!, 0, (task) => shrinkOne(task, environment));
		const rest =
			this.#options.budgetMs === 0 ? [] : failuresToShrink(runs).filter((one) => !this.#tried.has(keyOf(one)));
		for (const [index, failure] of rest.entries()) {
			if (this.#leftMs <= 0 || environment.signal?.aborted) {
				this.#options.onLeftOut?.(rest.slice(index));
				break;
			}
			await this.shrink(failure, rest.length - index - 1, (task) => shrinkOne(task, environment));
		}
		return this.shrunk;
	}
}

/** A shrunk failure, for reporters. */
export function smallestRunOf(failure: ShrunkFailure): SmallestRun {
	const { run, share } = failure.shrunk;
	const extent = `${formatExtent(failure.shrunk)}${share === undefined ? '' : `; ${formatReproductionRate(share)}`}`;
	return { finding: keyOf(failure), original: failure.run, run, extent, file: failure.file };
}

type ShrinkEnvironment = Pick<RunEnvironment, 'registry' | 'signal'>;

function keyOf({ run, toReview }: FailureOfRun): string {
	return toReview === undefined ? kindOfFailure(run) : kindOfBehavior(run, toReview);
}

/** The first failure of each kind, and then each behavior to review. */
function failuresToShrink(runs: readonly CampaignRun[]): readonly FailureOfRun[] {
	const stored = runs.filter(({ directory }) => directory !== null && existsSync(directory));
	return [
		...firstOfEachKind(runs).map((run) => ({ run })),
		...behaviorsToReview(stored.sort(comparePlanOrder)).map(({ run, item }) => ({ run, toReview: item.behavior })),
	];
}

function needsCause({ result, knownBug }: CampaignRun): boolean {
	return result === 'invalid' && knownBug === undefined;
}

/** Runs without a folder cannot be shrunk. */
export function firstOfEachKind(runs: readonly CampaignRun[]): readonly CampaignRun[] {
	const firsts = new Map<string, CampaignRun>();
	for (const run of runs.filter(needsCause).sort(comparePlanOrder)) {
		const isStored = run.directory !== null && existsSync(run.directory);
		if (isStored && !firsts.has(kindOfFailure(run))) firsts.set(kindOfFailure(run), run);
	}
	return [...firsts.values()];
}

/** The order of completion depends on the number of cores and workers. The findings must not. */
export function comparePlanOrder(a: CampaignRun, b: CampaignRun): number {
	return Number(BigInt(a.seed) - BigInt(b.seed)) || (runKey(a) < runKey(b) ? -1 : 1);
}

/** Shrinks and explains a failure, and stores the results. */
export async function shrinkOne(
	{ run, toReview, directory, budgetMs, limitMs }: ShrinkTask,
	{ registry, signal }: ShrinkEnvironment,
): Promise<ShrinkResult> {
	const usedMs = traitsOf(run.runtime).deterministic ? measureSimulation() : measureTime();
	using deadline = new Deadline(limitMs, measureTime(), signal);
	const main = mainAnomaly(run);
	const options = { budgetMs, directory, anomaly: toReview ?? main?.behavior ?? main?.type };
	const environment = { registry, versions, signal: deadline.signal };
	const shrunk = await shrinkAndExplain(loadRun(run.directory!), environment, options).catch((error) => {
		if (!(error instanceof AbortedError)) throw error;
		return undefined;
	});
	return { ...(shrunk && { shrunk }), isPaused: deadline.signal.aborted && !signal?.aborted, usedMs: usedMs() };
}
