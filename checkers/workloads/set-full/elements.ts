import { type History, type JsonValue, type Operation, UsageError } from '../../../harness/model/index.ts';
import { listOf } from '../../../harness/model/support/words.ts';
import { canonical } from '../../shared/canonical.ts';
import { type ValueMap, ValuesByKey } from '../../shared/values-by-key.ts';
import { ElementSet } from './element-set.ts';

/** The evidence of a history about one element of a set. */
export interface SetElement {
	/** Its number among the elements with the same key, from 0. */
	readonly index: number;
	readonly key: JsonValue | undefined;
	readonly value: JsonValue;
	/** The first attempt to add it that did not fail; undefined if there is none. */
	add: Operation | undefined;
	/** A failed attempt to add it, if there is no other. */
	failedAdd: Operation | undefined;
	/** The attempts to add or delete it that did not fail. */
	readonly changes: Operation[];
	/**
	 * The first completion of an add of it, or of a read that contains it. From then on it is known to be in the set.
	 */
	known: { readonly position: number; readonly at: number } | undefined;
	/** The read that began last among those that contain it. */
	lastPresent: Operation | undefined;
	/** The read that began last among those that lack it and ended after the add began. */
	lastAbsent: Operation | undefined;
	/** The read that listed it most often, if any listed it more than once. */
	duplicate: { readonly read: Operation; readonly times: number } | undefined;
	/** The first read that contained it before any attempt to add it. */
	unexpected: Operation | undefined;
}

/** The names of the operations on a set, which differ between protocols. */
export interface SetOperations {
	readonly add: readonly string[];
	readonly delete?: readonly string[];
	readonly read: readonly string[];
}

export interface SetEvidence {
	readonly elements: readonly SetElement[];
	/** The reads that succeeded. */
	readonly reads: readonly SetRead[];
}

const addAndRead: SetOperations = { add: ['add'], delete: ['delete'], read: ['read', 'final-read'] };

/**
 * Collects the evidence of `add` and `read` operations about each element, in time linear in the size of the reads.
 */
export function evidenceOf(history: History, names: SetOperations = addAndRead): SetEvidence {
	const elements = new ValuesByKey<SetElement>();
	const reads: Operation[] = [];
	for (const operation of history.operations()) {
		if (names.add.includes(operation.f))
			noteAdd(operation, elements.of(operation.key).getOrCreate(operation.input, creatorFor(operation)));
		else if (names.delete?.includes(operation.f)) {
			if (operation.type !== 'fail')
				elements.of(operation.key).getOrCreate(operation.input, creatorFor(operation)).changes.push(operation);
		} else if (names.read.includes(operation.f)) reads.push(operation);
		else throw unexpectedOperation(operation, names);
	}
	const shown = reads.filter(({ type }) => type === 'ok').map((read) => shownBy(read, elements.of(read.key)));
	const all = [...elements.entries()];
	for (const sameKey of groupByKey(shown, all).values()) {
		notePresence(sameKey);
		noteAbsences(sameKey);
	}
	return { elements: all, reads: shown };
}

function unexpectedOperation({ f }: Operation, { add, read }: SetOperations): UsageError {
	const names = listOf([...add, ...read]);
	return new UsageError(`Expected the operations ${names} of a grow-only set, got \`${f}\``);
}

/** A read with its elements, without duplicates. */
export interface SetRead {
	readonly read: Operation;
	readonly elements: ElementSet;
}

/** Makes the elements that an operation is the first to name. */
function creatorFor({ key }: Operation): (value: JsonValue, index: number) => SetElement {
	return (value, index) => ({
		index,
		key,
		value,
		add: undefined,
		failedAdd: undefined,
		changes: [],
		known: undefined,
		lastPresent: undefined,
		lastAbsent: undefined,
		duplicate: undefined,
		unexpected: undefined,
	});
}

function noteAdd(operation: Operation, element: SetElement): void {
	if (operation.type === 'fail') {
		element.failedAdd ??= operation;
		return;
	}
	element.add ??= operation;
	element.changes.push(operation);
	if (operation.type === 'ok') noteKnown(operation, element);
}

function noteKnown({ completed, completedAt }: Operation, element: SetElement): void {
	if (element.known !== undefined && element.known.position <= completed) return;
	element.known = { position: completed, at: completedAt };
}

function shownBy(read: Operation, known: ValueMap<SetElement>): SetRead {
	const { output } = read;
	if (output !== null && !Array.isArray(output)) {
		throw new UsageError(
			`Expected a read of a set to return a list, got ${JSON.stringify(output)} at ${read.completed}`,
		);
	}
	const values = (output ?? []) as readonly JsonValue[];
	const elements = new ElementSet(known.size + values.length);
	const create = creatorFor(read);
	const repeated = new Map<SetElement, number>();
	for (const value of values) {
		const element = known.getOrCreate(value, create);
		if (!elements.add(element.index)) repeated.set(element, (repeated.get(element) ?? 1) + 1);
	}
	for (const [element, times] of repeated) {
		if (times > (element.duplicate?.times ?? 1)) element.duplicate = { read, times };
	}
	return { read, elements };
}

/** The reads and the elements of one key. */
interface SameKey {
	readonly reads: SetRead[];
	readonly elements: SetElement[];
}

function groupByKey(shown: readonly SetRead[], elements: readonly SetElement[]): ReadonlyMap<string, SameKey> {
	const groups = new Map<string, SameKey>();
	const groupOf = (key: JsonValue | undefined) => {
		const name = canonical(key);
		const group = groups.get(name) ?? { reads: [], elements: [] };
		groups.set(name, group);
		return group;
	};
	for (const one of shown) groupOf(one.read.key).reads.push(one);
	for (const element of elements) groupOf(element.key).elements.push(element);
	return groups;
}

/** Finds the read that was the first to return each element, and the read that began last of those that contain it. */
function notePresence({ reads, elements }: SameKey): void {
	const neverSeen = ElementSet.ofFirst(elements.length);
	for (const { read, elements: shown } of reads.toSorted((a, b) => a.read.completed - b.read.completed)) {
		neverSeen.takeEach(shown, 'present', (index) => {
			const element = elements[index]!;
			if (element.add === undefined || element.add.invoked > read.completed) element.unexpected = read;
			noteKnown(read, element);
			return true;
		});
	}
	const open = ElementSet.ofFirst(elements.length);
	for (const { read, elements: shown } of reads.toSorted((a, b) => b.read.invoked - a.read.invoked)) {
		open.takeEach(shown, 'present', (index) => {
			elements[index]!.lastPresent = read;
			return true;
		});
	}
}

/** Finds the last read that misses each element, from the last read to the first. */
function noteAbsences({ reads, elements }: SameKey): void {
	const byStart = reads.toSorted((a, b) => a.read.invoked - b.read.invoked);
	/** The latest completion among the first reads. These cannot contain elements that were added later. */
	const latestEnd: number[] = [];
	for (const { read } of byStart) latestEnd.push(Math.max(read.completed, latestEnd.at(-1) ?? 0));
	const open = ElementSet.ofFirst(elements.length);
	for (let i = byStart.length - 1; i >= 0; i--) {
		const { read, elements: shown } = byStart[i]!;
		open.takeEach(shown, 'absent', (index) => {
			const element = elements[index]!;
			if (element.add === undefined || element.add.invoked > latestEnd[i]!) return true;
			if (element.add.invoked > read.completed) return false;
			element.lastAbsent = read;
			return true;
		});
	}
}
