import { transfer } from '../../../../shared/linux-abi/libc.ts';
import {
	MSG_CTRUNC,
	MSG_DONTWAIT,
	MSG_ERRQUEUE,
	MSG_OOB,
	MSG_PEEK,
	MSG_TRUNC,
	MSG_WAITALL,
} from '../../../../shared/linux-abi/socket.ts';
import { call } from '../../../../shared/linux-abi/syscall-numbers.ts';
import { errno } from '../../../os/errno.ts';
import { TcpConnection } from '../../../os/network/connection.ts';
import { type Datagram, DatagramSocket } from '../../../os/network/datagram-socket.ts';
import { SocketRefusal } from '../../../os/network/socket.ts';
import type { SocketOpen } from '../../descriptors/open-files.ts';
import { writeAddress } from '../../descriptors/socket-addresses.ts';
import { optionOf } from '../../descriptors/socket-options.ts';
import { linux, toLinux } from '../../kernel/errors.ts';
import { blocked, type SyscallOutcome } from '../../process/outcome.ts';
import type { Thread } from '../../process/process.ts';
import type { ProgramState } from '../../program/program-state.ts';
import { waitForSocket } from '../network/socket-timeouts.ts';
import { type BufferPart, scatter, sizeOf, skip } from './buffers.ts';
import { writeControlMessages } from './control-messages.ts';
import { controlMessagesOf, portUnreachable } from './datagram-headers.ts';
import { finishHeader, type SocketMessage } from './message.ts';

/** Reads from a TCP or UDP socket. */
export function receive(
	program: ProgramState,
	thread: Thread,
	open: SocketOpen,
	parts: readonly BufferPart[],
	message: SocketMessage,
): SyscallOutcome {
	const { socket } = open;
	const { flags, name, nameSize } = message;
	if ((thread.call === call.read || thread.call === call.readv) && sizeOf(parts) === 0) return 0;
	if (socket instanceof DatagramSocket) return receiveDatagram(program, thread, open, socket, parts, message);
	if (!(socket instanceof TcpConnection)) return -linux.ENOTCONN;
	// There is never urgent data, and TCP queues no errors.
	if ((flags & (MSG_OOB | MSG_ERRQUEUE)) !== 0) return (flags & MSG_ERRQUEUE) === 0 ? -linux.EINVAL : -linux.EAGAIN;
	const outcome = receiveBytes(program, thread, open, socket, parts, flags);
	if (typeof outcome !== 'number' || outcome < 0) return outcome;
	if (name !== 0) thread.tracee.writeU32(nameSize, 0);
	finishHeader(thread.tracee, message, 0, 0);
	return outcome;
}

/** With `MSG_WAITALL`, `thread.written` counts the bytes that the program already has. */
function receiveBytes(
	program: ProgramState,
	thread: Thread,
	open: SocketOpen,
	socket: TcpConnection,
	parts: readonly BufferPart[],
	flags: number,
): SyscallOutcome {
	const mayBlock = !open.isNonblocking && (flags & MSG_DONTWAIT) === 0;
	const waitsForAll = mayBlock && (flags & MSG_WAITALL) !== 0;
	const size = sizeOf(parts);
	if (waitsForAll && (flags & MSG_PEEK) !== 0 && socket.available < size && socket.isOpenForReading) {
		const isReady = (): boolean => socket.available >= size || !socket.isOpenForReading;
		if (waitForSocket(program, thread, optionOf(open, 'SO_RCVTIMEO'), isReady) === blocked) return blocked;
	}
	// An error after some bytes is left for the next syscall.
	while (thread.written === 0 || socket.available > 0) {
		const into = transfer.bytes.subarray(0, Math.min(size - thread.written, transfer.bytes.length));
		const count = (flags & MSG_PEEK) === 0 ? socket.read(into) : socket.peek(into);
		if (count instanceof SocketRefusal) {
			if (count.code !== errno.again) return -toLinux(count.code);
			break;
		}
		if (count < into.length) open.drained++;
		// TCP discards the bytes with `MSG_TRUNC`.
		if (count > 0 && (flags & MSG_TRUNC) === 0) deliver(thread, parts, count);
		thread.written += count;
		if (!waitsForAll || count === 0 || thread.written === size || (flags & MSG_PEEK) !== 0) return thread.written;
	}
	if (thread.written > 0 && !socket.isOpenForReading) return thread.written;
	open.drained++;
	if (!mayBlock) return -linux.EAGAIN;
	const outcome = waitForSocket(program, thread, optionOf(open, 'SO_RCVTIMEO'), () => socket.isReadable);
	return outcome === blocked || thread.written === 0 ? outcome : thread.written;
}

/** Copies the first bytes of `transfer` behind those that the program already has. */
export function deliver({ tracee, written }: Thread, parts: readonly BufferPart[], count: number): void {
	if (parts.length === 1) tracee.writeTransfer(parts[0]!.at + written, count);
	else scatter(tracee, skip(parts, written), new Uint8Array(transfer.bytes.subarray(0, count)));
}

function receiveDatagram(
	program: ProgramState,
	thread: Thread,
	open: SocketOpen,
	socket: DatagramSocket,
	parts: readonly BufferPart[],
	message: SocketMessage,
): SyscallOutcome {
	const { flags } = message;
	if ((flags & MSG_ERRQUEUE) !== 0) {
		const undelivered = socket.undelivered.shift();
		if (undelivered === undefined) return -linux.EAGAIN;
		if (socket.undelivered.length === 0) socket.takeError();
		return deliverDatagram(thread, open, undelivered, parts, message);
	}
	const datagram = (flags & MSG_PEEK) === 0 ? socket.receive() : socket.peek();
	if (!(datagram instanceof SocketRefusal)) return deliverDatagram(thread, open, datagram, parts, message);
	if (datagram.code !== errno.again) return -toLinux(datagram.code);
	open.drained++;
	if (open.isNonblocking || (flags & MSG_DONTWAIT) !== 0) return -linux.EAGAIN;
	if (!socket.endsReading)
		return waitForSocket(program, thread, optionOf(open, 'SO_RCVTIMEO'), () => socket.isReadable || socket.hasError);
	if (message.name !== 0) thread.tracee.writeU32(message.nameSize, 0);
	finishHeader(thread.tracee, message, 0, 0);
	return 0;
}

function deliverDatagram(
	{ tracee }: Thread,
	open: SocketOpen,
	datagram: Datagram,
	parts: readonly BufferPart[],
	message: SocketMessage,
): number {
	const { bytes, from, to } = datagram;
	const { flags, name, nameSize, control } = message;
	const isError = (flags & MSG_ERRQUEUE) !== 0;
	const count = Math.min(sizeOf(parts), bytes.length);
	scatter(tracee, parts, bytes);
	writeAddress(tracee, name, nameSize, isError ? to : from, open.isVersion6);
	if (control !== undefined) {
		const messages = isError ? [portUnreachable(open, to)] : controlMessagesOf(open, datagram);
		const { used, isTruncated } = writeControlMessages(tracee, control, messages);
		const truncation = (count < bytes.length ? MSG_TRUNC : 0) | (isTruncated ? MSG_CTRUNC : 0);
		finishHeader(tracee, message, used, truncation | (flags & MSG_ERRQUEUE));
	}
	return (flags & MSG_TRUNC) === 0 || isError ? count : bytes.length;
}
