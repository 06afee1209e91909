import type { NodeId, OpenSocket, Random } from '../../../../model/index.ts';
import type { OpenPorts } from '../../../shared/open-ports.ts';
import { errno } from '../errno.ts';
import {
	addressOf,
	formatAddress,
	isAnyAddress,
	isLoopback,
	nodeAt,
	parseAddress,
	type SocketAddress,
} from './addresses.ts';
import { ClosedConnections } from './closed-connections.ts';
import { type ConnectionEnvironment, TcpConnection } from './connection.ts';
import { ConnectionTimers } from './connection-timers.ts';
import { Listener } from './listener.ts';
import { type Packet, resetFor } from './packet.ts';
import { conflicts, type PortHolder, Ports } from './ports.ts';
import { SocketSettings } from './settings.ts';
import { SocketRefusal } from './socket.ts';
import { Udp } from './udp.ts';

const dynamicPorts = { first: 32_768, last: 60_999 } as const;
/** Packets to the own machine arrive after this time, unless `deliverLoopback` is called earlier. */
const loopbackMs = 0.02;
/** Timers are exact to the nanosecond, and times are fractions of milliseconds. */
const toleranceMs = 1e-5;

/** A TCP port that a socket has reserved with `bind`. */
export interface Binding extends PortHolder {
	release(): void;
}

/** What a network stack needs from the machine that it runs on. Times are in milliseconds. */
export interface NetworkDevice {
	/** `n1`, or `c1` for a client. */
	readonly name: string;
	/** Default: `addressOf(name)`, at which clients reach the machine in any case. */
	readonly address?: string;
	readonly nodes: readonly NodeId[];
	readonly random: Random;
	/** Other machines reach this port even if the program listens only on loopback. */
	readonly forwardedPort?: number | undefined;
	/** Monotonic. */
	now(): number;
	send(machine: string, packet: Packet): void;
	setTimer(name: string, delayMs: number, then: () => void): void;
}

/**
 * The sockets of one machine. Each packet is a message to another machine: it may be lost, delayed, duplicated or
 * reordered.
 */
export class NetworkStack {
	readonly address: string;
	readonly #interface: NetworkDevice;
	/** Called after anything that may have changed the readiness of sockets, except for the program's own syscalls. */
	readonly #changed: () => void;
	/** Incremented on each call of `#changed`. */
	changes = 0;
	readonly udp: Udp;
	readonly #bindings = new Ports<Binding>();
	readonly #listeners = new Ports<Listener>();
	readonly #connections = new Map<string, TcpConnection>();
	readonly #timers = new ConnectionTimers();
	readonly #closed = new ClosedConnections();
	readonly #loopback: Packet[] = [];
	readonly #connectionEnvironment: ConnectionEnvironment;
	#usesTcp = false;
	#hasLoopbackTimer = false;
	#nextPort: number;
	#alarm = Number.POSITIVE_INFINITY;

