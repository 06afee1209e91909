import { AF_UNIX, SOCK_CLOEXEC, SOCK_STREAM } from '../../../shared/linux-abi/socket.ts';
import { call } from '../../../shared/linux-abi/syscall-numbers.ts';
import { registers } from '../../../shared/linux-abi/x86-64/registers.ts';
import type { Open } from '../descriptors/open-files.ts';
import type { SyscallOutcome } from '../process/outcome.ts';
import type { Thread } from '../process/process.ts';

/**
 * The kernel opens a Unix socket instead: its number and its flags are those of what the program opens.
 *
 * @param flags those of `socket`, which `timerfd_create` has as well
 */
export function openPlaceholder(thread: Thread, flags: number, open: () => Open): SyscallOutcome {
	const { tracee, process } = thread;
	thread.changed = tracee.save();
	tracee.set(registers.originalRax, call.socket);
	tracee.setArg(0, AF_UNIX);
	tracee.setArg(1, (flags & ~0xf) | SOCK_STREAM);
	tracee.setArg(2, 0);
	tracee.store();
	return (fd) => {
		if (fd >= 0) process.put(fd, open(), (flags & SOCK_CLOEXEC) !== 0);
	};
}
