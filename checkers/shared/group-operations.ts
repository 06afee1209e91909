import type { Operation } from '../../harness/model/index.ts';

/** Groups operations, and keeps their order. */
export function groupOperations<Key>(
	operations: readonly Operation[],
	keyOf: (operation: Operation) => Key,
): readonly (readonly Operation[])[] {
	const groups = new Map<Key, Operation[]>();
	for (const operation of operations) {
		const key = keyOf(operation);
		if (groups.get(key)?.push(operation) === undefined) groups.set(key, [operation]);
	}
	return [...groups.values()];
}
