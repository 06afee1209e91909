import { O_ACCMODE, O_DSYNC, O_WRONLY } from '../../../../shared/linux-abi/fcntl.ts';
import { errno, syscall, transfer, transferSize } from '../../../../shared/linux-abi/libc.ts';
import { POLLOUT } from '../../../../shared/linux-abi/poll.ts';
import { call, nameOf } from '../../../../shared/linux-abi/syscall-numbers.ts';
import type { KernelFile } from '../../descriptors/open-files.ts';
import { linux } from '../../kernel/errors.ts';
import { passthrough, type SyscallOutcome } from '../../process/outcome.ts';
import type { Thread } from '../../process/process.ts';
import type { ProgramState } from '../../program/program-state.ts';
import { noteChange } from '../files/file-writes.ts';
import type { Handlers } from '../handler.ts';
import { plainMessage } from './message.ts';
import { send } from './socket-send.ts';

const partMax = 131_072;

/**
 * The kernel copies into a file, whose simulated copy gets the same bytes.
 *
 * @param positionAt the address of the position in the target; 0 for the target's own position
 */
export function copyToFile(program: ProgramState, thread: Thread, target: number, positionAt = 0): SyscallOutcome {
	const { tracee, process } = thread;
	const file = process.file(target);
	if (!file?.isRegular) return passthrough;
	if ((file.flags & O_DSYNC) !== 0)
		return program.refused(thread, `${nameOf.get(thread.call)} to a file with O_SYNC`, 'EINVAL');
	const from = positionAt === 0 ? file.position : tracee.readNumber(positionAt);
	return (copied) => {
		if (copied <= 0) return;
		program.disk.changed(process, target, from, copied);
		noteChange(program, file);
	};
}

/** The kernel would block in the middle of a copy to a pipe or a Unix socket, so the tracer writes what fits. */
function sendInKernel(program: ProgramState, thread: Thread, target: KernelFile, bytes: Uint8Array): SyscallOutcome {
	const count = target.write(bytes);
	if (count === -linux.EAGAIN && !target.isNonblocking)
		return program.block(thread, { isReady: () => target.poll(POLLOUT) !== 0 });
	// The kernel raises SIGPIPE.
	return count === -linux.EPIPE ? passthrough : count;
}

function sendBytes(program: ProgramState, thread: Thread, target: number, bytes: Uint8Array): SyscallOutcome {
	const open = thread.process.open.get(target);
	if (open === undefined) return sendInKernel(program, thread, thread.process.file(target)!, bytes);
	if (open.kind === 'socket') return send(program, thread, open, bytes, plainMessage);
	if (open.kind !== 'output') return -linux.EINVAL;
	open.output.write(bytes);
	return bytes.length;
}

/** Without an address of a position, the file's own position counts and moves. */
function sendFile(program: ProgramState, thread: Thread): SyscallOutcome {
	const { tracee, process } = thread;
	const target = tracee.int(0);
	const source = tracee.int(1);
	const positionAt = tracee.arg(2);
	const file = process.file(source);
	const targetFile = process.file(target);
	if (file === undefined || targetFile === undefined) return -linux.EBADF;
	if (!process.open.has(source) && !process.open.has(target) && targetFile.isRegular)
		return copyToFile(program, thread, target);
	if (process.open.has(source) || !file.isRegular)
		return program.refused(thread, 'sendfile from other than a file', 'EINVAL');
	if ((file.flags & O_ACCMODE) === O_WRONLY) return -linux.EBADF;
	const from = positionAt === 0 ? file.position : tracee.readNumber(positionAt);
	if (from < 0) return -linux.EINVAL;
	const outcome = sendBytes(program, thread, target, file.read(from, Math.min(tracee.arg(3), partMax)));
	if (typeof outcome !== 'number' || outcome < 0) return outcome;
	if (positionAt === 0) file.position = from + outcome;
	else tracee.writeNumbers(positionAt, from + outcome);
	return outcome;
}

/** The host's files are on another file system than those that the machine has written. The program sees one, so the tracer copies. */
function copyFileRange(program: ProgramState, thread: Thread): SyscallOutcome {
	const { tracee } = thread;
	const afterCopy = copyToFile(program, thread, tracee.int(2), tracee.arg(3));
	if (typeof afterCopy !== 'function') return afterCopy;
	return (result) => {
		const copied = result === -linux.EXDEV ? copyInTracer(thread) : result;
		afterCopy(copied);
		return copied;
	};
}

/** The kernel has checked the arguments. Returns the number of bytes, or a negative errno. */
function copyInTracer({ tracee, process }: Thread): number {
	const source = process.file(tracee.int(0))!;
	const target = process.file(tracee.int(2))!;
	const positionOf = (file: KernelFile, at: number): number => (at === 0 ? file.position : tracee.readNumber(at));
	const from = positionOf(source, tracee.arg(1));
	const to = positionOf(target, tracee.arg(3));
	let copied = 0;
	while (copied < tracee.arg(4)) {
		const size = Math.min(tracee.arg(4) - copied, transferSize);
		const read = syscall(call.pread64, source.handle, transfer.address, size, from + copied);
		const written = read > 0 ? syscall(call.pwrite64, target.handle, transfer.address, read, to + copied) : read;
		if (written < 0 && copied === 0) return -errno();
		if (written <= 0) break;
		copied += written;
	}
	const move = (file: KernelFile, at: number, position: number): void => {
		if (at === 0) file.position = position;
		else tracee.writeNumbers(at, position);
	};
	move(source, tracee.arg(1), from + copied);
	move(target, tracee.arg(3), to + copied);
	return copied;
}

/** Copies from one descriptor to another. */
export const copySyscalls: Handlers = {
	[call.sendfile]: sendFile,
	[call.copy_file_range]: copyFileRange,
};
