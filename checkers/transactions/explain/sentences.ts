import type { History } from '../../../harness/model/index.ts';
import { formatSeconds } from '../../../harness/model/support/words.ts';
import { elementOf } from '../datatypes/sets.ts';
import { Writes } from '../graph/writes.ts';
import { type Atom, atomOf, textOf } from '../history/columns.ts';
import { describeList } from '../history/describe.ts';
import { isRead, type RecordedStep } from '../history/steps.ts';
import type { IsolationProblem } from '../problem.ts';
import type { Dependency } from './dependencies.ts';

/** Describes transactions and their dependencies. Names such as `T1` are assigned in the order of first use. */
export class TransactionNarrator {
	readonly #problem: IsolationProblem;
	readonly #history: History;
	readonly #writes: Writes;
	readonly #names = new Map<number, string>();

	constructor(problem: IsolationProblem, history: History) {
		this.#problem = problem;
		this.#history = history;
		this.#writes = new Writes(problem);
	}

	name(transaction: number): string {
		let name = this.#names.get(transaction);
		if (name === undefined) {
			name = `T${this.#names.size + 1}`;
			this.#names.set(transaction, name);
		}
		return name;
	}

	/** All transactions with a name. */
	get transactions(): readonly number[] {
		return [...this.#names.keys()];
	}

	/** Whether the reads of a transaction are numbered in the order of its steps. One read of a set counts for each element. */
	get hasOrderedReads(): boolean {
		return this.#problem.kind !== 'set';
	}

	/** `T1 (client 3): append x 2, read y = [1]`. */
	introduce(transaction: number, keys: ReadonlySet<number>): string {
		const { recorded } = this.#problem;
		const all = recorded.steps[transaction] ?? [];
		const wanted = new Set([...keys].map((key) => nameOfKey(this.#problem, key)));
		const told = all.filter((step) => wanted.has(atomOf(step[1])));
		const hidden = all.length - told.length;
		const steps = [
			...told.map(describeStep),
			...(hidden > 0 ? [hidden === 1 ? '… 1 more step' : `… ${hidden} more steps`] : []),
		].join(', ');
		return `${this.name(transaction)} (client ${recorded.process[transaction]}): ${steps}`;
	}

	keyOf({ type, about }: Dependency): number {
		if (type === 'session' || type === 'realtime') return -1;
		return (type === 'ww' ? this.#writes.keyOf[about] : this.#problem.reads.key[about]) as number;
	}

	because(dependency: Dependency): string {
		const { from, to, type, about } = dependency;
		const a = this.name(from);
		const b = this.name(to);
		switch (type) {
			case 'ww':
				return this.#overwrites(dependency);
			case 'wr':
				return `${b} read ${a}'s ${this.write(from, this.keyOf(dependency))}`;
			case 'rw':
				return `${a} did not observe ${b}'s ${this.write(to, this.keyOf(dependency))}`;
			case 'visible': {
				const reader = this.name(this.#problem.reads.transaction[about]!);
				return `${reader} sees ${a}, which wrote ${this.#key(dependency)}, and read ${b}'s ${this.write(to, this.keyOf(dependency))}`;
			}
			case 'session':
				return `client ${this.#problem.recorded.process[from]} ran ${a} before ${b}`;
			default: {
				const { invoked, completed } = this.#problem.recorded;
				return `${a} returned at ${this.#time(completed[from]!)}, before ${b} was called at ${this.#time(invoked[to]!)}`;
			}
		}
	}

	/** For a transaction that missed a write which its own client had completed before. */
	missedOwnWrite(dependency: Dependency): string | undefined {
		const { from: reader, to: writer } = dependency;
		const { process, invoked, completed } = this.#problem.recorded;
		if (process[reader] !== process[writer] || completed[writer]! >= invoked[reader]!) return undefined;
		return `client ${process[reader]} did not see its own earlier ${this.write(writer, this.keyOf(dependency))}`;
	}

	#overwrites(dependency: Dependency): string {
		const { from, to, about } = dependency;
		const key = this.keyOf(dependency);
		const { writers, ordered, kind } = this.#problem;
		const a = this.name(from);
		const b = this.name(to);
		const isUnread = about >= writers.start[key]! + ordered[key]!;
		if (kind === 'list' && isUnread) {
			return `no transaction read ${b}'s ${this.write(to, key)}, but ${a}'s ${this.write(from, key)} was read`;
		}
		return `${b}'s ${this.write(to, key)} follows ${a}'s ${this.write(from, key)}`;
	}

	/** `append of 3 to x`: the last write of the key in the transaction. */
	write(transaction: number, key: number): string {
		const name = nameOfKey(this.#problem, key);
		if (this.#problem.kind === 'set') {
			return `add of ${textOf(elementOf(this.#problem.keys[key] as Atom).element)} to ${textOf(name)}`;
		}
		const steps = this.#problem.recorded.steps[transaction] ?? [];
		const step = steps.findLast((one) => !isRead(one) && atomOf(one[1]) === name);
		const value = textOf(atomOf(step?.[2]));
		const shown = textOf(name);
		return this.#problem.kind === 'list' ? `append of ${value} to ${shown}` : `write of ${value} to ${shown}`;
	}

	#key(dependency: Dependency): string {
		return textOf(nameOfKey(this.#problem, this.keyOf(dependency)));
	}

	#time(position: number): string {
		return formatSeconds(this.#history.columns.times[position]!);
	}
}

/** The name of a key in the history. For an element of a set, this is the set. */
export function nameOfKey({ kind, keys }: IsolationProblem, key: number): Atom {
	const name = keys[key] ?? null;
	return kind === 'set' && name !== null ? elementOf(name).set : name;
}

function describeStep(step: RecordedStep): string {
	const key = textOf(atomOf(step[1]));
	if (!isRead(step)) return `${step[0]} ${key} ${textOf(atomOf(step[2]))}`;
	if (step.length === 2) return `read ${key}`;
	const value = step[2];
	return `read ${key} = ${Array.isArray(value) ? describeList(value) : textOf(atomOf(value))}`;
}
