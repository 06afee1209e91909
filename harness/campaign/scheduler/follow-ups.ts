import { removeRunFolder } from '../../controller/store/run-folder.ts';
import {
	type CampaignRun,
	findingKeysOf,
	foldersPerFinding,
	kindOfFailure,
	type PlannedRun,
	traitsOf,
} from '../../model/index.ts';
import { runKey, testKey } from '../plan/plan.ts';
import { comparePlanOrder } from '../shrink-failures.ts';
import { awaitsRecording, type ExecutedRun, repetitionOf, reportedPart } from '../workers/run-planned.ts';
import type { CampaignState } from './campaign-state.ts';
import type { SchedulerJob, Search } from './scheduler.ts';
import type { SeedSearch } from './seed-search.ts';

/** Shrinks and explains failures while a campaign goes on. */
export interface FailureShrinker {
	/** Whether the failure is of a kind that it has not tried, and its budget has time left. */
	wants(run: CampaignRun): boolean;
	/** Returns the CPU time, in milliseconds. */
	shrink(run: CampaignRun): Promise<number>;
}

/**
 * What follows a run that is not valid. The first failure of each kind is recorded, and then shrunk and explained. After that, a few
 * more are recorded. A recording repeats the run, and so confirms that it is deterministic.
 */
export class FollowUps implements Search {
	readonly kind = 'followUps';
	readonly isNeeded = true;
	readonly #state: CampaignState;
	readonly #seeds: Pick<SeedSearch, 'isNeeded' | 'isPast'>;
	readonly #shrinker: FailureShrinker | undefined;
	readonly #parallelJobs: number;
	/** By `kindOfFailure`. */
	readonly #firsts = new Map<string, CampaignRun>();
	readonly #unrecorded = new Set<CampaignRun>();
	/** For each finding, the number of runs that have a folder or will get one. */
	readonly #folders = new Map<string, number>();
	#isShrinking = false;

	constructor(
		state: CampaignState,
		seeds: Pick<SeedSearch, 'isNeeded' | 'isPast'>,
		shrinker: FailureShrinker | undefined,
		parallelJobs: number,
	) {
		this.#state = state;
		this.#seeds = seeds;
		this.#shrinker = shrinker;
		this.#parallelJobs = parallelJobs;
	}

	/** Counts and reports a run. */
	add(run: CampaignRun): void {
		if (run.result === 'invalid' || run.result === 'unknown') this.#noteKind(run);
		const getsFolder = run.result !== 'valid' && this.#takeFolder(run);
		if (getsFolder && awaitsRecording(run)) {
			this.#unrecorded.add(run);
			this.#state.announce(run);
		} else if (!getsFolder && run.result === 'error' && run.directory !== null && traitsOf(run.runtime).deterministic) {
			removeRunFolder(run.directory);
			this.#state.end({ ...run, directory: null });
		} else this.#state.end(run);
	}

