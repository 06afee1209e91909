import { transfer } from '../../../../shared/linux-abi/libc.ts';
import { POLLIN, POLLOUT, POLLRDHUP } from '../../../../shared/linux-abi/poll.ts';
import { MSG_DONTWAIT, MSG_ERRQUEUE, MSG_OOB, MSG_PEEK, MSG_WAITALL } from '../../../../shared/linux-abi/socket.ts';
import { descriptorKinds } from '../../../../shared/linux-abi/stubs/layout.generated.ts';
import type { KernelFile } from '../../descriptors/open-files.ts';
import { linux } from '../../kernel/errors.ts';
import { blocked, passthrough, type SyscallOutcome } from '../../process/outcome.ts';
import type { Thread } from '../../process/process.ts';
import type { ProgramState } from '../../program/program-state.ts';
import { passthroughNow } from '../kernel-io.ts';
import { unixTimeoutOf, waitForSocket } from '../network/socket-timeouts.ts';
import { tryWithoutBlocking } from '../network/unix-connections.ts';
import { type BufferPart, gather, sizeOf, skip } from './buffers.ts';
import { finishHeader, type SocketMessage } from './message.ts';
import { deliver } from './socket-receive.ts';

/** A writable socket takes this much without blocking. `fast-path.c` has the same limit. */
const smallWrite = 4096;

/** Returns whether the syscall may block. The kernel serves Unix sockets, but a thread must never wait there. */
function begin({ machine }: ProgramState, thread: Thread, file: KernelFile, flags: number): boolean {
	machine.shared.setKind(thread.process, thread.tracee.int(0), descriptorKinds.other);
	thread.changesReadiness = true;
	return (flags & MSG_DONTWAIT) === 0 && !file.isNonblocking;
}

export function receiveUnix(
	program: ProgramState,
	thread: Thread,
	file: KernelFile,
	parts: () => readonly BufferPart[],
	message: SocketMessage,
): SyscallOutcome {
	const { flags, control } = message;
	if (!begin(program, thread, file, flags) || (flags & (MSG_OOB | MSG_ERRQUEUE)) !== 0) return passthrough;
	const waitsForAll = (flags & MSG_WAITALL) !== 0;
	const wanted = waitsForAll ? Number.POSITIVE_INFINITY : program.hasLowWaterMarks ? file.lowWaterMark : 1;
	const size = wanted > 1 && file.isStream ? Math.min(wanted, sizeOf(parts())) : 0;
	const isComplete = (): boolean =>
		size === 0 ? file.poll(POLLIN) !== 0 : file.available >= size || file.poll(POLLRDHUP) !== 0;
	if (thread.written === 0 && (isComplete() || file.isListening)) return passthroughNow(program, thread);
	if (waitsForAll && size > 0 && (flags & MSG_PEEK) === 0 && !control?.size)
		return receiveAll(program, thread, file, parts(), message);
	return waitForSocket(program, thread, unixTimeoutOf(program, file, 'SO_RCVTIMEO'), isComplete);
}

/** `MSG_WAITALL` may ask for more than the sender can queue, so the tracer reads part by part. `thread.written` counts the bytes. */
function receiveAll(
	program: ProgramState,
	thread: Thread,
	file: KernelFile,
	parts: readonly BufferPart[],
	message: SocketMessage,
): SyscallOutcome {
	const size = sizeOf(parts);
	while (thread.written < size && file.available > 0) {
		const count = file.receive(Math.min(size - thread.written, transfer.bytes.length));
		if (count <= 0) break;
		deliver(thread, parts, count);
		thread.written += count;
	}
	if (thread.written < size && file.poll(POLLRDHUP) === 0) {
		const outcome = waitForSocket(
			program,
			thread,
			unixTimeoutOf(program, file, 'SO_RCVTIMEO'),
			() => file.poll(POLLIN) !== 0,
		);
		if (outcome === blocked || thread.written === 0) return outcome;
	}
	if (message.name !== 0) thread.tracee.writeU32(message.nameSize, 0);
	finishHeader(thread.tracee, message, 0, 0);
	return thread.written;
}

/** @param sent is called when the kernel has accepted the message */
export function sendUnix(
	program: ProgramState,
	thread: Thread,
	file: KernelFile,
	parts: readonly BufferPart[],
	{ flags, name, control }: SocketMessage,
	sent?: () => void,
): SyscallOutcome {
	// The kernel raises `SIGPIPE` if the peer has closed.
	thread.process.signalCount++;
	if (!begin(program, thread, file, flags))
		return sent === undefined ? passthrough : (result) => void (result >= 0 && sent());
	const size = sizeOf(parts);
	const isOnlyData = name === 0 && !control?.size;
	if (isOnlyData && size <= smallWrite && file.poll(POLLOUT) !== 0) return passthroughNow(program, thread);
	if (isOnlyData && size > smallWrite && file.isStream) return sendAll(program, thread, file, parts);
	return tryWithoutBlocking(program, thread, file, (result) => {
		if (result >= 0) sent?.();
		if (result >= 0 && result < size) program.ignored(thread, 'waiting in the middle of a sendmsg on a Unix socket');
		return result;
	});
}

/** The kernel would block in the middle of a large write, so the tracer writes part by part. */
function sendAll(
	program: ProgramState,
	thread: Thread,
	file: KernelFile,
	parts: readonly BufferPart[],
): SyscallOutcome {
	while (thread.written < sizeOf(parts)) {
		const { at, size } = skip(parts, thread.written)[0]!;
		const count = file.write(gather(thread.tracee, [{ at, size: Math.min(size, transfer.bytes.length) }]));
		if (count === -linux.EAGAIN) {
			const timeout = unixTimeoutOf(program, file, 'SO_SNDTIMEO');
			const outcome = waitForSocket(program, thread, timeout, () => file.poll(POLLOUT) !== 0);
			if (outcome === blocked || thread.written === 0) return outcome;
		}
		// The program itself has to get the error, and perhaps its signal.
		if (count <= 0) return thread.written > 0 ? thread.written : passthrough;
		thread.written += count;
	}
	return thread.written;
}
