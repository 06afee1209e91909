import { type Errno, errno } from '../errno.ts';
import { formatAddress, type SocketAddress } from './addresses.ts';
import { IncomingStream } from './incoming-stream.ts';
import { OutgoingStream, type Segment } from './outgoing-stream.ts';
import { bytesOf, describePayload, type Packet, type PacketKind } from './packet.ts';
import type { SocketSettings } from './settings.ts';
import { type Socket, type SocketOutcome, SocketRefusal } from './socket.ts';

/** Times are in milliseconds, and match the Linux defaults where those exist. */
const acknowledgementDelay = 40;
const attemptsMax = 15;
const acceptAttemptsMax = 6;
/**
 * How much longer than its peer a machine waits for a handshake to finish. The reply to a retransmitted packet has a
 * fresh `echo`.
 */
const handshakePatience = 200;
/** Delayed ACK: at most this many packets share one acknowledgement. */
const unacknowledgedMax = 2;
/** How long an orphaned connection waits for the peer's FIN. */
const orphanTime = 60_000;

/** What a connection needs from its network stack. */
export interface ConnectionEnvironment {
	now(): number;
	send(peer: string, packet: Packet): void;
	/** Requests a call of `expire` at the connection's `deadline`. */
	schedule(connection: TcpConnection): void;
	/** Whether the listener's backlog has room for this connection. */
	hasRoomFor(connection: TcpConnection): boolean;
	/** The handshake of an accepted connection is complete. */
	established(connection: TcpConnection): void;
	/** Nothing will ever be sent or received again. */
	ended(connection: TcpConnection): void;
}

export interface ConnectionOptions {
	readonly environment: ConnectionEnvironment;
	/** The name of the machine at the other end. */
	readonly peer: string;
	readonly local: SocketAddress;
	readonly remote: SocketAddress;
	/** Whether both ends are on one machine. */
	readonly isLocal: boolean;
	readonly settings: SocketSettings;
	/**
	 * The initial sequence number. Later connections between the same addresses have higher ones (RFC 9293, section
	 * 3.4.1).
	 */
	readonly firstSeq: number;
}

type State = 'connecting' | 'accepting' | 'open' | 'ended';

const statesOfTcp = { connecting: 'SYN_SENT', accepting: 'SYN_RECV', ended: 'CLOSE' } as const;
export type TcpState =
	| (typeof statesOfTcp)[keyof typeof statesOfTcp]
	| 'ESTABLISHED'
	| 'FIN_WAIT1'
	| 'FIN_WAIT2'
	| 'CLOSE_WAIT'
	| 'LAST_ACK'
	| 'CLOSING';

/** One end of a TCP connection. */
export class TcpConnection implements Socket {
	readonly local: SocketAddress;
	readonly remote: SocketAddress;
	readonly peer: string;
	readonly isLocal: boolean;
	/** Call `settingsChanged` after a change. */
	readonly settings: SocketSettings;
	/** Whether this end sent its FIN before it got the peer's. It then enters TIME-WAIT. */
	hasClosedFirst = false;
	/** Whether the peer's FIN is due to the end of its program. Only Faultline's own `http` and `connect` may know that. */
	hasPeerDied = false;
	#isOfDeadProgram = false;
	readonly #environment: ConnectionEnvironment;
	readonly #from: string;
	readonly #to: string;
	readonly #out: OutgoingStream;
	#in: IncomingStream | undefined;
	#state: State = 'connecting';
	#error: Errno = errno.success;
	#hasFailed = false;
	/** The program has closed the socket. */
	#isClosed = false;
	/** Whether the program has shut down reading, or writing. */
	#endsReading = false;
	#endsWriting = false;
	#unacknowledged = 0;
	/** The acknowledgement number of the last packet sent. */
	#acknowledged = 0;
	/** The timestamp to echo: that of the first packet that is not acknowledged yet. */
	#echo: number | undefined;
	#acknowledgeAt = Number.POSITIVE_INFINITY;
	#toldWindow = 0;
	#heardAt: number;
	#probes = 0;
	#probedAt = 0;
	#orphanedAt = Number.POSITIVE_INFINITY;
	#watchers: (() => void)[] | undefined;

