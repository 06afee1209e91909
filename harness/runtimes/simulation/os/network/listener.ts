import { errno } from '../errno.ts';
import type { SocketAddress } from './addresses.ts';
import type { TcpConnection } from './connection.ts';
import type { SocketSettings } from './settings.ts';
import { type Socket, type SocketOutcome, SocketRefusal } from './socket.ts';

/** `net.core.somaxconn` */
export const backlogMax = 4096;

/** A socket that accepts connections. */
export class Listener implements Socket {
	readonly local: SocketAddress;
	readonly settings: SocketSettings;
	/** The argument of `listen`. As on Linux, one more connection than this can wait for `accept`. */
	backlog: number = backlogMax;
	readonly isWritable = false;
	arrivals = 0;
	readonly #queue: TcpConnection[] = [];
	readonly #closed: (listener: Listener) => void;
	#isClosed = false;

	constructor(local: SocketAddress, settings: SocketSettings, closed: (listener: Listener) => void) {
		this.local = local;
		this.settings = settings;
		this.#closed = closed;
	}

	get isReadable(): boolean {
		return this.#isClosed || this.#queue.length > 0;
	}

	get hasRoom(): boolean {
		return this.#queue.length <= this.backlog;
	}

	/** The number of connections that wait for `accept`. */
	get queued(): number {
		return this.#queue.length;
	}

	add(connection: TcpConnection): void {
		this.arrivals++;
		this.#queue.push(connection);
	}

	accept(): TcpConnection | SocketRefusal {
		return this.#queue.shift() ?? new SocketRefusal(this.#isClosed ? errno.invalid : errno.again);
	}

	read(): SocketOutcome {
		return new SocketRefusal(errno.notConnected);
	}

	write(): SocketOutcome {
		return new SocketRefusal(errno.brokenPipe);
	}

	/** Connections that were never accepted are reset. */
	close(): void {
		if (this.#isClosed) return;
		this.#isClosed = true;
		this.#closed(this);
		for (const connection of this.#queue.splice(0)) connection.abort();
	}
}
