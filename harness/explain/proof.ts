import { changedValue } from '../model/client/change-pattern.ts';
import {
	type Anomaly,
	type FaultEvent,
	type History,
	isSameJson,
	type JsonValue,
	learn,
	type NodeId,
	type Operation,
	wrongAnswerOf,
} from '../model/index.ts';

/** The operations of an anomaly. Times are nanoseconds since the start of the run. */
export interface Proof {
	/** In the order of their calls. */
	readonly operations: readonly Operation[];
	/** Undefined if the anomaly is not in an answer, such as a crash of a node. */
	readonly wrong: Operation | undefined;
	/** The change that was missed, or else the first of several operations. */
	readonly change: Operation | undefined;
	/** Whether the wrong answer lacks that change. */
	readonly isMissed: boolean;
	/** Changes that may have been retried, if a total is too high and does not show which one counted twice. */
	readonly retried: readonly Operation[];
	/** When the missed change began, or else the first of all these operations. Infinite if there is none. */
	readonly from: number;
	/** When the anomaly is complete. Later events are irrelevant. */
	readonly to: number;
}

/** A value that a client has written, and that a node lacks. */
export interface MissingValue {
	readonly change: Operation;
	/** Undefined if it is not known which node has answered. */
	readonly node: NodeId | undefined;
}

/** An operation is slow if it takes this many times as long as the fastest quarter of its kind. */
const slowFactor = 10;
/** The maximum number of operations of one anomaly. Some checkers name thousands. */
const operationsMax = 100;

export function proofOf(anomaly: Anomaly, history: History): Proof {
	const { at, missed, kind, type } = anomaly;
	const decisive = decisiveOperations(anomaly, history);
	const operations = [...decisive.values()].filter(({ f }) => f !== learn).sort((a, b) => a.invoked - b.invoked);
	const wrong = at === undefined ? decisive.get(wrongAnswerOf(anomaly) ?? -1) : undefined;
	const change = missed ? decisive.get(missed.change) : operations.find((operation) => wrong && operation !== wrong);
	const isTotal = (kind ?? type) === 'doubled-effect' && wrong !== undefined && change === undefined;
	const ends = [...operations.map((operation) => endOf(operation, history)), at?.toNanos ?? at?.timeNanos ?? []].flat();
	const to = ends.length === 0 ? Number.POSITIVE_INFINITY : Math.max(...ends);
	const isMissed = missed !== undefined || /^lost-(?:update|write)$/.test(kind ?? type);
	const retried = isTotal ? slowChangesBefore(wrong, history) : [];
	const from = Math.min(
		...(missed && change ? [change] : [...operations, ...retried]).map(({ invokedAt }) => invokedAt),
	);
	return { operations, wrong, change, isMissed, retried, from, to };
}

/** The change that a read has missed, or the two that replicas disagree about. */
export function missingValuesOf(
	{ missed, answeredBy, type, details }: Anomaly,
	history: History,
): readonly MissingValue[] {
	if (missed !== undefined)
		return [{ change: history.operation(missed.change), node: missed.node ?? answeredBy?.[missed.by]?.node }];
	if (type !== 'diverged-replicas' || details === undefined) return [];
	const { nodes, values, key } = details as { nodes: NodeId[]; values?: JsonValue[]; key: string };
	const changes = [...history.operations()].filter((one) => isChange(one) && String(one.key ?? key) === key);
	const changeOf = (value: JsonValue) => changes.findLast((one) => String(changedValue(one)) === String(value));
	return (values ?? []).flatMap((value, index) => {
		// A set may have its elements as keys.
		const change = value === null ? undefined : (changeOf(value) ?? changeOf(key));
		return change === undefined ? [] : [{ change, node: nodes[1 - index] }];
	});
}

/** The changes that may have been retried because of these faults. Without faults, all that may have been retried. */
export function heldUpBy(faults: readonly FaultPeriod[], { retried }: Proof, history: History): readonly Operation[] {
	if (faults.length === 0) return retried;
	return retried.filter((one) => faults.some(({ from, to }) => one.invokedAt <= to && endOf(one, history) >= from));
}

/** When the client got an answer, or gave up. */
export function endOf({ invoked, invokedAt }: Operation, history: History): number {
	const partner = history.columns.partners[invoked]!;
	return partner > invoked && partner < history.length ? history.event(partner).time : invokedAt;
}

/** Whether an operation may change something. Reads have no argument, except in an API, where the method tells. */
export function isChange({ f, input, type }: Operation): boolean {
	return type !== 'fail' && f !== learn && !/read|^get$/i.test(f) && (input !== null || /^[A-Z]+$|delete/.test(f));
}

/** A retry follows a timeout or an error, so its operation is slow or has no answer. */
function slowChangesBefore(read: Operation, history: History): readonly Operation[] {
	const changes = [...history.operations()].filter((one) => isChange(one) && one.invoked < read.completed);
	const durationOf = ({ invokedAt, completedAt }: Operation): number => completedAt - invokedAt;
	const usual = changes.map(durationOf).sort((a, b) => a - b)[Math.floor(changes.length / 4)] ?? 0;
	const slow = changes.filter((one) => one.type === 'info' || durationOf(one) > slowFactor * usual);
	return slow.length > 0 ? slow : changes;
}

/** The operations that a story must contain: those of the anomaly, and the writes whose value was read. */
function decisiveOperations(anomaly: Anomaly, history: History): ReadonlyMap<number, Operation> {
	const { operations, witness, missed } = anomaly;
	const named = [...operations.slice(-operationsMax), witness?.failing, missed?.change, missed?.by];
	const decisive = new Map<number, Operation>();
	for (const invoked of named) {
		if (invoked !== undefined && isInvocation(invoked, history)) decisive.set(invoked, history.operation(invoked));
	}
	const failing = decisive.get(witness?.failing ?? missed?.by ?? -1);
	if (failing !== undefined && isRead(failing)) {
		for (const operation of writersOf(failing, history)) decisive.set(operation.invoked, operation);
	}
	return decisive;
}

function isInvocation(index: number, history: History): boolean {
	return index < history.length && history.event(index).type === 'invoke';
}

export function isRead({ f, input }: Operation): boolean {
	return f === 'read' && input === null;
}

/** The writes of the value that was read. */
function writersOf({ key, output, invoked }: Operation, history: History): readonly Operation[] {
	if (output === null) return [];
	return [...history.operations()].filter(
		(operation) =>
			operation.invoked !== invoked && isSameJson(operation.key, key) && isSameJson(written(operation), output),
	);
}

function written(operation: Operation): JsonValue | undefined {
	return operation.f === 'write' || operation.f === 'cas' ? changedValue(operation) : undefined;
}

/** A fault from its injection to its healing, in nanoseconds since the start of the run. */
export interface FaultPeriod {
	readonly inject: FaultEvent;
	readonly heal: FaultEvent | undefined;
	readonly from: number;
	readonly to: number;
}

export function periodsOf(faults: readonly FaultEvent[]): readonly FaultPeriod[] {
	const heals = new Map(faults.filter(({ type }) => type === 'heal').map((event) => [event.id, event]));
	return faults
		.filter(({ type }) => type === 'inject')
		.map((inject) => {
			const heal = heals.get(inject.id);
			return { inject, heal, from: inject.orderedAt ?? inject.time, to: heal?.time ?? Number.POSITIVE_INFINITY };
		});
}

export function eventsOf(periods: readonly FaultPeriod[]): readonly FaultEvent[] {
	return periods.flatMap(({ inject, heal }) => (heal ? [inject, heal] : [inject])).sort((a, b) => a.time - b.time);
}
