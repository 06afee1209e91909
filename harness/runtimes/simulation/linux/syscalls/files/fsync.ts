import { call } from '../../../../shared/linux-abi/syscall-numbers.ts';
import { isVolatile } from '../../disk/disk-mirror.ts';
import type { SyscallOutcome } from '../../process/outcome.ts';
import type { Thread } from '../../process/process.ts';
import type { ProgramState } from '../../program/program-state.ts';
import type { Handlers } from '../handler.ts';
import { waitForSync } from './file-writes.ts';

function sync(program: ProgramState, thread: Thread): SyscallOutcome {
	if (thread.isWoken) return thread.syncResult;
	const extent = { dataOnly: thread.call === call.fdatasync };
	const fd = thread.tracee.int(0);
	return waitForSync(program, thread, (then) => program.disk.sync(thread.process, fd, then, extent), fd);
}

function syncAll(program: ProgramState, thread: Thread): SyscallOutcome {
	if (thread.isWoken) return thread.call === call.sync ? 0 : thread.syncResult;
	if (thread.call === call.syncfs && !isOnDisk(thread.process.pathOf(thread.tracee.int(0)))) return 0;
	return waitForSync(program, thread, (then) => {
		program.disk.syncAll(then);
		return true;
	});
}

/** Pipes, sockets, `/proc` and `/tmp` have file systems of their own. */
function isOnDisk(path: string | undefined): boolean {
	return path?.startsWith('/') === true && !isVolatile(path);
}

/** Syscalls that make changes durable. `DiskMirror` passes them to the simulated disk. */
export const syncSyscalls: Handlers = {
	[call.fsync]: sync,
	[call.fdatasync]: sync,
	[call.sync]: syncAll,
	[call.syncfs]: syncAll,
	// It does not promise that anything survives a power failure.
	[call.sync_file_range]: () => 0,
};
