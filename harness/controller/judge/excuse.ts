import type { Anomaly, CheckerResult, FaultEvent, System, Verdict } from '../../model/index.ts';

/** How a fault that the system does not promise to survive can explain anomalies. */
export interface Excuse {
	/** Whether an anomaly of this checker is a bug in spite of the fault. */
	isProven(anomaly: Anomaly, checker: string): boolean;
	/** Why a result with only these anomalies is unknown. */
	reasonOf(anomalies: readonly Anomaly[]): string;
}

/** The injections of faults that the system does not list in `tolerates`. */
export function untoleratedIn(faults: readonly FaultEvent[], { tolerates }: System): readonly FaultEvent[] {
	return faults.filter(({ type, fault }) => type === 'inject' && !tolerates?.includes(fault.kind));
}

/** Removes the anomalies that are not proven from invalid results. A result that has none left becomes `unknown`. */
export function applyExcuse(checkers: Verdict['checkers'], { isProven, reasonOf }: Excuse): Verdict['checkers'] {
	const excuse = (name: string, result: CheckerResult): CheckerResult => {
		const { anomalyCount: _, ...rest } = result;
		const proven = result.anomalies.filter((anomaly) => isProven(anomaly, name));
		if (result.valid !== false || proven.length === result.anomalies.length) return result;
		if (proven.length > 0) return { ...rest, anomalies: proven };
		return { ...rest, valid: 'unknown', anomalies: [], reason: reasonOf(result.anomalies) };
	};
	return Object.fromEntries(Object.entries(checkers).map(([name, result]) => [name, excuse(name, result)]));
}
