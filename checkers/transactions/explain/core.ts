import { groupsOf, Integers } from '../history/columns.ts';
import type { RecordedTransactions } from '../history/recorded.ts';
import { ABSENT, CHOICE, INITIAL, type IsolationProblem } from '../problem.ts';

/** The maximum number of subsets to try: enough for a core of ten among a million transactions. */
const trialsMax = 400;

/**
 * Returns a minimal set of transactions that violates the level. If a history is valid, so is each subset of it, so an
 * invalid subset proves that the whole is invalid (Zeller and Hildebrandt, *Simplifying and Isolating Failure-Inducing
 * Input*, 2002).
 */
export function smallestCore(problem: IsolationProblem, fails: (part: IsolationProblem) => boolean): IsolationProblem {
	const pair = twoOverwriters(problem, fails);
	if (pair !== undefined) return pair;
	let core = partOf(problem, membersOf(problem));
	let chunks = 2;
	for (let trials = 0; core.recorded.count > 1 && trials < trialsMax;) {
		const { count } = core.recorded;
		const size = Math.ceil(count / chunks);
		let isSmaller = false;
		for (let from = 0; from < core.recorded.count && trials < trialsMax; trials++) {
			const members = [...core.recorded.invoked.keys()].filter((member) => member < from || member >= from + size);
			const part = partOf(core, members);
			if (!fails(part)) from += size;
			else {
				core = part;
				isSmaller = true;
			}
		}
		if (size === 1 && !isSmaller) break;
		chunks = isSmaller ? Math.max(2, Math.min(chunks, core.recorded.count)) : Math.min(2 * chunks, count);
	}
	return core;
}

function membersOf({ committed }: IsolationProblem): readonly number[] {
	return [...committed.keys()].filter((transaction) => committed[transaction] !== ABSENT);
}

/** Two transactions that read the same version of a key and both write the key: the most common core, found in linear time. */
function twoOverwriters(
	problem: IsolationProblem,
	fails: (part: IsolationProblem) => boolean,
): IsolationProblem | undefined {
	const { reads, writers } = problem;
	const writes = new Set<string>();
	for (let key = 0; key < problem.keys.length; key++) {
		for (let version = writers.start[key]!; version < writers.start[key + 1]!; version++) {
			writes.add(`${key} ${writers.items[version]}`);
		}
	}
	const overwriters = new Map<string, number>();
	for (let read = 0; read < reads.count; read++) {
		const key = reads.key[read];
		const reader = reads.transaction[read]!;
		const version = reads.version[read];
		if (version === CHOICE || !writes.has(`${key} ${reader}`)) continue;
		const other = overwriters.get(`${key} ${version}`);
		overwriters.set(`${key} ${version}`, reader);
		if (other === undefined || other === reader) continue;
		const source = version === INITIAL ? [] : [writers.items[version!]!];
		for (const members of [
			[other, reader],
			[...source, other, reader],
		]) {
			const part = partOf(
				problem,
				members.toSorted((a, b) => a - b),
			);
			if (fails(part)) return part;
		}
	}
	return undefined;
}

/** Restricts the problem to these transactions, in order, and the reads between them. */
export function partOf(problem: IsolationProblem, members: readonly number[]): IsolationProblem {
	const { recorded, keys, writers, ordered, committed } = problem;
	const numbers = new Map(members.map((member, number) => [member, number]));
	const renumbered = new Int32Array(writers.items.length).fill(CHOICE);
	const keyOfKept = new Integers();
	const kept = new Integers();
	const stillOrdered = new Int32Array(keys.length);
	for (let key = 0; key < keys.length; key++) {
		const first = writers.start[key]!;
		for (let version = first; version < writers.start[key + 1]!; version++) {
			const writer = numbers.get(writers.items[version]!);
			if (writer === undefined) continue;
			renumbered[version] = kept.push(writer);
			keyOfKept.push(key);
			if (version < first + ordered[key]!) stillOrdered[key] = stillOrdered[key]! + 1;
		}
	}
	const { start } = groupsOf(keys.length, keyOfKept.all, (entry) => entry);
	return {
		...problem,
		recorded: recordedOf(recorded, members),
		committed: Uint8Array.from(members, (member) => committed[member]!),
		writers: { start, items: kept.all.slice() },
		ordered: stillOrdered,
		reads: readsWithin(problem, members, renumbered),
		readAnomalies: [],
	};
}

function recordedOf(recorded: RecordedTransactions, members: readonly number[]): RecordedTransactions {
	const pick = (column: Int32Array): Int32Array => Int32Array.from(members, (member) => column[member]!);
	return {
		...recorded,
		count: members.length,
		outcome: Uint8Array.from(members, (member) => recorded.outcome[member]!),
		process: Float64Array.from(members, (member) => recorded.process[member]!),
		invoked: pick(recorded.invoked),
		completed: pick(recorded.completed),
		session: pick(recorded.session),
		steps: members.map((member) => recorded.steps[member] ?? []),
	};
}

/** Reads whose writer was removed prove nothing about the rest. */
function readsWithin(
	{ reads }: IsolationProblem,
	members: readonly number[],
	renumbered: Int32Array,
): IsolationProblem['reads'] {
	const transaction = new Integers();
	const key = new Integers();
	const version = new Integers();
	const start = new Int32Array(members.length + 1);
	const choices = new Map<number, readonly number[]>();
	const numberOf = (old: number): number => (old === INITIAL ? INITIAL : renumbered[old]!);
	for (const [number, reader] of members.entries()) {
		for (let read = reads.start[reader]!; read < reads.start[reader + 1]!; read++) {
			const old = reads.version[read]!;
			const options = (old === CHOICE ? reads.choices.get(read)! : [old]).map(numberOf);
			if (options.includes(CHOICE)) continue;
			transaction.push(number);
			key.push(reads.key[read]!);
			const added = version.push(old === CHOICE ? CHOICE : options[0]!);
			if (old === CHOICE) choices.set(added, options);
		}
		start[number + 1] = version.length;
	}
	return { count: version.length, start, transaction: transaction.all, key: key.all, version: version.all, choices };
}
