import {
	type ApiResource,
	type FaultEvent,
	isAimed,
	isSameJson,
	type Operation,
	type ReviewItem,
	responseIn,
} from '../../harness/model/index.ts';
import type { ObjectRequest, RequestOf } from './object-requests.ts';
import { quote } from './quote.ts';

/** What crashes may do to the objects of a resource. */
export interface Durability {
	/** The crashes that objects need not survive. */
	readonly losses: readonly ServiceCrash[];
	/** For a field that a restart may reset, the times of such crashes in nanoseconds. */
	readonly resets: ReadonlyMap<string, readonly number[]>;
	/** What the crashes of the idle service have shown. */
	readonly survived: NonNullable<ApiResource['survived']>;
}

/** A crash, a clean stop, a crash loop, or an injected error on which the service may exit. Times are nanoseconds, and equal for a single crash. */
export interface ServiceCrash {
	readonly kind: 'kill' | 'power failure';
	readonly from: number;
	readonly to: number;
	/** A triggered fault proves nothing about the idle service, even if it comes first. */
	readonly isAimed?: boolean;
}

/** A service counts as idle if it got no write for this long. */
const idleNanos = 1.5e9;

/**
 * Data must survive a kind of crash only if a hint says so, or if it survived the first such crash, which hits the idle service. A shrunk
 * run has that evidence in its resource.
 */
export function durabilityOf(
	{ tracked, identifying, requirements, survived: known }: ApiResource,
	requests: readonly ObjectRequest[],
	faults: readonly FaultEvent[],
): Durability {
	const crashes = crashesIn(faults);
	const losses: ServiceCrash[] = [];
	const resets = new Map<string, number[]>();
	const survived = { ...known };
	if (requirements?.durable !== undefined) return { losses: requirements.durable ? [] : crashes, resets, survived };
	for (const kind of ['kill', 'power failure'] as const) {
		const ofKind = crashes.filter((crash) => crash.kind === kind);
		const first = ofKind.find((crash) => !crash.isAimed);
		const survivors = first && known === undefined ? survivorsOf(first, crashes, requests, identifying) : undefined;
		if (survivors !== undefined)
			survived[kind] = tracked.filter((name) => survivors.some((one) => hasChanged(one, name)));
		if (survived[kind] === undefined) losses.push(...ofKind);
		for (const field of survived[kind] ?? [])
			resets.set(field, [...(resets.get(field) ?? []), ...ofKind.map(({ from }) => from)]);
	}
	return { losses, resets, survived };
}

/** A resource that has never shown to be durable may keep its data in memory on purpose. Only the user can say so. */
export function lostDataOf(
	{ name, requirements }: ApiResource,
	requests: readonly ObjectRequest[],
	{ losses }: Durability,
): readonly ReviewItem[] {
	if (requirements?.durable !== undefined || losses.length === 0) return [];
	const deleted = new Set(requests.filter(({ kind }) => kind === 'delete').map(({ id }) => id));
	const created = new Map<string | undefined, Operation>();
	for (const request of requests.filter(({ id }) => !deleted.has(id))) {
		const { id, operation } = request;
		if (request.kind === 'create' && request.outcome === 'done') created.set(id, operation);
		const creation = request.kind === 'read' && request.fields === null ? created.get(id) : undefined;
		const crash = creation && losses.find(({ from, to }) => to >= creation.completedAt && from <= operation.invokedAt);
		if (creation === undefined || crash === undefined) continue;
		return [
			{
				behavior: `${name} lost in a ${crash.kind}`,
				anomaly: {
					type: 'lost-data',
					message: `\`GET ${operation.key}\` found nothing after a ${crash.kind}, although its creation had been acknowledged.`,
					meaning: 'The service does not keep this resource across a restart.',
					operations: [creation.invoked, operation.invoked],
				},
				reason: `A service may ${crash.kind === 'kill' ? 'keep data only in memory' : 'leave its data unsynced on purpose'}. Declare that with the hint \`${name} not durable\`, or \`not durable\` for all resources`,
				count: 1,
			},
		];
	}
	return [];
}

/** The same for the fields that a restart resets. */
export function lostFieldsOf(
	{ name }: ApiResource,
	requests: readonly ObjectRequest[],
	{ resets }: Durability,
	volatile: ReadonlySet<string>,
): readonly ReviewItem[] {
	return [...resets].flatMap(([field, times]) => {
		const lost = volatile.has(field) ? undefined : firstReset(field, times, requests);
		if (lost === undefined) return [];
		const { creation, read } = lost;
		const value = field in read.fields! ? `${field} ${JSON.stringify(read.fields![field])}` : `no ${field}`;
		return {
			behavior: `${name}.${field} lost in a restart`,
			anomaly: {
				type: 'lost-field',
				message: `${quote(read)} returns ${value} after a restart, although ${quote(creation)} had been acknowledged.`,
				meaning: 'The service does not keep this field across a restart.',
				operations: [creation.operation.invoked, read.operation.invoked],
			},
			reason: 'A service may reset a field when it starts, such as the status of a running job',
			count: 1,
		};
	});
}

