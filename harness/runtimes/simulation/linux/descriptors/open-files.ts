import { type BigIntStats, closeSync, fstatSync, openSync } from 'node:fs';
import { withAccess } from '../../../shared/host/access.ts';
import { F_DUPFD_CLOEXEC, F_GETFL, F_SETFL, O_NONBLOCK } from '../../../shared/linux-abi/fcntl.ts';
import { S_ISGID, S_ISUID, SEEK_DATA, SEEK_HOLE } from '../../../shared/linux-abi/fs.ts';
import {
	close,
	errno,
	fcntl,
	lseek,
	poll,
	pollMemory,
	syscall,
	transfer,
	transferSize,
} from '../../../shared/linux-abi/libc.ts';
import { MSG_DONTWAIT, SIOCINQ, SOCK_STREAM } from '../../../shared/linux-abi/socket.ts';
import { type SocketOptionName, socketOptionNumbers } from '../../../shared/linux-abi/socket-options.ts';
import { call } from '../../../shared/linux-abi/syscall-numbers.ts';
import type { RegularFile } from '../../os/files/inode.ts';
import type { SocketAddress } from '../../os/network/addresses.ts';
import type { Binding } from '../../os/network/network-stack.ts';
import type { SocketSettings } from '../../os/network/settings.ts';
import type { Socket } from '../../os/network/socket.ts';
import type { ByteOutput, StandardInput } from '../../os/standard-streams.ts';
import type { Timer } from '../clock/timers.ts';
import type { SignalSet } from '../kernel/signals.ts';
import type { Interests } from './epoll-interests.ts';
import type { FileIdentity } from './file-identities.ts';

/** An open file description that the tracer emulates. Duplicated descriptors share it. */
export type Open = Watchable | OutputOpen | RandomOpen;
/** A description that can be polled. */
export type Watchable = SocketOpen | NetlinkOpen | InputOpen | TimerOpen | SignalOpen | EpollOpen;

interface Shared {
	/** Descriptors in all processes. */
	references: number;
}

/** A TCP or UDP socket. The kernel has an unconnected Unix socket in its place, so that the number is taken. */
export interface SocketOpen extends Shared, Edges {
	readonly kind: 'socket';
	readonly isDatagram: boolean;
	isNonblocking: boolean;
	/** A TCP socket has none until `listen` or `connect`. */
	socket: Socket | undefined;
	/** The TCP port that `bind` has reserved. */
	binding: Binding | undefined;
	/** Set from the start of a `connect` until one reports the result. */
	isConnecting: boolean;
	local: SocketAddress;
	readonly isVersion6: boolean;
	/** What the program has set: see `socket-option-table.ts`. */
	readonly options: Map<SocketOptionName, number>;
	readonly settings: SocketSettings;
	/** Set if one process has both ends of the connection: see `fast-path/loopback-pairs.ts`. */
	otherEnd?: SocketOpen | undefined;
	/** The epoll that has watched it, with the descriptors of both. */
	watch?: { readonly fd: number; readonly epollFd: number; readonly epoll: EpollOpen } | 'several' | undefined;
}

/** Counters for edge-triggered events. A new edge follows only after the program has drained or filled the descriptor. */
export interface Edges {
	drained: number;
	filled: number;
}

/** A netlink socket, by which a program asks for its interfaces and routes. */
export interface NetlinkOpen extends Shared, Edges {
	readonly kind: 'routes';
	port: number;
	/** Datagrams that the program has not read. */
	readonly answers: Buffer[];
	isNonblocking: boolean;
}

/** stdin */
export interface InputOpen extends Shared, Edges {
	readonly kind: 'input';
	readonly input: StandardInput;
	isNonblocking: boolean;
}

/** `timerfd` */
export interface TimerOpen extends Shared, Edges {
	readonly kind: 'timer';
	readonly timer: Timer;
	readonly clock: 'wall' | 'monotonic';
	/** `TFD_TIMER_CANCEL_ON_SET` */
	cancelsOnStep: boolean;
	/** The wall clock has stepped, so the next `read` fails. */
	isCancelled: boolean;
	/** Since the last `read`. */
	expirations: number;
	isNonblocking: boolean;
}

