import { O_ACCMODE, O_RDONLY, O_WRONLY } from '../../../shared/linux-abi/fcntl.ts';
import { POLLIN } from '../../../shared/linux-abi/poll.ts';
import { descriptorKinds } from '../../../shared/linux-abi/stubs/layout.generated.ts';
import { call } from '../../../shared/linux-abi/syscall-numbers.ts';
import type { KernelFile } from '../descriptors/open-files.ts';
import { passthrough, type SyscallOutcome } from '../process/outcome.ts';
import type { Thread } from '../process/process.ts';
import type { ProgramState } from '../program/program-state.ts';
import { readTimeoutOf } from '../program/terminals.ts';

/** The kernel executes a syscall that would not wait now, but might after others have run. */
export function passthroughNow(program: ProgramState, thread: Thread): SyscallOutcome {
	// Otherwise a thread that only makes such calls would never yield.
	if (thread.quantum <= 0 && program.scheduler.hasOthers) return program.block(thread, { until: program.now });
	thread.isUrgent = true;
	return passthrough;
}

/** A descriptor that the kernel serves: a syscall that would wait there must wait here. */
export function transferInKernel(program: ProgramState, thread: Thread, event: number): SyscallOutcome {
	const fd = thread.tracee.int(0);
	const file = thread.process.file(fd);
	const { shared } = program.machine;
	if (file !== undefined)
		shared.setKind(thread.process, fd, file.isRegular ? descriptorKinds.file : descriptorKinds.other);
	if (file?.isRegular !== true) thread.changesReadiness = true;
	if (file === undefined || file.isRegular || file.isNonblocking) return passthrough;
	if (file.poll(event) !== 0) return passthroughNow(program, thread);
	if (returnsAtOnce(thread, file, event)) return passthrough;
	const until = program.usesTerminals
		? program.deadline(thread, readTimeoutOf(thread.process, fd, file))
		: Number.POSITIVE_INFINITY;
	return program.now >= until ? 0 : program.block(thread, { until, isReady: () => file.poll(event) !== 0 });
}

/** The kernel does not wait if the descriptor is open in the other direction only, or if there is nothing to read into. */
function returnsAtOnce({ call: number, tracee }: Thread, file: KernelFile, event: number): boolean {
	const isEmpty = (number === call.read || number === call.readv) && tracee.arg(2) === 0;
	return isEmpty || (file.flags & O_ACCMODE) === (event === POLLIN ? O_WRONLY : O_RDONLY);
}
