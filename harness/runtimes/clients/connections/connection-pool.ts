import type { ConnectionError, NodeId } from '../../../model/index.ts';
import type { Dialer, Stream, StreamEvents } from './stream.ts';

/** Keep-alive connections that wait for the next request to the same server, as in browsers and HTTP libraries. */
export class ConnectionPool {
	readonly #dialer: () => Dialer;
	readonly #idle = new Map<string, PooledStream[]>();

	constructor(dialer: () => Dialer) {
		this.#dialer = dialer;
	}

	/** The number of idle connections. */
	get idleCount(): number {
		let count = 0;
		for (const streams of this.#idle.values()) count += streams.length;
		return count;
	}

	/** Uses an idle connection, or opens one. */
	dial(node: NodeId, port: number, events: StreamEvents): Stream {
		const key = `${node}:${port}`;
		const idle = this.#idle.get(key) ?? [];
		this.#idle.set(key, idle);
		const stream = idle.pop() ?? new PooledStream(this.#dialer(), node, port, idle);
		stream.events = events;
		return stream;
	}

	/** Returns the connection to the pool: the response is complete, and the server keeps the connection open. */
	keep(stream: Stream): void {
		if (stream instanceof PooledStream) stream.keep();
	}
}

class PooledStream implements Stream, StreamEvents {
	/** The event handlers of the request that currently uses the connection. */
	events: StreamEvents | undefined;
	readonly #stream: Stream;
	readonly #idle: PooledStream[];

	constructor(dialer: Dialer, node: NodeId, port: number, idle: PooledStream[]) {
		this.#idle = idle;
		this.#stream = dialer.dial(node, port, this);
	}

	write(bytes: Uint8Array): void {
		this.#stream.write(bytes);
	}

	end(): void {
		this.#stream.end();
	}

	close(): void {
		this.events = undefined;
		this.#stream.close();
	}

	keep(): void {
		this.events = undefined;
		this.#idle.push(this);
	}

	data(bytes: Uint8Array): void {
		if (this.events === undefined) this.#drop();
		else this.events.data(bytes);
	}

	ended(hasPeerDied?: boolean): void {
		if (this.events === undefined) this.#drop();
		else this.events.ended(hasPeerDied);
	}

	failed(error: ConnectionError): void {
		if (this.events === undefined) this.#drop();
		else this.events.failed(error);
	}

	/** Drops an idle connection that the server has closed or sent unexpected data on. */
	#drop(): void {
		this.#idle.splice(this.#idle.indexOf(this), 1);
		this.#stream.close();
	}
}
