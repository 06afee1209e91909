import { connect, type Socket } from 'node:net';
import { onLines } from './lines.ts';

export interface PeerAddress {
	readonly host: string;
	readonly port: number;
}

/** The interval of keep-alive lines, and the delay before reconnecting. */
export const pingIntervalMs = 100;
/** A connection without a reply for this time counts as cut. */
const silenceMsMax = 500;
const connectTimeoutMs = 300;
const queuedMessagesMax = 64;
/** If more data than this is buffered in one socket, the peer is not reading, and further messages are dropped. */
const bufferedBytesMax = 4 * 1024 * 1024;
/** If a tick is this late, this process was stopped or overloaded, so the silence proves nothing. */
const lateTickMs = 250;

/**
 * The messages from this node to one peer. They have a separate TCP connection for this direction, so that cutting
 * one direction of a link does not affect the other, including acknowledgements.
 *
 * TCP alone would need many seconds to notice that a cut has healed, because it backs off exponentially between
 * retransmissions. So both ends send keep-alives, a silent connection is closed, and a new one is tried ten times a
 * second. Messages in transit on the old connection are lost, as on any network.
 */
export class OutgoingConnection {
	readonly #address: PeerAddress;
	readonly #hello: string;
	#socket: Socket | undefined;
	#connected = false;
	/** The time of the last data from the other end, or of the connection attempt. */
	#lastSignAt = 0;
	#lastTickAt = performance.now();
	#toleranceMs = 0;
	/** Until this time, messages with the previous delay may still be in transit. */
	#previousTolerance = { ms: 0, until: 0 };
	#queue: string[] = [];

	constructor(address: PeerAddress, name: string) {
		this.#address = address;
		this.#hello = `hello ${name}\n`;
	}

	send(line: string): void {
		if (this.#connected && this.#socket !== undefined) {
			if (this.#socket.writableLength < bufferedBytesMax) this.#socket.write(line);
			return;
		}
		this.#queue.push(line);
		if (this.#queue.length > queuedMessagesMax) this.#queue.shift();
		if (this.#socket === undefined) this.#dial();
	}

	/** If messages take longer on a link, it may be silent for longer. */
	setSilenceTolerance(ms: number): void {
		const now = performance.now();
		this.#previousTolerance = { ms: this.#currentToleranceMs(now), until: now + this.#currentToleranceMs(now) };
		this.#toleranceMs = ms;
	}

	/** Call it every `pingIntervalMs`. */
	tick(now: number): void {
		const late = now - this.#lastTickAt > lateTickMs;
		this.#lastTickAt = now;
		if (this.#socket === undefined) {
			if (this.#queue.length > 0) this.#dial();
			return;
		}
		if (late) this.#lastSignAt = now;
		const silence = now - this.#lastSignAt;
		if (silence > (this.#connected ? silenceMsMax : connectTimeoutMs) + this.#currentToleranceMs(now)) this.#abandon();
		else if (this.#connected) this.#socket.write('ping\n');
	}

	#currentToleranceMs(now: number): number {
		const { ms, until } = this.#previousTolerance;
		return now < until ? Math.max(ms, this.#toleranceMs) : this.#toleranceMs;
	}

	#dial(): void {
		const socket = connect({ ...this.#address, noDelay: true });
		this.#socket = socket;
		this.#lastSignAt = performance.now();
		socket.on('connect', () => this.#established(socket));
		socket.on('error', () => {});
		socket.on('close', () => {
			if (this.#socket === socket) this.#forget();
		});
		onLines(socket, () => {
			this.#lastSignAt = performance.now();
		});
	}

	#established(socket: Socket): void {
		if (this.#socket !== socket) return;
		this.#connected = true;
		this.#lastSignAt = performance.now();
		socket.write(this.#hello + this.#queue.join(''));
		this.#queue = [];
	}

	/** Reset instead of close: the kernel must not deliver data that is still in its buffers. */
	#abandon(): void {
		const socket = this.#socket;
		const wasConnected = this.#connected;
		this.#forget();
		if (wasConnected) socket?.resetAndDestroy();
		else socket?.destroy();
	}

	#forget(): void {
		this.#socket = undefined;
		this.#connected = false;
	}
}
