import { MAP_ANONYMOUS, MAP_SHARED, MS_INVALIDATE, MS_SYNC, PROT_WRITE } from '../../../../shared/linux-abi/mman.ts';
import { call } from '../../../../shared/linux-abi/syscall-numbers.ts';
import { pageSize } from '../../../os/files/inode.ts';
import { patchMapping } from '../../instructions/patch-code.ts';
import { passthrough, type SyscallOutcome } from '../../process/outcome.ts';
import type { Thread } from '../../process/process.ts';
import type { ProgramState } from '../../program/program-state.ts';
import type { Handlers } from '../handler.ts';
import { waitForSync } from './file-writes.ts';

function map({ disk }: ProgramState, { tracee, process }: Thread): SyscallOutcome {
	if ((tracee.int(3) & (MAP_SHARED | MAP_ANONYMOUS)) !== MAP_SHARED) return passthrough;
	const fd = tracee.int(4);
	const isWritable = (tracee.int(2) & PROT_WRITE) !== 0;
	return (address) => {
		if (address >= 0) disk.mapped(process, fd, address, isWritable);
	};
}

/** The filter stops only at `PROT_WRITE`. */
function protect({ disk: { mappings } }: ProgramState, { tracee, process }: Thread): SyscallOutcome {
	if (mappings.hasReadOnly) mappings.madeWritable(process.pid, tracee.arg(0), tracee.arg(1));
	return passthrough;
}

/** `MS_SYNC` is an `fdatasync` of the mapped ranges. `MS_ASYNC` does nothing on Linux. The kernel rejects bad arguments. */
function syncMemory(program: ProgramState, thread: Thread): SyscallOutcome {
	const { tracee, process } = thread;
	if (thread.isWoken) return thread.syncResult;
	const address = tracee.arg(0);
	if ((tracee.int(2) & ~MS_INVALIDATE) !== MS_SYNC || address % pageSize !== 0) return passthrough;
	const parts = program.disk.mappings.partsIn(process.pid, address, tracee.arg(1));
	if (parts.length === 0) return passthrough;
	return waitForSync(program, thread, (then) => {
		let left = parts.length;
		let failure: Parameters<typeof then>[0];
		for (const { inode, range } of parts) {
			const synced: typeof then = (refusal) => {
				failure ??= refusal;
				inode.hasUnseenError &&= refusal === undefined;
				if (--left === 0) then(failure);
			};
			program.disk.syncFile(inode, synced, { dataOnly: true, range });
		}
		return true;
	});
}

/** Syscalls that let a program change a file through its memory: see `FileMappings`. */
export const mappingSyscalls: Handlers = {
	[call.mmap]: (program, thread) => mapCode(thread) ?? map(program, thread),
	[call.mprotect]: protect,
	[call.pkey_mprotect]: protect,
	[call.msync]: syncMemory,
};

const PROT_EXEC = 4;

/** Handles an `mmap` of a library's code: see `instructions/`. Returns undefined for other mappings. */
function mapCode({ tracee }: Thread): SyscallOutcome | undefined {
	const size = tracee.arg(1);
	const access = tracee.int(2);
	const flags = tracee.int(3);
	const fd = tracee.int(4);
	const offset = tracee.arg(5);
	if ((access & PROT_EXEC) === 0 || (flags & MAP_ANONYMOUS) !== 0) return undefined;
	// A patch of a shared mapping would change the file.
	if ((flags & MAP_SHARED) !== 0) return (access & PROT_WRITE) === 0 ? passthrough : undefined;
	return (address) => {
		if (address >= 0) patchMapping(tracee, `/proc/${tracee.tid}/fd/${fd}`, { address, size, offset });
	};
}
