import type { HistoryPart, PlacedOperation } from '../search/parts.ts';
import { groupByValues } from './independent-values.ts';
import {
	judge,
	type ReplaySearch,
	type SearchWitness,
	type WitnessProof,
	type WitnessStart,
	withoutLookahead,
} from './witness-judge.ts';
import { startLater } from './witness-start.ts';

/** A witness of this length is readable. A longer one gets a later start if that makes it shorter. */
const readableLength = 6;

/** All operations of a part, from the initial state or from `before`. */
export function wholeOf({ model, operations }: HistoryPart, before: unknown = model.model.initial): SearchWitness {
	return { operations, starts: [{ state: model.stateId(before), applied: new Set() }] };
}

/**
 * Shrinks operations that no order explains to a small set with the same property.
 *
 * Every step is sound: it keeps a linearizable history linearizable, so if the remaining operations have no order,
 * neither has the whole history. A single write is never deleted.
 *
 * 1. Remove everything after the return that no order can explain.
 * 2. Delete all operations on some values, if the model declares that values are independent.
 * 3. Delete read-only operations.
 * 4. If the witness is still long, start it later, in the configurations that the search found reachable there.
 * 5. Delete pending operations that the search never used. This comes last, because a smaller set might use them.
 *
 * If time runs out, the witness is larger but still valid.
 */
export function findWitness(unexplained: SearchWitness, search: ReplaySearch): SearchWitness | undefined {
	const whole = judged(unexplained, search);
	if (whole === undefined) return undefined;
	const reduced = deleteReads(deleteValues(whole, search), search);
	const witness = withoutUnused(reduced, search);
	if (witness.operations.length <= readableLength) return exact(witness, search);
	const found = smallest([witness, ...startLater(reduced, search).flatMap((later) => reduceLater(later, search))]);
	return exact(found, search);
}

/**
 * Repeats the search without a lookahead, which finds dead ends early but not the first return that no order can explain.
 */
function exact(witness: SearchWitness, search: ReplaySearch): SearchWitness {
	return judged(witness, withoutLookahead(search)) ?? witness;
}

function reduceLater(later: SearchWitness, search: ReplaySearch): SearchWitness[] {
	const whole = judged(later, search);
	return whole === undefined ? [] : [withoutUnused(deleteReads(deleteValues(whole, search), search), search)];
}

function smallest(witnesses: readonly SearchWitness[]): SearchWitness {
	return witnesses.reduce((a, b) => (b.operations.length < a.operations.length ? b : a));
}

/**
 * The witness up to the return that cannot be explained. Returns undefined if it can be explained, or if this is
 * unknown.
 */
function judged(witness: SearchWitness, search: ReplaySearch): SearchWitness | undefined {
	const judgement = judge(witness, search);
	return judgement && cutOff(witness, judgement);
}

/**
 * Operations that are still pending at the cut become crashed ones: they may have taken effect or not. Their results
 * may depend on operations after the cut, so they prove nothing.
 */
function cutOff({ operations, starts }: SearchWitness, { failing }: WitnessProof): SearchWitness {
	const kept = new Map<PlacedOperation, PlacedOperation>();
	for (const operation of operations) {
		if (operation.invoked > failing.completed) continue;
		const isPending = operation.completed > failing.completed;
		kept.set(operation, isPending ? { ...operation, completed: Number.POSITIVE_INFINITY } : operation);
	}
	const keep = (some: Iterable<PlacedOperation>) => [...some].flatMap((operation) => kept.get(operation) ?? []);
	return {
		operations: keep(operations),
		starts: starts.map(({ state, applied }) => ({ state, applied: new Set(keep(applied)) })),
	};
}

function keepOnly(
	{ operations, starts }: SearchWitness,
	isKept: (operation: PlacedOperation) => boolean,
): SearchWitness {
	const kept = ({ state, applied }: WitnessStart): WitnessStart => ({
		state,
		applied: new Set([...applied].filter(isKept)),
	});
	return { operations: operations.filter(isKept), starts: starts.map(kept) };
}

/** Deletes as many of these groups as possible: all at once, otherwise half of them, and so on. */
function deleteGroups(
	witness: SearchWitness,
	groups: readonly PlacedOperation[][],
	search: ReplaySearch,
): SearchWitness {
	if (groups.length === 0) return witness;
	const deleted = new Set(groups.flat());
	const smaller = judged(
		keepOnly(witness, (operation) => !deleted.has(operation)),
		search,
	);
	if (smaller !== undefined) return smaller;
	if (groups.length === 1) return witness;
	const middle = groups.length >> 1;
	return deleteGroups(deleteGroups(witness, groups.slice(0, middle), search), groups.slice(middle), search);
}

function deleteReads(witness: SearchWitness, search: ReplaySearch): SearchWitness {
	return deleteGroups(witness, readsOf(witness, search), search);
}

function readsOf({ operations }: SearchWitness, { model }: ReplaySearch): PlacedOperation[][] {
	return operations.filter(({ operationClass }) => model.isReadOnly(operationClass)).map((read) => [read]);
}

function deleteValues(witness: SearchWitness, search: ReplaySearch): SearchWitness {
	return deleteGroups(witness, groupByValues(witness.operations, search.model), search);
}

/**
 * Deletes operations that were pending at the end and that the search never linearized: the search is the same
 * without them. Of equal crashed operations, it keeps as many as any configuration used.
 */
function withoutUnused(witness: SearchWitness, search: ReplaySearch): SearchWitness {
	const judgement = judge(witness, search);
	if (judgement === undefined) return witness;
	const { failing, placed } = judgement;
	const unused = witness.operations.filter((one) => one.completed > failing.completed && !placed.has(one));
	return leaveOut(witness, unused, search);
}

/**
 * An unused operation stays if others would become unnecessary without it. Example: a crashed cas from 0 to 1, a
 * write of 3, then a cas from 1. No order uses the first cas. But without it, the last cas would fail even without
 * the write of 3.
 */
function leaveOut(witness: SearchWitness, unused: readonly PlacedOperation[], search: ReplaySearch): SearchWitness {
	if (unused.length === 0) return witness;
	const left = new Set(unused);
	const fewer = keepOnly(witness, (operation) => !left.has(operation));
	if (!hasSuperfluous(fewer, search)) return fewer;
	if (unused.length === 1) return witness;
	const middle = unused.length >> 1;
	return leaveOut(leaveOut(witness, unused.slice(0, middle), search), unused.slice(middle), search);
}

function hasSuperfluous(witness: SearchWitness, search: ReplaySearch): boolean {
	const groups = [...readsOf(witness, search), ...groupByValues(witness.operations, search.model)];
	return groups.some((group) => {
		const rest = keepOnly(witness, (operation) => !group.includes(operation));
		return judge(rest, search) !== undefined;
	});
}
