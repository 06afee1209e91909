import { existsSync } from 'node:fs';
import type { Finding } from '../../campaign/findings/finding-files.ts';
import type { ShrunkFailure } from '../../campaign/shrink-failures.ts';
import { loadRun } from '../../controller/store/load-run.ts';
import {
	type BehaviorToReview,
	type CampaignRun,
	type CampaignSummary,
	closingLine,
	commandLine,
	describeCoverage,
	describeSkipped,
	describeSystem,
	describeTested,
	faultPointCoverageOf,
	findingsOf,
	isSameFailure,
	mainAnomaly,
	type Outcome,
	outcomeWith,
	type Registry,
	shortfallsOf,
} from '../../model/index.ts';
import { countOf } from '../../model/support/words.ts';

/** What a campaign did with its failures after the last run. */
export interface PostProcessing {
	readonly shrunk: readonly ShrunkFailure[];
	/** The findings that have changed, and their folder. */
	readonly findings?: { readonly folder: string; readonly changed: readonly Finding[] } | undefined;
}

/** One outcome for each finding, anomalies first. A campaign without findings has one outcome. */
export function campaignOutcomes(
	summary: CampaignSummary,
	after: PostProcessing,
	registry: Registry,
): readonly Outcome[] {
	const failures = findingsOf(summary).map((finding) => {
		const { item, run } = finding;
		if (item !== undefined) return outcomeOfBehavior({ ...finding, item }, after, registry);
		const isStored = run.result === 'invalid' && run.directory !== null && existsSync(run.directory);
		return isStored ? outcomeOfAnomaly(run, after, registry) : outcomeOfOther(run);
	});
	const fixed = (after.findings?.changed ?? []).filter(({ finding }) => finding.state === 'fixed');
	return [...(failures.length > 0 ? failures : [outcomeOfAll(summary)]), ...fixed.map(outcomeOfFixed)];
}

function outcomeOfAnomaly(run: CampaignRun, { shrunk, findings }: PostProcessing, { reports }: Registry): Outcome {
	const failure = shrunk.find((one) => one.run === run && one.toReview === undefined);
	if (failure === undefined) return reports.outcome(loadRun(run.directory!));
	const outcome = reports.outcome({ ...failure.shrunk.run, repro: failure.file });
	const { options, found } = failure.shrunk.repro;
	const same = findings?.changed.find(
		(other) =>
			other.finding.last.seed === run.seed &&
			describeSystem(other.options) === describeSystem(options) &&
			other.options.mutant === options.mutant &&
			isSameFailure(other.found, found, 'type'),
	);
	if (same === undefined || findings === undefined) return outcome;
	const { id, state } = same.finding;
	const inFolder = findings.folder === 'findings' ? [] : ['--findings', findings.folder];
	return { ...outcome, finding: id, state, next: commandLine('verify', id, ...inFolder) };
}

function outcomeOfBehavior(
	{ item, run, runs }: BehaviorToReview,
	{ shrunk }: PostProcessing,
	{ reports }: Registry,
): Outcome {
	const { system, seed, replay } = run;
	const failure = shrunk.find((one) => one.run.system === system && one.toReview === item.behavior);
	const evidence = failure && reports.outcome({ ...failure.shrunk.run, repro: failure.file });
	return outcomeWith({
		system,
		seed,
		replay,
		next: commandLine('docs', 'to', 'review'),
		...evidence,
		verdict: 'unknown',
		anomaly: item.anomaly.kind ?? item.anomaly.type,
		reason: [...reports.toReview(item), `  It occurred in ${countOf(runs.length, 'run')}.`].join('\n'),
	});
}

function outcomeOfOther(run: CampaignRun): Outcome {
	const { result: verdict, system, seed, replay } = run;
	const anomaly = mainAnomaly(run);
	return outcomeWith({
		verdict,
		system,
		seed,
		replay,
		reason: anomaly?.message ?? run.reason ?? 'Inconclusive: no checker could decide.',
		anomaly: anomaly?.kind ?? anomaly?.type ?? null,
		next: verdict === 'error' ? `${replay} --debug` : replay,
	});
}

function outcomeOfAll(summary: CampaignSummary): Outcome {
	const shortfalls = shortfallsOf(summary);
	if (shortfalls.length > 0) {
		const verdict = shortfalls.some(({ exitCode }) => exitCode === 255) ? 'error' : 'unknown';
		return outcomeWith({ verdict, reason: shortfalls.map(({ message }) => `${message}.`).join(' ') });
	}
	const faultPoints = faultPointCoverageOf(summary.faultPointReports ?? []).map(
		(coverage) =>
			` Fault points of ${coverage.test}: ${coverage.obstacle === undefined ? describeCoverage(coverage) : 'none tried'}.`,
	);
	const reason = `No checker found an anomaly: ${closingLine(summary.runs)}. ${describeTested(summary.runs)}${faultPoints.join('')}`;
	return outcomeWith({ verdict: 'valid', reason: [reason, ...describeSkipped(summary.runs)].join('\n') });
}

function outcomeOfFixed({ finding: { id, cleanRuns }, options: { system } }: Finding): Outcome {
	const reason = `The last ${cleanRuns} runs did not reproduce the finding.`;
	return outcomeWith({ verdict: 'valid', reason, system, finding: id, state: 'fixed' });
}
