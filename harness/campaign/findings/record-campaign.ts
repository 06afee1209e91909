import {
	type CampaignRun,
	type CampaignSummary,
	describeStack,
	describeSystem,
	faultPointCoverageOf,
	isSameFailure,
	mainAnomaly,
	type Registry,
	type Story,
} from '../../model/index.ts';
import type { FindingDiagnosis } from '../shrink/repro/finding-record.ts';
import type { Repro } from '../shrink/repro/repro.ts';
import type { ShrunkFailure } from '../shrink-failures.ts';
import { afterCampaign, type Identified } from './after-campaign.ts';
import { codeVersion } from './code-version.ts';
import { evidenceOf, hasInvariant } from './evidence.ts';
import { type Finding, findingsIn, writeFinding } from './finding-files.ts';
import {
	causesOf,
	type Identity,
	identify,
	idOf,
	reliableIdentities,
	type ShrunkIdentity,
	sharedSymptoms,
} from './identity.ts';
import { failingVariants } from './variants.ts';

export interface RecordOptions {
	/** The folder of the findings. */
	readonly folder: string;
	readonly registry: Registry;
	/** Called for a type of anomaly that gets no finding, because it is a symptom of the finding with this id. */
	onSymptom?(type: string, id: string): void;
}

/** Updates a folder of findings after a campaign. Returns the findings that have changed. */
export async function recordCampaign(
	{ runs, faultPointReports = [] }: Pick<CampaignSummary, 'runs' | 'faultPointReports'>,
	failures: readonly ShrunkFailure[],
	options: RecordOptions,
): Promise<readonly Finding[]> {
	const { folder, registry } = options;
	const known = findingsIn(folder);
	const anomalies = failures.filter(({ toReview }) => toReview === undefined);
	const all = await identifyAll(anomalies, runs, known, registry);
	const identified = withoutSymptoms(all, known, options);
	const now = { at: new Date().toISOString(), ...(await codeVersion()) };
	const changed: Finding[] = [];
	for (const finding of afterCampaign(known, {
		runs,
		identified,
		now,
		faultPoints: faultPointCoverageOf(faultPointReports),
	})) {
		if (known.includes(finding)) continue;
		const failure = identified.find(({ about }) => about.id === finding.finding.id);
		const isNew = known.every((old) => old.finding.id !== finding.finding.id);
		const varied = failure === undefined ? finding : await withVariants(finding, registry);
		const complete = isNew && failure !== undefined ? await withProofs(varied, failure, registry) : varied;
		writeFinding(complete, folder);
		changed.push(complete);
	}
	return changed;
}

async function identifyAll(
	failures: readonly ShrunkFailure[],
	runs: readonly CampaignRun[],
	known: readonly Finding[],
	registry: Registry,
): Promise<readonly (Identified & ShrunkFailure)[]> {
	const own: ShrunkIdentity[] = [];
	for (const { shrunk, run } of failures) own.push(await identify(shrunk, run, registry));
	const identities = reliableIdentities(
		own,
		known.map((one) => identityOf(one, one.finding)),
	);
	return failures.map((failure, i) => {
		const identity = identities[i]!;
		const { type, shape } = identity;
		const id = idOf(identity);
		const before = known.find(({ finding }) => finding.id === id);
		const about = { id, ...(type !== failure.shrunk.repro.found.type && { kind: type }), shape };
		const { story } = failure.shrunk.run;
		return {
			...failure,
			repro: failure.shrunk.repro,
			about: {
				...about,
				symptoms: symptomsOf(failure.run, runs, before),
				...(story && { diagnosis: conclusionsOf(story) }),
			},
		};
	});
}

/** A finding is committed, so it gets neither sources nor the folders of the run. */
function conclusionsOf({ headline, likelyCause, confirmation }: Story): FindingDiagnosis {
	const code = describeStack(likelyCause?.frames, 4);
	return {
		headline: headline.split('\n', 1).join(''),
		...(likelyCause && { likelyCause: { text: likelyCause.text, ...(code && { code }) } }),
		...(confirmation && { confirmation: { result: confirmation.result, text: confirmation.text } }),
	};
}

function identityOf({ options, found }: Repro, about: Identified['about']): Identity & Identified['about'] {
	return {
		...about,
		system: options.system,
		server: options.server,
		mutant: options.mutant,
		checker: found.checker,
		...(found.behavior && { behavior: found.behavior }),
		type: about.kind ?? found.type,
	};
}

/** The list only ever gets shorter, so a finding never absorbs a type of anomaly that appears later. */
function symptomsOf(failed: CampaignRun, runs: readonly CampaignRun[], before: Finding | undefined): readonly string[] {
	const isAlike = (run: CampaignRun): boolean =>
		describeSystem(run.options) === describeSystem(failed.options) &&
		run.mutant === failed.mutant &&
		isSameFailure(mainAnomaly(run), mainAnomaly(failed), 'type');
	return sharedSymptoms(runs.filter(isAlike)).filter((symptom) => before?.finding.symptoms?.includes(symptom) ?? true);
}

/** Skips new failures that are only another symptom of an open finding. They become findings when that one is fixed. */
function withoutSymptoms<One extends Identified>(
	failures: readonly One[],
	known: readonly Finding[],
	{ onSymptom }: RecordOptions,
): readonly One[] {
	const open = known.filter(({ finding }) => finding.state !== 'fixed').map((one) => identityOf(one, one.finding));
	const fresh = failures.filter(({ about }) => known.every(({ finding }) => finding.id !== about.id));
	const dropped = new Set<string>();
	for (const [failure, cause] of causesOf(
		fresh.map(({ repro, about }) => identityOf(repro, about)),
		open,
	)) {
		if (cause === failure) continue;
		dropped.add(failure.id);
		onSymptom?.(failure.type, cause.id);
	}
	return failures.filter(({ about }) => !dropped.has(about.id));
}

/** The variants belong to the recorded run, which each sighting replaces. */
async function withVariants(finding: Finding, registry: Registry): Promise<Finding> {
	const { variants: _, ...about } = finding.finding;
	const variants = await failingVariants(finding, registry);
	return { ...finding, finding: { ...about, ...(variants.length > 0 && { variants }) } };
}

/** Adds what `verify` needs to notice that a test became weaker. */
async function withProofs(finding: Finding, { run, shrunk }: ShrunkFailure, registry: Registry): Promise<Finding> {
	const evidence = await evidenceOf(shrunk.run, finding.found, registry);
	const { checker, type } = finding.found;
	const isInvariant = checker === 'invariants' && hasInvariant(run.options, type, registry);
	return {
		...finding,
		finding: { ...finding.finding, ...(evidence && { evidence }), ...(isInvariant && { invariant: type }) },
	};
}