/** `signalfd`: the kernel serves it, but shows only to the program itself whether a signal waits. */
export interface SignalOpen extends Shared, Edges {
	readonly kind: 'signals';
	signals: SignalSet;
	isNonblocking: boolean;
}

export interface OutputOpen extends Shared {
	readonly kind: 'output';
	readonly output: ByteOutput;
	/** The C library must pass each line on at once. */
	readonly isLineBuffered?: true;
}

export interface RandomOpen extends Shared {
	readonly kind: 'random';
}

export interface Interest {
	readonly open: Watchable;
	events: number;
	data: Buffer;
	/** For edge-triggered events: `drained` and `filled` at the last event. */
	seenDrained: number;
	seenFilled: number;
	/** For edge-triggered events: what had arrived at the last event. */
	seenArrivals: number;
}

/** The kernel has a real epoll for its own descriptors; those of the tracer are here. */
export interface EpollOpen extends Shared, Edges {
	readonly kind: 'epoll';
	readonly interests: Interests<Interest>;
	hasKernelFds: boolean;
	/** The `kernelGeneration` in which the kernel's epoll had no event. */
	quietAt: number;
	/** The kernel's events left no room for others in the last `epoll_wait`. */
	kernelFilledLast: boolean;
}

/** The tracer's own copy of a descriptor that the kernel serves. */
export class KernelFile {
	readonly handle: number;
	/** A file or a folder: never waits. */
	readonly isRegular: boolean;
	/** The file in the node's simulated disk that repeats all changes. `none` if a power failure removes it anyway. */
	inode: RegularFile | 'none' | undefined;
	#facts: BigIntStats | undefined;
	#isSocket: boolean | undefined;

	/** @param isInFolder whether it has a path outside of `/dev`, as a named pipe has too */
	constructor(handle: number, isInFolder: boolean) {
		this.handle = handle;
		this.isRegular = isInFolder && handle >= 0 && !this.#stat().isFIFO();
	}

	/** Opens the file again, for reading. A duplicate of the descriptor would keep the program's `flock` after its end. */
	copy(): KernelFile {
		const path = `/proc/self/fd/${this.handle}`;
		const reader = withAccess(path, () => openSync(path, 'r'));
		// Node.js tracks what a worker opens, and expects `closeSync` for it.
		const handle = fcntl(reader, F_DUPFD_CLOEXEC, 0);
		closeSync(reader);
		return new KernelFile(handle, this.isRegular);
	}

	/** The same for all descriptors of a file: device and inode. */
	get identity(): FileIdentity {
		const { dev: device, ino: inode } = this.#stat();
		return { device, inode };
	}

	get isFolder(): boolean {
		return this.#stat().isDirectory();
	}

	/** Whether the file was set-user-ID or set-group-ID when the tracer first saw this descriptor. */
	get hasSetIdBits(): boolean {
		return (Number(this.#stat().mode) & (S_ISUID | S_ISGID)) !== 0;
	}

	#stat(): BigIntStats {
		this.#facts ??= fstatSync(this.handle, { bigint: true });
		return this.#facts;
	}

	get flags(): number {
		return fcntl(this.handle, F_GETFL, 0);
	}

	get isNonblocking(): boolean {
		return (this.flags & O_NONBLOCK) !== 0;
	}

	set isNonblocking(isNonblocking: boolean) {
		fcntl(this.handle, F_SETFL, isNonblocking ? this.flags | O_NONBLOCK : this.flags & ~O_NONBLOCK);
	}

	/** Whether it is a Unix socket. */
	get isSocket(): boolean {
		this.#isSocket ??= !this.isRegular && this.handle >= 0 && this.#stat().isSocket();
		return this.#isSocket;
	}

	get isStream(): boolean {
		return this.#socketOption('SO_TYPE') === SOCK_STREAM;
	}

	/** A read of a stream blocks until this many bytes have arrived. */
	get lowWaterMark(): number {
		return this.#socketOption('SO_RCVLOWAT');
	}

	get isListening(): boolean {
		return this.#socketOption('SO_ACCEPTCONN') === 1;
	}

	#socketOption(name: SocketOptionName): number {
		const [level, number] = socketOptionNumbers(name);
		pollMemory.bytes.writeInt32LE(4, 4);
		syscall(call.getsockopt, this.handle, level, number, pollMemory.address, pollMemory.address + 4);
		return pollMemory.bytes.readInt32LE(0);
	}

