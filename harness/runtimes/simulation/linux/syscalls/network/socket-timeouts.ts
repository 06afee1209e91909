import { socketOptionName } from '../../../../shared/linux-abi/socket-options.ts';
import type { KernelFile } from '../../descriptors/open-files.ts';
import { linux } from '../../kernel/errors.ts';
import { passthrough, type SyscallOutcome } from '../../process/outcome.ts';
import type { Thread } from '../../process/process.ts';
import type { ProgramState } from '../../program/program-state.ts';
import { timeoutIn } from './getsockopt-setsockopt.ts';

type TimeoutName = 'SO_RCVTIMEO' | 'SO_SNDTIMEO';

/**
 * Blocks until a socket is ready. Returns `-EAGAIN` after the timeout.
 *
 * @param timeout nanoseconds; 0 for none
 */
export function waitForSocket(
	program: ProgramState,
	thread: Thread,
	timeout: number,
	isReady: () => boolean,
): SyscallOutcome {
	const until = timeout > 0 ? program.deadline(thread, timeout) : Number.POSITIVE_INFINITY;
	return program.now >= until ? -linux.EAGAIN : program.block(thread, { until, isReady });
}

/** The timeout of a Unix socket in nanoseconds; 0 for none. */
export function unixTimeoutOf({ unixTimeouts }: ProgramState, file: KernelFile, name: TimeoutName): number {
	return unixTimeouts.size === 0 ? 0 : (unixTimeouts.get(`${file.identity.inode} ${name}`) ?? 0);
}

/** `getsockopt` on a Unix socket. */
export function getUnixOption(program: ProgramState, thread: Thread): SyscallOutcome {
	const name = socketOptionName(thread.tracee.int(1), thread.tracee.int(2));
	if (name === 'SO_COOKIE') program.hostDependent(thread, `${name} of a Unix socket`);
	return passthrough;
}

/** `setsockopt` on a Unix socket. The tracer keeps the timeouts itself, because the kernel rounds them to the host's tick. */
export function setUnixOption(program: ProgramState, thread: Thread): SyscallOutcome {
	const { unixTimeouts } = program;
	const { tracee, process } = thread;
	const name = socketOptionName(tracee.int(1), tracee.int(2));
	if (name?.startsWith('SO_TIMESTAMP')) program.hostDependent(thread, `${name} on a Unix socket`);
	if (name === 'SO_RCVLOWAT') program.hasLowWaterMarks = true;
	if (name !== 'SO_RCVTIMEO' && name !== 'SO_SNDTIMEO') return passthrough;
	return (result) => {
		if (result !== 0) return;
		const key = `${process.file(tracee.int(0))!.identity.inode} ${name}`;
		unixTimeouts.set(key, timeoutIn(tracee.read(tracee.arg(3), 16)) ?? 0);
	};
}