	constructor({ environment, peer, local, remote, isLocal, settings, firstSeq }: ConnectionOptions) {
		this.isLocal = isLocal;
		this.settings = settings;
		this.#environment = environment;
		this.peer = peer;
		this.local = local;
		this.remote = remote;
		this.#from = formatAddress(local);
		this.#to = formatAddress(remote);
		this.#heardAt = environment.now();
		this.#out = new OutgoingStream(firstSeq, settings, (segment) => this.#transmit(segment));
	}

	connect(): void {
		this.#out.mark('syn', this.#environment.now());
		this.#schedule();
	}

	/** Answers a peer's SYN. */
	accept({ seq, repeatedAt }: Packet): void {
		this.#state = 'accepting';
		this.#in = new IncomingStream(seq + 1, this.settings);
		this.#echo = repeatedAt;
		this.#out.mark('syn-ack', this.#environment.now());
		this.#out.deadline += handshakePatience;
		this.#schedule();
	}

	settingsChanged(): void {
		this.#changed();
		this.#updateWindow();
		this.#schedule();
	}

	/** The state as RFC 9293 names it. TIME-WAIT counts as `CLOSE`, as it does for a socket of Linux. */
	get tcpState(): TcpState {
		if (this.#state !== 'open') return statesOfTcp[this.#state];
		if (!this.#endsWriting) return this.#in!.hasEnded ? 'CLOSE_WAIT' : 'ESTABLISHED';
		if (!this.hasClosedFirst) return 'LAST_ACK';
		return this.#in!.hasEnded ? 'CLOSING' : this.#out.isAcknowledged ? 'FIN_WAIT2' : 'FIN_WAIT1';
	}

	/** The state of the send buffer, for statistics. */
	get outgoing(): Readonly<Pick<OutgoingStream, 'size' | 'end' | 'next' | 'attempts' | 'roundTrip'>> {
		return this.#out;
	}

	/** Whether the handshake has succeeded. The connection may have ended since. */
	get wasEstablished(): boolean {
		return this.#in !== undefined;
	}

	get phase(): 'connecting' | 'open' | 'closing' {
		if (this.#state === 'connecting' || this.#state === 'accepting') return 'connecting';
		return this.#isClosed || this.#endsWriting || this.#in?.hasEnded ? 'closing' : 'open';
	}

	/** The state of a `connect`: in progress, done, or failed. */
	get status(): Errno {
		if (this.#state === 'connecting') return errno.inProgress;
		return this.#takeError();
	}

	get isReadable(): boolean {
		return this.#hasFailed || this.#endsReading || (this.#in !== undefined && (this.#in.size > 0 || this.#in.hasEnded));
	}

	/** As on Linux, a third of the send buffer must be free. */
	get isWritable(): boolean {
		return (
			this.#hasFailed ||
			this.#state === 'ended' ||
			(this.#state === 'open' && (this.#endsWriting || 2 * this.#out.room >= this.#out.size))
		);
	}

	read(into: Uint8Array): SocketOutcome {
		const stream = this.#in;
		if (stream === undefined || stream.size === 0) {
			if (stream?.hasEnded || this.#endsReading) return 0;
			if (this.#error !== errno.success) return new SocketRefusal(this.#takeError());
			return this.#hasFailed ? 0 : new SocketRefusal(errno.again);
		}
		const count = stream.read(into);
		this.#updateWindow();
		return count;
	}

	/** Tells the peer when half of the receive buffer has become free. */
	#updateWindow(): void {
		const half = this.settings.receiveBuffer / 2;
		if (this.#toldWindow < half && this.#state === 'open' && this.#in!.window >= half) this.#acknowledge();
	}

	get arrivals(): number {
		return (this.#in?.expected ?? 0) + (this.#hasFailed ? 1 : 0);
	}

	/** The number of bytes that can be read without blocking. */
	get available(): number {
		return this.#in?.size ?? 0;
	}

	/** Whether more bytes may arrive. */
	get isOpenForReading(): boolean {
		return !this.#hasFailed && !this.#endsReading && this.#in?.hasEnded !== true;
	}

	/** Whether it is open and has nothing to read. It stays so until `onNextChange` reports a change. */
	get isIdle(): boolean {
		return this.#state === 'open' && this.available === 0 && this.isOpenForReading;
	}

	/** Calls the watcher once: when a packet arrives, or when a direction of the connection ends. */
	onNextChange(watcher: () => void): void {
		this.#watchers ??= [];
		this.#watchers.push(watcher);
	}

	/** Whether the program may write more. */
	get isOpenForWriting(): boolean {
		return !this.#hasFailed && !this.#endsWriting;
	}

	/** Whether an error is pending. */
	get hasError(): boolean {
		return this.#error !== errno.success;
	}

	/** The number of bytes that can be written without blocking; also 0 if a write would fail. */
	get room(): number {
		return this.#state === 'open' && !this.#hasFailed && !this.#endsWriting ? this.#out.room : 0;
	}

	/** Reads without consuming the bytes. */
	peek(into: Uint8Array): SocketOutcome {
		return this.available > 0 ? this.#in!.peek(into) : this.read(into);
	}

	/** Copies the bytes. */
	write(bytes: Uint8Array): SocketOutcome {
		if (this.#error !== errno.success) return new SocketRefusal(this.#takeError());
		if (this.#hasFailed || this.#endsWriting) return new SocketRefusal(errno.brokenPipe);
		if (this.#state !== 'open') return new SocketRefusal(errno.again);
		if (bytes.length === 0) return 0;
		if (this.#out.room <= 0) return new SocketRefusal(errno.again);
		const count = this.#out.write(bytes, this.#environment.now());
		this.#schedule();
		return count;
	}

	isOtherEndOf(other: TcpConnection): boolean {
		return this.#from === other.#to && this.#to === other.#from;
	}

	/** Whether both ends are open in this direction, and no data is in flight. */
	canPass(reader: TcpConnection): boolean {
		const reads = reader.#state === 'open' && !reader.#isClosed && !reader.#endsReading;
		return reads && this.#state === 'open' && !this.#endsWriting && this.#out.end === reader.#in?.expected;
	}

	/** Copies the bytes to the other end on the same machine, without a packet. Returns false if they need `write`. */
	pass(bytes: Uint8Array, reader: TcpConnection): boolean {
		const stream = reader.#in!;
		if (bytes.length === 0 || !this.canPass(reader)) return false;
		if (bytes.length > Math.min(this.#out.room, stream.window - reader.settings.receiveBuffer / 2)) return false;
		stream.take(stream.expected, new Uint8Array(bytes));
		this.#out.skip(bytes.length, stream.window);
		reader.#toldWindow = stream.window;
		reader.#changed();
		return true;
	}

	endReading(): void {
		this.#endsReading = true;
		this.#changed();
	}

	/** Half-close: the peer reads the end of the stream, but may keep writing. */
	endWriting(): void {
		if (this.#endsWriting || this.#state === 'ended') return;
		this.#endsWriting = true;
		this.hasClosedFirst = this.#in?.hasEnded !== true;
		this.#changed();
		this.#out.mark('fin', this.#environment.now());
		this.#schedule();
	}

	/** Written data is still delivered, unless the program left received data unread. */
	close(): void {
		if (this.#isClosed) return;
		this.#isClosed = true;
		if (this.#state === 'ended') return;
		if (this.#state === 'connecting') this.#end();
		else if (this.settings.linger === 0 || this.#in!.size > 0) this.abort();
		else {
			this.endWriting();
			this.#orphanedAt = this.#environment.now() + orphanTime;
			this.#endIfDone();
			this.#schedule();
		}
	}

	/** Closes the socket of a program that has ended. */
	closeAtExit(): void {
		if (this.#state === 'accepting') this.abort();
		this.#isOfDeadProgram ||= !this.#endsWriting;
		this.close();
	}

	/** Ends a handshake that is in progress, as `shutdown` does. */
	cancelConnect(): void {
		this.#fail(errno.connectionReset);
	}

	/** Resets the connection: the peer gets an error. */
	abort(): void {
		if (this.#state === 'ended') return;
		if (this.#state !== 'connecting') this.#send('reset', this.#out.next);
		this.#end();
	}

	receive(packet: Packet): void {
		this.#heardAt = this.#environment.now();
		this.#probes = 0;
		this.hasPeerDied ||= packet.isAtExit === true;
		this.#changed();
		if (packet.kind === 'reset') this.#wasReset(packet);
		else if (this.#state === 'connecting') this.#connected(packet);
		else if (packet.kind === 'syn') this.#repeatedSyn(packet);
		else if (this.#state !== 'ended') this.#take(packet);
		this.#schedule();
	}

	/** Call it at or after the scheduled deadline. */
	expire(now: number): void {
		if (now >= this.#orphanedAt) {
			this.#end();
			return;
		}
		if (now >= this.#acknowledgeAt) this.#acknowledge();
		if (now >= this.#userDeadline) this.#fail(errno.timedOut);
		else if (now >= this.#out.deadline) this.#retransmit(now);
		if (now >= this.#probeAt) this.#probe(now);
	}

	#retransmit(now: number): void {
		const { synRetries, userTimeout } = this.settings;
		const whenOpen = userTimeout > 0 ? Number.POSITIVE_INFINITY : attemptsMax;
		const max = this.#state === 'open' ? whenOpen : this.#state === 'connecting' ? synRetries : acceptAttemptsMax;
		if (this.#out.attempts >= max) {
			this.#fail(errno.timedOut);
			return;
		}
		this.#out.expire(now);
		if (this.#out.awaitsWindow) this.#send('probe', this.#out.next);
	}

	/** When `TCP_USER_TIMEOUT` ends the connection. */
	get #userDeadline(): number {
		const { userTimeout } = this.settings;
		if (userTimeout === 0) return Number.POSITIVE_INFINITY;
		return (this.#state === 'connecting' ? this.#heardAt : this.#out.stalledAt) + userTimeout;
	}

	/**
	 * The reply to a peer that retransmits its last packet after the close. Undefined unless the connection closed
	 * cleanly.
	 */
	get lastAnswer(): Packet | undefined {
		if (!this.#in?.hasEnded || !this.#out.isAcknowledged) return undefined;
		return this.#packet('ack', this.#out.next);
	}

	/** The next timer deadline. */
	get deadline(): number {
		return this.#state === 'ended'
			? Number.POSITIVE_INFINITY
			: Math.min(this.#out.deadline, this.#acknowledgeAt, this.#probeAt, this.#orphanedAt, this.#userDeadline);
	}

	get #probeAt(): number {
		const { keepsAlive, keepAliveIdle, keepAliveInterval } = this.settings;
		if (!keepsAlive || this.#state !== 'open' || !this.#out.isAcknowledged) return Number.POSITIVE_INFINITY;
		return this.#probes === 0 ? this.#heardAt + keepAliveIdle : this.#probedAt + keepAliveInterval;
	}

	/** `TCP_USER_TIMEOUT` replaces the number of keepalive probes. */
	#probe(now: number): void {
		const { userTimeout, keepAliveCount } = this.settings;
		const isDead =
			userTimeout > 0 ? this.#probes > 0 && now - this.#heardAt >= userTimeout : this.#probes >= keepAliveCount;
		this.#probes++;
		this.#probedAt = now;
		if (!isDead) this.#send('probe', this.#out.next);
		else {
			this.#send('reset', this.#out.next);
			this.#fail(errno.timedOut);
		}
	}

	#connected(packet: Packet): void {
		if (packet.kind !== 'syn-ack') {
			// The peer still has a connection from before this machine restarted. That one must be reset first.
			if (packet.ack !== this.#out.next) this.#send('reset', packet.ack);
			return;
		}
		this.#in = new IncomingStream(packet.seq + 1, this.settings);
		this.#echo = packet.repeatedAt;
		this.#state = 'open';
		this.#out.acknowledge(packet, false, this.#environment.now());
		this.#acknowledge();
	}

	#repeatedSyn({ seq, repeatedAt }: Packet): void {
		if (this.#state !== 'accepting' || seq + 1 !== this.#in?.expected) {
			// The peer has restarted, and resets this connection when it learns of it.
			this.#acknowledge();
		} else if (repeatedAt !== undefined) {
			// The reply was lost. Without `repeatedAt`, the network duplicated the packet.
			this.#echo = repeatedAt;
			this.#out.repeat(this.#environment.now());
		}
	}

	#take(packet: Packet): void {
		const { kind, seq, repeatedAt } = packet;
		// With a full backlog, Linux drops the last packet of the handshake. The peer believes that it is connected.
		if (this.#state === 'accepting' && !this.#environment.hasRoomFor(this)) return;
		const now = this.#environment.now();
		const hasContent = kind === 'syn-ack' || kind === 'data' || kind === 'fin';
		if (hasContent && seq <= this.#acknowledged) this.#echo = repeatedAt;
		this.#out.acknowledge(packet, kind === 'ack', now);
		if (this.#state === 'accepting' && this.#out.isAcknowledged) {
			this.#state = 'open';
			this.#environment.established(this);
		}
		if (kind === 'syn-ack' || kind === 'probe') this.#acknowledge();
		else if (kind === 'data' || kind === 'fin') this.#takeContent(packet, now);
		this.#endIfDone();
	}

	#takeContent(packet: Packet, now: number): void {
		const stream = this.#in!;
		const content = packet.kind === 'fin' ? 'fin' : bytesOf(packet);
		const hasNewBytes = content !== 'fin' && packet.seq + content.length > stream.expected;
		if (hasNewBytes && (this.#isClosed || (this.#endsReading && this.#endsWriting))) {
			this.#send('reset', this.#out.next);
			this.#fail(errno.connectionReset);
			return;
		}
		const isNext = stream.take(packet.seq, content);
		if (
			!isNext ||
			packet.kind === 'fin' ||
			this.isLocal ||
			stream.window === 0 ||
			++this.#unacknowledged >= unacknowledgedMax
		)
			this.#acknowledge();
		else this.#acknowledgeAt = Math.min(this.#acknowledgeAt, now + acknowledgementDelay);
	}

	#wasReset({ seq, ack }: Packet): void {
		if (this.#state === 'connecting') {
			if (ack === this.#out.next) this.#fail(errno.connectionRefused);
			return;
		}
		const stream = this.#in!;
		// Ignore a late RST from an earlier connection (RFC 5961).
		if (seq < stream.expected) return;
		this.#fail(stream.hasEnded ? errno.brokenPipe : errno.connectionReset);
	}

	#endIfDone(): void {
		if (this.#endsWriting && this.#out.isAcknowledged && this.#in?.hasEnded) this.#end();
	}

	#fail(error: Errno): void {
		if (this.#state === 'ended') return;
		this.#error = error;
		this.#hasFailed = true;
		this.#end();
	}

	#end(): void {
		if (this.#state === 'ended') return;
		this.#state = 'ended';
		this.#changed();
		this.#environment.ended(this);
	}

	#changed(): void {
		const watchers = this.#watchers;
		if (watchers === undefined) return;
		this.#watchers = undefined;
		for (const watcher of watchers) watcher();
	}

	/** An error is reported once. */
	#takeError(): Errno {
		const error = this.#error;
		this.#error = errno.success;
		return error;
	}

	#acknowledge(): void {
		this.#send('ack', this.#out.next);
	}

	#transmit(segment: Segment): void {
		this.#send(segment.kind, segment.seq, segment);
	}

	#send(kind: PacketKind, seq: number, segment?: Segment): void {
		this.#unacknowledged = 0;
		this.#acknowledgeAt = Number.POSITIVE_INFINITY;
		this.#toldWindow = this.#in?.window ?? 0;
		this.#acknowledged = this.#in?.expected ?? 0;
		this.#environment.send(this.peer, this.#packet(kind, seq, segment));
	}

	#packet(kind: PacketKind, seq: number, segment?: Segment): Packet {
		const payload = segment?.payload;
		const packet: { -readonly [Field in keyof Packet]: Packet[Field] } = {
			type: payload === undefined ? kind : describePayload(kind, payload),
			kind,
			from: this.#from,
			to: this.#to,
			seq,
			ack: this.#in?.expected ?? 0,
			window: this.#in?.window ?? 0,
		};
		if (segment?.repeatedAt !== undefined) packet.repeatedAt = segment.repeatedAt;
		if (this.#echo !== undefined) packet.echo = this.#echo;
		if (kind === 'fin' && this.#isOfDeadProgram) packet.isAtExit = true;
		if (payload === undefined) return packet;
		if ('text' in payload) packet.text = payload.text;
		else packet.base64 = payload.base64;
		return packet;
	}

	#schedule(): void {
		this.#environment.schedule(this);
	}
}