	constructor(networkInterface: NetworkDevice, changed: () => void) {
		this.#interface = networkInterface;
		this.#changed = () => {
			this.changes++;
			changed();
		};
		this.address = networkInterface.address ?? addressOf(networkInterface.name);
		this.#nextPort = networkInterface.random.integer(dynamicPorts.first, dynamicPorts.last);
		this.#connectionEnvironment = {
			now: () => networkInterface.now(),
			send: (peer, packet) => this.#send(peer, packet),
			schedule: (connection) => {
				this.#timers.update(connection);
				this.#schedule(connection.deadline);
			},
			hasRoomFor: ({ local, remote }) => this.#listenerAt(local, remote)?.hasRoom !== false,
			established: (connection) => {
				const listener = this.#listenerAt(connection.local, connection.remote);
				if (listener === undefined) connection.abort();
				else listener.add(connection);
			},
			ended: (connection) => this.#forget(connection),
		};
		this.udp = new Udp({
			isOwn: (ip) => this.isOwn(ip),
			machineAt: (ip) => this.#machineAt(ip),
			sourceFor: (ip) => this.sourceFor(ip),
			freePort: (isFree) => this.#freePort(isFree),
			send: (machine, packet) => this.#send(machine, packet),
		});
	}

	/** Whether a program has listened, used UDP, or connected to another node since the machine started. */
	get isUsed(): boolean {
		return this.#usesTcp || this.udp.isUsed;
	}

	/** The ports on which programs accept TCP connections. */
	get openPorts(): OpenPorts {
		const { forwardedPort } = this.#interface;
		const isOnlyLocal = ({ ip, port }: SocketAddress): boolean => isLoopback(ip) && port !== forwardedPort;
		const portsOf = (isLocal: boolean): number[] =>
			this.#listeners.all.filter(({ local }) => isOnlyLocal(local) === isLocal).map(({ local }) => local.port);
		return { toAll: portsOf(false), onLoopback: portsOf(true) };
	}

	/** Whether a program listens on the port, or receives datagrams there. */
	serves(port: number): boolean {
		return [...this.#listeners.all, ...this.udp.ports.all].some(({ local }) => local.port === port);
	}

	/** All sockets except those in TIME-WAIT. */
	get sockets(): readonly OpenSocket[] {
		const listening = this.#listeners.all.map(({ local }) => view('tcp', 'listening', local));
		const datagrams = this.udp.ports.all.map(({ local, remote }) => view('udp', 'open', local, remote));
		const connections = [...this.#connections.values()].map(({ phase, local, remote, peer }) => ({
			...view('tcp', phase, local, remote),
			peer,
		}));
		return [...listening, ...datagrams, ...connections];
	}

	/** Reserves a TCP port. Port 0 asks for any free one. */
	bind(address: SocketAddress, settings: SocketSettings): Binding | SocketRefusal {
		const local = this.#choose(address, settings);
		if (local instanceof SocketRefusal) return local;
		const binding: Binding = { local, settings, release: () => this.#bindings.remove(binding) };
		this.#bindings.add(binding);
		return binding;
	}

	/** The source address for packets to this destination. */
	sourceFor(ip: string): string {
		if (ip.startsWith('127.')) return '127.0.0.1';
		return this.isOwn(ip) ? ip : this.address;
	}

	/** Whether a socket can bind to this address. */
	isOwn(ip: string): boolean {
		return (
			isLoopback(ip) || isAnyAddress(ip) || nodeAt(ip, [this.#interface.name]) !== undefined || ip === this.address
		);
	}

	/** Port 0 asks for any free one. */
	listen(address: SocketAddress, settings: SocketSettings = new SocketSettings()): Listener | SocketRefusal {
		this.#usesTcp = true;
		const local = this.#choose(address, settings);
		if (local instanceof SocketRefusal) return local;
		const listener = new Listener(local, settings, () => this.#listeners.remove(listener));
		this.#listeners.add(listener);
		return listener;
	}

	/**
	 * Does not block. The connection becomes writable when it is established or has failed.
	 *
	 * @param from the address to which the socket is bound, if any
	 */
	connect(
		remote: SocketAddress,
		from?: SocketAddress,
		settings: SocketSettings = new SocketSettings(),
	): TcpConnection | SocketRefusal {
		const peer = this.#machineAt(remote.ip);
		if (peer === undefined) return new SocketRefusal(errno.hostUnreachable);
		const isLocal = peer === this.#interface.name;
		const ip = from === undefined || isAnyAddress(from.ip) ? this.sourceFor(remote.ip) : from.ip;
		if (isLoopback(ip) && !isLocal) return new SocketRefusal(errno.invalid);
		this.#usesTcp ||= !isLocal;
		const isUnique = (port: number): boolean => !this.#connections.has(keyOf({ ip, port }, remote));
		const port = from?.port || this.#freePort((free) => !this.#isBound(free) && isUnique(free));
		if (port === undefined || !isUnique(port)) return new SocketRefusal(errno.addressNotAvailable);
		const connection = this.#add(peer, { ip, port }, remote, settings);
		connection.connect();
		return connection;
	}

	/**
	 * Delivers the packets that the machine has sent to itself, and the replies to them. Linux does so before the sender's syscall returns.
	 * Returns whether there were any.
	 */
	deliverLoopback(): boolean {
		if (this.#loopback.length === 0) return false;
		// The loop also visits the packets that are added meanwhile.
		for (const packet of this.#loopback) this.#take(this.#interface.name, packet);
		this.#loopback.length = 0;
		return true;
	}

	receive(machine: string, packet: Packet): void {
		this.#take(machine, packet);
		this.#changed();
	}

	/** The program has ended, and the kernel closes its sockets. A peer gets a FIN, or a reset if its data was not read. */
	closeAll(): void {
		for (const listener of this.#listeners.all) listener.close();
		for (const connection of [...this.#connections.values()]) connection.closeAtExit();
		for (const socket of this.udp.ports.all) socket.close();
	}

	/** Resets the connections that are left. Like a restarted container, the next program finds all ports free. */
	abortAll(): void {
		for (const connection of [...this.#connections.values()]) connection.abort();
		this.closeAll();
		this.#closed.clear();
	}

	/** Call it if the machine has lost its timers. */
	restartTimer(): void {
		const deadline = this.#alarm;
		this.#alarm = Number.POSITIVE_INFINITY;
		this.#schedule(deadline);
	}

	#take(machine: string, packet: Packet): void {
		if (packet.kind === 'datagram' || packet.kind === 'unreachable') {
			this.udp.receive(machine, packet);
			return;
		}
		const key = `${packet.to} ${packet.from}`;
		const connection = this.#connections.get(key);
		if (connection !== undefined) connection.receive(packet);
		else if (packet.kind === 'syn') this.#accept(machine, parseAddress(packet.to), packet);
		else if (packet.kind !== 'reset') this.#answerStray(machine, packet, this.#closed.answerFor(key));
	}

	#accept(machine: string, local: SocketAddress, packet: Packet): void {
		const remote = parseAddress(packet.from);
		const listener = this.#listenerAt(local, remote);
		if (listener === undefined) this.#send(machine, resetFor(packet));
		else if (listener.hasRoom) this.#add(machine, local, remote, listener.settings.copy()).accept(packet);
	}

	#listenerAt(local: SocketAddress, remote: SocketAddress): Listener | undefined {
		const { port } = local;
		const isForwarded = local.ip !== this.address && local.ip === addressOf(this.#interface.name);
		const listener = this.#listeners.find(isForwarded ? { ip: this.address, port } : local, remote);
		if (listener !== undefined || port !== this.#interface.forwardedPort) return listener;
		return this.#listeners.find({ ip: '127.0.0.1', port }, remote) ?? this.#listeners.find({ ip: '::1', port }, remote);
	}

	/** Answers a packet for a connection that this machine has closed, or lost in a restart. */
	#answerStray(machine: string, packet: Packet, answer: Packet | undefined): void {
		if (answer === undefined) this.#send(machine, resetFor(packet));
		else if (packet.kind === 'fin') this.#send(machine, answer);
	}

	#add(peer: string, local: SocketAddress, remote: SocketAddress, settings: SocketSettings): TcpConnection {
		// A clock that ticks every 4 µs.
		const firstSeq = Math.floor(this.#interface.now() * 250);
		const environment = this.#connectionEnvironment;
		const isLocal = peer === this.#interface.name;
		const connection = new TcpConnection({ environment, peer, local, remote, isLocal, settings, firstSeq });
		this.#connections.set(keyOf(local, remote), connection);
		this.#timers.add(connection);
		return connection;
	}

	#forget(connection: TcpConnection): void {
		const key = keyOf(connection.local, connection.remote);
		this.#connections.delete(key);
		this.#closed.add(key, connection, this.#interface.now());
	}

	#send(machine: string, packet: Packet): void {
		if (machine !== this.#interface.name) {
			this.#interface.send(machine, packet);
			return;
		}
		this.#loopback.push(packet);
		if (this.#hasLoopbackTimer) return;
		this.#hasLoopbackTimer = true;
		this.#interface.setTimer('loopback', loopbackMs, () => {
			this.deliverLoopback();
			this.#hasLoopbackTimer = false;
			this.#changed();
		});
	}

	#schedule(deadline: number): void {
		if (deadline >= this.#alarm) return;
		this.#alarm = deadline;
		const delay = Math.max(0, deadline - this.#interface.now());
		this.#interface.setTimer('network', delay, () => this.#expire());
	}

	#expire(): void {
		this.#alarm = Number.POSITIVE_INFINITY;
		this.#schedule(this.#timers.expire(this.#interface.now() + toleranceMs));
		this.#changed();
	}

	#choose({ ip, port: asked }: SocketAddress, settings: SocketSettings): SocketAddress | SocketRefusal {
		if (!this.isOwn(ip)) return new SocketRefusal(errno.addressNotAvailable);
		const isFree = (port: number): boolean => this.#isFree({ local: { ip, port }, settings });
		const port = asked || this.#freePort((free) => !this.#isBound(free) && isFree(free));
		return port !== undefined && isFree(port) ? { ip, port } : new SocketRefusal(errno.addressInUse);
	}

	/** Connections hold their port too, also in TIME-WAIT. */
	#isFree(wanted: PortHolder): boolean {
		const { port } = wanted.local;
		if (this.#listeners.at(port).some((listener) => conflicts(wanted, listener, true))) return false;
		const inTimeWait = this.#closed.holdersOf(port, this.#interface.now());
		return ![...this.#bindings.at(port), ...this.#connections.values(), ...inTimeWait].some((other) =>
			conflicts(wanted, other),
		);
	}

	#isBound(port: number): boolean {
		return this.#bindings.at(port).length + this.#listeners.at(port).length > 0;
	}

	#machineAt(ip: string): string | undefined {
		return this.isOwn(ip) ? this.#interface.name : nodeAt(ip, this.#interface.nodes);
	}

	#freePort(isFree: (port: number) => boolean): number | undefined {
		const { first, last } = dynamicPorts;
		for (let left = last - first; left >= 0; left--) {
			this.#nextPort = this.#nextPort >= last ? first : this.#nextPort + 1;
			if (isFree(this.#nextPort)) return this.#nextPort;
		}
		return undefined;
	}
}

function view(
	protocol: OpenSocket['protocol'],
	state: OpenSocket['state'],
	local: SocketAddress,
	remote?: SocketAddress,
): OpenSocket {
	const ends = { local: formatAddress(local), ...(remote && { remote: formatAddress(remote) }) };
	return { protocol, state, ...ends };
}

function keyOf(local: SocketAddress, remote: SocketAddress): string {
	return `${formatAddress(local)} ${formatAddress(remote)}`;
}
