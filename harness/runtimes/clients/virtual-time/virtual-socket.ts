import { type AddressInfo, type OnReadOpts, Socket } from 'node:net';
import { ConnectionError } from '../../../model/index.ts';
import { cancelIdleTimeout, touchIdleTimeout } from './idle-timers.ts';
import { lines, SocketLine } from './line.ts';
import type { World } from './world.ts';

type Callback = (error?: Error | null) => void;

interface Chunk {
	readonly chunk: Buffer | string;
	readonly encoding: BufferEncoding;
}

/**
 * A `net.Socket` whose bytes cross the simulated network. Libraries create the socket themselves, and its prototype is
 * swapped when they connect it. So no constructor runs here, and there are no private fields.
 */
class VirtualSocket extends Socket {
	override _read(): void {}

	override _write(chunk: Buffer | string, encoding: BufferEncoding, then: Callback): void {
		send(this, () => toBuffer({ chunk, encoding }), then);
	}

	override _writev(chunks: readonly Chunk[], then: Callback): void {
		send(this, () => Buffer.concat(chunks.map(toBuffer)), then);
	}

	override _final(then: Callback): void {
		whenOpen(this, then, () => {
			lineOf(this).end();
			then();
		});
	}

	override _destroy(error: Error | null, then: Callback): void {
		cancelIdleTimeout(this);
		setConnecting(this, false);
		lineOf(this).close();
		then(error);
		process.nextTick(() => this.emit('close', error !== null));
	}

	override setNoDelay(): this {
		return this;
	}

	override setKeepAlive(): this {
		return this;
	}

	override ref(): this {
		return this;
	}

	override unref(): this {
		return this;
	}

	override resetAndDestroy(): this {
		return this.destroy();
	}

	override address(): AddressInfo | Record<string, never> {
		return {};
	}
}

const getters: Readonly<Record<string, (socket: Socket) => unknown>> = {
	pending: ({ connecting }) => connecting,
	bytesRead: (socket) => lineOf(socket).bytesRead,
	bytesWritten: (socket) => lineOf(socket).bytesWritten,
	remoteAddress: (socket) => (isOpen(socket) ? lineOf(socket).host : undefined),
	remotePort: (socket) => (isOpen(socket) ? lineOf(socket).port : undefined),
	remoteFamily: (socket) => (isOpen(socket) ? 'IPv4' : undefined),
};

for (const [name, get] of Object.entries(getters)) {
	Object.defineProperty(VirtualSocket.prototype, name, {
		get(this: Socket) {
			return get(this);
		},
	});
}

function isOpen({ connecting, destroyed }: Socket): boolean {
	return !connecting && !destroyed;
}

function setConnecting(socket: Socket, connecting: boolean): void {
	(socket as { connecting: boolean }).connecting = connecting;
}

/** Turns a new socket into a virtual one, and connects it. */
export function connectVirtually(socket: Socket, world: World, host: string, port: number): void {
	Object.setPrototypeOf(socket, VirtualSocket.prototype);
	setConnecting(socket, true);
	const line = new SocketLine(world, host, port, {
		opened() {
			setConnecting(socket, false);
			touchIdleTimeout(socket);
			socket.emit('connect');
			socket.emit('ready');
			if (socket.readable && !socket.isPaused()) socket.read(0);
		},
		arrived(bytes) {
			touchIdleTimeout(socket);
			socket.push(bytes);
		},
		ended() {
			socket.push(null);
			socket.read(0);
		},
		failed: (error) => socket.destroy(error),
	});
	lines.set(socket, line);
	serveOnRead(socket);
	world.sockets.add(socket);
	socket.once('close', () => world.sockets.delete(socket));
	try {
		line.open();
	} catch (error) {
		const reason = error instanceof ConnectionError ? line.errorOf(error.code) : (error as Error);
		process.nextTick(() => socket.destroy(reason));
	}
}

/** Passes the data to the callback of the option `onread`, which the constructor of a socket keeps under symbols. */
function serveOnRead(socket: Socket): void {
	const field = (name: string) =>
		Reflect.get(socket, Object.getOwnPropertySymbols(socket).find(({ description }) => description === name) ?? name);
	const callback: OnReadOpts['callback'] | null = field('kBufferCb');
	if (!callback) return;
	socket.on('data', (bytes: Buffer) => {
		for (let from = 0; from < bytes.length && !socket.destroyed;) {
			const buffer: Uint8Array = field('kBufferGen')?.() ?? field('kBuffer');
			const length = bytes.copy(buffer, 0, from);
			from += length;
			if (callback.call(socket, length, buffer) === false) socket.pause();
			if (!socket.isPaused()) continue;
			if (from < bytes.length) socket.unshift(bytes.subarray(from));
			return;
		}
	});
}

function lineOf(socket: Socket): SocketLine {
	return lines.get(socket)!;
}

function send(socket: Socket, bytes: () => Buffer, then: Callback): void {
	whenOpen(socket, then, () => {
		touchIdleTimeout(socket);
		lineOf(socket).write(bytes());
		then();
	});
}

/** Calls `fail` if the socket closes before it is open. */
function whenOpen(socket: Socket, fail: Callback, task: () => void): void {
	if (!socket.connecting) {
		task();
		return;
	}
	const closed = (): void => {
		fail(Object.assign(new Error('Socket closed before the connection was established'), closedCode));
	};
	socket.once('close', closed);
	socket.once('connect', () => {
		socket.off('close', closed);
		task();
	});
}

const closedCode = { code: 'ERR_SOCKET_CLOSED_BEFORE_CONNECTION' };

function toBuffer({ chunk, encoding }: Chunk): Buffer {
	return typeof chunk === 'string' ? Buffer.from(chunk, encoding) : chunk;
}
