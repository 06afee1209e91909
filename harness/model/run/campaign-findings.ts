import { errorPattern, failureKey } from '../checker/signature.ts';
import type { ReviewItem } from '../checker/verdict.ts';
import type { CampaignAnomaly, CampaignRun, CampaignSummary, SmallestRun } from './campaign.ts';
import { behaviorsToReview } from './campaign-outcome.ts';
import { groupOf } from './fault-point-search.ts';
import { describeSystem } from './system-choice.ts';

/** The runs of a campaign that fail in the same way, or have the same behavior to review. */
export interface CampaignFinding {
	readonly result: 'invalid' | 'to-review' | 'error' | 'unknown';
	readonly runs: readonly CampaignRun[];
	/** The run that was shrunk, or else the one with the lowest seed. A run with a folder comes first. */
	readonly run: CampaignRun;
	/** The number of all runs of the same system. */
	readonly runsOfSystem: number;
	/** The behavior to review. */
	readonly item?: ReviewItem;
	/** Absent if no run was shrunk. */
	readonly smallest?: SmallestRun;
}

const order: readonly CampaignFinding['result'][] = ['invalid', 'to-review', 'error', 'unknown'];

/** Groups the runs that are not valid. Anomalies come first. */
export function findingsOf({
	runs,
	smallest = [],
}: Pick<CampaignSummary, 'runs' | 'smallest'>): readonly CampaignFinding[] {
	const failed = runs.filter((run) => run.result !== 'valid' && !isToReview(run));
	const kinds = new Map<string, CampaignRun[]>();
	// Seeds are decimal strings of any length.
	for (const run of failed.sort((a, b) => a.seed.length - b.seed.length || a.seed.localeCompare(b.seed)))
		if (kinds.get(kindOfFailure(run))?.push(run) === undefined) kinds.set(kindOfFailure(run), [run]);
	const exampleOf = (key: string, own: readonly CampaignRun[]) => {
		const shrunk = smallest.find(({ finding }) => finding === key);
		const run = shrunk?.original ?? own.find(({ directory }) => directory !== null) ?? own[0]!;
		return { runs: own, run, ...(shrunk && { smallest: shrunk }) };
	};
	const failures = [...kinds].map(([key, own]): CampaignFinding => {
		const subject = subjectKey(own[0]!);
		const runsOfSystem = runs.filter((run) => subjectKey(run) === subject).length;
		return { result: own[0]!.result as CampaignFinding['result'], runsOfSystem, ...exampleOf(key, own) };
	});
	const behaviors = behaviorsToReview(runs).map(({ item, run, runs: own }): CampaignFinding => {
		const runsOfSystem = runs.filter(({ system }) => system === run.system).length;
		const example = exampleOf(kindOfBehavior(run, item.behavior), own);
		const shown = example.run.toReview?.find(({ behavior }) => behavior === item.behavior) ?? item;
		return { result: 'to-review', runsOfSystem, item: shown, ...example };
	});
	return [...failures, ...behaviors].sort((a, b) => order.indexOf(a.result) - order.indexOf(b.result));
}

/** The keys of the findings to which a run belongs. Empty for a valid run without a behavior to review. */
export function findingKeysOf(run: CampaignRun): readonly string[] {
	const behaviors = (run.toReview ?? []).map(({ behavior }) => kindOfBehavior(run, behavior));
	return run.result === 'valid' || isToReview(run) ? behaviors : [kindOfFailure(run), ...behaviors];
}

/** A key that is equal for runs that fail in the same way. Each repro is of a kind of its own. */
export function kindOfFailure(run: CampaignRun): string {
	const { options, result, fault, mix, knownBug } = run;
	if (knownBug !== undefined) return JSON.stringify([subjectKey(run), knownBug.title]);
	const group = fault && groupOf({ fault, type: '' });
	return JSON.stringify([subjectKey(run), result, whatFailed(run), group, options.scenario && mix]);
}

/** The key of a behavior to review. */
export function kindOfBehavior({ system }: CampaignRun, behavior: string): string {
	return JSON.stringify([system, behavior]);
}

/** A violated invariant is closer to the root cause than the symptoms that clients see. */
export function mainAnomaly({ anomalies }: Pick<CampaignRun, 'anomalies'>): CampaignAnomaly | undefined {
	return anomalies.find(({ checker }) => checker === 'invariants') ?? anomalies[0];
}

/** Whether a run is `unknown` with a behavior to review. Reports show such runs by behavior. */
export function isToReview({ result, toReview }: CampaignRun): boolean {
	return result === 'unknown' && toReview !== undefined;
}

function subjectKey({ options, mutant, runtime }: CampaignRun): string {
	return `${describeSystem(options)}\n${mutant}\n${runtime}`;
}

function whatFailed(run: CampaignRun): unknown {
	if (run.result === 'invalid') return failureKey(mainAnomaly(run), 'type');
	if (isToReview(run)) return run.toReview?.map(({ behavior }) => behavior);
	return run.nondeterministic ?? errorPattern(run.reason?.split('\n', 1)[0] ?? '');
}
