import {
	type CampaignRun,
	defaultThresholds,
	describeCoverage,
	type EffectKind,
	type Fault,
	isConnectionFault,
	type PlaceCoverage,
	type PlaceReport,
	PlaceTally,
	placeCoverageOf,
} from '../../model/index.ts';
import { PlaceSearch } from '../places/place-search.ts';
import { runCampaign } from '../scheduler/run-campaign.ts';
import type { Finding } from './finding-files.ts';
import type { PlantedEnvironment } from './planted.ts';

export interface FreshPlacesEnvironment extends PlantedEnvironment {
	readonly signal: AbortSignal;
	readonly firstSeed: bigint;
	readonly budgetMs: number | null;
	onProgress(text: string): void;
}

/**
 * Tries all places of a finding's test in new recordings, because a fix may only have moved the bug to another place.
 * Returns the runs that fail. The coverage is undefined if no slice has finished.
 */
export async function tryFreshPlaces(
	finding: Finding,
	{ executor, jobs, signal, firstSeed, budgetMs, onProgress }: FreshPlacesEnvironment,
): Promise<{ readonly runs: readonly CampaignRun[]; readonly coverage: PlaceCoverage | undefined }> {
	const { schedule: _, ...recorded } = finding.finding.test.options;
	const kills = recorded.restarts === 'off' ? [] : (['kill'] as const);
	const kinds = [...new Set([...kills, ...finding.options.scenario.faults.flatMap(({ fault }) => kindsOf(fault))])];
	const test = { options: { ...recorded, seed: String(firstSeed) }, project: null, kinds, mode: 'all' } as const;
	const tally = new PlaceTally();
	const onPlaces = (reports: readonly PlaceReport[]): void =>
		onProgress(`new seeds: ${tally.update(reports).map(describeCoverage).join()}`);
	const { runs, placeReports = [] } = await runCampaign(
		[{ runtime: 'sim', plan: () => [], places: [new PlaceSearch(test, null)], jobs }],
		{ budgetMs, bail: null, thresholds: defaultThresholds },
		{ reporters: [{ onPlaces }], signal, run: (planned, leftMs) => executor.run(planned, leftMs) },
	);
	return { runs, coverage: placeCoverageOf(placeReports)[0] };
}

function kindsOf(fault: Fault): readonly EffectKind[] {
	if (isConnectionFault(fault)) return [fault.kind];
	if (fault.kind === 'syscall-error') return fault.at.call === 'sync' ? ['error', 'power-failure'] : ['error'];
	return fault.kind === 'crash' && fault.unsynced !== undefined ? ['power-failure'] : [];
}
