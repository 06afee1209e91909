import type { JsonValue, NodeId, Operation } from '../../../harness/model/index.ts';
import { ownField } from '../../shared/own-field.ts';

/** A message that carries an amount. `number` counts those of its channel, from 1. */
export interface Transfer {
	readonly number: number;
	readonly amount: number;
}

/** A recorded state of all nodes and channels. Channels are named `n1>n2`. */
export interface GlobalState {
	readonly nodes: Readonly<Record<NodeId, CutNodeState>>;
	readonly channels: Readonly<Record<string, readonly Transfer[]>>;
}

export interface CutNodeState {
	readonly balance: number;
	/** How many transfers it had sent over each channel, by receiver. */
	readonly sent: Readonly<Record<NodeId, number>>;
	/** How many transfers it had received over each channel, by sender. */
	readonly received: Readonly<Record<NodeId, number>>;
}

/** One channel in a snapshot. */
export interface Channel {
	readonly from: NodeId;
	readonly to: NodeId;
	readonly sent: number;
	readonly received: number;
	readonly transfers: readonly Transfer[];
}

/** Parses the result of a `snapshot` operation; undefined if it is malformed. */
export function globalStateOf({ output }: Operation): GlobalState | undefined {
	const state = output as GlobalState | null;
	if (!isObject(state?.nodes) || !isObject(state?.channels)) return undefined;
	const nodes = Object.values(state.nodes);
	const isNode = ({ balance, sent, received }: CutNodeState): boolean =>
		typeof balance === 'number' && isObject(sent) && isObject(received);
	return nodes.every(isNode) && Object.values(state.channels).every(Array.isArray) ? state : undefined;
}

function isObject(value: unknown): value is { readonly [field: string]: JsonValue } {
	return typeof value === 'object' && value !== null && !Array.isArray(value);
}

export function* channelsOf({ nodes, channels }: GlobalState): Generator<Channel> {
	for (const [from, { sent }] of Object.entries(nodes)) {
		for (const [to, count] of Object.entries(sent)) {
			const received = ownField(ownField(nodes, to)?.received, from) ?? 0;
			yield { from, to, sent: count, received, transfers: channels[`${from}>${to}`] ?? [] };
		}
	}
}

/** The total amount, on nodes and in flight. */
export function totalOf({ nodes, channels }: GlobalState): number {
	const balances = Object.values(nodes).map(({ balance }) => balance);
	const amounts = Object.values(channels).flatMap((transfers) => transfers.map(({ amount }) => amount));
	return [...balances, ...amounts].reduce((sum, amount) => sum + amount, 0);
}
