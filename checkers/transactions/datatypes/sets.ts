import { type JsonValue, truncate } from '../../../harness/model/index.ts';
import { type Atom, atomOf, jsonOf, textOf } from '../history/columns.ts';
import { describeList, describeRead } from '../history/describe.ts';
import { OK, type RecordedTransactions } from '../history/recorded.ts';
import { isRead, NotTransactions, type RecordedStep } from '../history/steps.ts';
import type { IsolationProblem, ReadAnomaly } from '../problem.ts';
import { registerProblem } from './registers.ts';

/**
 * Transactions over sets: `['add', key, element]` and `['r', key, elements]`. Each element is a separate register
 * that is initially absent, like a row of a table. So two transactions that add different elements do not overwrite
 * each other, and a read of the set reads all of them. The time is proportional to the number of reads times the size
 * of their sets.
 */
export function setProblem(recorded: RecordedTransactions): IsolationProblem {
	const elements = elementsByKey(recorded);
	const readAnomalies: ReadAnomaly[] = [];
	const steps = recorded.steps.map((transaction, index) =>
		transaction.flatMap((step): readonly RecordedStep[] => {
			const key = atomOf(step[1]);
			if (!isRead(step)) return [['w', elementKey(key, atomOf(step[2])), true]];
			if (step.length === 2 || recorded.outcome[index] !== OK) return [];
			return readsOfElements(recorded, index, key, step[2] as JsonValue, elements.get(key) ?? new Set(), readAnomalies);
		}),
	);
	const problem = registerProblem({ ...recorded, steps }, null);
	return {
		...problem,
		kind: 'set',
		recorded,
		readAnomalies: [...readAnomalies, ...problem.readAnomalies.map((anomaly) => ofSet(anomaly, recorded))],
	};
}

/** Returns the set and the element that a key of the problem represents. */
export function elementOf(key: Atom): { readonly set: Atom; readonly element: Atom } {
	const [set, element] = jsonOf(key) as readonly [JsonValue, JsonValue];
	return { set: atomOf(set), element: atomOf(element) };
}

function elementKey(key: Atom, element: Atom): JsonValue {
	return [jsonOf(key), jsonOf(element)];
}

function elementsByKey({ steps }: RecordedTransactions): ReadonlyMap<Atom, ReadonlySet<Atom>> {
	const elements = new Map<Atom, Set<Atom>>();
	for (const step of steps.flat()) {
		if (isRead(step)) continue;
		const key = atomOf(step[1]);
		elements.set(key, (elements.get(key) ?? new Set()).add(atomOf(step[2])));
	}
	return elements;
}

function readsOfElements(
	recorded: RecordedTransactions,
	transaction: number,
	key: Atom,
	value: JsonValue,
	all: ReadonlySet<Atom>,
	readAnomalies: ReadAnomaly[],
): readonly RecordedStep[] {
	const read = value ?? [];
	if (!Array.isArray(read)) {
		throw new NotTransactions(`Expected a read of a set to return a list, got ${truncate(JSON.stringify(value), 200)}`);
	}
	const found = new Set(read.map((element: JsonValue) => atomOf(element)));
	const unknown = [...found].find((element) => !all.has(element));
	const anomaly = (type: string, why: string): ReadAnomaly => ({
		type,
		forbiddenBy: 'read-uncommitted',
		transactions: [transaction],
		key,
		message: `${describeRead(recorded, transaction, key, describeList(read))}, but ${why}.`,
	});
	if (unknown !== undefined) readAnomalies.push(anomaly('phantom', `no transaction added ${textOf(unknown)}`));
	if (found.size < read.length) readAnomalies.push(anomaly('duplicate-elements', 'a set contains each element once'));
	return [...all].map((element) => ['r', elementKey(key, element), found.has(element) ? true : null]);
}

/** Converts a read anomaly of an element's register to a message about the set. */
function ofSet(anomaly: ReadAnomaly, recorded: RecordedTransactions): ReadAnomaly {
	const { set, element } = elementOf(anomaly.key);
	const reader = anomaly.transactions.at(-1)!;
	const why = {
		internal: 'it had added this itself before',
		G1a: 'the transaction that added it was aborted (aborted read)',
		'future-read': 'it adds this itself, but only later',
	}[anomaly.type];
	const how = anomaly.type === 'internal' ? 'without' : 'with';
	return {
		...anomaly,
		key: set,
		message: `A transaction of client ${recorded.process[reader]} read ${textOf(set)} ${how} ${textOf(element)}, but ${why}.`,
	};
}
