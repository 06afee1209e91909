import { O_DSYNC, O_SYNC } from '../../../../shared/linux-abi/fcntl.ts';
import { PIPE_BUF, RWF_APPEND, RWF_DSYNC, RWF_HIPRI, RWF_NOWAIT, RWF_SYNC } from '../../../../shared/linux-abi/fs.ts';
import { transfer } from '../../../../shared/linux-abi/libc.ts';
import { POLLIN, POLLOUT } from '../../../../shared/linux-abi/poll.ts';
import { SIGPIPE } from '../../../../shared/linux-abi/signal.ts';
import { MSG_DONTWAIT, MSG_PEEK, MSG_TRUNC } from '../../../../shared/linux-abi/socket.ts';
import { call } from '../../../../shared/linux-abi/syscall-numbers.ts';
import type { InputOpen, NetlinkOpen, SignalOpen, TimerOpen } from '../../descriptors/open-files.ts';
import { readinessOf, unaskedEvents } from '../../descriptors/readiness.ts';
import { linux } from '../../kernel/errors.ts';
import { passthrough, type SyscallOutcome } from '../../process/outcome.ts';
import type { Thread } from '../../process/process.ts';
import type { ProgramState } from '../../program/program-state.ts';
import { writeToFile } from '../files/file-writes.ts';
import type { Handlers } from '../handler.ts';
import { passthroughNow, transferInKernel } from '../kernel-io.ts';
import { sendRouteRequest, writeRouteAddress } from '../network/netlink-sockets.ts';
import { takeExpirations } from '../time/timerfd.ts';
import { type BufferPart, gather, scatter, sizeOf, vector } from './buffers.ts';
import { plainMessage, type SocketMessage } from './message.ts';
import { receive } from './socket-receive.ts';
import { send, sendable } from './socket-send.ts';
import { receiveUnix, sendUnix } from './unix-sockets.ts';

function readInput(
	program: ProgramState,
	thread: Thread,
	open: InputOpen,
	parts: readonly BufferPart[],
): SyscallOutcome {
	const { input } = open;
	if (!input.poll()) {
		open.drained++;
		if (open.isNonblocking) return -linux.EAGAIN;
		return program.block(thread, { stdin: true, isReady: () => input.poll() });
	}
	const bytes = new Uint8Array(Math.min(sizeOf(parts), transfer.bytes.length));
	const count = input.read([bytes]);
	if (count < bytes.length) open.drained++;
	scatter(thread.tracee, parts, bytes.subarray(0, count));
	return count;
}

function readRoutes(
	program: ProgramState,
	thread: Thread,
	open: NetlinkOpen,
	parts: readonly BufferPart[],
	flags: number,
): SyscallOutcome {
	const answer = (flags & MSG_PEEK) === 0 ? open.answers.shift() : open.answers[0];
	if (open.answers.length === 0) open.drained++;
	if (answer === undefined) {
		if (open.isNonblocking || (flags & MSG_DONTWAIT) !== 0) return -linux.EAGAIN;
		return program.block(thread, { isReady: () => open.answers.length > 0 });
	}
	scatter(thread.tracee, parts, answer);
	return (flags & MSG_TRUNC) === 0 ? Math.min(answer.length, sizeOf(parts)) : answer.length;
}

function readEvent(
	program: ProgramState,
	thread: Thread,
	open: TimerOpen | SignalOpen,
	parts: readonly BufferPart[],
): SyscallOutcome {
	if (sizeOf(parts) < (open.kind === 'timer' ? 8 : 128)) return -linux.EINVAL;
	const isReady = (): boolean => readinessOf(open, thread) !== 0;
	open.drained++;
	if (!isReady()) return open.isNonblocking ? -linux.EAGAIN : program.block(thread, { isReady });
	if (open.kind === 'signals') return passthroughNow(program, thread);
	const bytes = takeExpirations(open);
	if (typeof bytes === 'number') return bytes;
	scatter(thread.tracee, parts, bytes);
	return bytes.length;
}

