import { availableParallelism } from 'node:os';
import { type RuntimeName, type Shard, type Thresholds, traitsOf } from '../../model/index.ts';
import type { CampaignMatrix } from './plan.ts';

/** The options of a campaign, with every default filled in. */
export interface ResolvedCampaign {
	/** One matrix, or one for each project. Empty if the campaign repeats runs of an earlier one. */
	readonly matrices: readonly CampaignMatrix[];
	/** The number of parallel runs; `null` for the default of each runtime. */
	readonly jobs: number | null;
	readonly budgetMs: number | null;
	readonly bail: number | null;
	/** The CPU time after which a simulated run is aborted. */
	readonly runTimeoutMs: number;
	readonly shard: Shard | null;
	/** The thresholds of the whole campaign, even if this is one shard of it. */
	readonly thresholds: Thresholds;
	/** Names of reporters; empty for the default ones. */
	readonly reporters: readonly string[];
	readonly out: string;
}

/** This is not virtual time, because a system that loops forever never ends in virtual time. */
export const runTimeoutMsDefault = 600_000;

/** The maximum number of parallel runs. */
export const jobsMax = 1_000;

export function jobsOf({ jobs }: Pick<ResolvedCampaign, 'jobs'>, runtime: RuntimeName): number {
	return jobs ?? jobsDefault(runtime);
}

/** One simulation per core. Real nodes have timeouts, so only one such run uses the host at a time. */
export function jobsDefault(runtime: RuntimeName): number {
	return traitsOf(runtime).deterministic ? availableParallelism() : 1;
}
