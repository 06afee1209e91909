/*
 * The policy of a campaign.
 *
 * Searches offer jobs. Whenever a worker is free, the search that has used the least CPU time for its weight gets it. This is
 * start-time fair queueing (Goyal, Vin and Cheng, SIGCOMM 1996).
 *
 * - Time is the CPU time that a worker reports for a job, so a busy host does not change the shares.
 * - A job is never preempted. A long one puts its search in debt, and the others catch up afterwards. Only shrinking ends when the
 *   follow-ups have had their share of `--budget`, and continues after the campaign.
 * - A search without a job saves no time for later.
 * - Searches with equal accounts go in the order of the table, so a campaign begins with a run.
 * - A job that only prepares or checks is paid in advance, so that it does not come first: the first recording of fault points, and each
 *   repeat.
 *
 * The seeds decide when a campaign ends: with the last seed, at the end of `--budget`, or with `--bail`. After the last seed, the
 * other searches get what they are owed. After `--budget` and `--bail`, only the first failure of each kind is still recorded.
 *
 * Each search orders its own jobs, cheap ones first: see `plan/vary-runs.ts` and `fault-points/`.
 */
const weights = {
	/** Runs with random faults, half of which also have triggered faults. They find the most kinds of bugs. */
	seeds: 12,
	/** Trials of one fault at one fault point. They are finite, and leave their share to the seeds when they are done. */
	faultPoints: 4,
	/** The recording, shrinking and story of the first failure of each kind. */
	followUps: 4,
	/** The check of determinism, which finds nothing new. */
	repeats: 1,
} as const;

/** The most that all follow-ups together get of `--budget`. With Node's helper threads, which no job counts, it stays below a quarter. */
export const followUpShare: number = weights.followUps / (weights.followUps + weights.seeds + weights.faultPoints);

/** Does a piece of work, and returns its CPU time in milliseconds. */
export type SchedulerJob = () => Promise<number>;

/** A source of jobs. */
export interface Search {
	readonly kind: keyof typeof weights;
	/** The CPU time that the search pays before its next job, in milliseconds. */
	readonly advanceMs?: number;
	/**
	 * Whether its next job is needed for the campaign to end. The jobs of other searches run only while they are owed time, or while
	 * a needed search goes on.
	 */
	readonly isNeeded: boolean;
	/** Returns undefined if there is nothing to do now. The end of any job may change that. */
	next(): SchedulerJob | undefined;
}

interface Account {
	readonly search: Search;
	/** The CPU time of its ended jobs, divided by its weight. */
	used: number;
	running: number;
	/** The CPU time of its last job. Each running job is assumed to cost the same. */
	lastMs: number;
}

/** Shares CPU time between searches. */
export class CampaignScheduler {
	readonly #accounts: readonly Account[];

	constructor(searches: readonly Search[]) {
		const kinds = Object.keys(weights);
		this.#accounts = searches
			.toSorted((a, b) => kinds.indexOf(a.kind) - kinds.indexOf(b.kind))
			.map((search) => ({ search, used: 0, running: 0, lastMs: 1 }));
	}

	/** Starts the next job, and returns the promise of its end. Returns undefined if no search has a job now. */
	start(): Promise<void> | undefined {
		const idle: Account[] = [];
		for (const account of this.#accounts.toSorted((a, b) => turnOf(a) - turnOf(b))) {
			const job = this.#mayGoOn(account) ? account.search.next() : undefined;
			if (job === undefined) {
				idle.push(account);
				continue;
			}
			for (const one of idle) one.used = Math.max(one.used, account.used);
			return this.#charge(account, job);
		}
		return undefined;
	}

	#mayGoOn(account: Account): boolean {
		const seeds = this.#accounts.find(({ search }) => search.kind === 'seeds');
		return (
			account.search.isNeeded || (seeds !== undefined && (seeds.search.isNeeded || usedBy(account) < usedBy(seeds)))
		);
	}

	async #charge(account: Account, job: SchedulerJob): Promise<void> {
		account.running++;
		account.lastMs = Math.max(1, await job());
		account.used += account.lastMs / weights[account.search.kind];
		account.running--;
	}
}

function usedBy({ search, used, running, lastMs }: Account): number {
	return used + (running * lastMs) / weights[search.kind];
}

function turnOf(account: Account): number {
	return usedBy(account) + (account.search.advanceMs ?? 0) / weights[account.search.kind];
}