/** The kernel would wait in the middle of a large write until others have read: writes it part by part. */
function writeInKernel(program: ProgramState, thread: Thread, parts: readonly BufferPart[]): SyscallOutcome {
	thread.changesReadiness = true;
	const file = thread.process.file(thread.tracee.int(0));
	const events = file?.poll(POLLOUT) ?? 0;
	// The kernel raises `SIGPIPE` if the pipe has no reader.
	if ((events & unaskedEvents) !== 0) thread.process.signalCount++;
	// A pipe that `poll` calls full may still have room in its last page.
	if (file === undefined || (sizeOf(parts) <= PIPE_BUF && events !== 0) || file.isNonblocking) {
		return transferInKernel(program, thread, POLLOUT);
	}
	const bytes = gather(thread.tracee, parts);
	for (;;) {
		const count = file.write(bytes.subarray(thread.written, thread.written + transfer.bytes.length));
		if (count === -linux.EAGAIN) return program.block(thread, { isReady: () => file.poll(POLLOUT) !== 0 });
		if (count === -linux.EPIPE && thread.written > 0) program.sendSignal(thread.process, SIGPIPE);
		// The program itself has to get the error, and perhaps its signal.
		if (count < 0) return thread.written > 0 ? thread.written : passthrough;
		thread.written += count;
		if (thread.written >= bytes.length) return thread.written;
	}
}

export function read(
	program: ProgramState,
	thread: Thread,
	parts: () => readonly BufferPart[],
	message: SocketMessage = plainMessage,
): SyscallOutcome {
	const { tracee, process } = thread;
	const { shared } = program.machine;
	const open = process.open.get(tracee.int(0));
	if (open === undefined) {
		const file = process.file(tracee.int(0));
		if (file?.isSocket) return receiveUnix(program, thread, file, parts, message);
		return message === plainMessage ? transferInKernel(program, thread, POLLIN) : passthrough;
	}
	if (open.kind === 'socket') {
		const outcome = receive(program, thread, open, parts(), message);
		// An epoll may report it again.
		if (open.socket?.isReadable !== false) thread.changesReadiness = true;
		shared.share(process, tracee.int(0), open);
		return outcome;
	}
	thread.changesReadiness = true;
	if (open.kind === 'routes') {
		writeRouteAddress(tracee, message.name, message.nameSize, 0);
		return readRoutes(program, thread, open, parts(), message.flags);
	}
	if (message !== plainMessage) return -linux.ENOTSOCK;
	if (open.kind === 'input') return readInput(program, thread, open, parts());
	if (open.kind === 'timer' || open.kind === 'signals') return readEvent(program, thread, open, parts());
	if (open.kind !== 'random') return -linux.EINVAL;
	const bytes = new Uint8Array(sizeOf(parts()));
	program.host.fillRandom(bytes);
	scatter(tracee, parts(), bytes);
	return bytes.length;
}

export function write(
	program: ProgramState,
	thread: Thread,
	parts: () => readonly BufferPart[],
	message: SocketMessage = plainMessage,
): SyscallOutcome {
	const { tracee, process } = thread;
	const { shared } = program.machine;
	const fd = tracee.int(0);
	const open = process.open.get(fd);
	if (open === undefined) {
		const file = process.file(fd);
		if (file?.isSocket) return sendUnix(program, thread, file, parts(), message);
		if (message !== plainMessage) return passthrough;
		if (!file?.isRegular) return writeInKernel(program, thread, parts());
		return writeToFile(program, thread, file, () => gather(tracee, parts()));
	}
	if (open.kind === 'socket') {
		const { filled } = open;
		const outcome = send(program, thread, open, gather(tracee, sendable(thread, open, parts())), message);
		if (open.filled !== filled) thread.changesReadiness = true;
		shared.share(process, fd, open);
		return outcome;
	}
	if (open.kind === 'routes') {
		thread.changesReadiness = true;
		return sendRouteRequest(program, open, gather(tracee, parts()));
	}
	if (message !== plainMessage) return -linux.ENOTSOCK;
	if (open.kind === 'random') return sizeOf(parts());
	if (open.kind !== 'output') return -linux.EINVAL;
	const bytes = gather(tracee, parts());
	open.output.write(bytes);
	return bytes.length;
}

