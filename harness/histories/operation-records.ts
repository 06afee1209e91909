import type { History, JsonValue, OperationReader } from '../model/index.ts';
import { EtcdLog, isEtcdRequest } from './etcd/log.ts';
import { isWatch } from './etcd/watches.ts';
import { ForeignEvents, type ForeignOperation } from './foreign-events.ts';
import { timeOf } from './jepsen-entry.ts';
import { readJsonItems } from './jepsen-json.ts';
import type { OperationRecord } from './operation-record.ts';
import type { ByteSource } from './text/byte-source.ts';
import { ForeignRecord, MalformedText, type TextLocation } from './text/malformed-text.ts';

type Fields = { readonly [name: string]: JsonValue };

/** Many programs that use Porcupine record Go's `math.MaxInt64` for "never". */
const never = 2 ** 63;
/** Accepted names of fields, in lower case and without `_`. */
const names = {
	process: ['clientid', 'client', 'process', 'thread'],
	call: ['call', 'calltime', 'callat', 'calledat', 'start', 'starttime', 'startedat', 'invokedat', 'invoketime'],
	return: ['return', 'returntime', 'returnat', 'returnedat', 'end', 'endtime', 'endedat', 'completedat', 'finishedat'],
	f: ['op', 'f', 'function', 'operation', 'method', 'type', 'kind'],
	key: ['key', 'k'],
	value: ['value', 'v', 'arg', 'val'],
	version: ['version', 'ver'],
} as const;

/** The errors of MIT 6.5840's key-value server that are definite answers. Any other error leaves the outcome unknown. */
const noError = 'OK';
const noKey = 'ErrNoKey';
const wrongVersion = 'ErrVersion';

/** Whether the beginning of a JSON text contains operations with the times of their calls and returns. */
export function hasOperationRecords(text: string): boolean {
	const first = text.slice(0, 20_000);
	const has = (fields: readonly string[]) =>
		new RegExp(`"(?:${fields.join('|')})"\\s*:`, 'i').test(first.replaceAll('_', ''));
	return has(names.call) && !/"type"\s*:\s*":?(?:invoke|ok|fail|info)"/i.test(first);
}

/**
 * Reads one record for each operation, as `porcupine.Operation` in JSON: `{"ClientId", "Input", "Call", "Output",
 * "Return"}`, in a list or as a sequence; also the `operations.json` of etcd's robustness tests. Times
 * determine the order: an operation that returns at the time of another one's call overlaps it.
 */
export function readOperationRecords(source: ByteSource, read?: OperationReader): History {
	const events = new ForeignEvents();
	const etcd = new EtcdLog(read?.keepsVersions === true);
	let isFirst = true;
	readJsonItems(source, (reader) => {
		const { location } = reader;
		const item = reader.read() as Fields;
		if (isWatch(item)) {
			etcd.addWatch(location, item);
			return;
		}
		const record = recordOf(location, item, isFirst);
		isFirst = false;
		const isEtcd = isEtcdRequest(record.input);
		events.hasConditions ||= !isEtcd && conditionOf(record) !== undefined;
		const operations = isEtcd ? etcd.operationsOf(record) : [operationOf(record)];
		for (const operation of operations) events.addOperation(operation);
	});
	for (const operation of etcd.finalOperations()) events.addOperation(operation);
	events.columns.extra = etcd.extra;
	return events.toHistory(read);
}

function recordOf(location: TextLocation, item: Fields, isFirst: boolean): OperationRecord {
	const fields = simplified(item);
	if (isFirst && pick(fields, names.call) === undefined)
		throw new ForeignRecord(location, 'the time of the call', 'none');
	const calledAt = timeOf(pick(fields, names.call) ?? null);
	if (calledAt === undefined)
		throw new MalformedText(location, 'the time of the call', JSON.stringify(pick(fields, names.call)) ?? 'none');
	const returned = pick(fields, names.return) ?? null;
	const returnedAt = returned === null ? undefined : timeOf(returned);
	if (returned !== null && returnedAt === undefined)
		throw new MalformedText(location, 'the time of the return', JSON.stringify(returned));
	const isOver = returnedAt !== undefined && returnedAt < never && !(returnedAt <= 0 && calledAt > returnedAt);
	if (isOver && returnedAt < calledAt)
		throw new MalformedText(location, `a return that is not before its call at ${calledAt}`, String(returnedAt));
	return {
		location,
		process: pick(fields, names.process),
		calledAt,
		returnedAt: isOver ? returnedAt : Number.POSITIVE_INFINITY,
		input: fields['input'] ?? null,
		output: fields['output'] ?? fields['result'] ?? fields['response'] ?? null,
		fields,
	};
}

