import { EPOLLET, EPOLLONESHOT, POLLIN, POLLOUT } from '../../../shared/linux-abi/poll.ts';
import { TcpConnection } from '../../os/network/connection.ts';
import { NotSimulated } from '../../os/simulation-limit.ts';
import type { EpollOpen, Interest, SocketOpen } from '../descriptors/open-files.ts';
import { outputEvents, withSynonyms } from '../descriptors/readiness.ts';
import type { Process } from '../process/process.ts';

const edgeOfInput = POLLIN | EPOLLET;
/** The fast path reports only `EPOLLIN` and `EPOLLOUT`, and never disarms an interest. */
const decisiveEvents = withSynonyms(edgeOfInput) | (outputEvents & ~POLLOUT) | EPOLLONESHOT;

/**
 * Links an accepted socket with its other end, if the same process has that. The ends of such a pair pass bytes without packets, so a
 * gateway or proxy inside a server needs no stop for a request to itself.
 */
export function pairUp(process: Process, accepted: SocketOpen): void {
	const { socket } = accepted;
	if (!(socket instanceof TcpConnection)) return;
	for (const open of process.open.values()) {
		if (open.kind !== 'socket' || !(open.socket instanceof TcpConnection) || !socket.isOtherEndOf(open.socket))
			continue;
		open.otherEnd = accepted;
		accepted.otherEnd = open;
		return;
	}
}

/** Gives the bytes to the other end of a pair. Returns false if they have to travel as packets. */
export function pass({ socket, otherEnd }: SocketOpen, bytes: Uint8Array): boolean {
	return otherEnd !== undefined && (socket as TcpConnection).pass(bytes, otherEnd.socket as TcpConnection);
}

/** Repeats what the fast path has passed. Returns the reader. */
export function replayPass(open: SocketOpen, bytes: Uint8Array): TcpConnection {
	if (!pass(open, bytes))
		throw new NotSimulated('wrote to a connection to itself that the simulation had lost track of');
	return open.otherEnd?.socket as TcpConnection;
}

/** Notes that the fast path has reported the input of `fd` to an epoll. */
export function replayEvent(process: Process, fd: number, epollFd: number): void {
	const open = process.open.get(fd) as SocketOpen;
	const interest = (process.open.get(epollFd) as EpollOpen).interests.get(fd)!;
	interest.seenDrained = open.drained;
	interest.seenArrivals = (open.socket as TcpConnection).arrivals;
}

/** Where the fast path finds the other end of a pair, and the epoll that reports its input. */
export interface LoopbackReader {
	readonly fd: number;
	readonly epoll: number;
	readonly interest: Interest;
	/** Whether its events include `EPOLLOUT`. */
	readonly reportsOutput: boolean;
}

/** Returns the reader of what the process writes to this socket. Only an edge-triggered reader with one epoll qualifies. */
export function readerOf(process: Process, { socket, otherEnd }: SocketOpen): LoopbackReader | undefined {
	const watch = otherEnd?.watch;
	if (otherEnd === undefined || watch === undefined || watch === 'several') return undefined;
	const { fd, epollFd, epoll } = watch;
	const interest = epoll.interests.get(fd);
	if (interest?.open !== otherEnd || (interest.events & decisiveEvents) !== edgeOfInput) return undefined;
	if (process.open.get(fd) !== otherEnd || process.open.get(epollFd) !== epoll) return undefined;
	const reader = otherEnd.socket as TcpConnection;
	if (!(socket as TcpConnection).canPass(reader)) return undefined;
	return { fd, epoll: epollFd, interest, reportsOutput: (interest.events & POLLOUT) !== 0 && reader.isWritable };
}
