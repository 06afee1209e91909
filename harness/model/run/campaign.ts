import type { UnsimulatedCall } from '../checker/unsimulated.ts';
import type { KnownBugReference, ReviewItem } from '../checker/verdict.ts';
import type { FaultAtPoint } from '../fault/fault-point.ts';
import type { ReachedAssertions } from '../node/assertions.ts';
import type { FaultPointReport, TrialBatch } from './fault-point-search.ts';
import type { ProgramIdentity } from './program-identity.ts';
import type { RunRecord, TestOptions } from './run.ts';
import type { RuntimeName } from './runtime-traits.ts';
import type { Tested } from './tested.ts';

/** One of several parts of a campaign that run on different hosts: `--shard 2/3`. */
export interface Shard {
	/** From 1 to `of`. */
	readonly index: number;
	readonly of: number;
}

/**
 * Limits that a campaign must meet. Shares are from 0 to 1. No limit permits an anomaly, a behavior to review, or a simulation that is not
 * deterministic.
 */
export interface Thresholds {
	/** The maximum share of unknown runs. Above it the exit code is 2. */
	readonly unknownShareMax: number;
	/** The maximum share of runs that ended with an error. Above it the exit code is 255. */
	readonly errorShareMax: number;
	/** The minimum number of runs. Below it the exit code is 2. */
	readonly runsMin: number;
	/**
	 * The minimum share of successful operations. Below it the exit code is 2. It detects a cluster that rejects most
	 * operations.
	 */
	readonly okShareMin: number;
	/** The minimum share of assertions that some run reaches; 0 by default. Below it the exit code is 2. */
	readonly reachedShareMin?: number;
}

/** The options and versions of a campaign: the first line of its journal and of its blob. */
export interface CampaignHeader {
	/** The version of the journal format. */
	readonly format: 1;
	/**
	 * A hash of the matrix and of Faultline's version. Two campaigns with the same hash have the same runs, but may test
	 * different builds.
	 */
	readonly plan: string;
	/** The builds of the tested programs, by program. Absent if all systems are built in. */
	readonly builds?: { readonly [program: string]: ProgramIdentity };
	readonly versions: { readonly faultline: string; readonly node: string };
	/** `null` for the whole campaign. */
	readonly shard: Shard | null;
	readonly thresholds: Thresholds;
	/** The runs of a campaign that replays recorded runs instead of a matrix, for example with `--last-failed`. */
	readonly only: readonly PlannedRun[] | null;
}

/** A run of a campaign's plan. */
export interface PlannedRun {
	readonly options: TestOptions;
	/** The name of its project in the config. */
	readonly project: string | null;
	/**
	 * The mix of nemeses as requested: `swarm`, `none`, `partition,crash`, or `defaultMix`. `options` has the drawn nemeses.
	 */
	readonly mix: string;
	/** In the mix `fault-points`: the fault of its schedule at the earliest fault point that shows the anomaly. */
	readonly fault?: FaultAtPoint;
	/** Set if the run repeats one that had this result. It must have the same again, and is stored unless it is valid. */
	readonly repeats?: Pick<CampaignRun, 'result' | 'traceHash'>;
	/** The keys of the findings that have a folder. If set, a simulation is stored only for another finding: see `findingKeysOf`. */
	readonly storedFindings?: readonly string[];
	/** If set, this is no run but a batch of the trials at the fault points of `options`. Its result is a `FaultPointReport`. */
	readonly batch?: TrialBatch;
}

/** The mix of the runs of a campaign that leaves the choice of faults to Faultline. */
export const defaultMix = 'default';

/** A piece of work of a campaign. */
export interface CampaignJob {
	readonly phase:
		| 'running'
		| 'finding fault points'
		| 'trying fault points'
		| 'recording'
		| 'shrinking'
		| 'checking determinism';
	readonly planned: PlannedRun;
}

/** The plan of a campaign, for reporters, before the first run. */
export interface CampaignPlan {
	/** The number of planned runs; `null` if only the budget limits it. */
	readonly runs: number | null;
	/** The number of parallel runs. */
	readonly jobs: number;
	/** Wall time after which no run is started; `null` for no limit. */
	readonly budgetMs: number | null;
	readonly header: CampaignHeader;
}

