import { removeRunFolder } from '../../controller/store/run-folder.ts';
import {
	type CampaignRun,
	faultPointsMix,
	findingKeysOf,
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
	/** Pauses after `limitMs` of real time. Returns the time that it took, in milliseconds. */
	shrink(run: CampaignRun, limitMs: number): Promise<number>;
}

/**
 * What follows a run that is not valid. The first run of each finding is recorded unless it has a folder, and a failure is then shrunk
 * and explained. Further runs of a finding only count.
 */
export class FollowUps implements Search {
	readonly kind = 'followUps';
	readonly isNeeded = true;
	readonly #state: CampaignState;
	readonly #seeds: Pick<SeedSearch, 'isNeeded' | 'isPast'>;
	readonly #shrinker: FailureShrinker | undefined;
	/** By the key of a finding. */
	readonly #firsts = new Map<string, CampaignRun>();
	readonly #unrecorded = new Set<CampaignRun>();
	#leftMs: number;
	#isShrinking = false;

	/** @param limitMs the time of all follow-ups while the seeds go on */
	constructor(
		state: CampaignState,
		seeds: Pick<SeedSearch, 'isNeeded' | 'isPast'>,
		shrinker: FailureShrinker | undefined,
		limitMs: number,
	) {
		this.#state = state;
		this.#seeds = seeds;
		this.#shrinker = shrinker;
		this.#leftMs = limitMs;
	}

	/** Counts and reports a run. */
	add(run: CampaignRun): void {
		const isFirst = this.#noteFindings(run);
		if (isFirst && awaitsRecording(run)) {
			this.#unrecorded.add(run);
			this.#state.announce(run);
		} else if (!isFirst && run.result === 'error' && run.directory !== null && traitsOf(run.runtime).deterministic) {
			removeRunFolder(run.directory);
			this.#state.end({ ...run, directory: null });
		} else this.#state.end(run);
	}

	next(): SchedulerJob | undefined {
		const unrecorded = [...this.#unrecorded].filter((run) => !this.#seeds.isNeeded || this.#canRepeat(run));
		const first = unrecorded.find(({ result }) => result === 'invalid') ?? unrecorded[0];
		if (first !== undefined) return this.#recording(first);
		const recorded = [...this.#firsts.values()].find((run) => this.#mayShrink(run));
		return recorded && (() => this.#shrink(recorded));
	}

	/** Returns whether the run is the first of one of its findings, in the order of the plan. */
	#noteFindings(run: CampaignRun): boolean {
		const keys = findingKeysOf(run).filter((key) => {
			const first = this.#firsts.get(key);
			return first === undefined || runKey(first) === runKey(run) || comparePlanOrder(run, first) < 0;
		});
		for (const key of keys) this.#firsts.set(key, run);
		return keys.length > 0;
	}

	#canRepeat({ cpuMs = 0 }: CampaignRun): boolean {
		return cpuMs < this.#leftMs;
	}

	#recording(run: CampaignRun): SchedulerJob {
		this.#unrecorded.delete(run);
		return async () => {
			const executed = await this.#state.execute('recording', repetitionOf(run), Number.POSITIVE_INFINITY);
			const recorded = executed === undefined ? run : await this.#keepRecording(run, executed);
			const cpuMs = executed?.cpuMs ?? 0;
			this.#leftMs -= cpuMs;
			this.#noteFindings(recorded);
			this.#state.end(recorded);
			// The cause of a new failure is what the user waits for, so it follows in the same job.
			return cpuMs + (this.#mayShrink(recorded) ? await this.#shrink(recorded) : 0);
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

	/**
	 * It waits for the runs of earlier seeds, so that the shrunk run does not depend on the number of workers. After the last run, the
	 * caller shrinks what is left.
	 */
	#mayShrink(run: CampaignRun): boolean {
		if (this.#isShrinking || !this.#seeds.isNeeded || !this.#canRepeat(run)) return false;
		if (run.result !== 'invalid' || run.directory === null || this.#firsts.get(kindOfFailure(run)) !== run)
			return false;
		return this.#shrinker?.wants(run) === true && (run.fault !== undefined || this.#seeds.isPast(run.seed));
	}

	async #shrink(run: CampaignRun): Promise<number> {
		this.#isShrinking = true;
		try {
			const job = { phase: 'shrinking', planned: run } as const;
			const tookMs = await this.#state.during(job, () => this.#shrinker!.shrink(run, this.#leftMs));
			this.#leftMs -= tookMs;
			return tookMs;
		} finally {
			this.#isShrinking = false;
		}
	}
}

/** Repeats one simulation of each test, preferably one with faults. A different result is an error of that run. */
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
		// The recording of a failure is a repetition too, and so is the run that confirms a trial.
		const isUnchecked = run.result !== 'error' && !awaitsRecording(run) && run.mix !== faultPointsMix;
		if (!isUnchecked || !traitsOf(run.runtime).deterministic || this.#checked.has(test)) return;
		const earlier = this.#waiting.get(test);
		if (earlier === undefined || (earlier.nemeses.length === 0 && run.nemeses.length > 0)) this.#waiting.set(test, run);
	}

	next(): SchedulerJob | undefined {
		const [run] = this.#waiting.values();
		if (run === undefined || this.#state.isOver) return undefined;
		this.#waiting.delete(testKey(run));
		this.#checked.add(testKey(run));
		return () => this.#repeat({ ...repetitionOf(run), storedFindings: findingKeysOf(run) });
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
