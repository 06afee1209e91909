import { linux } from '../../../shared/linux-abi/errno.ts';
import { registers } from '../../../shared/linux-abi/x86-64/registers.ts';
import { fastPathFaultEntry, isInFastPathHandler } from '../fast-path/layout.ts';
import type { Tracee } from '../kernel/tracee.ts';
import { blocked, SyscallError, type SyscallOutcome } from '../process/outcome.ts';
import type { Thread } from '../process/process.ts';
import type { ProgramState } from '../program/program-state.ts';
import type { Handler } from '../syscalls/handler.ts';

/** Calls a handler. The syscall fails with `EFAULT` if the handler could not read an argument or write a result. */
export function callHandler(handler: Handler, program: ProgramState, thread: Thread): SyscallOutcome {
	const { tracee } = thread;
	tracee.unreadable = -1;
	tracee.unwritable = -1;
	try {
		const outcome = handler(program, thread);
		// If the kernel executes the syscall, it finds the bad address itself.
		if (!hasFaulted(tracee) || (typeof outcome !== 'number' && outcome !== blocked)) return outcome;
	} catch (error) {
		if (error instanceof SyscallError) return -error.errno;
		// The handler has tried to decode bytes that it did not get.
		if (!(error instanceof RangeError) || tracee.unreadable === -1) throw error;
	}
	thread.waiting = undefined;
	return -linux.EFAULT;
}

/** Call it at a `SIGSEGV`. If the fast path has used a bad pointer, the thread makes the real syscall instead. Returns whether it has. */
export function recoverInFastPath(tracee: Tracee): boolean {
	tracee.load();
	const address = tracee.get(registers.rip);
	// A fault in an entry point would only repeat.
	if (!isInFastPathHandler(address)) return false;
	tracee.set(registers.rip, fastPathFaultEntry);
	tracee.store();
	return true;
}

/** Many pointers may be null. Handlers also look at memory that Linux does not read, so only arguments count as unreadable. */
function hasFaulted(tracee: Tracee): boolean {
	if (tracee.unwritable > 0) return true;
	return tracee.unreadable > 0 && [0, 1, 2, 3, 4, 5].some((i) => tracee.arg(i) === tracee.unreadable);
}
