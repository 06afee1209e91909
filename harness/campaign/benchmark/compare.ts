import {
	type Benchmark,
	type Figure,
	type FigureKind,
	type FigureName,
	figureKinds,
	figureNames,
} from '../../model/index.ts';

/** A metric that is worse than the baseline by more than the limit. */
export interface Regression {
	readonly system: string;
	readonly fault: string;
	readonly figure: FigureName;
	/** Medians; `null` is "never". */
	readonly before: number | null;
	readonly after: number | null;
	/** A fraction of the baseline's median, 0.1 for ten percent; infinite if the new value is "never". */
	readonly worseBy: number;
}

export interface BaselineComparison {
	readonly regressions: readonly Regression[];
	/** Rows of the baseline that are now missing or have no figures, as `system × fault`. */
	readonly missing: readonly string[];
	/** The number of compared metrics. */
	readonly compared: number;
}

/**
 * Smaller differences are ignored, even if they are a large fraction of a small figure. For example, one operation with
 * an unknown outcome instead of none is not a regression.
 */
const differencesMin: { readonly [unit in FigureKind['unit']]: number } = {
	'operations/s': 0.5,
	ms: 5,
	'%': 1,
	operations: 2,
	messages: 0.2,
	syncs: 0.1,
	'lock-seconds': 1,
	tasks: 1,
};

/** Compares medians, row by row. Only rows in both benchmarks are compared; rows that are now missing are reported. */
export function compareBenchmarks(baseline: Benchmark, now: Benchmark, maxRegression: number): BaselineComparison {
	const rows = new Map(now.rows.map((row) => [nameOf(row), row]));
	const regressions: Regression[] = [];
	const missing: string[] = [];
	let compared = 0;
	for (const { system, fault, figures } of baseline.rows) {
		const row = rows.get(nameOf({ system, fault }));
		for (const figure of figureNames) {
			const before = figures[figure];
			const after = row?.figures[figure];
			if (before === undefined || after === undefined) continue;
			compared++;
			const worseBy = regressionOf(figureKinds[figure], before, after);
			if (worseBy > maxRegression) {
				regressions.push({ system, fault, figure, before: before.median, after: after.median, worseBy });
			}
		}
		const hadFigures = Object.keys(figures).length > 0;
		if (hadFigures && Object.keys(row?.figures ?? {}).length === 0) missing.push(nameOf({ system, fault }));
	}
	return { regressions, missing, compared };
}

function nameOf({ system, fault }: { readonly system: string; readonly fault: string }): string {
	return `${system} × ${fault}`;
}

/** The regression as a fraction of the old value; 0 if there is none. */
function regressionOf({ unit, better }: FigureKind, before: Figure, after: Figure): number {
	if (before.median === null) return 0;
	if (after.median === null) return Number.POSITIVE_INFINITY;
	const worse = better === 'lower' ? after.median - before.median : before.median - after.median;
	if (worse < differencesMin[unit]) return 0;
	return before.median === 0 ? Number.POSITIVE_INFINITY : worse / Math.abs(before.median);
}
