import type { InternedModel } from '../../encoding/interned-model.ts';
import type { Intervals } from '../../encoding/problem.ts';
import { inconsistent, type Model, type SequentialOperation } from '../../model.ts';
import { CRASHED } from '../../table/operations.ts';
import type { HistoryPart } from '../parts.ts';
import { findOvertaken, type Overtaken, orderByRevision, tighten } from './stated-order.ts';

export type RevisionRules = NonNullable<Model['revisions']>;

/**
 * The constraints that revisions in replies impose on the order of operations. Each change of the state increases the
 * revision. So an order reaches each revision once, and every operation that returned this revision must be possible
 * in the state found there. Steps to other states are pruned, because they would multiply the choices of crashed
 * operations.
 */
export class RevisionGuard {
	readonly overtaken: Overtaken | undefined;
	readonly intervals: Intervals;
	readonly #model: InternedModel;
	readonly #rules: RevisionRules;
	/** By class; NaN if the reply has no revision, or if there is no reply. */
	readonly #statedBy: Float64Array;
	/** Sorted, without duplicates. */
	readonly #revisions: Float64Array;
	/** Indexed by revision: the classes that returned it, starting with the one that last rejected a state. */
	readonly #classesAt = new Map<number, number[]>();
	/** Indexed by class: the number of completed operations. */
	readonly #sizes: Int32Array;

	constructor(part: HistoryPart, rules: RevisionRules) {
		this.#model = part.model;
		this.#rules = rules;
		this.#statedBy = Float64Array.from(part.model.operations, (operation) => statedBy(operation, rules) ?? Number.NaN);
		this.#sizes = new Int32Array(part.model.classCount);
		for (let row = 0; row < part.length; row++) {
			const id = part.operationClass[row]!;
			if (part.completed[row] !== CRASHED) this.#sizes[id] = this.#sizes[id]! + 1;
		}
		const order = orderByRevision(part, this.#statedBy);
		this.#revisions = Float64Array.from(new Set(order.revisions));
		for (const [id, revision] of this.#statedBy.entries()) {
			if (Number.isNaN(revision)) continue;
			const classes = this.#classesAt.get(revision);
			if (classes === undefined) this.#classesAt.set(revision, [id]);
			else classes.push(id);
		}
		this.overtaken = findOvertaken(order, part);
		this.intervals = this.overtaken === undefined ? tighten(part, order) : part;
	}

	/** The model's step, or -1 if it contradicts a revision in a reply. */
	step(stateId: number, classId: number): number {
		const model = this.#model;
		if (classId >= model.classCount) return model.answer(stateId, classId);
		const state = model.state(stateId);
		const operation = model.operation(classId);
		const next = model.model.step(state, operation);
		if (next === inconsistent) return -1;
		const from = this.#rules.of(state);
		const to = next === state ? from : this.#rules.of(next);
		if (to > from && !this.#canEnter(next, from, to, classId)) return -1;
		const nextId = model.step(stateId, classId);
		const broken = violatedRule(this.#rules, { from, to, isChanged: nextId !== stateId }, operation);
		if (broken !== undefined) throw model.broken(operation, stateId, nextId, broken);
		return nextId;
	}

	#canEnter(next: unknown, from: number, to: number, by: number): boolean {
		if (this.#firstAfter(from) < to) return false;
		const classes = this.#classesAt.get(to);
		if (classes === undefined) return true;
		const refusing = classes.findIndex((id) => (id !== by || this.#sizes[id]! > 1) && !this.#isPossible(next, to, id));
		if (refusing > 0) classes.unshift(...classes.splice(refusing, 1));
		return refusing === -1;
	}

	#isPossible(state: unknown, revision: number, classId: number): boolean {
		const next = this.#model.model.step(state, this.#model.operation(classId));
		return next !== inconsistent && this.#rules.of(next) === revision;
	}

	/** The lowest revision above this one in any reply. */
	#firstAfter(revision: number): number {
		let low = 0;
		let high = this.#revisions.length;
		while (low < high) {
			const middle = (low + high) >> 1;
			if (this.#revisions[middle]! > revision) high = middle;
			else low = middle + 1;
		}
		return this.#revisions[low] ?? Number.POSITIVE_INFINITY;
	}
}

export function statedBy(operation: SequentialOperation, rules: RevisionRules): number | undefined {
	return operation.type === 'ok' ? rules.stated(operation) : undefined;
}

/** Returns the rule that a step violates, if any. */
export function violatedRule(
	rules: RevisionRules,
	{ from, to, isChanged }: { readonly from: number; readonly to: number; readonly isChanged: boolean },
	operation: SequentialOperation,
): string | undefined {
	if (isChanged ? !(to > from) : to !== from) return 'to raise the revision if it changes the state, and only then';
	const stated = statedBy(operation, rules);
	return stated === undefined || stated === to ? undefined : `to leave the revision ${stated}, which it states`;
}
