import { call, words } from '../../../shared/linux-abi/syscall-numbers.ts';
import { registers } from '../../../shared/linux-abi/x86-64/registers.ts';
import { restarts } from '../kernel/errors.ts';
import { temporaryMaskAt } from '../kernel/signals.ts';
import type { SyscallOutcome } from '../process/outcome.ts';
import type { Thread } from '../process/process.ts';
import type { ProgramState } from '../program/program-state.ts';
import { writeRemainingTimeout } from '../syscalls/io/poll.ts';
import { takesLock } from '../syscalls/processes/futex.ts';
import { writeRemainingSleep } from '../syscalls/time/sleeps.ts';

/** The syscalls that `SA_RESTART` restarts, unless they have a timeout: see signal(7). */
const restartable: ReadonlySet<number> = new Set(
	words([
		'read readv recvfrom recvmsg recvmmsg write writev pwritev2 sendto sendmsg sendmmsg sendfile accept accept4 connect',
		'futex wait4 waitid flock fcntl open openat creat',
	]).map((name) => call[name]),
);

/** Whether a pending signal ends the wait that a handler has just begun. A thread that only yields is not interrupted. */
export function isInterruptedNow({ now }: ProgramState, thread: Thread): boolean {
	if (thread.pendingSignals === 0n || thread.isZombie || thread.call === call.sched_yield) return false;
	const { until, isUninterruptible } = thread.waiting!;
	return !isUninterruptible && until > now && thread.takes(thread.signals) !== 0n;
}

/** Ends a wait because of a signal. The kernel then runs the handler, and decides whether the syscall restarts. */
export function interrupt(program: ProgramState, thread: Thread): SyscallOutcome {
	const { tracee } = thread;
	const mask = temporaryMaskAt(tracee, thread.call);
	const result = interruptedResult(thread);
	thread.waiting = undefined;
	writeRemainingSleep(program, thread);
	writeRemainingTimeout(program, thread);
	thread.changed = tracee.save();
	// Only the kernel can run a handler with the temporary mask of a syscall.
	tracee.set(registers.originalRax, mask === 0 ? -1 : call.rt_sigsuspend);
	tracee.setArg(0, mask);
	tracee.setArg(1, 8);
	tracee.store();
	// No other thread may take the signal first.
	thread.isUrgent = true;
	return () => {
		thread.isUrgent = true;
		return result;
	};
}

/** Returns the bytes that an interrupted syscall has transferred, or the code that tells the kernel when to restart it. */
export function interruptedResult({ call: number, tracee, deadline, written }: Thread): number {
	if (written > 0) return written;
	if (number === call.futex && takesLock(tracee)) return restarts.always;
	if (number === call.mq_timedreceive || number === call.mq_timedsend) return restarts.unlessAsked;
	return restartable.has(number) && !Number.isFinite(deadline) ? restarts.unlessAsked : restarts.unlessHandled;
}
