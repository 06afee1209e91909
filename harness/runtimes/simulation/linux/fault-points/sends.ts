import { call } from '../../../shared/linux-abi/syscall-numbers.ts';
import { formatAddress, type SocketAddress } from '../../os/network/addresses.ts';
import { TcpConnection } from '../../os/network/connection.ts';
import type { ProgramCall, ProgramFaultPoints, SentBytes } from '../../os/program-fault-points.ts';
import type { SocketOpen } from '../descriptors/open-files.ts';
import { asTarget, readAddress } from '../descriptors/socket-addresses.ts';
import type { Thread } from '../process/process.ts';
import { type BufferPart, gather, take } from '../syscalls/io/buffers.ts';
import { readHeader } from '../syscalls/io/message.ts';
import { vectorArgument } from './vector-argument.ts';

/** Enough for the first word of a message, or its route. */
const startLength = 160;
/** The part of a send that a trigger searches. */
const textLength = 65_536;

const sendingCalls: ReadonlySet<number> = new Set([
	call.write,
	call.writev,
	call.pwritev2,
	call.sendto,
	call.sendmsg,
	call.sendmmsg,
	call.sendfile,
]);

interface Sent {
	readonly parts: readonly BufferPart[];
	/** The address of a `struct sockaddr`, or 0. */
	readonly name: number;
	readonly nameSize: number;
}

/** The answers and requests of a syscall that has just succeeded with this result. */
export function sendsOf(faultPoints: ProgramFaultPoints, thread: Thread, result: number): readonly ProgramCall[] {
	const open = sendingCalls.has(thread.call) ? thread.process.open.get(thread.tracee.int(0)) : undefined;
	if (open?.kind === 'output') return faultPoints.takeMessages();
	if (open?.kind !== 'socket' || open.socket === undefined) return [];
	const sent = argumentsOf(thread);
	const remote = destinationOf(thread, open, sent);
	if (remote === undefined) return [];
	const data = Buffer.from(gather(thread.tracee, take(sent.parts, faultPoints.needsTexts ? textLength : startLength)));
	const start = data.toString('latin1', 0, startLength);
	// `sendmmsg` returns a number of messages.
	const bytes =
		open.socket instanceof TcpConnection && thread.call !== call.sendmmsg
			? lastBytesOf(open.socket, result)
			: undefined;
	const named = faultPoints.sendOf(remote.ip, { local: open.socket.local.port, remote: remote.port }, start, bytes);
	if (named === undefined) return [];
	const send = { ...named, sent: bytes };
	return [faultPoints.needsTexts ? { ...send, text: { verb: 'sends', text: data.toString() } } : send];
}

function lastBytesOf({ local, remote, outgoing }: TcpConnection, count: number): SentBytes {
	return { from: formatAddress(local), to: formatAddress(remote), seq: outgoing.end - count };
}

function argumentsOf({ call: number, tracee }: Thread): Sent {
	const unnamed = { name: 0, nameSize: 0 };
	if (number === call.sendfile) return { parts: [], ...unnamed };
	if (number === call.writev || number === call.pwritev2)
		return { parts: vectorArgument(tracee, tracee.arg(1), tracee.int(2)), ...unnamed };
	const parts = [{ at: tracee.arg(1), size: tracee.arg(2) }];
	if (number === call.write) return { parts, ...unnamed };
	if (number === call.sendto) return { parts, name: tracee.arg(4), nameSize: tracee.int(5) };
	const header = readHeader(tracee, tracee.arg(1), 0, 'send');
	return header === undefined ? { parts: [], ...unnamed } : { ...header.message, parts: header.parts() };
}

function destinationOf({ tracee }: Thread, open: SocketOpen, { name, nameSize }: Sent): SocketAddress | undefined {
	if (!open.isDatagram || name === 0) return open.socket?.remote;
	const address = readAddress(tracee, name, nameSize, open.isVersion6);
	return typeof address !== 'object' ? undefined : asTarget(address);
}
