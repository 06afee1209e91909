import { noRead, type RegisterHistory } from '../register-history.ts';

/** An event of the history that matters for the order of writes to one key. */
export type OrderMoment = { readonly at: number } & (
	| { readonly kind: 'invoke' | 'due'; readonly write: number }
	| { readonly kind: 'read'; readonly returned: number }
);

/** All relevant events in the order of the history. */
export function momentsOf(operations: readonly number[], history: RegisterHistory): OrderMoment[] {
	const due = dueOf(operations, history);
	const moments: OrderMoment[] = [];
	for (const operation of operations) {
		const { invoked: at } = history.operations[operation] as { invoked: number };
		if (history.writes[operation] === 1) {
			moments.push({ at, kind: 'invoke', write: operation });
			moments.push({ at: due.get(operation)!, kind: 'due', write: operation });
		} else moments.push({ at, kind: 'read', returned: history.readsFrom[operation]! });
	}
	return moments.sort((a, b) => a.at - b.at);
}

/**
 * The latest time at which a write must have taken effect: its return, the return of a read of its value, or the time
 * at which a cas that found its value must have taken effect.
 */
export function dueOf(
	operations: readonly number[],
	{ operations: sources, readsFrom, writes }: RegisterHistory,
): Map<number, number> {
	const completed = (operation: number) => (sources[operation] as { completed: number }).completed;
	const due = new Map<number, number>();
	const lower = (write: number, position: number) => {
		if (write >= 0) due.set(write, Math.min(due.get(write) ?? completed(write), position));
	};
	for (const operation of operations) {
		if (writes[operation] === 1) lower(operation, completed(operation));
		else lower(readsFrom[operation]!, completed(operation));
	}
	for (const operation of operations) {
		if (writes[operation] === 0) continue;
		// Follows the chain of cas.
		for (let cas = operation; readsFrom[cas] !== noRead; cas = readsFrom[cas]!) {
			const found = readsFrom[cas]!;
			if (found < 0 || due.get(found)! <= due.get(cas)!) break;
			lower(found, due.get(cas)!);
		}
	}
	return due;
}
