import type { ObjectRequest, RequestOf } from './object-requests.ts';
import type { ResourceHistory } from './resource-history.ts';

/**
 * The requests for one id, from its first acknowledged creation until the next crash that objects need not survive. They are in order of
 * invocation.
 */
export interface ObjectLifetime {
	readonly id: string;
	readonly requests: readonly ObjectRequest[];
	/** See `ResourceHistory`. */
	readonly rejected: readonly ObjectRequest[];
}

/** The time after a change in which an eventually consistent service may return the old value. */
const settlingNanos = 1e9;

export function lifetimesOf(history: ResourceHistory): readonly ObjectLifetime[] {
	const { resource, requests } = history;
	const epochAt = epochsOf(history);
	const anonymous = new AnonymousCreations(history);
	const rejected = groupById(history.rejected);
	return [...groupById(requests)]
		.filter(([id]) => id !== resource.referenced)
		.flatMap(([id, all]) =>
			[...firstCreations(all, epochAt, history)].map(([epoch, creation]) => {
				const own = all.flatMap((request) => inEpoch(request, epoch, creation, epochAt) ?? []);
				const whole = [...own, ...anonymous.candidatesFor(own)].sort(byInvocation);
				return {
					id,
					requests: resource.requirements?.eventual ? withoutEarlyReads(whole) : whole,
					rejected: rejected.get(id) ?? [],
				};
			}),
		);
}

/**
 * The first part of a lifetime: before the first deletion, empty read or further creation. Writes that end later count as
 * pending.
 */
export function untilGone({ id, requests, rejected }: ObjectLifetime): ObjectLifetime {
	const first = requests.find(({ kind, operation }) => kind === 'create' && operation.type === 'ok');
	const isEnd = (one: ObjectRequest): boolean =>
		one.kind === 'delete' || (one.kind === 'create' && one !== first) || (one.kind === 'read' && one.fields === null);
	const end = requests.find(isEnd)?.operation.invoked ?? Number.POSITIVE_INFINITY;
	const begun = requests.filter(({ operation }) => operation.invoked < end);
	return {
		id,
		rejected,
		requests: begun.flatMap((request): ObjectRequest[] => {
			if (request.outcome !== 'done' || request.operation.completed < end) return [request];
			return request.kind === 'read' ? [] : [{ ...request, outcome: 'unknown' }];
		}),
	};
}

/** Returns the number of the epoch of a time. Each crash that objects need not survive begins a new epoch. */
type EpochAt = (time: number) => number;

function epochsOf({ durability: { losses } }: ResourceHistory): EpochAt {
	const bounds = [...new Set(losses.flatMap(({ from, to }) => [from, to]))];
	return (time) => bounds.filter((bound) => bound <= time).length;
}

export function groupById(requests: readonly ObjectRequest[]): ReadonlyMap<string, readonly ObjectRequest[]> {
	const groups = new Map<string, ObjectRequest[]>();
	for (const request of requests) {
		if (request.id === undefined) continue;
		if (groups.get(request.id)?.push(request) === undefined) groups.set(request.id, [request]);
	}
	return groups;
}

/** The first acknowledged creation of each epoch. One that overlaps a crash or a crash loop starts no lifetime. */
function firstCreations(
	requests: readonly ObjectRequest[],
	epochAt: EpochAt,
	{ durability: { losses } }: ResourceHistory,
): ReadonlyMap<number, ObjectRequest> {
	const creations = new Map<number, ObjectRequest>();
	for (const request of requests) {
		const { type, invokedAt, completedAt } = request.operation;
		if (request.kind !== 'create' || type !== 'ok') continue;
		if (losses.some(({ from, to }) => from <= completedAt && invokedAt < to)) continue;
		if (!creations.has(epochAt(invokedAt))) creations.set(epochAt(invokedAt), request);
	}
	return creations;
}

/** A request that spans a crash may have reached the old or the new process. Such a read says nothing, and such a write may affect both. */
function inEpoch(
	request: ObjectRequest,
	epoch: number,
	creation: ObjectRequest,
	epochAt: EpochAt,
): ObjectRequest | undefined {
	const { outcome, operation } = request;
	const first = epochAt(operation.invokedAt);
	if (outcome === 'unknown') return first <= epoch ? request : undefined;
	const last = epochAt(operation.completedAt);
	if (epoch < first || last < epoch || operation.completed < creation.operation.invoked) return undefined;
	if (first === last || outcome === 'refused') return request;
	return request.kind === 'read' ? undefined : { ...request, outcome: 'unknown' };
}

/** Creations whose response names no id. One of them may have received the id of a deleted object. */
class AnonymousCreations {
	readonly #tracked: readonly string[];
	/** Creations by a value that no other request has sent. */
	readonly #byOwnValue = new Map<string, ObjectRequest>();
	readonly #unidentifiable: RequestOf<'create'>[] = [];

	constructor({ resource: { tracked }, requests }: ResourceHistory) {
		this.#tracked = tracked;
		const senders = new Map<string, number>();
		for (const request of requests) {
			if (request.kind === 'read') continue;
			for (const value of this.#valuesIn(request)) senders.set(value, (senders.get(value) ?? 0) + 1);
		}
		for (const request of requests) {
			if (request.kind !== 'create' || request.id !== undefined) continue;
			const own = this.#valuesIn(request).filter((value) => senders.get(value) === 1);
			const creation = request.outcome === 'done' ? { ...request, outcome: 'unknown' as const } : request;
			for (const value of own) this.#byOwnValue.set(value, creation);
			if (own.length === 0) this.#unidentifiable.push(creation);
		}
	}

	/** The creations that a read of the object identifies. Those without a unique value cannot be ruled out after a deletion. */
	candidatesFor(requests: readonly ObjectRequest[]): readonly ObjectRequest[] {
		if (!requests.some(({ kind }) => kind === 'delete')) return [];
		const seen = new Set(requests.filter(({ kind }) => kind === 'read').flatMap((read) => this.#valuesIn(read)));
		const identified = new Set([...seen].flatMap((value) => this.#byOwnValue.get(value) ?? []));
		const fits = (creation: ObjectRequest): boolean => this.#valuesIn(creation).every((value) => seen.has(value));
		return [...identified, ...this.#unidentifiable.filter(fits)];
	}

	#valuesIn(request: ObjectRequest): readonly string[] {
		const fields = 'fields' in request ? request.fields : null;
		return this.#tracked.flatMap((name) => (fields?.[name] === undefined ? [] : JSON.stringify([name, fields[name]])));
	}
}

function byInvocation(a: ObjectRequest, b: ObjectRequest): number {
	return a.operation.invoked - b.operation.invoked;
}

/** Leaves out the reads that may still return an old value. */
function withoutEarlyReads(requests: readonly ObjectRequest[]): readonly ObjectRequest[] {
	return requests.filter(({ kind, operation }) => {
		const isRecentWrite = (other: ObjectRequest): boolean =>
			other.kind !== 'read' &&
			other.operation.invoked < operation.completed &&
			other.operation.completedAt + settlingNanos > operation.invokedAt;
		return kind !== 'read' || !requests.some(isRecentWrite);
	});
}
