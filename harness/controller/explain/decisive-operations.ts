import { changedValue } from '../../model/client/change-pattern.ts';
import { type Anomaly, type History, isSameJson, type JsonValue, type Operation } from '../../model/index.ts';

/** The maximum number of operations of one anomaly. Some checkers name thousands. */
const operationsMax = 100;

/** The operations that a story must contain: those of the anomaly, and the writes whose value was read. */
export function decisiveOperations(anomaly: Anomaly, history: History): ReadonlyMap<number, Operation> {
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

/** The last write that was acknowledged before the operation began. */
export function lastAcknowledged({ key, invoked }: Operation, history: History): Operation | undefined {
	let last: Operation | undefined;
	for (const operation of history.operations()) {
		if (operation.type !== 'ok' || operation.completed > invoked || !isSameJson(operation.key, key)) continue;
		if (written(operation) !== undefined && (last === undefined || operation.completed > last.completed))
			last = operation;
	}
	return last;
}

function written(operation: Operation): JsonValue | undefined {
	return operation.f === 'write' || operation.f === 'cas' ? changedValue(operation) : undefined;
}
