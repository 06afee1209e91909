import {
	EPOLLET,
	POLLERR,
	POLLHUP,
	POLLIN,
	POLLOUT,
	POLLRDHUP,
	POLLRDNORM,
	POLLWRNORM,
} from '../../../shared/linux-abi/poll.ts';
import { TcpConnection } from '../../os/network/connection.ts';
import { DatagramSocket } from '../../os/network/datagram-socket.ts';
import type { SignalSet } from '../kernel/signals.ts';
import type { EpollOpen, Interest, Open, Watchable } from './open-files.ts';

/** Both names of `out`. */
export const outputEvents: number = POLLOUT | POLLWRNORM;

export const withSynonyms = (events: number): number =>
	events | (events & POLLIN ? POLLRDNORM : 0) | (events & POLLOUT ? POLLWRNORM : 0);

/** Reported even if the program did not ask for them. */
export const unaskedEvents: number = POLLERR | POLLHUP;

/** The readiness of a `signalfd` depends on the thread that asks. */
interface PollingThread {
	readonly pendingSignals: SignalSet;
}

export function isWatchable(open: Open | undefined): open is Watchable {
	return open !== undefined && open.kind !== 'output' && open.kind !== 'random';
}

/** What a thread can do with a descriptor without waiting. */
export function readinessOf(open: Watchable, thread: PollingThread): number {
	switch (open.kind) {
		case 'input':
			return (open.input.poll() ? POLLIN : 0) | (open.input.hasEnded ? POLLHUP : 0);
		case 'routes':
			return POLLOUT | (open.answers.length > 0 ? POLLIN : 0);
		case 'timer':
			return open.expirations > 0 || open.isCancelled ? POLLIN : 0;
		case 'signals':
			return (thread.pendingSignals & open.signals) === 0n ? 0 : POLLIN;
		case 'epoll':
			return hasEvents(open, thread) ? POLLIN : 0;
		case 'socket': {
			const { socket } = open;
			if (socket === undefined) return POLLOUT | POLLHUP;
			const ready = (socket.isReadable ? POLLIN : 0) | (socket.isWritable ? POLLOUT : 0);
			if (socket instanceof TcpConnection) return ready | endsOf(socket);
			return socket instanceof DatagramSocket ? ready | troublesOf(socket) : ready;
		}
	}
}

/** Which directions of a connection have ended, and whether with an error. */
function endsOf({ isOpenForReading, isOpenForWriting, hasError }: TcpConnection): number {
	if (isOpenForReading) return 0;
	return POLLRDHUP | (isOpenForWriting ? 0 : POLLHUP) | (hasError ? POLLERR : 0);
}

function troublesOf({ hasError, undelivered, endsReading, endsWriting }: DatagramSocket): number {
	const ends = endsReading ? POLLRDHUP | (endsWriting ? POLLHUP : 0) : 0;
	return ends | (hasError || undelivered.length > 0 ? POLLERR : 0);
}

export const arrivalsOf = (open: Watchable): number => (open.kind === 'socket' ? (open.socket?.arrivals ?? 0) : 0);

/** Which events an epoll reports now. */
export function eventsOf(interest: Interest, thread: PollingThread): number {
	const { open, events, seenDrained, seenFilled, seenArrivals } = interest;
	// The kernel forgets what the program has closed.
	if (open.references === 0) return 0;
	const ready = withSynonyms(readinessOf(open, thread)) & events;
	if ((events & EPOLLET) === 0) return ready;
	// Again only after something has arrived, or the program has emptied, or filled, the socket.
	const isNew = open.drained > seenDrained || arrivalsOf(open) > seenArrivals;
	const edges = (isNew ? ready & ~outputEvents : 0) | (open.filled > seenFilled ? ready & outputEvents : 0);
	// Each edge reports all events that are ready.
	return edges === 0 ? 0 : ready;
}

export function hasEvents({ interests }: EpollOpen, thread: PollingThread): boolean {
	const { awake } = interests;
	for (let i = awake.length - 1; i >= 0; i--) {
		if (eventsOf(awake[i]!.interest, thread) !== 0) return true;
		interests.rest(i);
	}
	return false;
}
