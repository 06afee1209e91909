import type { NodeId } from '../node/message.ts';

/**
 * What a fault does with one request on a TCP connection. A request is data from the end that opened the connection, and an
 * answer is data from the other end. Both programs keep running.
 * - `connection-reset`: the request does not arrive, and both ends get a reset.
 * - `connection-lost-answer`: the request arrives. Instead of the answer, both ends get a reset.
 * - `connection-half-open`: the request arrives. Instead of the answer, only the server gets a reset. The sender learns of it
 *   when it sends more data or a keepalive probe, or when the healed system has shown that it serves without this connection.
 * - `connection-late-answer`: the answer, and all that follows it, arrives when the fault is healed.
 * - `connection-late-request`: the request, and all that follows it, arrives when the fault is healed.
 * - `connection-truncated-request`, `connection-truncated-answer`: only the start of the message arrives, and then a FIN. The other end
 *   gets a reset. Only connections between nodes are hit.
 * - `connection-split`: a write arrives in several parts, a few milliseconds apart.
 * - `connection-http-error`: an HTTP/1 request to an external node gets an error status.
 * - `connection-outage`: each request to an external node gets status 503, or a reset, until the fault is healed.
 * - `dns-error`: each query for the name of another node gets SERVFAIL until the fault is healed.
 * - `dns-slow`: the answers to such queries arrive when the fault is healed.
 */
export type ConnectionFaultKind = (typeof connectionFaultKinds)[number];
export const connectionFaultKinds = [
	'connection-reset',
	'connection-lost-answer',
	'connection-half-open',
	'connection-late-answer',
	'connection-late-request',
	'connection-truncated-request',
	'connection-truncated-answer',
	'connection-split',
	'connection-http-error',
	'connection-outage',
	'dns-error',
	'dns-slow',
] as const;

/** Whether faults of this kind hit only requests to third parties. */
export function needsExternalNode(kind: string): boolean {
	return kind === 'connection-http-error' || kind === 'connection-outage';
}

/** Whether faults of this kind hit only what a node sends to another one. */
export function needsPeer(kind: string): boolean {
	return kind.startsWith('connection-truncated-') || isDnsKind(kind);
}

export function isDnsKind(kind: string): boolean {
	return kind === 'dns-error' || kind === 'dns-slow';
}

/** With status 500 the request has taken effect. With 429 and 503 it has not arrived. */
export type HttpErrorStatus = (typeof httpErrorStatuses)[number];
export const httpErrorStatuses = [429, 500, 503] as const;

/** The part of a connection fault that says what happens to a request. */
export type ConnectionAction = {
	[Kind in ConnectionFaultKind]: Kind extends 'connection-http-error'
		? { readonly kind: Kind; readonly status: HttpErrorStatus }
		: { readonly kind: Kind };
}[ConnectionFaultKind];

/** The requests that a connection fault hits, unless it is aimed at a fault point. */
export interface ConnectionScope {
	/** One end of the connection is among these nodes. The other is a node or a client. */
	readonly nodes: readonly NodeId[];
	/** The first request is hit, and each later one with this probability, 0 to 1. */
	readonly probability: number;
}

/** The actions by their names in schedules. */
export const connectionActions: Readonly<Record<ConnectionEffect, ConnectionAction>> = {
	'lost-answer': { kind: 'connection-lost-answer' },
	'http-500': { kind: 'connection-http-error', status: 500 },
	'http-503': { kind: 'connection-http-error', status: 503 },
	'http-429': { kind: 'connection-http-error', status: 429 },
	reset: { kind: 'connection-reset' },
	split: { kind: 'connection-split' },
	'late-answer': { kind: 'connection-late-answer' },
	'half-open': { kind: 'connection-half-open' },
	'late-request': { kind: 'connection-late-request' },
	'truncated-request': { kind: 'connection-truncated-request' },
	'truncated-answer': { kind: 'connection-truncated-answer' },
	outage: { kind: 'connection-outage' },
	'dns-error': { kind: 'dns-error' },
	'dns-slow': { kind: 'dns-slow' },
};

/** The name of a `ConnectionAction` at a fault point. */
export type ConnectionEffect =
	| 'reset'
	| 'lost-answer'
	| 'half-open'
	| 'late-answer'
	| 'late-request'
	| 'truncated-request'
	| 'truncated-answer'
	| 'split'
	| 'outage'
	| 'dns-error'
	| 'dns-slow'
	| `http-${HttpErrorStatus}`;
export const connectionEffects = Object.keys(connectionActions) as readonly ConnectionEffect[];

export function isConnectionEffect(effect: string): effect is ConnectionEffect {
	return Object.hasOwn(connectionActions, effect);
}

export function isConnectionKind(kind: string): kind is ConnectionFaultKind {
	return connectionFaultKinds.some((one) => one === kind);
}

/** The inverse of `connectionActions`. */
export function effectOfAction(action: ConnectionAction): ConnectionEffect {
	if (action.kind === 'connection-http-error') return `http-${action.status}`;
	return connectionEffects.find((effect) => connectionActions[effect].kind === action.kind)!;
}

const consequences: Readonly<Record<ConnectionEffect, string>> = {
	reset: 'the connection is reset before the request arrives',
	'lost-answer': 'the request arrives, but the connection is reset before the answer does',
	'half-open': 'the request arrives, but no answer does, and the connection is left half-open',
	'late-answer': 'the answer is held back',
	'late-request': 'the request is held back',
	'truncated-request': 'the connection ends within the request',
	'truncated-answer': 'the connection ends within the answer',
	outage: 'the third party is unavailable',
	'dns-error': 'names do not resolve',
	'dns-slow': 'the answers of the name server are held back',
	split: 'the data arrives in several reads',
	'http-429': 'the request is refused with status 429',
	'http-500': 'the request takes effect, but is answered with status 500',
	'http-503': 'the request is refused with status 503',
};

/** What happens to a request, as a clause: `the answer is held back`. */
export function describeAction(action: ConnectionAction): string {
	return consequences[effectOfAction(action)];
}
