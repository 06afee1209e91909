import type { Anomaly, ApiBehavior } from '../../harness/model/index.ts';
import { countOf } from '../../harness/model/support/words.ts';
import { stepOf } from './field-model.ts';
import type { ObjectLifetime } from './lifetimes.ts';
import type { ObjectRequest } from './object-requests.ts';
import { quoteWithTime } from './quote.ts';

/** A contradiction between a learned rule and the history. It counts as a bug only after a control run confirms it. */
export interface RuleViolation extends ApiBehavior {
	readonly message: string;
	/** The requests that show it. One of them is the write that it contradicts. */
	readonly proof: readonly ObjectRequest[];
	/** The `invoke` of a request for the list that belongs to the proof. */
	readonly list?: number;
	/** The length of that list, if pagination may have truncated it. */
	readonly pageSize?: number;
	/** The field had been read correctly and then changed, or has a value that no request sent. No rejected request can have done that. */
	readonly isSpontaneous?: boolean;
	/** The field is linearizable if each `DELETE` may have changed it once, for example to an earlier version. */
	readonly mayBeDeletion?: boolean;
}

export function restsOnRead({ proof }: RuleViolation): boolean {
	return proof.some(({ kind }) => kind === 'read');
}

export function anomalyOf({ type, message, proof, list }: RuleViolation): Anomaly {
	const indices = [...proof.map(({ operation }) => operation.invoked), ...(list === undefined ? [] : [list])];
	return { type, message, operations: [...new Set(indices)].sort((a, b) => a - b) };
}

/** Whether a request had taken effect before another one began. */
export function isDoneBefore(first: ObjectRequest, second: ObjectRequest): boolean {
	return first.outcome === 'done' && first.operation.completed < second.operation.invoked;
}

export function overlap({ operation: a }: ObjectRequest, { operation: b }: ObjectRequest): boolean {
	return a.invoked < b.completed && b.invoked < a.completed;
}

/** Whether a request may take effect while two others run, or between them. */
export function mayComeBetween(
	{ outcome, operation }: ObjectRequest,
	first: ObjectRequest,
	second: ObjectRequest,
): boolean {
	const isOver = outcome !== 'unknown' && operation.completed < first.operation.invoked;
	return !isOver && operation.invoked < Math.max(first.operation.completed, second.operation.completed);
}

export function mayDeleteBetween(request: ObjectRequest, first: ObjectRequest, second: ObjectRequest): boolean {
	return request.kind === 'delete' && mayComeBetween(request, first, second);
}

/** The request that was acknowledged last before another one began. */
export function lastDoneBefore(requests: readonly ObjectRequest[], next: ObjectRequest): ObjectRequest | undefined {
	const before = requests.filter((request) => isDoneBefore(request, next));
	return before.toSorted((a, b) => a.operation.completed - b.operation.completed).at(-1);
}

/** The reads that follow a read before the next of these writes begins. */
export function readsAfter(
	read: ObjectRequest,
	requests: readonly ObjectRequest[],
	writes: readonly ObjectRequest[],
): readonly Extract<ObjectRequest, { readonly kind: 'read' }>[] {
	const next = writes.find(({ operation }) => operation.invoked > read.operation.invoked);
	return requests
		.filter((request) => request.kind === 'read')
		.filter((later) => isDoneBefore(read, later) && (next === undefined || isDoneBefore(later, next)));
}

/**
 * The violation for a proof that fits no simpler description. The search may have proved it from a state in the middle of the
 * lifetime, so the proof gets all earlier requests that concern the field.
 */
export function impossibleAnswers(
	{ id, requests }: ObjectLifetime,
	proof: readonly ObjectRequest[],
	field: string | undefined,
): RuleViolation {
	const end = Math.max(
		...proof.map(({ outcome, operation }) => (outcome === 'done' ? operation.completed : operation.invoked)),
	);
	const whole = requests.filter((request) => request.operation.invoked <= end && stepOf(request, field) !== undefined);
	const last = proof.at(-1);
	const until = last === undefined ? '' : `, up to ${quoteWithTime(last)}`;
	const message = `Impossible answers: no order of ${countOf(whole.length, 'request')} explains what their responses say about ${subjectOf(id, field)}${until}.`;
	return { type: 'impossible-answers', message, proof: whole };
}

/** What a rule is about: a field of an object, or else whether the object exists. */
export function subjectOf(id: string, field: string | undefined): string {
	return field === undefined ? `whether the object ${id} exists` : `${field} of the object ${id}`;
}
