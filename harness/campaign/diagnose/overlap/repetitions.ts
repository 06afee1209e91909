import { type Anomaly, isSameJson, type JsonValue, type Operation } from '../../../model/index.ts';
import type { Conversation, Exchange } from '../../../wire/conversation.ts';
import { isCommitted } from './accesses.ts';
import type { Pair } from './races.ts';
import type { Suspects } from './suspects.ts';
import type { Task } from './tasks.ts';

/** A request of a node that has its effect again if it is repeated. */
interface Effect {
	readonly task: Task;
	readonly conversation: Conversation;
	readonly exchange: Exchange;
}

/** Finds two requests of nodes that are equal except for random ids, and that only one operation explains. */
export function repeatedEffect(tasks: readonly Task[], suspects: Suspects, { operations }: Anomaly): Pair | undefined {
	const effects = tasks
		.flatMap((task) =>
			task.outgoing.flatMap((conversation) =>
				conversation.exchanges.map((exchange) => ({ task, conversation, exchange })),
			),
		)
		.filter((effect) => isRepeatable(effect) && effect.exchange.request.sentAt <= suspects.time)
		.sort((a, b) => a.exchange.request.sentAt - b.exchange.request.sentAt);
	const named = suspects.changes.filter(({ invoked }) => operations.includes(invoked));
	// The proof for a counter need not contain the addition that counted twice.
	const isUnique = named.some((operation) => twinsOf(operation, suspects).length === 0) && suspects.changes.length > 2;
	for (const operation of isUnique ? named : [...named, ...suspects.changes]) {
		const own = effects.filter((effect) => belongsTo(effect, operation, suspects));
		for (const [i, first] of own.entries()) {
			const second = own.slice(i + 1).find((other) => repeats(other, first));
			if (second !== undefined) return pairOf(first, second);
		}
	}
	return undefined;
}

function isRepeatable({ conversation, exchange: { request, route, response } }: Effect): boolean {
	if (request.arrivedAt === null) return false;
	if (conversation.protocol === 'http')
		return /^(POST|PATCH) /.test(route) && !/^(4\d\d|503)/.test(response?.text ?? '');
	if (response?.isError || /^0 rows/.test(response?.text ?? '')) return false;
	if (conversation.exchanges.at(-1)!.response !== undefined && !isCommitted(conversation)) return false;
	if (conversation.protocol === 'redis') return /^([HZ]?(INCR|DECR)\w*|[LR]PUSH|XADD|APPEND)$/.test(route);
	return (
		route.startsWith('INSERT') || (route.startsWith('UPDATE') && /(\w+)\W? ?= ?\S*\b\1\W? ?[-+|]/.test(request.text))
	);
}

/** Either the task served the operation, or the request has its values, and no other operation with them can explain it. */
function belongsTo({ task, exchange: { request } }: Effect, operation: Operation, suspects: Suspects): boolean {
	const served = suspects.operationOf(task.request);
	if (served !== undefined) return served === operation;
	const words = new Set(request.text.split(/[^\w.-]+/));
	const values = valuesIn(operation.input);
	if (request.sentAt < operation.invokedAt || values.length === 0 || !values.every((value) => words.has(value)))
		return false;
	const twins = twinsOf(operation, suspects);
	const isOpen = ({ invokedAt, completedAt }: Operation): boolean =>
		invokedAt <= request.sentAt && request.sentAt <= completedAt;
	return twins.length === 0 || (isOpen(operation) && !twins.some(isOpen));
}

function twinsOf(operation: Operation, { changes }: Suspects): readonly Operation[] {
	return changes.filter(
		(other) => other !== operation && other.f === operation.f && isSameJson(other.input, operation.input),
	);
}

function valuesIn(value: JsonValue): readonly string[] {
	if (typeof value === 'object') return Object.values(value ?? {}).flatMap(valuesIn);
	return typeof value === 'boolean' ? [] : String(value).split(/[^\w.-]+/);
}

/** The same idempotency key makes a repetition harmless. */
function repeats(second: Effect, first: Effect): boolean {
	const [one, other] = [first.exchange.request.text, second.exchange.request.text];
	if (first.conversation === second.conversation || first.conversation.to !== second.conversation.to) return false;
	return one === other ? !one.includes('(Idempotency-Key: ') : withoutIds(one) === withoutIds(other);
}

function withoutIds(text: string): string {
	return text.replace(
		/\(Idempotency-Key: .*?\)|\b[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}\b|\b[\da-f]{12,}\b|\w+…/gi,
		'',
	);
}

function pairOf(first: Effect, second: Effect): Pair {
	const { request, response } = first.exchange;
	const isEqual = request.text === second.exchange.request.text;
	const isUnanswered = (response?.arrivedAt ?? Infinity) > second.exchange.request.sentAt;
	const summary = [
		`${first.conversation.to} got the same request twice${isEqual ? '' : ', with different ids'}.`,
		...(isUnanswered ? ['The second was sent before an answer to the first had arrived.'] : []),
	].join(' ');
	const sideOf = ({ task, conversation }: Effect): Task => ({ node: task.node, outgoing: [conversation] });
	return { summary, tasks: [sideOf(first), sideOf(second)], decisive: [first.exchange, second.exchange] };
}
