import type { Operation } from '../../../harness/model/index.ts';

export interface CollectedTrace {
	readonly trace: TraceData;
	readonly nodes: readonly NodeData[];
}

/** The data of a trace for the page. Times are nanoseconds since the start of the run. Plain JSON. */
export interface TraceData {
	/** Nodes in order, then clients. All other data refers to them by index. */
	readonly participants: readonly string[];
	/** In the order in which they were sent. */
	readonly messages: readonly MessageData[];
	/** Events of nodes, in order. */
	readonly events: readonly NodeEventData[];
	/** The parts of the run that are included, in order. Messages and events between them are missing. */
	readonly parts: readonly MessagePart[];
	/** The number of messages in the whole run. */
	readonly messagesInAll: number;
	/** The types of pure transport packets. They are hidden initially. */
	readonly packetTypes: readonly string[];
	/** The change whose messages are marked; `null` if there is none. */
	readonly change: ChangeData | null;
}

export type MessagePart = readonly [from: number, to: number];

/** An operation whose change a later operation missed. */
export type ChangeData = Pick<Operation, 'process' | 'f' | 'key' | 'input'>;

export interface MessageData {
	readonly sentAt: number;
	/** `null` if it was lost, or if this is unknown. */
	readonly arrivedAt: number | null;
	readonly fate: 'arrived' | 'lost' | 'under-way';
	/** It contains the change. */
	readonly hasChange: boolean;
	/** It is a duplicate of a message that arrived before. */
	readonly again: boolean;
	readonly src: number;
	readonly dest: number;
	readonly type: string;
	/** The type with the arguments or results of clients: `read_ok 1744`. */
	readonly label: string;
	/** The whole message, shortened. */
	readonly body: string;
}

export interface NodeEventData {
	readonly time: number;
	readonly node: number;
	readonly kind: 'start' | 'kill' | 'pause' | 'resume' | 'end' | 'state' | 'log';
	/** A short text: `leader 3`. */
	readonly text: string;
}

/** A node over the whole run. */
export interface NodeData {
	readonly name: string;
	readonly spans: readonly NodeSpan[];
	/** Its progress, from a number in its state; absent if there is none. */
	readonly progress?: {
		readonly field: string;
		readonly seconds: readonly number[];
		readonly values: readonly number[];
	};
	/** Set for a server whose state is polled, so that changes are seen late. */
	readonly isAsked?: boolean;
}

/** A period in which a node's role did not change. */
export interface NodeSpan {
	readonly from: number;
	/** `null` stands for the end of the run. */
	readonly to: number | null;
	readonly status: 'up' | 'down' | 'paused';
	/** `leader`, `participant`, …; empty if it reports none. */
	readonly role: string;
	/** Its term, ballot or epoch. */
	readonly reign: number | null;
	/** The whole reported state at the beginning of the span. */
	readonly state: string;
}
