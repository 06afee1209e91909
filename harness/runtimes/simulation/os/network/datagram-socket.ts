import { type Errno, errno } from '../errno.ts';
import type { SocketAddress } from './addresses.ts';
import type { SocketSettings } from './settings.ts';
import { type Socket, type SocketOutcome, SocketRefusal } from './socket.ts';

/** What Linux charges to the receive buffer for a datagram beside its bytes, approximately. */
const overhead = 832;
const sizeMax = { version4: 65_507, version6: 65_527 } as const;

/** The fields of the IP header that a sender can choose. */
export interface DatagramHeader {
	readonly sourceIp?: string | undefined;
	readonly ttl?: number | undefined;
	readonly tos?: number | undefined;
}

export interface Datagram extends Omit<DatagramHeader, 'sourceIp'> {
	readonly from: SocketAddress;
	readonly to: SocketAddress;
	readonly bytes: Uint8Array;
	/** What the socket's `clock` read at the arrival. */
	readonly arrivedAt?: bigint | undefined;
}

/** What a UDP socket needs from its network stack. */
export interface DatagramEnvironment {
	/** Returns the address that the socket gets. Port 0 asks for any free one. */
	choose(address: SocketAddress, settings: SocketSettings): SocketAddress | SocketRefusal;
	bound(socket: DatagramSocket): void;
	send(from: SocketAddress, to: SocketAddress, bytes: Uint8Array, header: DatagramHeader): void;
	closed(socket: DatagramSocket): void;
}

/** A UDP socket. */
export class DatagramSocket implements Socket {
	/** The port is 0 until the socket is bound. */
	local: SocketAddress = { ip: '0.0.0.0', port: 0 };
	/** The connected peer: the only address that it receives from, and the one to which `write` sends. */
	remote: SocketAddress | undefined;
	readonly settings: SocketSettings;
	readonly isWritable = true;
	arrivals = 0;
	/** Set by `shutdown`. */
	endsReading = false;
	endsWriting = false;
	/** Stamps arriving datagrams. */
	clock: (() => bigint) | undefined;
	/** Own datagrams that found no socket, if `settings.queuesErrors` is set. */
	readonly undelivered: Datagram[] = [];
	readonly #environment: DatagramEnvironment;
	readonly #queue: Datagram[] = [];
	#queuedSize = 0;
	#error: Errno = errno.success;

	constructor(environment: DatagramEnvironment, settings: SocketSettings) {
		this.#environment = environment;
		this.settings = settings;
	}

	get isReadable(): boolean {
		return this.#queue.length > 0 || this.endsReading;
	}

	get hasError(): boolean {
		return this.#error !== errno.success;
	}

	/** The size of the next datagram. */
	get available(): number {
		return this.#queue[0]?.bytes.length ?? 0;
	}

	bind(address: SocketAddress): SocketRefusal | undefined {
		const local = this.#environment.choose(address, this.settings);
		if (local instanceof SocketRefusal) return local;
		this.local = local;
		this.#environment.bound(this);
		return undefined;
	}

	/** Drops the datagram if the receive buffer is full. */
	arrive(datagram: Datagram): void {
		if (this.#queuedSize > this.settings.receiveBuffer) return;
		this.arrivals++;
		this.#queuedSize += datagram.bytes.length + overhead;
		this.#queue.push({ ...datagram, arrivedAt: this.clock?.() });
	}

	/** ICMP has reported that no socket has the port to which this datagram was sent. */
	refused(datagram: Datagram): void {
		const { queuesErrors, receiveBuffer } = this.settings;
		if (this.remote === undefined && !queuesErrors) return;
		this.arrivals++;
		this.#error = errno.connectionRefused;
		if (queuesErrors && this.undelivered.length * overhead < receiveBuffer) this.undelivered.push(datagram);
	}

	/** An error is reported once. */
	takeError(): Errno {
		const error = this.#error;
		this.#error = errno.success;
		return error;
	}

	receive(): Datagram | SocketRefusal {
		const datagram = this.peek();
		if (datagram instanceof SocketRefusal) return datagram;
		this.#queue.shift();
		this.#queuedSize -= datagram.bytes.length + overhead;
		return datagram;
	}

	/** Returns the next datagram without consuming it. */
	peek(): Datagram | SocketRefusal {
		if (this.hasError) return new SocketRefusal(this.takeError());
		return this.#queue[0] ?? new SocketRefusal(errno.again);
	}

	send(to: SocketAddress, bytes: Uint8Array, header: DatagramHeader = {}): SocketOutcome {
		if (bytes.length > (to.ip.includes(':') ? sizeMax.version6 : sizeMax.version4))
			return new SocketRefusal(errno.messageSize);
		if (this.hasError) return new SocketRefusal(this.takeError());
		if (this.endsWriting) return new SocketRefusal(errno.brokenPipe);
		this.#environment.send(this.local, to, bytes, header);
		return bytes.length;
	}

	/** A datagram that does not fit into the buffer is truncated. */
	read(into: Uint8Array): SocketOutcome {
		const datagram = this.receive();
		if (datagram instanceof SocketRefusal) return datagram;
		const part = datagram.bytes.subarray(0, into.length);
		into.set(part);
		return part.length;
	}

	write(bytes: Uint8Array): SocketOutcome {
		return this.remote === undefined ? new SocketRefusal(errno.notConnected) : this.send(this.remote, bytes);
	}

	close(): void {
		this.#environment.closed(this);
	}
}
