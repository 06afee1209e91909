import type { JsonValue, NodeId, Operation } from '../../model/index.ts';
import { type KnownState, type NodeRow, NodeStates, type Rival, stateKinds } from './node-states.ts';

/** The fields of a trace message that are used here. */
export interface MessageRow extends NodeRow {
	readonly src?: NodeId;
	readonly dest?: string;
	readonly body?: JsonValue;
}

/** The reply that ended an operation, and the state of its sender. */
export interface TracedReply {
	readonly node: NodeId;
	/** Outside the simulation this is the arrival time, because the trace has nothing else. */
	readonly sentAt: number;
	readonly known: KnownState;
	readonly rival: Rival | undefined;
}

/** Finds the reply that ended each operation: the last message that its client received before. */
export class Replies {
	readonly #byClient = new Map<string, Operation[]>();
	readonly #underWay = new Map<string, TracedReply>();
	readonly #found = new Map<number, TracedReply>();

	constructor(operations: Iterable<Operation>) {
		for (const operation of operations) {
			if (operation.type === 'info') continue;
			const client = `c${operation.process}`;
			const own = this.#byClient.get(client);
			if (own === undefined) this.#byClient.set(client, [operation]);
			else own.push(operation);
		}
	}

	/** The names of all clients. */
	get clients(): readonly string[] {
		return [...this.#byClient.keys()];
	}

	to({ invoked }: Pick<Operation, 'invoked'>): TracedReply | undefined {
		return this.#found.get(invoked);
	}

	/** @param states the states of all nodes at the time of the row */
	read(row: MessageRow, states: NodeStates): void {
		const { time, kind, dest = '' } = row;
		const operations = this.#byClient.get(dest);
		if (operations === undefined) return;
		if (kind === 'send') this.#underWay.set(nameOf(row), replyOf(row, states));
		else if (kind === 'deliver') {
			const operation = operations.find(({ invokedAt, completedAt }) => invokedAt <= time && time <= completedAt);
			if (operation === undefined) return;
			this.#found.set(operation.invoked, this.#underWay.get(nameOf(row)) ?? replyOf(row, states));
		}
	}
}

function replyOf({ time, src = '' }: MessageRow, states: NodeStates): TracedReply {
	return { node: src, sentAt: time, known: states.of(src), rival: states.rivalOf(src, time) };
}

function nameOf({ src, dest, body }: MessageRow): string {
	// Packets have their own sequence numbers.
	const { in_reply_to: id = null, seq = null, ack = null } = (body ?? {}) as { readonly [field: string]: JsonValue };
	return JSON.stringify([src, dest, id, seq, ack]);
}

/** Finds the reply to each operation. Skips most lines of the trace without parsing them. */
export function readReplies(operations: readonly Operation[], trace: Iterable<string>): Replies {
	const replies = new Replies(operations);
	if (operations.length === 0) return replies;
	const states = new NodeStates();
	const wanted = new RegExp(`"kind":"(?:${stateKinds.join('|')})"|"(?:src|dest)":"(?:${replies.clients.join('|')})"`);
	for (const line of trace) {
		if (!wanted.test(line)) continue;
		const row = JSON.parse(line) as MessageRow;
		replies.read(row, states);
		states.read(row);
	}
	return replies;
}
