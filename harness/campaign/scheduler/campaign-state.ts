import { channel } from 'node:diagnostics_channel';
import {
	type CampaignJob,
	type CampaignReporter,
	type CampaignRun,
	type FaultPointReport,
	findingKeysOf,
	type PlannedRun,
} from '../../model/index.ts';
import { runKey } from '../plan/plan.ts';
import type { ExecutedRun } from '../workers/run-planned.ts';

/** Publishes each `CampaignJob` when it begins, for profilers such as `bench -- search`. */
const begunJobs = channel('faultline:job');

export interface CampaignEnvironment {
	readonly reporters: readonly CampaignReporter[];
	readonly signal?: AbortSignal;
	/** Finished runs of the interrupted campaign. */
	readonly earlier?: EarlierRuns;
	/**
	 * Executes one run or batch, in a worker or in this thread. Returns undefined if the budget ended a simulation. Rejects only
	 * if it was aborted.
	 *
	 * @param budgetMs the remaining budget
	 */
	run(planned: PlannedRun, budgetMs: number): Promise<ExecutedRun | undefined>;
	/** Stores a new result. A later result of the same run replaces it. */
	keep?(executed: ExecutedRun, elapsedMs: number): Promise<void>;
}

export interface EarlierRuns {
	/** The runs by their `runKey`. */
	readonly runs: ReadonlyMap<string, CampaignRun>;
	readonly faultPointReports: readonly FaultPointReport[];
	/** The wall time of these runs. */
	readonly millis: number;
}

/** What the searches of a campaign share: the executor, the results so far, and the time that is left. */
export class CampaignState {
	readonly faultPointReports: FaultPointReport[];
	/** The keys of the findings that have a folder. */
	readonly storedFindings: Set<string> = new Set();
	/** The number of runs that are not valid. */
	failures = 0;
	/** The end of the current runtime's budget, in the time of `elapsedMs`. */
	deadlineMs: number = Number.POSITIVE_INFINITY;
	readonly #environment: CampaignEnvironment;
	readonly #bail: number;
	readonly #runs = new Map<string, CampaignRun>();
	readonly #startedAt: number;

	/** @param bail the number of failures that ends the search */
	constructor(environment: CampaignEnvironment, bail: number | null) {
		this.#environment = environment;
		this.faultPointReports = [...(environment.earlier?.faultPointReports ?? [])];
		this.#bail = bail ?? Number.POSITIVE_INFINITY;
		this.#startedAt = performance.now() - (environment.earlier?.millis ?? 0);
	}

	/** In the order of their first verdicts. */
	get runs(): readonly CampaignRun[] {
		return [...this.#runs.values()];
	}

	/** The wall time that counts against the budget. */
	get elapsedMs(): number {
		return performance.now() - this.#startedAt;
	}

	get leftMs(): number {
		return this.deadlineMs - this.elapsedMs;
	}

	/** Whether the budget or `--bail` has ended the search. */
	get isOver(): boolean {
		return this.leftMs <= 0 || this.failures >= this.#bail;
	}

	get earlier(): EarlierRuns | undefined {
		return this.#environment.earlier;
	}

	/** Tells the reporters about a job while it runs. */
	async during<Result>(job: CampaignJob, work: () => Promise<Result>): Promise<Result> {
		begunJobs.publish(job);
		this.tell((reporter) => reporter.onJobBegin?.(job));
		try {
			return await work();
		} finally {
			this.tell((reporter) => reporter.onJobEnd?.(job));
		}
	}

	/** Returns undefined if `budgetMs` ended a simulation. */
	execute(phase: CampaignJob['phase'], planned: PlannedRun, budgetMs: number): Promise<ExecutedRun | undefined> {
		return this.during({ phase, planned }, () => this.#environment.run(planned, budgetMs));
	}

	/** Writes a new result to the journal. */
	async keep(executed: ExecutedRun): Promise<void> {
		await this.#environment.keep?.(executed, this.elapsedMs);
	}

	/** Counts a run, or replaces its earlier result. */
	count(run: CampaignRun): void {
		const before = this.#runs.get(runKey(run));
		this.failures += Number(run.result !== 'valid') - Number(before !== undefined && before.result !== 'valid');
		this.#runs.set(runKey(run), run);
		if (run.directory !== null) for (const key of findingKeysOf(run)) this.storedFindings.add(key);
	}

	/** Counts a failure that is not recorded yet, and reports it once. */
	announce(run: CampaignRun): void {
		const isNew = !this.#runs.has(runKey(run));
		this.count(run);
		if (isNew) this.tell((reporter) => reporter.onFound?.(run));
	}

	/** Takes back an announced failure. */
	withdraw(run: CampaignRun): void {
		this.#runs.delete(runKey(run));
		this.failures--;
		this.tell((reporter) => reporter.onWithdrawn?.(run));
	}

	/** Counts a run whose result is final, and reports it. */
	end(run: CampaignRun): void {
		this.count(run);
		this.tell((reporter) => reporter.onRunEnd?.(run));
	}

	tell(call: (reporter: CampaignReporter) => void): void {
		for (const reporter of this.#environment.reporters) call(reporter);
	}
}
