import { createHash } from 'node:crypto';
import {
	type CampaignRun,
	describeSystem,
	type FaultPointCoverage,
	faultPointsMix,
	faultPointTestOf,
	isSameFailure,
	mainAnomaly,
	type Signature,
} from '../../model/index.ts';
import type { FindingRecord, FindingState, Sighting } from '../shrink/repro/finding-record.ts';
import type { Repro } from '../shrink/repro/repro.ts';
import type { ReproductionRate } from '../shrink/trials/reproduction-rate.ts';
import { cleanRunsNeeded } from './clean-runs.ts';
import type { Finding } from './finding-files.ts';

/** A failure of a campaign that was shrunk and has an identity. */
export interface Identified {
	readonly run: CampaignRun;
	readonly repro: Repro;
	readonly about: Pick<FindingRecord, 'id' | 'kind' | 'shape' | 'symptoms' | 'diagnosis'>;
}

export interface EndedCampaign {
	readonly runs: readonly CampaignRun[];
	readonly identified: readonly Identified[];
	readonly faultPoints?: readonly FaultPointCoverage[];
	/** The time and the code of the campaign. */
	readonly now: Pick<Sighting, 'at' | 'commit' | 'dirty'>;
}

/** Updates the known findings with the results of a campaign. Findings that the campaign cannot judge stay unchanged. */
export function afterCampaign(known: readonly Finding[], campaign: EndedCampaign): readonly Finding[] {
	// Sorted so that the smallest failure with each identity comes last and wins.
	const bySize = campaign.identified.toSorted((a, b) => sizeOf(b) - sizeOf(a));
	const seen = new Map(bySize.map((one) => [one.about.id, one]));
	const updated = known.map((finding) => {
		const again = seen.get(finding.finding.id);
		return again === undefined ? recordCleanRuns(finding, campaign) : recordSighting(finding, again, campaign);
	});
	const ids = new Set(known.map(({ finding }) => finding.id));
	const fresh = [...seen.values()].filter(({ about }) => !ids.has(about.id));
	return [...updated, ...fresh.map((one) => recordSighting(undefined, one, campaign))];
}

function sizeOf({ repro }: Identified): number {
	const { operations, faults } = repro.options.scenario;
	return operations.length + faults.length;
}

function recordSighting(
	before: Finding | undefined,
	{ run, repro, about }: Identified,
	campaign: EndedCampaign,
): Finding {
	const { runs, suspects } = runsOf(run, mainAnomaly(run), campaign.runs);
	const twins = campaign.identified.filter((other) => isSameFailure(mainAnomaly(other.run), mainAnomaly(run), 'type'));
	const own = twins.filter((twin) => twin.about.id === about.id).length;
	// Without a second finding of this kind, the other runs of the kind most likely show this one.
	const shown = own === twins.length ? suspects.length : own;
	const last: Sighting = { ...campaign.now, seed: run.seed };
	const old = before?.finding;
	// After a fix, the earlier failure rate is meaningless.
	const earlier = old === undefined || old.state === 'fixed' ? none : old.rate;
	const quiet = old === undefined || old.state === 'fixed' ? 0 : old.cleanRuns;
	const counted = hashOf(runs);
	const isRepeated = old?.counted === counted;
	return {
		...repro,
		finding: {
			...(old && withoutDiagnosis(old)),
			...about,
			state: stateAfterSighting(old?.state),
			first: old?.first ?? last,
			last,
			rate: isRepeated ? earlier : { shown: earlier.shown + shown, runs: earlier.runs + quiet + runs.length },
			cleanRuns: 0,
			counted,
			test: { mix: run.mix, options: run.options },
		},
	};
}

/** A diagnosis belongs to the recorded run, which each sighting replaces. */
function withoutDiagnosis({ diagnosis: _, ...rest }: FindingRecord): FindingRecord {
	return rest;
}

const none: ReproductionRate = { shown: 0, runs: 0 };

function stateAfterSighting(before: FindingState | undefined): FindingState {
	if (before === undefined) return 'new';
	return before === 'fixed' ? 'back' : 'known';
}

function recordCleanRuns(finding: Finding, campaign: EndedCampaign): Finding {
	const old = finding.finding;
	if (old.test.mix === faultPointsMix) return recordCleanFaultPoints(finding, campaign);
	const { runs, suspects } = runsOfFinding(finding, campaign.runs);
	const counted = hashOf(runs);
	if (old.state === 'fixed' || runs.length === 0 || old.counted === counted) return finding;
	// A failure of the same kind that was not shrunk may be this one.
	const others = campaign.identified.filter(({ run }) => suspects.includes(run)).length;
	if (suspects.length > 0 && others === 0) return finding;
	const cleanRuns = old.cleanRuns + runs.length - suspects.length;
	const state = cleanRuns >= cleanRunsNeeded(old.rate) ? 'fixed' : 'known';
	return { ...finding, finding: { ...old, state, cleanRuns, counted } };
}

/** A finding at a fault point is fixed when every trial of its test has a verdict, and none fails. A partial search proves nothing. */
function recordCleanFaultPoints(finding: Finding, { faultPoints = [] }: EndedCampaign): Finding {
	const { options } = finding.finding.test;
	const name = faultPointTestOf({ options, project: null });
	const coverage = faultPoints.find(({ test }) => test === name || test.endsWith(`, ${name}`));
	const isClean = coverage?.isComplete && coverage.undecided.length === 0 && coverage.failures.length === 0;
	if (finding.finding.state === 'fixed' || !isClean) return finding;
	return { ...finding, finding: { ...finding.finding, state: 'fixed', cleanRuns: coverage.states + coverage.runs } };
}

type TestKeyFields = Pick<CampaignRun, 'options' | 'workload' | 'mutant' | 'runtime' | 'mix'>;

/** The judged runs of one test, and those of them that show one kind of anomaly. */
export interface RunsOfTest {
	readonly runs: readonly CampaignRun[];
	readonly suspects: readonly CampaignRun[];
}

/** The runs of the test that found a finding. */
function runsOfFinding(finding: Finding, all: readonly CampaignRun[]): RunsOfTest {
	const { options, mix } = finding.finding.test;
	return runsOf({ ...options, options, mix }, finding.found, all);
}

function runsOf(test: TestKeyFields, wanted: Signature | undefined, all: readonly CampaignRun[]): RunsOfTest {
	const runs = all.filter(
		(run) => testKeyOf(run) === testKeyOf(test) && (run.result === 'valid' || run.result === 'invalid'),
	);
	return {
		runs,
		suspects: runs.filter(({ anomalies }) => anomalies.some((one) => isSameFailure(one, wanted, 'type'))),
	};
}

/** Identifies the test of a run, regardless of its seed. */
export function testKeyOf({ options, workload, mutant, runtime, mix }: TestKeyFields): string {
	return JSON.stringify([describeSystem(options), workload, mutant, runtime, mix]);
}

/** Rerunning the same seeds of the same program adds no evidence. Outside the simulation, every run does. */
function hashOf(runs: readonly CampaignRun[]): string {
	const marks = runs.map(({ traceHash, seed, millis, directory }) => traceHash ?? `${seed}:${millis}:${directory}`);
	return createHash('sha256').update(marks.sort().join()).digest('hex').slice(0, 16);
}