/** One run of a campaign, for reporters. It is plain JSON data, because workers send it and blob files store it. */
export interface CampaignRun extends Omit<PlannedRun, 'batch' | 'repeats' | 'storedFindings'> {
	readonly system: string;
	readonly workload: string;
	/** Names of nemeses; empty for none. */
	readonly nemeses: readonly string[];
	readonly mutant: string | null;
	readonly runtime: RuntimeName;
	/** A string of decimal digits. */
	readonly seed: string;
	/** `error`: the test could not run, so nothing was judged. */
	readonly result: CampaignResult;
	/** The same seed gave two different results, so the error is one of determinism. */
	readonly nondeterministic?: true;
	/** The reason for the result `error` or `unknown`; `null` otherwise. */
	readonly reason: string | null;
	readonly operations: { readonly ok: number; readonly fail: number; readonly info: number };
	/** Wall time of the whole run. */
	readonly millis: number;
	/** The CPU time of the run and of its simulated programs. Absent if it was not measured. */
	readonly cpuMs?: number;
	/** The faults that nemeses have injected at fault points: see `triedFaultsIn`. Absent if there are none. */
	readonly triedFaults?: readonly string[];
	/** The fault points that it has reached. Those of earlier runs of its test may be left out. */
	readonly foundFaultPoints?: readonly string[];
	/** `null` if the runtime is not deterministic, or if there is no verdict. */
	readonly traceHash: string | null;
	readonly anomalies: readonly CampaignAnomaly[];
	/** See `Verdict`. */
	readonly knownBug?: KnownBugReference;
	/** Absent if the test could not run. */
	readonly tested?: Tested;
	/** The behaviors that the user has neither allowed nor forbidden. Absent if there are none. */
	readonly toReview?: readonly ReviewItem[];
	/** What Linux programs used, and the simulation ignored or refused. Absent if there is nothing. */
	readonly unsimulated?: readonly UnsimulatedCall[];
	/** Absent if the program has no assertions. */
	readonly assertions?: ReachedAssertions;
	/** The run's folder; `null` if it was not stored. */
	readonly directory: string | null;
	/** Why the run could not be stored, for example because the disk is full. */
	readonly whyNotStored?: string;
	/** The command that replays the run. */
	readonly replay: string;
	/** The terminal report of the run, without colours; `null` for a valid run. */
	readonly text: string | null;
}

/** The result of a run: its verdict, or `error` if the test could not run. */
export type CampaignResult = 'valid' | 'invalid' | 'unknown' | 'error';

/** An anomaly of a run in short form. The run's folder has the operations that prove it. */
export interface CampaignAnomaly {
	readonly checker: string;
	readonly type: string;
	/** A more precise type, for example `stale-read` for a `nonlinearizable` history. */
	readonly kind?: string;
	/** The name of the behavior, if `forbid` has made it an anomaly. */
	readonly behavior?: string;
	readonly message: string;
}

/** A campaign that has ended. */
export interface CampaignSummary {
	/** In order of completion. */
	readonly runs: readonly CampaignRun[];
	/** The results of triggered faults. Absent if none were tried. */
	readonly faultPointReports?: readonly FaultPointReport[];
	/** Wall time of the campaign. */
	readonly millis: number;
	readonly thresholds: Thresholds;
	/** Missing parts, as text, for example a shard without a blob. Empty if the campaign is complete. */
	readonly missing: readonly string[];
	/** Set if the budget has stopped runs with faults, and none has finished. */
	readonly lacksFaults?: boolean;
	/** The results of shrinking: at most one for each finding. */
	readonly smallest?: readonly SmallestRun[];
	/** The earlier campaign of `--compare`. */
	readonly baseline?: CampaignBaseline;
	/** The origin of the reports, if known. */
	readonly origin?: CampaignOrigin;
}

/** The smallest run that fails like the runs of a finding. */
export interface SmallestRun {
	/** The key of the finding: see `findingKeysOf`. */
	readonly finding: string;
	/** The run that was shrunk. */
	readonly original: CampaignRun;
	readonly run: RunRecord;
	/** `shrunk from 283 operations and 4 faults to 2 and 0` */
	readonly extent: string;
	/** The path of its `repro.json`. Its report is in the same folder. */
	readonly file: string;
}

/** The command that created the reports of a campaign. */
export interface CampaignOrigin {
	readonly command: string;
	/** The end of the campaign, as ISO 8601. */
	readonly endedAt: string;
	readonly versions: { readonly faultline: string; readonly node: string };
}

/** An earlier campaign. */
export interface CampaignBaseline {
	/** The folder of the campaign. */
	readonly name: string;
	readonly runs: readonly CampaignRun[];
	/** Wall time of the campaign. */
	readonly millis: number;
}

/** Receives the progress of a campaign. Each reporter has a file in `reports/`. */
export interface CampaignReporter {
	onBegin?(plan: CampaignPlan): void;
	onJobBegin?(job: CampaignJob): void;
	onJobEnd?(job: CampaignJob): void;
	/** Called for a failed simulation that must be repeated to get its folder. `onRunEnd` follows then. Other runs have only `onRunEnd`. */
	onFound?(run: CampaignRun): void;
	/** Called instead of `onRunEnd` for a failure at a fault point, if the same fault at an earlier fault point stands for it. */
	onWithdrawn?(run: CampaignRun): void;
	/** Called again for a run whose repetition has another result. */
	onRunEnd?(run: CampaignRun): void;
	/** Called with all reports so far when a batch of the trials at fault points has ended. */
	onFaultPoints?(reports: readonly FaultPointReport[]): void;
	onEnd?(summary: CampaignSummary): void;
	/** Called instead of `onEnd` after Ctrl-C or an error, with the runs so far. */
	onInterrupted?(summary: CampaignSummary): void;
}

/** A reporter with its name for `--reporter`. */
export interface CampaignReporterChoice {
	readonly name: string;
	readonly description: string;
	create(output: ReporterOutput): CampaignReporter;
}

/** The output of a reporter. */
export interface ReporterOutput {
	readonly color: boolean;
	/** Prints whole lines, for a terminal or a CI log. Appends the final line break. */
	write(text: string): void;
	/** Writes a file to the campaign's output folder and prints its path. */
	writeFile(name: string, content: string): void;
	/** Appends Markdown to the summary page of the CI job, if there is one. */
	appendSummary(markdown: string): void;
}
