import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { replayRepro } from '../../campaign/shrink/repro/replay-repro.ts';
import { assertRunnable, optionsOf, readRepro } from '../../campaign/shrink/repro/repro.ts';
import { anomaliesOf } from '../../campaign/workers/run-planned.ts';
import { versions } from '../../controller/store/versions.ts';
import {
	type CampaignReporter,
	type CampaignRun,
	type CampaignSummary,
	commandLine,
	defaultThresholds,
	type PlannedRun,
	type Registry,
	resultOf,
	reviewItemsOf,
	reviewReason,
	testedIn,
	UsageError,
} from '../../model/index.ts';
import { statusOf } from '../../runtimes/shared/host/status-of.ts';
import { compareBuild } from '../replay/same-build.ts';

/** A repro, and the parts that it names. */
export interface RunnableRepro {
	readonly file: string;
	readonly registry: Registry;
}

/** Runs the repros sequentially, because each has only a few operations. */
export async function runRepros(
	repros: readonly RunnableRepro[],
	reporters: readonly CampaignReporter[],
	signal: AbortSignal,
): Promise<CampaignSummary> {
	const startedAt = performance.now();
	const header = {
		format: 1,
		plan: 'repros',
		versions,
		shard: null,
		thresholds: defaultThresholds,
		only: null,
	} as const;
	for (const reporter of reporters) reporter.onBegin?.({ runs: repros.length, jobs: 1, budgetMs: null, header });
	const runs: CampaignRun[] = [];
	for (const repro of repros) {
		signal.throwIfAborted();
		const run = await runRepro(repro, signal);
		runs.push(run);
		for (const reporter of reporters) reporter.onRunEnd?.(run);
	}
	const millis = Math.round(performance.now() - startedAt);
	return { runs, millis, thresholds: defaultThresholds, missing: [] };
}

/**
 * Returns the repros of a folder, in the order of their names. Throws a `UsageError` for an invalid one, before any
 * is run.
 *
 * @param registryOf the registry with the parts of a config, or of the campaign's own config if undefined
 * @param note prints which repros are older than the build that they test now
 */
export async function reprosIn(
	folder: string,
	registryOf: (config: string | undefined) => Promise<Registry>,
	note: (text: string) => void,
): Promise<readonly RunnableRepro[]> {
	const found = statusOf(folder);
	if (found?.isDirectory() !== true) {
		const what = found === undefined ? 'it does not exist' : 'it is a file';
		throw new UsageError(`Expected a folder with repros for \`--repros\`, got \`${folder}\`: ${what}`);
	}
	const files = readdirSync(folder)
		.filter((name) => name.endsWith('.json'))
		.sort()
		.map((name) => join(folder, name));
	if (files.length === 0) {
		throw new UsageError(
			`Expected repros in \`${folder}\`, found none. To create one: \`${commandLine('shrink', '--output', join(folder, 'name.json'))}\``,
		);
	}
	const registries = new Map<string | undefined, Registry>();
	const repros: RunnableRepro[] = [];
	for (const file of files) {
		const repro = readRepro(file, versions.faultline);
		const { config } = repro.options;
		const registry = registries.get(config) ?? (await registryOf(config));
		registries.set(config, registry);
		assertRunnable(file, repro, registry);
		await compareBuild(file, { options: optionsOf(repro), build: repro.build }, registry, note);
		repros.push({ file, registry });
	}
	return repros;
}

/** Runs a repro as a regression test: it fails if the recorded failure occurs again. */
async function runRepro({ file, registry }: RunnableRepro, signal: AbortSignal): Promise<CampaignRun> {
	const startedAt = performance.now();
	const { repro, run } = await replayRepro(file, { registry, versions, signal });
	const { system, workload, nemeses, mutant, runtime, seed } = run.options;
	const { verdict } = run;
	const result = resultOf(verdict.valid);
	const toReview = reviewItemsOf(verdict);
	return {
		...plannedOf(file, optionsOf(repro)),
		system,
		workload,
		nemeses,
		mutant,
		runtime,
		seed,
		result,
		reason: result === 'unknown' && toReview.length > 0 ? reviewReason(toReview) : null,
		operations: verdict.operations,
		millis: Math.round(performance.now() - startedAt),
		traceHash: verdict.traceHash,
		anomalies: anomaliesOf(verdict),
		tested: testedIn(run),
		...(toReview.length > 0 && { toReview }),
		directory: null,
		replay: commandLine('replay', file),
		text: result === 'valid' ? null : registry.reports.terminal(run, { color: false }),
	};
}

function plannedOf(file: string, options: PlannedRun['options']): Pick<PlannedRun, 'options' | 'project' | 'mix'> {
	return { options, project: null, mix: file };
}
