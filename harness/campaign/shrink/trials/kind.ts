import { type Anomaly, type History, type RunRecord, UsageError } from '../../../model/index.ts';

/** Identifies a failure: two runs with the same kind probably show the same bug. */
export interface AnomalyKind {
	readonly checker: string;
	/** The anomaly's type: `nonlinearizable`, `election-safety`, … */
	readonly type: string;
	/** The function of the operation that cannot be explained, if the checker reports one. */
	readonly f: string | null;
}

/** An anomaly with its kind. */
export interface ClassifiedAnomaly {
	readonly kind: AnomalyKind;
	readonly anomaly: Anomaly;
}

/**
 * Every anomaly of a run with its kind, in the order of the verdict: results of checkers first, then violated
 * invariants.
 */
export function classifyAnomalies({
	verdict,
	history,
}: Pick<RunRecord, 'verdict' | 'history'>): readonly ClassifiedAnomaly[] {
	return Object.entries(verdict.checkers).flatMap(([checker, { anomalies }]) =>
		anomalies.map((anomaly) => ({ kind: kindOf(checker, anomaly, history), anomaly })),
	);
}

/** Returns the first anomaly of a run, or the first of this type. Throws a `UsageError` if there is none. */
export function chooseAnomaly(run: RunRecord, type: string | undefined): ClassifiedAnomaly {
	const anomalies = classifyAnomalies(run);
	const found = anomalies.find(
		({ kind, anomaly }) => type === undefined || kind.type === type || anomaly.kind === type,
	);
	if (found !== undefined) return found;
	const types = [...new Set(anomalies.map(({ kind }) => kind.type))];
	throw new UsageError(
		types.length === 0
			? 'Expected a run that failed, got a run without an anomaly: there is nothing to shrink'
			: `Expected \`--anomaly\` to be an anomaly of the run, got \`${type}\`. Choices: ${types.join(', ')}`,
	);
}

/** Whether a run has an anomaly of this kind. */
export function showsKind(run: Pick<RunRecord, 'verdict' | 'history'>, wanted: AnomalyKind): boolean {
	return classifyAnomalies(run).some(({ kind }) => sameKind(kind, wanted));
}

/** The kind of one of the anomalies of a run. */
export function kindOfAnomaly(run: RunRecord, wanted: Anomaly): AnomalyKind {
	return classifyAnomalies(run).find(({ anomaly }) => anomaly === wanted)!.kind;
}

export function sameKind(a: AnomalyKind, b: AnomalyKind): boolean {
	return a.checker === b.checker && a.type === b.type && a.f === b.f;
}

function kindOf(checker: string, { type, witness }: Anomaly, history: History): AnomalyKind {
	return { checker, type, f: functionOf(witness?.failing, history) };
}

function functionOf(failing: number | undefined, history: History): string | null {
	return failing !== undefined && failing < history.length ? history.event(failing).f : null;
}
