import {
	type Anomaly,
	type FinalPath,
	type History,
	inOrderOfAnswers,
	type JsonValue,
	type Operation,
	type RunRecord,
	type Witness,
} from '../../harness/model/index.ts';

/** The operations that prove an anomaly, with the evidence of its checker. */
export interface DrawnWitness extends Pick<Witness, 'before' | 'states'> {
	/** In invocation order. */
	readonly operations: readonly Operation[];
	/** The key of the object; `undefined` if the anomaly is not about one object. */
	readonly key: JsonValue | undefined;
	/** The name of the violated sequential specification. */
	readonly model: string | undefined;
	/** The operation, by the index of its invocation, whose completion cannot be explained. */
	readonly failing: number | undefined;
	/** The longest orders without a contradiction. */
	readonly paths: readonly FinalPath[];
	/** False if time ran out before the witness was minimal. */
	readonly minimized: boolean;
}

/** An anomaly, and the name of the checker that found it. */
export interface CheckerAnomaly {
	readonly checker: string;
	readonly anomaly: Anomaly;
}

/** The anomaly of the first wrong answer. One without operations is chosen only if there is no other. */
export function firstFound({
	verdict,
}: RunRecord): (CheckerAnomaly & { readonly others: readonly CheckerAnomaly[] }) | undefined {
	const all = Object.entries(verdict.checkers).flatMap(([checker, result]) =>
		result.anomalies.map((anomaly) => ({ checker, anomaly })),
	);
	const [anomaly] = inOrderOfAnswers(all.map((one) => one.anomaly));
	const first = all.find((one) => one.anomaly === anomaly);
	return first && { ...first, others: all.filter((one) => one !== first) };
}

export function witnessOf({ operations: indices, witness, details }: Anomaly, history: History): DrawnWitness {
	const operations = indices
		.filter((index) => index >= 0 && index < history.length && history.event(index).type === 'invoke')
		.map((index) => history.operation(index));
	operations.sort((a, b) => a.invoked - b.invoked);
	return {
		operations,
		key: witness?.key ?? details?.['key'] ?? commonKey(operations),
		model: witness?.model,
		before: witness?.before ?? [],
		states: witness?.states ?? [],
		failing: witness?.failing,
		paths: witness?.finalPaths ?? [],
		minimized: witness?.minimized ?? true,
	};
}

/** The moment at which an anomaly happened, in nanoseconds; null if it spans a period, or if only its operations have a time. */
export function momentOf({ at }: Anomaly): number | null {
	return at === undefined || at.toNanos !== undefined ? null : at.timeNanos;
}

function commonKey(operations: readonly Operation[]): JsonValue | undefined {
	const keys = new Set(operations.map(({ key }) => JSON.stringify(key)));
	return keys.size === 1 ? operations[0]?.key : undefined;
}
