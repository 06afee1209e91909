import type { History, JsonValue } from '../../../harness/model/index.ts';
import type { DatatypeKind } from '../problem.ts';
import { historyOf, type Steps, type Told } from './history-of.ts';

export interface RandomTransactionHistory {
	readonly kind: DatatypeKind;
	/** Whether registers and sets use few values repeatedly. */
	readonly repeats: boolean;
	/** A random number in [0, 1). */
	readonly random: () => number;
}

/**
 * A few transactions over two keys. Most reads return the newest state, some an older one, a part of a transaction or
 * a wrong value. So every level holds for some histories and is violated by others.
 */
export function randomHistory({ kind, repeats, random }: RandomTransactionHistory): History {
	const below = (count: number): number => Math.floor(random() * count);
	const states = new Map<string, JsonValue[]>();
	const f = { list: 'append', register: 'w', set: 'add' }[kind];
	const sessions = 1 + below(3);
	const clocks = Array.from({ length: sessions }, () => below(3));
	const isDone = new Set<number>();
	let value = 0;
	const transactions: Told[] = [];
	for (let i = 0, count = 2 + below(4); i < count; i++) {
		const process = below(sessions);
		if (isDone.has(process)) continue;
		const own = new Map<string, JsonValue>();
		const steps: (readonly [string, string, JsonValue])[] = [];
		for (let step = 0, length = 1 + below(3); step < length; step++) {
			const key = below(2) === 0 ? 'x' : 'y';
			const all = states.get(key) ?? [kind === 'register' ? null : []];
			const seen = own.get(key) ?? (all[all.length - 1 - (random() < 0.3 ? below(all.length) : 0)] as JsonValue);
			if (random() < 0.5) {
				steps.push(['r', key, random() < 0.02 ? (kind === 'register' ? 99 : [99]) : seen]);
				continue;
			}
			const written = repeats ? 1 + below(3) : ++value;
			steps.push([f, key, written]);
			const isThere = kind === 'set' && (seen as JsonValue[]).includes(written);
			own.set(key, kind === 'register' ? written : isThere ? seen : [...(seen as JsonValue[]), written]);
		}
		const type = random() < 0.8 ? 'ok' : random() < 0.5 ? 'fail' : 'info';
		if (type === 'ok' || random() < 0.5) {
			for (const [key, state] of own)
				states.set(key, [...(states.get(key) ?? [kind === 'register' ? null : []]), state]);
		}
		if (type === 'info') isDone.add(process);
		const from = clocks[process]! + (random() < 0.3 ? below(4) : 0);
		const to = from + 1 + below(4);
		clocks[process] = to + 1;
		// Distinct times for all events of all sessions.
		const shift = process / 10 + i / 1000;
		transactions.push({ steps: steps as Steps, type, process, from: from + shift, to: to + shift });
	}
	return historyOf(transactions);
}
