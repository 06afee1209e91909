import { registry } from '../../registry.ts';
import { type Find, type HuntResult, MutantHunt } from './hunt.ts';
import type { Measurement } from './measurement.ts';

/** The number of hunts for each mutant, each with its own seeds. */
const baseSeeds = Number(process.env['FAULTLINE_BENCH_BASE_SEEDS'] ?? 20);
/** In this number of hunts both detectors (history and invariants) must find the mutant. The others end with the first finding. */
const huntsApart = Number(process.env['FAULTLINE_BENCH_HUNTS_APART'] ?? baseSeeds);
/** After this number of hunts without a finding, a detector is skipped; earlier if the other one finds the mutant. */
const vainHuntsMax = 2;
/** Names, separated by commas. Default: all mutants. */
const wantedSystems = process.env['FAULTLINE_BENCH_SYSTEMS']?.split(',');
const wantedMutants = process.env['FAULTLINE_BENCH_MUTANTS']?.split(',');

/**
 * Hunts every mutant with the runs of the default campaign, seed by seed, until the history shows it (black box) and an invariant shows it
 * (white box). Both count separately, because third-party systems have only a history.
 */
export async function* bench(): AsyncGenerator<Measurement> {
	const results: Measurement[] = [];
	for (const system of registry.systems) {
		if (wantedSystems !== undefined && !wantedSystems.includes(system.name)) continue;
		for (const mutant of system.mutants) {
			if (wantedMutants !== undefined && !wantedMutants.includes(mutant.name)) continue;
			const hunt = new MutantHunt(system, mutant);
			const hunts: HuntResult[] = [];
			for (let base = 1; base <= baseSeeds; base++) {
				if (base > huntsApart) hunts.push(await hunt.from(base, true, true));
				else hunts.push(await hunt.from(base, vain(hunts, 'blackBox'), vain(hunts, 'whiteBox')));
			}
			const result = summarize(`${system.name}/${mutant.name}`, mutant.breaks ?? 'safety', hunts);
			results.push(result);
			yield result;
		}
	}
	yield total(results);
}

type Way = 'blackBox' | 'whiteBox';

function vain(hunts: readonly HuntResult[], way: Way): boolean {
	const [first] = hunts;
	const otherWay = way === 'blackBox' ? 'whiteBox' : 'blackBox';
	const enough = first?.[otherWay] === undefined ? vainHuntsMax : 1;
	return hunts.length >= enough && hunts.slice(0, enough).every((hunt) => hunt[way] === undefined);
}

function summarize(name: string, breaks: string, hunts: readonly HuntResult[]): Measurement {
	const first = hunts.map(({ blackBox, whiteBox }) => earliest(blackBox, whiteBox));
	const { medianRuns, ...rest } = figures(first);
	const apart = hunts.slice(0, huntsApart);
	const way = (name: Way): Figures & { readonly by: Readonly<Record<string, number>> } => {
		const finds = apart.map((hunt) => hunt[name]);
		return { by: countCheckers(finds), ...figures(finds) };
	};
	return {
		bench: `mutants/${name}`,
		value: medianRuns ?? Number.NaN,
		unit: 'runs',
		breaks,
		hunts: hunts.length,
		...rest,
		by: countCheckers(first),
		inFirstFinding: { blackBox: seenFirst(hunts, 'blackBox'), whiteBox: seenFirst(hunts, 'whiteBox') },
		huntsApart: apart.length,
		blackBox: way('blackBox'),
		whiteBox: way('whiteBox'),
		errors: hunts.reduce((sum, { errors }) => sum + errors, 0),
	};
}

/** The number of hunts whose first run with a finding shows the mutant this way. */
function seenFirst(hunts: readonly HuntResult[], way: Way): number {
	return hunts.filter((hunt) => {
		const found = hunt[way];
		return found !== undefined && found.runs === earliest(hunt.blackBox, hunt.whiteBox)?.runs;
	}).length;
}

function earliest(a: Find | undefined, b: Find | undefined): Find | undefined {
	if (a === undefined || b === undefined) return a ?? b;
	return b.runs < a.runs ? b : a;
}

type Figures = {
	readonly found: number;
	readonly medianRuns: number | null;
	readonly worstRuns: number | null;
	readonly medianCpuSeconds: number | null;
	readonly worstCpuSeconds: number | null;
};

/** The median of the hunts with a finding. */
function figures(finds: readonly (Find | undefined)[]): Figures {
	const found = finds.filter((find) => find !== undefined);
	const runs = found.map((find) => find.runs).sort((a, b) => a - b);
	const cpu = found.map(({ cpuSeconds }) => Math.round(cpuSeconds * 100) / 100).sort((a, b) => a - b);
	const middle = (found.length - 1) >> 1;
	return {
		found: found.length,
		medianRuns: runs[middle] ?? null,
		worstRuns: runs.at(-1) ?? null,
		medianCpuSeconds: cpu[middle] ?? null,
		worstCpuSeconds: cpu.at(-1) ?? null,
	};
}

function countCheckers(finds: readonly (Find | undefined)[]): Readonly<Record<string, number>> {
	const counts: Record<string, number> = {};
	for (const find of finds) if (find !== undefined) counts[find.checker] = (counts[find.checker] ?? 0) + 1;
	return counts;
}

function total(results: readonly Measurement[]): Measurement {
	const foundIn = (result: Measurement): number => result['found'] as number;
	const isSeen = (result: Measurement, way: Way): boolean =>
		(result[way] as Figures).found > 0 || (result['inFirstFinding'] as Readonly<Record<Way, number>>)[way] > 0;
	const safety = results.filter(({ breaks }) => breaks === 'safety');
	return {
		bench: 'mutants/total',
		value: results.filter((result) => foundIn(result) > 0).length,
		unit: 'mutants',
		of: results.length,
		foundInEveryHunt: results.filter((result) => foundIn(result) === result['hunts']).length,
		notFound: results.filter((result) => foundIn(result) === 0).map(({ bench }) => bench),
		safety: safety.length,
		safetyByBlackBox: safety.filter((result) => isSeen(result, 'blackBox')).length,
		safetyByWhiteBox: safety.filter((result) => isSeen(result, 'whiteBox')).length,
	};
}
