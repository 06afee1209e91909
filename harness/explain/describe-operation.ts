import { isRequest, isSameJson, type JsonValue, learn, type NodeId, type Operation, truncate } from '../model/index.ts';
import { isRead } from './proof.ts';

/** Operations that add one element. */
const additions: ReadonlyMap<string, string> = new Map([
	['add', 'adds'],
	['append', 'appends'],
	['enqueue', 'enqueues'],
	['broadcast', 'broadcasts'],
]);

/**
 * Describes a finished operation: `client 4 reads x = 1 from n1`, `client 0 writes x = 2: acknowledged by n3`.
 *
 * @param node the node that answered; undefined if there is none or it is unknown
 */
export function describeOperation(operation: Operation, node: NodeId | undefined): string {
	const { process, type, error } = operation;
	const what = `client ${process} ${actionWords(operation)}`;
	if (type === 'fail') return `${what}: failed${node === undefined ? '' : ` at ${node}`}`;
	if (type === 'info') return `${what}: unknown outcome${error === undefined ? '' : ` (${error})`}`;
	if (isRead(operation) || isGet(operation) || operation.f === 'GET')
		return node === undefined ? what : `${what} from ${node}`;
	const returned = returnedByWrite(operation);
	if (returned !== undefined)
		return `${what}: ${node === undefined ? 'returned' : `${node} returns`} ${formatValue(returned)}`;
	return `${what}: acknowledged${node === undefined ? '' : ` by ${node}`}`;
}

/** Describes an operation that has no reply at the end of the story. It may have taken effect. */
export function describePending(operation: Operation): string {
	return `${describeRequest(operation)}: not answered yet`;
}

/** Describes an operation without its answer: `client 0 writes x = 2`. */
export function describeRequest(operation: Operation): string {
	return `client ${operation.process} ${actionWords({ ...operation, type: 'info' })}`;
}

/**
 * The result of a write or a cas, unless it only confirms the operation: for example a version or the previous value.
 * Some models check only that.
 */
function returnedByWrite({ f, input, output }: Operation): JsonValue | undefined {
	return (f === 'write' || f === 'cas') && output !== null && !isSameJson(output, input) ? output : undefined;
}

/** Whether an operation adds one element to a set, a list or a queue. */
export function isAddition({ f }: Operation): boolean {
	return additions.has(f);
}

function actionWords(operation: Operation): string {
	const { f, key, input, output, type } = operation;
	const name = named(key);
	if (isRequest(f, key)) return `sends ${requestWords(operation, key)}`;
	if (f === learn) return `learns ${excerpt(formatValue(output))}`;
	if (isRead(operation)) return type === 'ok' ? `reads ${name}${formatValue(output)}` : `reads ${nameOf(key)}`;
	if (isGet(operation) && type !== 'ok') return `gets ${nameOf(key)}`;
	if (isGet(operation)) return `gets ${nameOf(key)} → ${excerpt(formatValue(output ?? 'nothing'))}`;
	if (f === 'put') return `puts ${name}${formatValue(input)}`;
	if (f === 'delete' && input === null) return `deletes ${nameOf(key)}`;
	if (f === 'write') return `writes ${name}${formatValue(input)}`;
	if (f === 'cas' && Array.isArray(input))
		return `changes ${nameOf(key)} from ${formatValue(input[0])} to ${formatValue(input[1])}`;
	const verb = additions.get(f);
	if (verb !== undefined) return `${verb} ${formatValue(input)}${key === undefined ? '' : ` to ${formatValue(key)}`}`;
	const words = [f, key === undefined ? '' : formatValue(key), input === null ? '' : formatValue(input)].filter(
		(word) => word !== '',
	);
	const result = type === 'ok' && output !== null && !isSameJson(output, input) ? ` → ${formatValue(output)}` : '';
	return `does ${words.join(' ')}${result}`;
}

function isGet({ f, input }: Operation): boolean {
	return f === 'get' && input === null;
}

/** `PATCH /items/3 {"color":"red"}`. An answer that repeats the request is left out. */
function requestWords({ f, input, output, type }: Operation, path: string): string {
	const body = input === null ? '' : ` ${formatValue(input)}`;
	const isTelling = type === 'ok' && (f === 'GET' || (f === 'POST' && output !== null));
	return `${f} ${path}${body}${isTelling ? ` → ${excerpt(formatValue(output))}` : ''}`;
}

function excerpt(text: string): string {
	return truncate(text, 100);
}

function named(key: JsonValue | undefined): string {
	return key === undefined ? '' : `${formatValue(key)} = `;
}

function nameOf(key: JsonValue | undefined): string {
	return key === undefined ? 'the value' : formatValue(key);
}

/** A plain word, or JSON. */
export function formatValue(value: JsonValue | undefined): string {
	return typeof value === 'string' && /^\w+$/.test(value) ? value : JSON.stringify(value ?? null);
}
