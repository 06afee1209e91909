import { AsyncResource } from 'node:async_hooks';
import type { Socket } from 'node:net';
import type { ConnectionError } from '../../../model/index.ts';
import { withoutStack } from '../../shared/without-stack.ts';
import type { Stream, StreamEvents } from '../connections/stream.ts';
import type { World } from './world.ts';

/** The callbacks through which a line notifies its socket. */
export interface LineEvents {
	opened(): void;
	arrived(bytes: Uint8Array): void;
	ended(): void;
	failed(error: Error): void;
}

/** The simulated connection behind a socket. */
export class SocketLine implements StreamEvents {
	readonly host: string;
	readonly port: number;
	bytesRead = 0;
	bytesWritten = 0;
	isOpen = false;
	readonly #world: World;
	readonly #events: LineEvents;
	/** Socket events run in the async context in which the socket was connected. */
	readonly #scope = new AsyncResource('VirtualSocket', { requireManualDestroy: true });
	#stream: Stream | undefined;

	constructor(world: World, host: string, port: number, events: LineEvents) {
		this.#world = world;
		this.host = host;
		this.port = port;
		this.#events = events;
	}

	/** Throws if no connection is possible. */
	open(): void {
		this.#stream = this.#world.dial(this.host, this.port, this);
	}

	write(bytes: Uint8Array): void {
		this.bytesWritten += bytes.length;
		this.#stream?.write(bytes);
	}

	end(): void {
		this.#stream?.end();
	}

	close(): void {
		this.#stream?.close();
	}

	opened(): void {
		this.isOpen = true;
		this.#happen(() => this.#events.opened());
	}

	data(bytes: Uint8Array): void {
		this.bytesRead += bytes.length;
		this.#happen(() => this.#events.arrived(bytes));
	}

	ended(): void {
		this.#happen(() => this.#events.ended());
	}

	failed({ code }: ConnectionError): void {
		this.#happen(() => this.#events.failed(this.errorOf(code)));
	}

	/** An error as `net.Socket` reports it. */
	errorOf(code: string): Error {
		const syscall = this.isOpen ? 'read' : 'connect';
		const { host: address, port } = this;
		const message = this.isOpen ? `read ${code}` : `connect ${code} ${address}:${port}`;
		const error = withoutStack(() => new Error(message));
		return Object.assign(error, { code, syscall, ...(!this.isOpen && { address, port }) });
	}

	#happen(event: () => void): void {
		this.#world.loop.touch();
		this.#scope.runInAsyncScope(event);
	}
}

/** The line of each client socket. */
export const lines: WeakMap<Socket, SocketLine> = new WeakMap<Socket, SocketLine>();