const single =
	({ tracee }: Thread) =>
	(): readonly BufferPart[] => [{ at: tracee.arg(1), size: tracee.arg(2) }];
const several =
	({ tracee }: Thread) =>
	(): readonly BufferPart[] =>
		vector(tracee, tracee.arg(1), tracee.int(2));
/** The arguments of `recvfrom` and `sendto`. */
const messageOf = ({ tracee }: Thread, nameSize: number): SocketMessage => ({
	flags: tracee.int(3),
	name: tracee.arg(4),
	nameSize,
});

/** The position of `preadv2` and `pwritev2` is -1 for the file's own position. */
const usesOwnPosition = ({ tracee }: Thread): boolean => tracee.arg(3) >= 2 ** 63 && tracee.int(3) === -1;

/** @param flags `RWF_*` */
function writeVector(program: ProgramState, thread: Thread, flags: number): SyscallOutcome {
	const { tracee, process } = thread;
	if ((flags & ~(RWF_HIPRI | RWF_DSYNC | RWF_SYNC | RWF_APPEND)) !== 0)
		return program.refused(thread, 'pwritev2 RWF_NOWAIT and later flags', 'EOPNOTSUPP');
	const file = process.file(tracee.int(0));
	const at = usesOwnPosition(thread) ? undefined : tracee.arg(3);
	if (!file?.isRegular) return at === undefined ? write(program, thread, several(thread)) : passthrough;
	const appends = (flags & RWF_APPEND) !== 0;
	if (appends && at === undefined && !thread.isWoken) file.position = file.size;
	const syncFlags = (flags & RWF_SYNC ? O_SYNC : 0) | (flags & RWF_DSYNC ? O_DSYNC : 0);
	const bytes = (): Uint8Array => gather(tracee, several(thread)());
	return writeToFile(program, thread, file, bytes, appends && at !== undefined ? file.size : at, syncFlags);
}

/** The kernel serves files. The random devices ignore the position. */
function readAt(program: ProgramState, thread: Thread, parts: () => readonly BufferPart[]): SyscallOutcome {
	const open = thread.process.open.get(thread.tracee.int(0));
	if (open === undefined) return passthrough;
	return open.kind === 'random' ? read(program, thread, parts) : -linux.ESPIPE;
}

/** With the position -1, it is `readv`. */
function readVectorAt(program: ProgramState, thread: Thread): SyscallOutcome {
	// The result would depend on the host's page cache.
	if ((thread.tracee.int(5) & RWF_NOWAIT) !== 0) return program.refused(thread, 'preadv2 RWF_NOWAIT', 'EOPNOTSUPP');
	return usesOwnPosition(thread) ? read(program, thread, several(thread)) : readAt(program, thread, several(thread));
}

/** Reading and writing. */
export const readWriteSyscalls: Handlers = {
	[call.read]: (program, thread) => read(program, thread, single(thread)),
	[call.readv]: (program, thread) => read(program, thread, several(thread)),
	[call.pread64]: (program, thread) => readAt(program, thread, single(thread)),
	[call.preadv]: (program, thread) => readAt(program, thread, several(thread)),
	[call.preadv2]: readVectorAt,
	[call.recvfrom]: (program, thread) => read(program, thread, single(thread), messageOf(thread, thread.tracee.arg(5))),
	[call.write]: (program, thread) => write(program, thread, single(thread)),
	[call.writev]: (program, thread) => write(program, thread, several(thread)),
	[call.sendto]: (program, thread) => write(program, thread, single(thread), messageOf(thread, thread.tracee.int(5))),
	[call.pwrite64](program, thread) {
		const { tracee, process } = thread;
		const file = process.file(tracee.int(0));
		if (!file?.isRegular) return passthrough;
		return writeToFile(program, thread, file, () => gather(tracee, single(thread)()), tracee.arg(3));
	},
	[call.pwritev]: (program, thread) => writeVector(program, thread, 0),
	[call.pwritev2]: (program, thread) => writeVector(program, thread, thread.tracee.int(5)),
};
