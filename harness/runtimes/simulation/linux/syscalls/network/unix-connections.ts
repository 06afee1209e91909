import { POLLIN, POLLOUT } from '../../../../shared/linux-abi/poll.ts';
import { call } from '../../../../shared/linux-abi/syscall-numbers.ts';
import type { KernelFile } from '../../descriptors/open-files.ts';
import { linux } from '../../kernel/errors.ts';
import { passthrough, type SyscallOutcome } from '../../process/outcome.ts';
import type { Thread } from '../../process/process.ts';
import type { ProgramState } from '../../program/program-state.ts';
import { passthroughNow } from '../kernel-io.ts';
import { unixTimeoutOf, waitForSocket } from './socket-timeouts.ts';

/** The kernel cannot be asked whether the queue of an unconnected peer has room, so a syscall retries after this time. */
const retryNanos = 1e6;

/** `accept` on a descriptor that the kernel serves. */
export function acceptUnix(program: ProgramState, thread: Thread): SyscallOutcome {
	const file = thread.process.file(thread.tracee.int(0));
	thread.changesReadiness = true;
	if (!file?.isSocket || file.isNonblocking) return passthrough;
	if (file.poll(POLLIN) !== 0 || !file.isListening) return passthroughNow(program, thread);
	return waitForSocket(program, thread, unixTimeoutOf(program, file, 'SO_RCVTIMEO'), () => file.poll(POLLIN) !== 0);
}

/** `connect` on a descriptor that the kernel serves. It would block there while the listener's backlog is full. */
export function connectUnix(program: ProgramState, thread: Thread): SyscallOutcome {
	const file = thread.process.file(thread.tracee.int(0));
	if (!file?.isSocket || file.isNonblocking) return passthrough;
	return tryWithoutBlocking(program, thread, file, (result) => result);
}

/**
 * Lets the kernel execute a `connect` or a send in non-blocking mode, and retries while it fails with `EAGAIN`.
 *
 * @param then gets any other result
 */
export function tryWithoutBlocking(
	program: ProgramState,
	thread: Thread,
	file: KernelFile,
	then: (result: number) => SyscallOutcome,
): SyscallOutcome {
	const timeout = unixTimeoutOf(program, file, 'SO_SNDTIMEO');
	const deadline = timeout > 0 ? program.deadline(thread, timeout) : undefined;
	// No other thread may see the flag.
	thread.isUrgent = true;
	file.isNonblocking = true;
	return (result) => {
		file.isNonblocking = false;
		if (result !== -linux.EAGAIN) return then(result);
		if (deadline !== undefined && program.now >= deadline) return result;
		thread.deadline = deadline;
		const until = deadline ?? Number.POSITIVE_INFINITY;
		const hasPeer = thread.call !== call.connect && file.poll(POLLOUT) === 0;
		if (hasPeer) return program.block(thread, { until, isReady: () => file.poll(POLLOUT) !== 0 });
		return program.block(thread, { until: Math.min(until, program.now + retryNanos) });
	};
}