	next(): SchedulerJob | undefined {
		const firsts = [...this.#firsts.values()].sort(
			(a, b) => Number(b.result === 'invalid') - Number(a.result === 'invalid'),
		);
		const first = firsts.find((run) => this.#unrecorded.has(run));
		if (first !== undefined) return this.#recording(first);
		const recorded = firsts.find((run) => this.#mayShrink(run));
		return recorded && (() => this.#shrink(recorded));
	}

	/** The recordings of failures whose kind is known. They add only a folder and a report, so shrinking goes first. */
	duplicates(): Search {
		const waiting = (): CampaignRun | undefined => {
			for (const run of this.#unrecorded) {
				const first = this.#firsts.get(kindOfFailure(run))!;
				if (first !== run && !this.#awaitsShrinking(first)) return run;
			}
			return undefined;
		};
		return {
			kind: 'repeats',
			isNeeded: true,
			get advanceMs() {
				return waiting()?.cpuMs ?? 0;
			},
			next: () => {
				const run = waiting();
				return run !== undefined && this.#state.leftMs > 0 ? this.#recording(run, this.#state.leftMs) : undefined;
			},
		};
	}

	/** Reports the failures that are still not recorded. */
	end(): void {
		for (const run of this.#unrecorded) this.#state.end(run);
		this.#unrecorded.clear();
	}

	#noteKind(run: CampaignRun): void {
		const first = this.#firsts.get(kindOfFailure(run));
		if (first === undefined || runKey(first) === runKey(run) || comparePlanOrder(run, first) < 0)
			this.#firsts.set(kindOfFailure(run), run);
	}

	#takeFolder(run: CampaignRun): boolean {
		const keys = findingKeysOf(run);
		const isFirst = this.#firsts.get(kindOfFailure(run)) === run;
		if (!isFirst && keys.every((key) => (this.#folders.get(key) ?? 0) >= foldersPerFinding)) return false;
		for (const key of keys) this.#folders.set(key, (this.#folders.get(key) ?? 0) + 1);
		return true;
	}

	#recording(run: CampaignRun, budgetMs = Number.POSITIVE_INFINITY): SchedulerJob {
		this.#unrecorded.delete(run);
		return async () => {
			const executed = await this.#state.execute('recording', repetitionOf(run), budgetMs);
			const recorded = executed === undefined ? run : await this.#keepRecording(run, executed);
			if (this.#firsts.get(kindOfFailure(run)) === run) this.#firsts.set(kindOfFailure(run), recorded);
			this.#state.end(recorded);
			// The cause of a new failure is what the user waits for, so it follows in the same job.
			const isFirst = this.#firsts.get(kindOfFailure(run)) === recorded;
			return (executed?.cpuMs ?? 0) + (isFirst && this.#mayShrink(recorded) ? await this.#shrink(recorded) : 0);
		};
	}

	/** A run keeps its verdict if it cannot be recorded, unless the repetition shows that it is not deterministic. */
	async #keepRecording(run: CampaignRun, executed: ExecutedRun): Promise<CampaignRun> {
		if (executed.result === 'error' && !executed.nondeterministic) {
			if (executed.directory !== null) removeRunFolder(executed.directory);
			return { ...run, whyNotStored: executed.reason ?? '' };
		}
		await this.#state.keep(executed);
		return reportedPart(executed);
	}

	#awaitsShrinking(run: CampaignRun): boolean {
		return run.result === 'invalid' && run.whyNotStored === undefined && this.#shrinker?.wants(run) === true;
	}

	/**
	 * It waits for the runs of earlier seeds, so that the shrunk run does not depend on the number of workers. After the last run, the
	 * caller shrinks what is left.
	 */
	#mayShrink(run: CampaignRun): boolean {
		if (this.#isShrinking || !this.#seeds.isNeeded || run.directory === null) return false;
		return this.#awaitsShrinking(run) && (run.fault !== undefined || this.#seeds.isPast(run.seed));
	}

	async #shrink(run: CampaignRun): Promise<number> {
		this.#isShrinking = true;
		// `--shrink-budget` pays for it. The clock is set back while it runs, because the other workers go on.
		const timer = setInterval(() => this.#state.refund(refundMs / this.#parallelJobs), refundMs);
		try {
			return await this.#state.during({ phase: 'shrinking', planned: run }, () => this.#shrinker!.shrink(run));
		} finally {
			clearInterval(timer);
			this.#isShrinking = false;
		}
	}
}

const refundMs = 100;

/** Repeats one valid simulation of each test, preferably one with faults. A different result is an error of that run. */
export class DeterminismChecks implements Search {
	readonly kind = 'repeats';
	readonly #state: CampaignState;
	readonly #waiting = new Map<string, CampaignRun>();
	readonly #checked = new Set<string>();

	constructor(state: CampaignState) {
		this.#state = state;
	}

	get isNeeded(): boolean {
		return !this.#state.isOver;
	}

	get advanceMs(): number {
		return this.#waiting.values().next().value?.cpuMs ?? 0;
	}

	add(run: CampaignRun): void {
		const test = testKey(run);
		if (run.result !== 'valid' || !traitsOf(run.runtime).deterministic || this.#checked.has(test)) return;
		const earlier = this.#waiting.get(test);
		if (earlier === undefined || (earlier.nemeses.length === 0 && run.nemeses.length > 0)) this.#waiting.set(test, run);
	}

	next(): SchedulerJob | undefined {
		const [run] = this.#waiting.values();
		if (run === undefined || this.#state.isOver) return undefined;
		this.#waiting.delete(testKey(run));
		this.#checked.add(testKey(run));
		return () => this.#repeat(repetitionOf(run));
	}

	async #repeat(planned: PlannedRun): Promise<number> {
		const executed = await this.#state.execute('checking determinism', planned, this.#state.leftMs);
		if (executed?.result === 'error') {
			await this.#state.keep(executed);
			this.#state.end(reportedPart(executed));
		}
		return executed?.cpuMs ?? 0;
	}
}
