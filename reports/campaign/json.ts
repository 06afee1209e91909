import {
	type AssertionCount,
	behaviorsToReview,
	type CampaignReporterChoice,
	type CampaignRun,
	type CampaignSummary,
	campaignExitCode,
	countAssertions,
	countResults,
	type FaultAtPoint,
	type FaultPointCoverage,
	failureKey,
	faultPointCoverageOf,
	mergeUnsimulated,
	type ReviewItem,
	shortfallsOf,
	type UnsimulatedCall,
} from '../../harness/model/index.ts';

/** One failure in `campaign.json`: one for each kind of anomaly that a checker found in a run. */
export interface CampaignFailure {
	readonly project?: string;
	readonly system: string;
	readonly workload: string;
	readonly nemeses: readonly string[];
	readonly mutant: string | null;
	readonly runtime: string;
	/** A number, or a string of digits when it is above 2^53. */
	readonly seed: number | string;
	/** `null` if the run is unknown or could not run. */
	readonly checker: string | null;
	/** The anomaly's type, or `unknown`, `error`, or `nondeterminism` if the same seed gave two different runs. */
	readonly type: string;
	readonly dir: string | null;
	/** The command that replays the run. */
	readonly replay: string;
	/** The fault at the earliest fault point that shows it, if it was found at a fault point. */
	readonly fault?: FaultAtPoint;
	/** See `Verdict`. */
	readonly knownBug?: CampaignRun['knownBug'];
	/** The reason for a missing verdict. */
	readonly reason?: string;
}

/** A behavior that the user has neither allowed nor forbidden. */
export interface CampaignReviewItem extends Pick<ReviewItem, 'behavior' | 'reason'> {
	/** The number of runs that show it. */
	readonly runs: number;
	readonly system: string;
	readonly message: string;
	readonly replay: string;
}

/** The result of a campaign for other programs: the counts, and all failures. */
export interface CampaignJson {
	readonly runs: number;
	readonly valid: number;
	readonly invalid: number;
	readonly unknown: number;
	readonly errors: number;
	readonly millis: number;
	readonly exitCode: number;
	/** The reasons why the campaign did not pass; empty if it did. */
	readonly shortfalls: readonly string[];
	readonly failures: readonly CampaignFailure[];
	/** Each behavior to review, with the first run that shows it. Absent if there are none. */
	readonly toReview?: readonly CampaignReviewItem[];
	/** What Linux programs used in any run, and the simulation ignored or refused. Absent if there is nothing. */
	readonly unsimulated?: readonly UnsimulatedCall[];
	/** Absent if no program declares any. */
	readonly assertions?: readonly AssertionCount[];
	/** What was tried at the fault points of Linux programs, by test. Absent if nothing was. */
	readonly faultPoints?: readonly FaultPointCoverage[];
}

/** `campaign.json`: the machine-readable summary. */
export const json: CampaignReporterChoice = {
	name: 'json',
	description: 'machine-readable counts and failures, in campaign.json',
	create: ({ writeFile }) => ({
		onEnd: (summary) => writeFile('campaign.json', `${JSON.stringify(campaignJson(summary), null, '\t')}\n`),
	}),
};

/** The output of `--json`, and the content of `campaign.json`. */
export function campaignJson(summary: CampaignSummary): CampaignJson {
	const { runs, millis, faultPointReports } = summary;
	const { valid, invalid, unknown, error } = countResults(runs);
	const assertions = countAssertions(runs);
	const unsimulated = mergeUnsimulated(runs.flatMap((run) => run.unsimulated ?? []));
	const toReview = behaviorsToReview(runs).map(({ item: { anomaly, behavior, reason }, run, runs: own }) => ({
		system: run.system,
		behavior,
		message: anomaly.message,
		reason,
		runs: own.length,
		replay: run.replay,
	}));
	return {
		runs: runs.length,
		valid,
		invalid,
		unknown,
		errors: error,
		millis,
		exitCode: campaignExitCode(summary),
		shortfalls: shortfallsOf(summary).map(({ message }) => message),
		failures: runs.flatMap(failuresOf),
		...(toReview.length > 0 && { toReview }),
		...(unsimulated.length > 0 && { unsimulated }),
		...(assertions.length > 0 && { assertions }),
		...(faultPointReports && { faultPoints: faultPointCoverageOf(faultPointReports) }),
	};
}

function failuresOf(run: CampaignRun): CampaignFailure[] {
	const { result, reason, anomalies, nondeterministic } = run;
	if (result === 'valid') return [];
	const kinds = new Map(anomalies.map((one) => [failureKey(one, 'type'), { checker: one.checker, type: one.type }]));
	if (kinds.size > 0) return [...kinds.values()].map((kind) => failure(run, kind));
	const type = nondeterministic === true ? 'nondeterminism' : result;
	return [{ ...failure(run, { checker: null, type }), ...(reason !== null && { reason }) }];
}

function failure(run: CampaignRun, kind: Pick<CampaignFailure, 'checker' | 'type'>): CampaignFailure {
	const { project, system, workload, nemeses, mutant, runtime, directory, replay, fault, knownBug } = run;
	const number = Number(run.seed);
	const seed = Number.isSafeInteger(number) ? number : run.seed;
	const where = { system, workload, nemeses, mutant, runtime, seed };
	const cause = { ...(fault && { fault }), ...(knownBug && { knownBug }) };
	return { ...(project !== null && { project }), ...where, ...kind, dir: directory, replay, ...cause };
}
