import { ConnectionError, type ConnectionErrorCode, type NodeId } from '../../../../model/index.ts';
import type { Dialer, Stream, StreamEvents } from '../../../clients/connections/stream.ts';
import { withoutStack } from '../../../shared/without-stack.ts';
import { errno } from '../errno.ts';
import { addressOf } from './addresses.ts';
import type { TcpConnection } from './connection.ts';
import type { NetworkStack } from './network-stack.ts';
import { SocketRefusal } from './socket.ts';

const codes: Readonly<Record<number, ConnectionErrorCode>> = {
	[errno.connectionRefused]: 'ECONNREFUSED',
	[errno.timedOut]: 'ETIMEDOUT',
	[errno.hostUnreachable]: 'EHOSTUNREACH',
	[errno.brokenPipe]: 'EPIPE',
};

/**
 * A shared read buffer that is copied immediately, because allocating one of this size takes as long as the rest of an
 * operation.
 */
const arriving = new Uint8Array(65_536);

/** The parts of the simulation that a dialer uses. */
export interface SimulatedTime {
	setTimer(delayMs: number, then: () => void): () => void;
	promisesResolved(): void;
}

/** Opens connections over the simulated network. Call `pump` after anything that may have changed them. */
export class SimulatedDialer implements Dialer {
	readonly #stack: () => NetworkStack;
	readonly #time: SimulatedTime;
	readonly #streams = new Set<SimulatedStream>();

	constructor(stack: () => NetworkStack, time: SimulatedTime) {
		this.#stack = stack;
		this.#time = time;
	}

	dial(node: NodeId, port: number, events: StreamEvents): Stream {
		const connection = this.#stack().connect({ ip: addressOf(node), port });
		if (connection instanceof SocketRefusal) throw connectionError(connection.code);
		const stream = new SimulatedStream(connection, events, () => this.#streams.delete(stream));
		this.#streams.add(stream);
		return stream;
	}

	setTimer(delayMs: number, then: () => void): () => void {
		return this.#time.setTimer(delayMs, then);
	}

	promisesResolved(): void {
		this.#time.promisesResolved();
	}

	/** The number of connections that may still receive data. */
	get openCount(): number {
		return this.#streams.size;
	}

	pump(): void {
		for (const stream of [...this.#streams]) stream.pump();
	}

	close(): void {
		for (const stream of [...this.#streams]) stream.close();
	}

	/** The machine is down: nothing is sent or received any more. */
	abandon(): void {
		for (const stream of this.#streams) stream.abandon();
		this.#streams.clear();
	}
}

class SimulatedStream implements Stream {
	readonly #connection: TcpConnection;
	readonly #events: StreamEvents;
	readonly #closed: () => void;
	#isOpen = false;
	#isOver = false;
	#unsent: Uint8Array[] = [];
	#endsWriting = false;

	constructor(connection: TcpConnection, events: StreamEvents, closed: () => void) {
		this.#connection = connection;
		this.#events = events;
		this.#closed = closed;
	}

	write(bytes: Uint8Array): void {
		if (this.#isOver) return;
		this.#unsent.push(bytes);
		if (this.#isOpen) this.#flush();
	}

	end(): void {
		if (this.#isOver) return;
		this.#endsWriting = true;
		if (this.#isOpen) this.#flush();
	}

	close(): void {
		if (this.#isOver) return;
		this.#isOver = true;
		this.#closed();
		this.#connection.close();
	}

	abandon(): void {
		this.#isOver = true;
	}

	pump(): void {
		if (!this.#isOpen && !this.#open()) return;
		this.#flush();
		while (!this.#isOver && this.#connection.isReadable) this.#read();
	}

	/** Returns whether it is open now. */
	#open(): boolean {
		if (!this.#connection.isWritable) return false;
		const { status } = this.#connection;
		if (status !== errno.success) {
			this.#fail(status);
			return false;
		}
		this.#isOpen = true;
		this.#events.opened?.();
		return true;
	}

	#flush(): void {
		while (this.#unsent.length > 0) {
			const first = this.#unsent[0]!;
			const count = this.#connection.write(first);
			// An error is reported by the next read.
			if (count instanceof SocketRefusal) return;
			if (count < first.length) this.#unsent[0] = first.subarray(count);
			else this.#unsent.shift();
		}
		if (this.#endsWriting) this.#connection.endWriting();
	}

	#read(): void {
		const count = this.#connection.read(arriving);
		if (count instanceof SocketRefusal) this.#fail(count.code);
		else if (count > 0) this.#events.data(Buffer.from(arriving.subarray(0, count)));
		else {
			this.close();
			this.#events.ended(this.#connection.hasPeerDied);
		}
	}

	#fail(code: number): void {
		this.close();
		this.#events.failed(connectionError(code));
	}
}

function connectionError(code: number): ConnectionError {
	return withoutStack(() => new ConnectionError(codes[code] ?? 'ECONNRESET'));
}
