import { errno } from '../errno.ts';
import {
	formatAddress,
	isAnyAddress,
	isBroadcast,
	isMulticast,
	parseAddress,
	type SocketAddress,
} from './addresses.ts';
import { type DatagramEnvironment, type DatagramHeader, DatagramSocket } from './datagram-socket.ts';
import { answerQuery, type HostEntry, nameInQuery, nameServer } from './name-server.ts';
import { bytesOf, type Packet, payloadOf, unreachableFor } from './packet.ts';
import { conflicts, Ports } from './ports.ts';
import type { SocketSettings } from './settings.ts';
import { SocketRefusal } from './socket.ts';

/** What UDP needs from its network stack. */
export interface UdpEnvironment {
	isOwn(ip: string): boolean;
	machineAt(ip: string): string | undefined;
	sourceFor(ip: string): string;
	/** Returns a dynamic port that passes the test; undefined if there is none. */
	freePort(isFree: (port: number) => boolean): number | undefined;
	send(machine: string, packet: Packet): void;
}

/** The UDP sockets of one machine, and its name server. */
export class Udp {
	/** The names that the name server knows. */
	hosts: readonly HostEntry[] = [];
	/** The names of other nodes, if the name server resolves them. Their addresses may change, and faults may hit their queries. */
	peers: { hosts(): readonly HostEntry[]; resolve(respond: (fails: boolean) => void): void } | undefined;
	/** Whether a program has chosen a port, or has sent a datagram that is not a DNS query. */
	isUsed = false;
	readonly ports: Ports<DatagramSocket> = new Ports();
	readonly #stack: UdpEnvironment;
	readonly #ofSockets: DatagramEnvironment = {
		choose: (address, settings) => this.#choose(address, settings),
		bound: (socket) => this.ports.add(socket),
		send: (from, to, bytes, header) => this.#send(from, to, bytes, header),
		closed: (socket) => this.ports.remove(socket),
	};

	constructor(stack: UdpEnvironment) {
		this.#stack = stack;
	}

	/** Returns a socket that is not bound yet. */
	open(settings: SocketSettings): DatagramSocket {
		return new DatagramSocket(this.#ofSockets, settings);
	}

	/** Handles a packet of the kind `datagram` or `unreachable`. */
	receive(machine: string, packet: Packet): void {
		const from = parseAddress(packet.from);
		const to = parseAddress(packet.to);
		const bytes = bytesOf(packet);
		const socket = this.ports.find(to, from);
		if (packet.kind === 'unreachable') socket?.refused({ from: to, to: from, bytes });
		else if (isNameServer(to)) this.#answer(bytes, (answer) => this.#stack.send(machine, datagramOf(to, from, answer)));
		else if (socket !== undefined) socket.arrive({ from, to, bytes, ttl: packet.ttl, tos: packet.tos });
		else this.#stack.send(machine, unreachableFor(packet));
	}

	#answer(query: Uint8Array, send: (answer: Uint8Array) => void): void {
		const respond = (fails: boolean): void => {
			const answer = answerQuery(query, [...this.hosts, ...(this.peers?.hosts() ?? [])], fails);
			if (answer !== undefined) send(answer);
		};
		const asked = nameInQuery(query);
		if (this.peers?.hosts().some(({ name }) => name === asked)) this.peers.resolve(respond);
		else respond(false);
	}

	#choose({ ip, port }: SocketAddress, settings: SocketSettings): SocketAddress | SocketRefusal {
		if (!this.#stack.isOwn(ip) && !isMulticast(ip) && !isBroadcast(ip))
			return new SocketRefusal(errno.addressNotAvailable);
		this.isUsed ||= port !== 0;
		const local = { ip, port: port || (this.#stack.freePort((free) => this.ports.at(free).length === 0) ?? 0) };
		const isTaken = local.port === 0 || this.ports.at(port).some((other) => conflicts({ local, settings }, other));
		return isTaken ? new SocketRefusal(errno.addressInUse) : local;
	}

	#send(local: SocketAddress, to: SocketAddress, bytes: Uint8Array, { sourceIp, ttl, tos }: DatagramHeader): void {
		this.isUsed ||= !isNameServer(to);
		const machine = this.#stack.machineAt(to.ip);
		if (machine === undefined) return;
		const ip = sourceIp ?? (isAnyAddress(local.ip) ? this.#stack.sourceFor(to.ip) : local.ip);
		const packet = datagramOf({ ip, port: local.port }, to, bytes);
		this.#stack.send(machine, { ...packet, ...(ttl !== undefined && { ttl }), ...(tos !== undefined && { tos }) });
	}
}

const isNameServer = ({ ip, port }: SocketAddress): boolean => port === nameServer.port && ip === nameServer.ip;

function datagramOf(from: SocketAddress, to: SocketAddress, bytes: Uint8Array): Packet {
	const ends = { from: formatAddress(from), to: formatAddress(to) };
	return { type: 'datagram', kind: 'datagram', ...ends, seq: 0, ack: 0, window: 0, ...payloadOf(bytes) };
}
