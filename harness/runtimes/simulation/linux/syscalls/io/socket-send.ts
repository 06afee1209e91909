import { syscall } from '../../../../shared/linux-abi/libc.ts';
import { SIGPIPE } from '../../../../shared/linux-abi/signal.ts';
import { MSG_DONTWAIT, MSG_FASTOPEN, MSG_MORE, MSG_NOSIGNAL, MSG_OOB } from '../../../../shared/linux-abi/socket.ts';
import { call } from '../../../../shared/linux-abi/syscall-numbers.ts';
import { errno } from '../../../os/errno.ts';
import { isBroadcast, isMulticast } from '../../../os/network/addresses.ts';
import { TcpConnection } from '../../../os/network/connection.ts';
import { DatagramSocket } from '../../../os/network/datagram-socket.ts';
import { SocketRefusal } from '../../../os/network/socket.ts';
import type { SocketOpen } from '../../descriptors/open-files.ts';
import { asTarget, readAddress } from '../../descriptors/socket-addresses.ts';
import { optionOf } from '../../descriptors/socket-options.ts';
import { pass } from '../../fast-path/loopback-pairs.ts';
import { linux, toLinux } from '../../kernel/errors.ts';
import { blocked, type SyscallOutcome } from '../../process/outcome.ts';
import type { Thread } from '../../process/process.ts';
import type { ProgramState } from '../../program/program-state.ts';
import { ensureBound, routeError } from '../network/connect.ts';
import { waitForSocket } from '../network/socket-timeouts.ts';
import { type BufferPart, sizeOf, take } from './buffers.ts';
import { readControlMessages } from './control-messages.ts';
import { headerFor } from './datagram-headers.ts';
import type { SocketMessage } from './message.ts';

/** Cuts a large TCP write one byte after what the send buffer could take, so that each retry does not copy all of it. */
export function sendable(
	{ written }: Thread,
	{ socket }: SocketOpen,
	parts: readonly BufferPart[],
): readonly BufferPart[] {
	if (!(socket instanceof TcpConnection)) return parts;
	const limit = written + socket.settings.sendBuffer + 1;
	return sizeOf(parts) > limit ? take(parts, limit) : parts;
}

/** Writes to a TCP or UDP socket. */
export function send(
	program: ProgramState,
	thread: Thread,
	open: SocketOpen,
	bytes: Uint8Array,
	message: SocketMessage,
): SyscallOutcome {
	const { socket } = open;
	const { flags } = message;
	if (socket instanceof DatagramSocket) return sendDatagram(program, thread, open, socket, bytes, message);
	if ((flags & MSG_OOB) !== 0) return program.refused(thread, 'send MSG_OOB', 'EOPNOTSUPP');
	if ((flags & MSG_FASTOPEN) !== 0) return program.refused(thread, 'send MSG_FASTOPEN', 'EOPNOTSUPP');
	const outcome =
		socket instanceof TcpConnection ? sendBytes(program, thread, open, socket, bytes, flags) : -linux.EPIPE;
	if (outcome === -linux.EPIPE && (flags & MSG_NOSIGNAL) === 0) {
		syscall(call.tgkill, thread.process.pid, thread.tracee.tid, SIGPIPE);
		program.signalled(thread.process);
	}
	return outcome;
}

function sendBytes(
	program: ProgramState,
	thread: Thread,
	open: SocketOpen,
	socket: TcpConnection,
	bytes: Uint8Array,
	flags: number,
): SyscallOutcome {
	if (thread.written === 0 && pass(open, bytes)) {
		program.machine.shared.networkChanged();
		return bytes.length;
	}
	// An error after some bytes is left for the next syscall.
	if (thread.written > 0 && !socket.isOpenForWriting) return thread.written;
	const count = socket.write(bytes.subarray(thread.written));
	if (!(count instanceof SocketRefusal)) {
		thread.written += count;
		if (thread.written === bytes.length) return bytes.length;
	} else if (count.code !== errno.again) return -toLinux(count.code);
	open.filled++;
	const mayBlock = !open.isNonblocking && (flags & MSG_DONTWAIT) === 0;
	if (mayBlock && waitForSocket(program, thread, optionOf(open, 'SO_SNDTIMEO'), () => socket.isWritable) === blocked)
		return blocked;
	return thread.written > 0 ? thread.written : -linux.EAGAIN;
}

function sendDatagram(
	program: ProgramState,
	thread: Thread,
	open: SocketOpen,
	socket: DatagramSocket,
	bytes: Uint8Array,
	{ flags, name, nameSize, control }: SocketMessage,
): number {
	if ((flags & MSG_OOB) !== 0) return -linux.EOPNOTSUPP;
	const named = name === 0 ? undefined : readAddress(thread.tracee, name, nameSize, open.isVersion6);
	if (typeof named === 'number') return named;
	if (named?.port === 0) return -linux.EINVAL;
	const to = named === undefined ? socket.remote : asTarget(named);
	if (to === undefined) return -linux.EDESTADDRREQ;
	const error = ensureBound(open, socket) || routeError(open, to);
	if (error !== 0) return error;
	const messages = control === undefined ? [] : readControlMessages(thread.tracee, control);
	const header = messages === undefined ? -linux.EINVAL : headerFor(program, thread, open, to, messages);
	if (typeof header === 'number') return header;
	if ((flags & MSG_MORE) !== 0) program.ignored(thread, 'send MSG_MORE on a UDP socket');
	if (isBroadcast(to.ip) || isMulticast(to.ip)) program.ignored(thread, 'send to a broadcast or multicast address');
	const count = socket.send(to, bytes, header);
	return count instanceof SocketRefusal ? -toLinux(count.code) : count;
}
