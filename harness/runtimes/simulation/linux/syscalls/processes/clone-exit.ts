import {
	CLONE_FILES,
	CLONE_NEWCGROUP,
	CLONE_NEWIPC,
	CLONE_NEWNET,
	CLONE_NEWNS,
	CLONE_NEWPID,
	CLONE_NEWUSER,
	CLONE_NEWUTS,
	CLONE_PARENT,
	CLONE_THREAD,
	CLONE_UNTRACED,
} from '../../../../shared/linux-abi/process.ts';
import { call } from '../../../../shared/linux-abi/syscall-numbers.ts';
import { linux } from '../../kernel/errors.ts';
import { passthrough, type SyscallOutcome } from '../../process/outcome.ts';
import type { Thread } from '../../process/process.ts';
import { unsupported } from '../../process/unsupported.ts';
import { leaderExits } from '../../program/lifecycle.ts';
import type { ProgramState } from '../../program/program-state.ts';
import type { Handlers } from '../handler.ts';

/** All `CLONE_NEW*` flags, but for that of time namespaces, whose bit `clone` uses for the exit signal. */
const newNamespaces =
	CLONE_NEWNS | CLONE_NEWCGROUP | CLONE_NEWUTS | CLONE_NEWIPC | CLONE_NEWUSER | CLONE_NEWPID | CLONE_NEWNET;

function clone(program: ProgramState, thread: Thread): SyscallOutcome {
	const { tracee } = thread;
	// The lower half alone: a number cannot hold all 64 bits.
	const flags =
		thread.call === call.clone3 ? tracee.readU32(tracee.arg(0)) : thread.call === call.clone ? tracee.int(0) : 0;
	// Docker refuses them too.
	if (((flags ?? 0) & newNamespaces) !== 0) return -linux.EPERM;
	if (((flags ?? 0) & CLONE_UNTRACED) !== 0) throw unsupported(thread, ' with CLONE_UNTRACED');
	if (((flags ?? 0) & (CLONE_FILES | CLONE_THREAD)) === CLONE_FILES)
		return program.refused(thread, 'clone with CLONE_FILES for a new process', 'EINVAL');
	if (((flags ?? 0) & (CLONE_PARENT | CLONE_THREAD)) === CLONE_PARENT)
		return program.refused(thread, 'clone CLONE_PARENT', 'EINVAL');
	program.processLimit.beforeClone(program, thread.process);
	return passthrough;
}

/** With several threads, the tracer must see the end of a failed call too: see `tracer/threaded-exec.ts`. */
function execute(_: ProgramState, { process }: Thread): SyscallOutcome {
	return process.threads.size > 1 ? () => {} : passthrough;
}

/** Creation and exit of threads and processes. */
export const processSyscalls: Handlers = {
	[call.clone]: clone,
	[call.clone3]: clone,
	[call.fork]: clone,
	[call.vfork]: clone,
	[call.execve]: execute,
	[call.execveat]: execute,
	[call.exit_group]: () => passthrough,
	[call.exit](program, thread) {
		const { process, tracee } = thread;
		const others = [...process.threads.values()].some((other) => other !== thread && !other.isZombie);
		if (!others || tracee.tid !== process.pid) return passthrough;
		leaderExits(program, thread);
		return program.block(thread, {});
	},
	[call.set_tid_address](_, thread) {
		thread.clearAddress = thread.tracee.arg(0);
		return passthrough;
	},
};