/** The first object whose field has changed with nothing but a crash since its creation. */
function firstReset(field: string, times: readonly number[], requests: readonly ObjectRequest[]): Survivor | undefined {
	const unchanged = new Map<string | undefined, RequestOf<'create'>>();
	for (const request of requests) {
		const creation = unchanged.get(request.id);
		if (request.kind === 'create') unchanged.set(request.id, request);
		else if (request.kind !== 'read') unchanged.delete(request.id);
		else if (creation !== undefined && request.fields !== null && hasChanged({ creation, read: request }, field)) {
			const isBetween = (time: number): boolean =>
				creation.operation.completedAt <= time && time <= request.operation.invokedAt;
			// Many services omit an empty value.
			if (times.some(isBetween) && (creation.fields[field] || field in request.fields))
				return { creation, read: request };
		}
	}
	return undefined;
}

export function crashesIn(faults: readonly FaultEvent[]): readonly ServiceCrash[] {
	return faults.flatMap(({ type, id, fault, time: from, orderedAt = from }): ServiceCrash[] => {
		if (type !== 'inject') return [];
		if (fault.kind === 'crash-loop') return [{ kind: 'kill', from, to: healingOf({ id }, faults) }];
		if (fault.kind === 'stop' || fault.kind === 'new-address') return [{ kind: 'kill', from: orderedAt, to: from }];
		if (fault.kind === 'syscall-error') return [{ kind: 'kill', from, to: Number.POSITIVE_INFINITY, isAimed: true }];
		if (fault.kind !== 'crash') return [];
		return [{ kind: fault.unsynced === undefined ? 'kill' : 'power failure', from, to: from, isAimed: isAimed(fault) }];
	});
}

/** The time at which a fault was healed, in nanoseconds; infinite if it never was. */
export function healingOf({ id }: Pick<FaultEvent, 'id'>, faults: readonly FaultEvent[]): number {
	return faults.find((event) => event.type === 'heal' && event.id === id)?.time ?? Number.POSITIVE_INFINITY;
}

/** An object that was created before a crash, and its first read after the crash. */
interface Survivor {
	readonly creation: RequestOf<'create'>;
	readonly read: RequestOf<'read'>;
}

/**
 * Undefined unless the crash hit the idle service, and the reads before the next write or crash found all objects. If those reads
 * have failed, a later one counts that finds the same object.
 */
function survivorsOf(
	{ from }: ServiceCrash,
	crashes: readonly ServiceCrash[],
	requests: readonly ObjectRequest[],
	identifying: readonly string[],
): readonly Survivor[] | undefined {
	const writes = requests.filter(({ kind }) => kind !== 'read');
	const before = writes.filter(({ operation }) => operation.invokedAt < from);
	if (before.some(({ operation }) => operation.invokedAt > from - idleNanos)) return undefined;
	const until = Math.min(
		writes[before.length]?.operation.invokedAt ?? Number.POSITIVE_INFINITY,
		crashes.find((crash) => crash.from > from)?.from ?? Number.POSITIVE_INFINITY,
	);
	const survivors = before.flatMap((creation) => {
		if (creation.kind !== 'create' || creation.operation.type !== 'ok') return [];
		if (before.findLast(({ kind, id }) => kind === 'create' && id === creation.id) !== creation) return [];
		const read = requests.find(
			(one): one is RequestOf<'read'> =>
				one.kind === 'read' && one.id === creation.id && one.operation.invokedAt >= from,
		);
		if (read === undefined) return [];
		const survivor = { creation, read };
		const isSame = identifying.length > 0 && !identifying.some((field) => hasChanged(survivor, field));
		const isUntouched = writes.every((write) => write === creation || write.id !== creation.id);
		return read.operation.completedAt <= until || (isSame && isUntouched) ? survivor : [];
	});
	return survivors.length > 0 && survivors.every(({ read }) => read.fields !== null) ? survivors : undefined;
}

/** A creation may store another value than it was sent, as when it adds to a line of a cart. */
function hasChanged({ creation, read }: Survivor, field: string): boolean {
	const value = read.fields?.[field];
	const isAsAnswered = value !== undefined && isSameJson(responseIn(creation.operation.output)[field], value);
	return !isAsAnswered && !isSameJson(creation.fields[field], value);
}
