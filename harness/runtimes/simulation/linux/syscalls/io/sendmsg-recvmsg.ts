import { UIO_MAXIOV } from '../../../../shared/linux-abi/fs.ts';
import {
	MSG_CMSG_CLOEXEC,
	MSG_DONTWAIT,
	MSG_WAITALL,
	MSG_WAITFORONE,
	mmsghdr,
} from '../../../../shared/linux-abi/socket.ts';
import { call } from '../../../../shared/linux-abi/syscall-numbers.ts';
import { linux } from '../../kernel/errors.ts';
import { passthrough, type SyscallOutcome } from '../../process/outcome.ts';
import type { Thread } from '../../process/process.ts';
import { unsupported } from '../../process/unsupported.ts';
import type { ProgramState } from '../../program/program-state.ts';
import type { Handlers } from '../handler.ts';
import { descriptorsIn } from './control-messages.ts';
import { finishHeader, readHeader, receivedControl } from './message.ts';
import { read, write } from './read-write.ts';
import { sendUnix } from './unix-sockets.ts';

function receiveMessage(program: ProgramState, thread: Thread, at: number, flags: number): SyscallOutcome {
	const { tracee, process } = thread;
	const header = readHeader(tracee, at, flags, 'receive');
	if (header === undefined) return -linux.EFAULT;
	const { message, parts } = header;
	const outcome = read(program, thread, parts, message);
	if (process.open.get(tracee.int(0))?.kind === 'routes' && typeof outcome === 'number')
		finishHeader(tracee, message, 0, 0);
	if (outcome !== passthrough || message.control.at === 0) return outcome;
	return (result) => {
		if (result < 0) return;
		const descriptors = descriptorsIn(tracee, receivedControl(tracee, message));
		program.passedFiles.received(process, descriptors, (flags & MSG_CMSG_CLOEXEC) !== 0);
	};
}

function sendMessage(program: ProgramState, thread: Thread, at: number, flags: number): SyscallOutcome {
	const { tracee, process } = thread;
	const header = readHeader(tracee, at, flags, 'send');
	if (header === undefined) return -linux.EFAULT;
	const { message, parts } = header;
	const descriptors = process.open.has(tracee.int(0)) ? [] : descriptorsIn(tracee, message.control);
	const file = descriptors.length === 0 ? undefined : process.file(tracee.int(0));
	if (!file?.isSocket) return write(program, thread, parts, message);
	return sendUnix(program, thread, file, parts(), message, () => program.passedFiles.sent(process, descriptors));
}

/** Handles messages as long as none has to wait, but at least one. Returns their number. */
const many =
	(handle: typeof receiveMessage) =>
	(program: ProgramState, thread: Thread): SyscallOutcome => {
		const { tracee, process } = thread;
		const open = process.open.get(tracee.int(0));
		if (open === undefined) {
			if (process.file(tracee.int(0))?.isSocket) throw unsupported(thread, ' on a Unix socket');
			return passthrough;
		}
		const count = Math.min(tracee.int(2), UIO_MAXIOV);
		const flags = tracee.int(3);
		const isNonblocking =
			(flags & (MSG_DONTWAIT | MSG_WAITFORONE)) !== 0 || ('isNonblocking' in open && open.isNonblocking);
		for (let i = 0; i < count; i++) {
			const at = tracee.arg(1) + i * mmsghdr.sizeof;
			const outcome = handle(program, thread, at, i === 0 ? flags : (flags & ~MSG_WAITALL) | MSG_DONTWAIT);
			if (typeof outcome !== 'number' || outcome < 0) {
				if (i > 0 && !isNonblocking && outcome === -linux.EAGAIN)
					program.ignored(thread, 'waiting for all messages of recvmmsg or sendmmsg');
				return i === 0 ? outcome : i;
			}
			thread.written = 0;
			tracee.writeU32(at + mmsghdr.msg_len, outcome);
		}
		return count;
	};

/** Messages with an address, with control messages, or with descriptors for another process. */
export const messageSyscalls: Handlers = {
	[call.recvmsg]: (program, thread) => receiveMessage(program, thread, thread.tracee.arg(1), thread.tracee.int(2)),
	[call.sendmsg]: (program, thread) => sendMessage(program, thread, thread.tracee.arg(1), thread.tracee.int(2)),
	[call.recvmmsg]: many(receiveMessage),
	[call.sendmmsg]: many(sendMessage),
};
