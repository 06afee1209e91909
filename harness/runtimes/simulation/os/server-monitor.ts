import {
	type NodeContext,
	type NodeId,
	type SendRequest,
	type ServerContext,
	UsageError,
} from '../../../model/index.ts';
import { openConnection } from '../../clients/connections/byte-connection.ts';
import { ConnectionPool } from '../../clients/connections/connection-pool.ts';
import { requestsOver } from '../../clients/connections/http-request.ts';
import type { Dialer } from '../../clients/connections/stream.ts';
import type { ClientLoop } from '../../clients/virtual-time/client-loop.ts';
import { outside } from '../../clients/virtual-time/world.ts';
import { numberOf } from './network/addresses.ts';
import type { NetworkStack } from './network/network-stack.ts';
import { SimulatedDialer } from './network/simulated-dialer.ts';
import { SimulatedWorld } from './network/simulated-world.ts';

/** A program's `isReady` or `inspect` function. */
export type ServerQuestion<Answer> = (serverContext: ServerContext, signal: AbortSignal) => Promise<Answer>;

export interface MonitorOptions {
	readonly context: NodeContext;
	readonly network: NetworkStack;
	/** The `nodes` of the `ServerContext`. Default: all. */
	readonly members: readonly NodeId[] | undefined;
	/** The current IP address of a node. */
	addressOf(node: NodeId): string;
	/** The client port of a node's server. */
	portOf(node: NodeId): number;
	readonly loop: ClientLoop;
	/** Sets a timer that does not belong to the node. Returns a function that cancels it. */
	later(delayMs: number, then: () => void): () => void;
}

/** The timeout of one HTTP request, in milliseconds. */
const requestTimeoutMs = 500;
const waitsForRealTime =
	'`isReady` or `inspect` of the program waits for something that does not happen in the simulation';

/**
 * A request uses keep-alive only if it asks for it, because an idle connection would block a server that handles one at
 * a time.
 */
function requestsOf(dialer: () => Dialer, portOf: MonitorOptions['portOf'], kept: ConnectionPool): SendRequest {
	const defaults = { timeoutMs: requestTimeoutMs };
	const closing = requestsOver(dialer, portOf, defaults);
	const keeping = requestsOver(dialer, portOf, defaults, kept);
	return (node, method, path, body, options) =>
		(options?.headers?.['Connection'] === 'keep-alive' ? keeping : closing)(node, method, path, body, options);
}

/**
 * Polls a node's server for its state, over its machine's network. The polls are ordinary code that runs in virtual
 * time.
 */
export class ServerMonitor {
	readonly serverContext: ServerContext;
	readonly #options: MonitorOptions;
	readonly #dialer: SimulatedDialer;
	readonly #world: SimulatedWorld;
	readonly #kept = new ConnectionPool(() => this.#dialer);
	readonly #asking = new Set<AbortController>();
	/** Whether the node is down. */
	isClosed = false;

	constructor(options: MonitorOptions) {
		this.#options = options;
		const { context, network, addressOf, portOf, loop } = options;
		const nodes = [context.id, ...context.peers].sort((a, b) => numberOf(a) - numberOf(b));
		const timers = new NodeTimers(context, 'inspect-limit');
		this.#world = new SimulatedWorld({
			loop,
			nodes,
			random: () => context.random,
			monotonicMs: () => context.monotonic(),
			setTimer: (delayMs, then) => timers.set(delayMs, then),
			dialer: () => this.#dialer,
			stopRun: (error) => loop.fail(error),
		});
		this.#dialer = new SimulatedDialer(() => network, {
			setTimer: (delayMs, then) => this.#world.setTimer(delayMs, then),
			promisesResolved: () => loop.touch(),
		});
		this.serverContext = {
			node: context.id,
			nodes: options.members ?? nodes,
			address: (node) => ({ host: addressOf(node), port: portOf(node) }),
			http: requestsOf(() => this.#dialer, portOf, this.#kept),
			connect: (node, to = portOf(node)) => openConnection(this.#dialer, node, to),
		};
	}

	/** Call this after anything that may have changed the machine's connections. */
	pump(): void {
		this.#dialer.pump();
	}

	/** Calls `then` without an answer after a timeout or an error. Does not call it once the node is down. */
	ask<Answer>(
		question: ServerQuestion<Answer>,
		limitMs: number,
		then: (answer?: Answer, error?: unknown) => void,
	): void {
		const { loop, later } = this.#options;
		const limit = new AbortController();
		this.#asking.add(limit);
		const end = (answer?: Answer, error?: unknown): void => {
			if (!this.#asking.delete(limit)) return;
			cancel();
			outside(() => then(answer, error));
		};
		const cancel = later(limitMs, () => {
			this.#abort(limit);
			end();
		});
		this.#world
			.enter(() => question(this.serverContext, limit.signal))
			.then(end, (error) => {
				if (error instanceof UsageError) loop.fail(error);
				// The server is starting or busy.
				end(undefined, error);
			});
		loop.expect({
			isMet: () => !this.#asking.has(limit) || this.#world.hasTimers || this.#dialer.openCount > this.#kept.idleCount,
			otherwise: waitsForRealTime,
		});
	}

	/** The node is down. */
	close(): void {
		if (this.isClosed) return;
		this.isClosed = true;
		this.#dialer.abandon();
		for (const limit of this.#asking) {
			this.#asking.delete(limit);
			this.#abort(limit);
		}
		this.#world.close();
	}

	#abort(limit: AbortController): void {
		this.#world.enter(() => limit.abort(new DOMException('The operation was aborted due to timeout', 'TimeoutError')));
	}
}

/** Anonymous timers, built on the named timers of a node. */
class NodeTimers {
	readonly #context: Pick<NodeContext, 'setTimer' | 'cancelTimer'>;
	readonly #prefix: string;
	readonly #used = new Set<string>();

	constructor(context: Pick<NodeContext, 'setTimer' | 'cancelTimer'>, prefix: string) {
		this.#context = context;
		this.#prefix = prefix;
	}

	/** Returns a function that cancels the timer. */
	set(delayMs: number, then: () => void): () => void {
		const name = this.#freeName();
		this.#used.add(name);
		let isOver = false;
		const end = (): void => {
			isOver = true;
			this.#used.delete(name);
		};
		this.#context.setTimer(name, delayMs, () => {
			end();
			then();
		});
		return () => {
			if (isOver) return;
			end();
			this.#context.cancelTimer(name);
		};
	}

	/** Names are reused, because the trace keeps a label for each one. */
	#freeName(): string {
		for (let number = 1; ; number++) {
			const name = number === 1 ? this.#prefix : `${this.#prefix}-${number}`;
			if (!this.#used.has(name)) return name;
		}
	}
}
