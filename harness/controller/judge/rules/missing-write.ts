import { isSameJson, type JsonValue, type Operation, type ReplicaState } from '../../../model/index.ts';

/** One change that an operation makes if it takes effect. */
export interface OperationWrite {
	readonly operation: Operation;
	/** Absent for an element of a set. */
	readonly key?: string;
	/** null for a deletion. */
	readonly value: JsonValue;
	/** Whether it replaces the value of its key. Otherwise it adds an element. */
	readonly replaces: boolean;
}

type Step = readonly [f: string, key: JsonValue, value: JsonValue];

/**
 * The writes of an operation of a set, a register, a store or a transaction.
 *
 * @param adds the function that adds an element to a set
 */
export function writesOf(operation: Operation, adds: string): readonly OperationWrite[] {
	const { f, key, input } = operation;
	if (f === adds) return [{ operation, value: input, replaces: false }];
	if (f !== 'txn' && key === undefined) return [];
	const steps = f === 'txn' ? (input as readonly Step[]) : [[f, key ?? null, input] as const];
	return steps.flatMap(([step, name, value]): readonly OperationWrite[] => {
		const write = { operation, key: String(name), value, replaces: step !== 'append' };
		if (step === 'cas') return [{ ...write, value: (value as readonly JsonValue[])[1] ?? null }];
		if (step === 'delete') return [{ ...write, value: null }];
		return ['write', 'put', 'w', 'append'].includes(step) ? [write] : [];
	});
}

/**
 * Finds a write that was acknowledged before `time`, and that the restored data lacks. Its key may instead have the value of
 * any write that can have taken effect after it.
 */
export function findMissingWrite(
	writes: readonly OperationWrite[],
	restored: readonly JsonValue[] | ReplicaState['data'],
	time: number,
): OperationWrite | undefined {
	const values = new Map<string, JsonValue>(Object.entries(restored));
	const elements = Array.isArray(restored) ? restored : [...values.values()].flat();
	const survivedUntil = new Map<string | undefined, number>();
	for (const { operation, key, value, replaces } of writes) {
		if (replaces && operation.type !== 'fail' && isSameJson(values.get(key!) ?? null, value))
			survivedUntil.set(key, Math.max(survivedUntil.get(key) ?? -1, operation.completedAt));
	}
	const isPresent = ({ operation, key, value }: OperationWrite): boolean => {
		if ((survivedUntil.get(key) ?? -1) >= operation.invokedAt) return true;
		const list = key === undefined ? elements : values.get(key);
		return Array.isArray(list) && list.some((element) => isSameJson(element, value));
	};
	return writes.find(
		(write) => write.operation.type === 'ok' && write.operation.completedAt < time && !isPresent(write),
	);
}
