import {
	type Address,
	type ByteConnection,
	type ClientContext,
	type ClientId,
	type Message,
	type NodeId,
	type SendRequest,
	UsageError,
} from '../../../model/index.ts';
import { openConnection } from '../../../runtimes/clients/connections/byte-connection.ts';
import { ConnectionPool } from '../../../runtimes/clients/connections/connection-pool.ts';
import { requestsOver } from '../../../runtimes/clients/connections/http-request.ts';
import { RealDialer } from '../../../runtimes/clients/connections/real-dialer.ts';
import type { Dialer } from '../../../runtimes/clients/connections/stream.ts';
import type { ClientLoop } from '../../../runtimes/clients/virtual-time/client-loop.ts';
import { outside } from '../../../runtimes/clients/virtual-time/world.ts';
import type { Cluster, Connection } from '../../../runtimes/cluster.ts';
import { isDeterministic, type NetworkedClientProgram } from '../../../runtimes/simulation/deterministic-cluster.ts';
import { NetworkStack } from '../../../runtimes/simulation/os/network/network-stack.ts';
import { isPacket, type Packet } from '../../../runtimes/simulation/os/network/packet.ts';
import { SimulatedDialer } from '../../../runtimes/simulation/os/network/simulated-dialer.ts';
import { SimulatedWorld } from '../../../runtimes/simulation/os/network/simulated-world.ts';

export interface ClientNetworkOptions {
	readonly id: ClientId;
	readonly cluster: Cluster;
	readonly messages: Connection;
	stopRun(error: Error): void;
}

/** One client's connections to servers, over the simulated network or the host's. */
export class ClientNetwork {
	readonly #options: ClientNetworkOptions;
	/**
	 * The keep-alive pool. Used in the simulation, where a new connection per request would dominate the server's work.
	 */
	readonly #kept = new ConnectionPool(() => this.#dialerOf());
	readonly http: SendRequest;
	/** The virtual-time implementation of the Node.js APIs for this client; undefined in real time. */
	readonly world: SimulatedWorld | undefined;
	/** Created on first use, because other clients only send messages. */
	#stack: NetworkStack | undefined;
	#dialer: RealDialer | SimulatedDialer | undefined;
	#program: NetworkedClientProgram | undefined;

	constructor(options: ClientNetworkOptions) {
		this.#options = options;
		const { cluster } = options;
		this.world = isDeterministic(cluster) ? this.#createWorld(cluster.clientLoop) : undefined;
		this.http = requestsOver(
			() => this.#dialerOf(),
			(node) => this.address(node).port,
			undefined,
			this.world && this.#kept,
		);
	}

	address(node: NodeId): Address {
		const address = this.#options.cluster.address(this.#nodeNamed(node));
		if (address !== undefined) return address;
		throw new UsageError(
			`Expected a server with an address, got \`${node}\`. Only a system whose program has a \`port\` has addresses; send messages to other nodes`,
		);
	}

	connect(node: NodeId, port: number = this.address(node).port): Promise<ByteConnection> {
		return openConnection(this.#dialerOf(), this.#nodeNamed(node), port);
	}

	/** The name of a role with a standby stands for its primary. */
	#nodeNamed(name: string): NodeId {
		return this.#options.cluster.primaries?.get(name) ?? name;
	}

	sleep(ms: number): Promise<void> {
		const { world } = this;
		return new Promise((resolve) => {
			if (world === undefined) this.#options.cluster.clock.setTimer(ms * 1e6, resolve);
			else {
				world.setTimer(ms, () => {
					resolve();
					world.loop.touch();
				});
			}
		});
	}

	/** Absent in real time. See `ClientContext`. */
	get startProgram(): ClientContext['startProgram'] {
		const { id, cluster, messages } = this.#options;
		if (!isDeterministic(cluster)) return undefined;
		return (command, events) => {
			// Each event may resolve a promise of the client.
			const touching = <Value>(event: (value: Value) => void) => {
				return (value: Value): void => {
					cluster.clientLoop.touch();
					event(value);
				};
			};
			const told = {
				output: touching((line: string) => events.output(line)),
				log: touching((line: string) => events.log(line)),
				ended: touching((how: string) => events.ended(how)),
			};
			const program = outside(() => cluster.startProgram(id, messages, command, told));
			this.#program = program;
			return { send: (message) => outside(() => program.send(message)), close: () => outside(() => program.close()) };
		};
	}

	/** Consumes a message if it belongs to a connection. */
	receive({ src, body }: Message): boolean {
		if (!isPacket(body)) return false;
		this.#stack?.receive(src, body);
		this.#program?.receive(src, body);
		return true;
	}

	/** Whether the simulation can still wake the client. */
	get isWaiting(): boolean {
		return this.world?.hasTimers === true || this.#hasRequests || this.#program !== undefined;
	}

	get #hasRequests(): boolean {
		return this.#dialer instanceof SimulatedDialer && this.#dialer.openCount > this.#kept.idleCount;
	}

	close(): void {
		this.world?.close();
		this.#dialer?.close();
	}

	#dialerOf(): Dialer {
		this.#dialer ??=
			this.world === undefined ? new RealDialer((node) => this.address(node)) : this.#createDialer(this.world);
		return this.#dialer;
	}

	#createWorld(loop: ClientLoop): SimulatedWorld {
		const { id, cluster, stopRun } = this.#options;
		const { clock, nodes } = cluster;
		return new SimulatedWorld({
			loop,
			nodes,
			random: () => cluster.random(`globals:${id}`),
			monotonicMs: () => clock.now() / 1e6,
			setTimer: (delayMs, then) => clock.setTimer(delayMs * 1e6, then),
			dialer: () => this.#dialerOf(),
			stopRun,
		});
	}

	#createDialer(world: SimulatedWorld): SimulatedDialer {
		const { id, cluster, messages } = this.#options;
		const { clock, nodes } = cluster;
		const timers = new Map<string, () => void>();
		const stack = new NetworkStack(
			{
				name: id,
				nodes,
				random: cluster.random(`ports:${id}`),
				now: () => clock.now() / 1e6,
				send: (node, packet: Packet) => messages.send(node, packet),
				setTimer(name, delayMs, then) {
					timers.get(name)?.();
					timers.set(name, clock.setTimer(delayMs * 1e6, then));
				},
			},
			() => dialer.pump(),
		);
		this.#stack = stack;
		const dialer = new SimulatedDialer(() => stack, {
			setTimer: (delayMs, then) => world.setTimer(delayMs, then),
			promisesResolved: () => world.loop.touch(),
		});
		return dialer;
	}
}
