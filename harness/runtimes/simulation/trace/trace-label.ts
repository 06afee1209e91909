/** The kinds of events in a trace. The hash uses their numbers, the trace's lines their names. */
export const traceKinds = [
	'send',
	'deliver',
	'drop',
	'timer',
	'append',
	'replace',
	'remove',
	'sync',
	'synced',
	'lost',
	'state',
	'start',
	'kill',
	'pause',
	'resume',
	'link',
	'clock',
	'log',
	'disk',
	'damage',
	'end',
	'treason',
	'inspected',
	'power-failure',
	'cut-file',
] as const;

export type TraceKind = (typeof traceKinds)[number];

/** The subject of events, created once and reused: the kind, the node or client, and its peer, file or timer. */
export interface TraceLabel {
	readonly kind: TraceKind;
	readonly kindNumber: number;
	readonly subject: string;
	readonly other: string;
	/** The hash of these three. */
	readonly hash: number;
	/** The number of occurrences. */
	count: number;
	/** Whether it is a message sent by a client. */
	readonly isRequest: boolean;
	/** Events of this kind make a node act. The others are its actions, or actions on it. */
	readonly isCause: boolean;
}

/** The event that caused the current actions of a node. */
export interface TraceCause {
	/** Its number among all events, from 0. */
	readonly number: number;
	/** Undefined before the first one. */
	readonly label: TraceLabel | undefined;
	/** The type of the message, if it is one. */
	readonly messageType: string | undefined;
}