function operationOf(record: OperationRecord): ForeignOperation {
	const { location, process, calledAt, returnedAt } = record;
	const input = inputOf(record);
	const f = functionOf(pick(input, names.f), location);
	const { value, version, error } = answerOf(record.output);
	const isRead = f === 'get' || f === 'read';
	const isMissing = isRead && error === noKey;
	const expected = conditionOf(record);
	if (expected !== undefined) return conditional(record, f, input, expected, { value, version, error });
	const found = isMissing ? null : value;
	return {
		location,
		process,
		calledAt,
		returnedAt,
		f,
		key: pick(input, names.key),
		input: f === 'cas' ? (pairOf(input) ?? pick(input, names.value)) : pick(input, names.value),
		output: isRead && version !== undefined ? { value: found ?? null, version: isMissing ? 0 : version } : found,
		type: error === undefined || isMissing ? 'ok' : 'info',
		error: isMissing ? undefined : error,
	};
}

function inputOf({ input, fields }: OperationRecord): Fields {
	return isFields(input) ? simplified(input) : fields;
}

/** The version that a write requires, if it has one. */
function conditionOf(record: OperationRecord): JsonValue | undefined {
	const input = inputOf(record);
	const version = pick(input, names.version);
	if (version === undefined) return undefined;
	return ['get', 'read', 'txn'].includes(functionOf(pick(input, names.f), record.location)) ? undefined : version;
}

/** A write that takes effect only if the key has this version. */
function conditional(
	{ location, process, calledAt, returnedAt }: OperationRecord,
	f: string,
	input: Fields,
	version: JsonValue,
	{ value, error }: Answer,
): ForeignOperation {
	const isRefused = error === wrongVersion || error === noKey;
	return {
		location,
		process,
		calledAt,
		returnedAt,
		f,
		key: pick(input, names.key),
		input: { value: pick(input, names.value) ?? null, version },
		output: isRefused ? false : typeof value === 'boolean' || isFields(value ?? null) ? value : true,
		type: error === undefined || isRefused ? 'ok' : 'info',
		error,
	};
}

/** Porcupine's examples use numbers for operations, and a boolean for its register that is true for a read. */
function functionOf(f: JsonValue | undefined, location: TextLocation): string {
	if (typeof f === 'string' && f !== '') return f.replace(/^:/, '').toLowerCase();
	if (typeof f === 'boolean') return f ? 'read' : 'write';
	const name = typeof f === 'number' ? ['get', 'put', 'append'][f] : undefined;
	if (name !== undefined) return name;
	throw new MalformedText(
		location,
		'an input with the name of the operation',
		f === undefined ? 'none' : JSON.stringify(f),
	);
}

interface Answer {
	readonly value: JsonValue | undefined;
	readonly version: JsonValue | undefined;
	readonly error: string | undefined;
}

/**
 * Splits an output with the fields `Value`, `Version` and `Err`, as in Porcupine's examples. Any other field, such as
 * `Found`, may change what the value means. The output then stays whole, and the model reads or refuses it.
 */
function answerOf(output: JsonValue): Answer {
	if (!isFields(output)) return { value: output, version: undefined, error: undefined };
	const { value, version, err, error = err, ...others } = simplified(output);
	const isFine = error === undefined || error === null || error === '' || error === 0 || error === noError;
	return {
		...(Object.keys(others).length === 0 ? { value, version } : { value: output, version: undefined }),
		error: isFine ? undefined : typeof error === 'string' ? error : JSON.stringify(error),
	};
}

function pairOf(input: Fields): JsonValue | undefined {
	const old = pick(input, ['old', 'from', 'expected', 'oldvalue']);
	const next = pick(input, ['new', 'to', 'newvalue', 'value']);
	return old === undefined || next === undefined ? undefined : [old, next];
}

function isFields(value: JsonValue): value is Fields {
	return typeof value === 'object' && value !== null && !Array.isArray(value);
}

function simplified(fields: Fields): Fields {
	return Object.fromEntries(
		Object.entries(fields).map(([name, value]) => [name.replaceAll(/[_-]/g, '').toLowerCase(), value]),
	);
}

function pick(fields: Fields, wanted: readonly string[]): JsonValue | undefined {
	const name = wanted.find((one) => Object.hasOwn(fields, one));
	return name === undefined ? undefined : fields[name];
}
