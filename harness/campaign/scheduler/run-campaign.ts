import type { CampaignPlan, CampaignRun, CampaignSummary, RuntimeName, Thresholds } from '../../model/index.ts';
import type { FaultPointSearch } from '../fault-points/fault-point-search.ts';
import { type CampaignEnvironment, CampaignState } from './campaign-state.ts';
import { FaultPointSearches } from './fault-point-searches.ts';
import { DeterminismChecks, type FailureShrinker, FollowUps } from './follow-ups.ts';
import { CampaignScheduler, followUpShare } from './scheduler.ts';
import { type RunPlanner, SeedSearch } from './seed-search.ts';

/** The work in one runtime. */
export interface RuntimeWork {
	readonly runtime: RuntimeName;
	readonly plan: RunPlanner;
	/** The most runs that the plan has for one seed. Default: 1. */
	readonly runsPerSeed?: number;
	readonly faultPoints: readonly FaultPointSearch[];
	/** Without it, no failure is shrunk. */
	readonly shrinker?: FailureShrinker | undefined;
	/** The number of parallel jobs. */
	readonly jobs: number;
	/** Overrides `jobs` if it returns a number. Called before each job. */
	capacity?(): number | undefined;
}

export interface CampaignLimits extends Pick<CampaignPlan, 'budgetMs'> {
	readonly thresholds: Thresholds;
	/** Starts no further run after this number of runs that are not valid; `null` never stops early. */
	readonly bail: number | null;
	/** The CPU time after which a simulation is aborted. No limit by default. */
	readonly runTimeoutMs?: number;
}

/**
 * Executes the jobs of a campaign, as `scheduler.ts` describes. Started jobs finish, unless the signal aborts, or the budget ends before
 * any run has. The results of an interrupted campaign are reused.
 *
 * Runtimes take turns, so that they do not disturb each other. Each gets an equal part of the budget.
 */
export async function runCampaign(
	runtimes: readonly RuntimeWork[],
	options: CampaignLimits,
	environment: CampaignEnvironment,
): Promise<CampaignSummary> {
	const state = new CampaignState(environment, options.bail);
	for (const [index, work] of runtimes.entries()) {
		state.deadlineMs = ((options.budgetMs ?? Number.POSITIVE_INFINITY) * (index + 1)) / runtimes.length;
		await search(work, state, options, environment.signal);
	}
	const { runs, faultPointReports, elapsedMs } = state;
	return {
		runs,
		...(faultPointReports.length > 0 && { faultPointReports }),
		millis: Math.round(elapsedMs),
		thresholds: options.thresholds,
		missing: [],
	};
}

async function search(
	{ runtime, plan, runsPerSeed = 1, faultPoints, shrinker, jobs, capacity }: RuntimeWork,
	state: CampaignState,
	{ runTimeoutMs = Number.POSITIVE_INFINITY }: CampaignLimits,
	signal: AbortSignal | undefined,
): Promise<void> {
	const onVerdict = (run: CampaignRun): void => {
		followUps.add(run);
		checks.add(run);
	};
	const seeds = new SeedSearch(state, plan, { runTimeoutMs, runsPerSeed }, onVerdict);
	const followUps = new FollowUps(state, seeds, shrinker, followUpShare * state.leftMs * jobs);
	const checks = new DeterminismChecks(state);
	const trials = new FaultPointSearches(state, faultPoints, seeds, onVerdict);
	const scheduler = new CampaignScheduler([seeds, trials, followUps, checks]);
	for (const run of state.earlier?.runs.values() ?? []) if (run.runtime === runtime) onVerdict(run);
	const running = new Tasks();
	for (;;) {
		// After an interruption, a job may still return what it has.
		if (!signal?.aborted) running.throwFailure();
		const isFree = !signal?.aborted && running.count < (capacity?.() ?? jobs);
		const hadSeeds = seeds.isNeeded;
		const job = isFree ? scheduler.start() : undefined;
		if (job !== undefined) running.add(job);
		else if (running.count > 0) await running.nextEnd();
		// Follow-ups may have waited for the end of the seeds.
		else if (seeds.isNeeded === hadSeeds) break;
	}
	signal?.throwIfAborted();
}

/** Running tasks. `Promise.race` would keep a reaction on each of them for every task that ends. */
class Tasks {
	count = 0;
	#failure: { readonly error: unknown } | undefined;
	#wake = (): void => {};

	add(task: Promise<void>): void {
		this.count++;
		const end = (): void => {
			this.count--;
			this.#wake();
		};
		task.then(end, (error) => {
			this.#failure ??= { error };
			end();
		});
	}

	nextEnd(): Promise<void> {
		return new Promise((resolve) => {
			this.#wake = resolve;
		});
	}

	/** Throws the first error of a task, if there is one. */
	throwFailure(): void {
		if (this.#failure !== undefined) throw this.#failure.error;
	}
}