	/** The number of bytes that a socket has received. */
	get available(): number {
		return syscall(call.ioctl, this.handle, SIOCINQ, pollMemory.address) < 0 ? 0 : pollMemory.bytes.readInt32LE(0);
	}

	/** Reads from a socket into `transfer`, without waiting. Returns the number of bytes, or -1. */
	receive(size: number): number {
		return syscall(call.recvfrom, this.handle, transfer.address, size, MSG_DONTWAIT);
	}

	get position(): number {
		return lseek(this.handle, 0, 1);
	}

	set position(at: number) {
		lseek(this.handle, at, 0);
	}

	get size(): number {
		const position = this.position;
		const size = lseek(this.handle, 0, 2);
		// The program has the same position.
		lseek(this.handle, position, 0);
		return size;
	}

	/** Its bytes in one range, at most 1 MB. Fewer at its end. */
	read(from: number, size: number): Uint8Array {
		const count = syscall(call.pread64, this.handle, transfer.address, Math.min(size, transferSize), from);
		return new Uint8Array(transfer.bytes.subarray(0, Math.max(0, count)));
	}

	/**
	 * Its content, a part at a time.
	 *
	 * @param skipsHoles leaves out zeros that take no space on a disk
	 */
	*contents(
		from: number,
		size: number,
		skipsHoles = false,
	): Iterable<{ readonly at: number; readonly bytes: Uint8Array }> {
		// A program may have opened it for writing only.
		const path = `/proc/self/fd/${this.handle}`;
		const reader = withAccess(path, () => openSync(path, 'r'));
		const end = from + size;
		try {
			for (let at = from; at < end;) {
				if (skipsHoles) at = lseek(reader, at, SEEK_DATA);
				if (at < 0 || at >= end) return;
				const next = skipsHoles ? Math.min(lseek(reader, at, SEEK_HOLE), end) : end;
				const count = syscall(call.pread64, reader, transfer.address, Math.min(next - at, transferSize), at);
				if (count <= 0) return;
				yield { at, bytes: new Uint8Array(transfer.bytes.subarray(0, count)) };
				at += count;
			}
		} finally {
			closeSync(reader);
		}
	}

	/** Which of the events have happened. */
	poll(events: number): number {
		pollMemory.bytes.writeInt32LE(this.handle, 0);
		pollMemory.bytes.writeInt32LE(events, 4);
		return poll(pollMemory.address, 1, 0) > 0 ? pollMemory.bytes.readInt16LE(6) : 0;
	}

	/**
	 * Writes to a regular file. Returns the number of bytes, or a negative errno.
	 *
	 * @param at nothing for the position of the descriptor
	 */
	writeAll(bytes: Uint8Array, at?: number): number {
		let done = 0;
		do {
			const part = bytes.subarray(done, done + transferSize);
			transfer.bytes.set(part);
			const number = at === undefined ? call.write : call.pwrite64;
			const count = syscall(number, this.handle, transfer.address, part.length, (at ?? 0) + done);
			if (count <= 0) return done > 0 || count === 0 ? done : -errno();
			done += count;
		} while (done < bytes.length);
		return done;
	}

	/** Writes what fits without waiting. Returns the number of bytes, or a negative errno. */
	write(bytes: Uint8Array): number {
		const { flags } = this;
		transfer.bytes.set(bytes);
		// The program has the same open file.
		fcntl(this.handle, F_SETFL, flags | O_NONBLOCK);
		const count = syscall(call.write, this.handle, transfer.address, bytes.length);
		const error = count < 0 ? errno() : 0;
		fcntl(this.handle, F_SETFL, flags);
		return count < 0 ? -error : count;
	}

	close(): void {
		close(this.handle);
	}
}
