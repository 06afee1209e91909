import { throwIfInterrupted } from '../../../../model/support/interruption.ts';
import { syscall } from '../../../shared/linux-abi/libc.ts';
import {
	PTRACE_CONT,
	PTRACE_EVENT_CLONE,
	PTRACE_EVENT_EXEC,
	PTRACE_EVENT_FORK,
	PTRACE_EVENT_SECCOMP,
	PTRACE_EVENT_STOP,
	PTRACE_EVENT_VFORK,
	PTRACE_SYSCALL,
} from '../../../shared/linux-abi/ptrace.ts';
import { SIGSEGV, SIGSTOP, SIGSYS, SIGTRAP } from '../../../shared/linux-abi/signal.ts';
import { nanos } from '../../../shared/linux-abi/stubs/layout.generated.ts';
import { call, nameOf, words } from '../../../shared/linux-abi/syscall-numbers.ts';
import { registers } from '../../../shared/linux-abi/x86-64/registers.ts';
import { EndlessComputation, NotSimulated } from '../../os/simulation-limit.ts';
import { emulateRdtsc } from '../clock/rdtsc.ts';
import { refuseForeignCall } from '../containment/foreign-abi.ts';
import { isInFastPath } from '../fast-path/layout.ts';
import { linux } from '../kernel/errors.ts';
import { mayBeFatal, setMask } from '../kernel/signals.ts';
import type { Tracee } from '../kernel/tracee.ts';
import { blocked, passthrough, type SyscallOutcome } from '../process/outcome.ts';
import { sleepOfSpinner } from '../process/preemption.ts';
import type { Thread } from '../process/process.ts';
import { stopsProcess } from '../program/job-control.ts';
import { ended, executed, forked } from '../program/lifecycle.ts';
import type { ProgramState, SyscallInterceptor } from '../program/program-state.ts';
import { settleTerminals } from '../program/terminals.ts';
import { handlers } from '../syscalls/dispatch.ts';
import { locksAreAwaited } from '../syscalls/files/locks.ts';
import type { Handler } from '../syscalls/handler.ts';
import { callHandler, recoverInFastPath } from './bad-addresses.ts';
import { armBreakpoints, handleBreakpoint } from './breakpoints.ts';
import { lookIfBusy } from './busy-threads.ts';
import { handleClockRead } from './clock-reads.ts';
import { interrupt, interruptedResult, isInterruptedNow } from './interrupts.ts';
import { pauseForOthers, sameStack, sameState, spins, waitForOthers } from './spin-detection.ts';
import { isInThreadedExec, waitForThreadedExec } from './threaded-exec.ts';
import { handleHostInstruction } from './trapped-instructions.ts';
import { type Alarm, computedMs, dismissAlarm, isBeingStopped, takeAlarm, watched } from './watchdog.ts';

/** Syscalls that `fast-path.c` may handle. */
const fastPathCandidates: ReadonlySet<number> = new Set(
	words([
		'read pread64 recvfrom write writev pwrite64 sendto setsockopt epoll_wait epoll_pwait',
		'openat newfstatat stat lstat fstat close ioctl fcntl futex times',
	]).map((name) => call[name]),
);
/** Syscalls that do not change readiness, or update it themselves. */
const keepsReadiness: ReadonlySet<number> = new Set(
	words([
		'read recvfrom write sendto close accept accept4 epoll_wait epoll_pwait futex nanosleep clock_nanosleep sched_yield getrandom',
		'fsync fdatasync pread64 preadv getdents64 readlink readlinkat mmap',
		'pwrite64 setsockopt getsockname getpeername newfstatat fstat stat lstat openat getrusage',
		'readv writev poll ppoll select pselect6 statx times sysinfo getsockopt',
	]).map((name) => call[name]),
);

/**
 * A thread that has spun has used its time slice, and yields after one syscall. If that wakes the waiter of a mutex, the loop would
 * otherwise take the mutex again before the waiter runs.
 */
const quantumAfterSpin = 2;
/** These looks together cost about as much as one loop that is found late. */
const earlyLooksAfterSpin = 16;

/** Runs a thread until it waits, ends, or has to yield to another one. */
export function continueThread(program: ProgramState, thread: Thread): void {
	const { tracee } = thread;
	thread.process.signalVersion++;
	program.switches++;
	// The kernel has the signal that ended a wait without a syscall.
	if (!thread.isInCall && !thread.isAfterCall) thread.isInterrupted = false;
	thread.quantum = thread.spinsSince === undefined ? program.preemption.quantum() : quantumAfterSpin;
	let request = thread.isInCall ? perform(program, thread) : thread.isAfterCall ? repeat(thread) : thread.request;
	thread.request = PTRACE_CONT;
	if (request !== 0) armBreakpoints(program, thread);
	let signal = 0;
	const { shared } = program.machine;
	shared.locksAreAwaited = locksAreAwaited(program);
	shared.setWaiters(program.futexes.addressesIn(thread.process));
	while (request !== 0) {
		throwIfInterrupted();
		const { hasOthers } = program.scheduler;
		// A thread that never waits yields to the network, if there is no other thread.
		const isPreempted =
			thread.process.isStopped ||
			(--thread.quantum <= 0 && (hasOthers || program.now > program.limit || sleepOfSpinner(thread) > 0));
		if (isPreempted && signal === 0 && !thread.isUrgent) {
			thread.request = request;
			preempt(program, thread);
			return;
		}
		thread.isUrgent = false;
		if (thread.changesReadiness) shared.forget();
		program.deliverLoopback();
		if (program.usesTerminals) shared.begin(thread, 0, 0);
		else shared.begin(thread, thread.quantum, hasOthers ? 0 : program.limit);
		const isAlive = tracee.resume(program.trace === undefined ? request : PTRACE_SYSCALL, signal);
		const status = isAlive ? waitOutsideFastPath(program, thread, request, signal) : tracee.wait(1);
		const answers = shared.apply(program, thread);
		thread.quantum -= answers;
		if (answers > 0) thread.spinsSince = undefined;
		if (thread.changesReadiness) shared.forget();
		thread.changesReadiness = false;
		if (!isAlive || status === undefined || (status & 0x7f) !== 0x7f) {
			ended(program, thread, status ?? 0);
			return;
		}
		const stop = (status >> 8) & 0xff;
		lookIfBusy(program, thread, stop === SIGSTOP);
		const event = status >> 16;
		signal = 0;
		if (event === PTRACE_EVENT_SECCOMP) request = enter(program, thread);
		else if (event === PTRACE_EVENT_CLONE || event === PTRACE_EVENT_FORK || event === PTRACE_EVENT_VFORK) {
			request = forked(program, thread, event === PTRACE_EVENT_VFORK);
		} else if (event === PTRACE_EVENT_EXEC) request = executed(program, thread);
		else if (stop === (SIGTRAP | 0x80)) {
			request = finish(program, thread);
			if (request !== 0) program.trace?.returned(thread);
		} else if (event === PTRACE_EVENT_STOP) request = thread.finish === undefined ? PTRACE_CONT : PTRACE_SYSCALL;
		else {
			signal = stop === SIGSTOP ? look(program, thread, takeAlarm() ?? 'computes') : stop;
			const afterBreakpoint = signal === SIGTRAP ? handleBreakpoint(program, thread) : undefined;
			if (thread.waiting !== undefined) return;
			if (afterBreakpoint !== undefined) {
				signal = afterBreakpoint;
				ignoreStop(thread);
			}
			if (stopsProcess(program, thread, signal)) signal = 0;
			if (signal === SIGSYS) refuseForeignCall(thread);
			if (signal === SIGSEGV && handleRdtsc(program, thread)) signal = 0;
			if (signal === SIGTRAP && (handleClockRead(program, thread) || shared.sites.recover(tracee, thread.process))) {
				signal = 0;
				ignoreStop(thread);
			}
			const emulated = signal === SIGTRAP ? handleHostInstruction(program, thread) : undefined;
			if (emulated !== undefined) signal = 0;
			if (emulated === 'free') ignoreStop(thread);
			program.exits.delivers(thread, signal);
			request = PTRACE_CONT;
		}
	}
}

function preempt({ scheduler, now, host }: ProgramState, thread: Thread): void {
	scheduler.wake(now);
	const sleep = sleepOfSpinner(thread);
	if (sleep === 0) scheduler.makeReady(thread);
	else {
		host.faultPoints?.spinWatch?.skipsSpin(sleep);
		// The fast path does not update this field, so nothing may depend on it.
		thread.call = -1;
		thread.waiting = { until: now + sleep };
		scheduler.makeWait(thread);
	}
}

/** Emulates the trapped instruction if it is `rdtsc` or `rdtscp`. Returns whether it was. */
function handleRdtsc({ clock, machine, trace }: ProgramState, thread: Thread): boolean {
	const { tracee, process } = thread;
	const instruction = emulateRdtsc(clock, tracee);
	if (instruction === undefined) return false;
	thread.spinsSince = undefined;
	thread.clockReads++;
	if (instruction === 'rdtsc' && trace === undefined) machine.shared.sites.patchRdtsc(tracee, process);
	return true;
}

/** The watchdog or a watchpoint may stop a thread in `fast-path.c`, when half of a record is in the log. That thread continues. */
function waitOutsideFastPath(
	program: ProgramState,
	thread: Thread,
	request: number,
	signal: number,
): number | undefined {
	const { tracee } = thread;
	const { trace } = program;
	for (;;) {
		const wait = (): number | undefined => waitForStop(program, thread, signal);
		const status = watched(thread, trace === undefined ? wait : () => trace.skipExtraStops(thread, request, wait));
		if (status === ((SIGSEGV << 8) | 0x7f) && recoverInFastPath(tracee)) {
			tracee.resume(request, 0);
			continue;
		}
		const stalls = status === ((SIGTRAP << 8) | 0x7f) ? program.stalls : undefined;
		if (status !== ((SIGSTOP << 8) | 0x7f) && stalls === undefined) return status;
		tracee.load();
		if (!isInFastPath(tracee.get(registers.rip)) || !(stalls?.ignoreHit(thread) ?? dismissAlarm())) return status;
		tracee.resume(request, 0);
	}
}

/** The kernel reports the end of a process's first thread only after that of all others, which are reaped here. */
function waitForStop(program: ProgramState, thread: Thread, signal: number): number | undefined {
	const { tracee, process } = thread;
	if (isInThreadedExec(thread)) return waitForThreadedExec(program, thread);
	const mayEnd = (mayBeFatal(signal) || thread.call === call.exit_group) && process.threads.size > 1;
	if (!mayEnd) return tracee.wait();
	const others = [...process.threads.values()].filter((other) => other !== thread && !other.isZombie);
	for (;;) {
		const status = tracee.wait(1);
		if (status !== undefined) return status;
		for (const other of others) {
			const end = other.tracee.wait(1);
			if (end === undefined) continue;
			if ((end & 0x7f) === 0x7f) other.tracee.resume(PTRACE_CONT, 0);
			else program.removeThread(other);
		}
		// The tracee runs on the same CPU.
		syscall(call.sched_yield);
	}
}

/** Handles a watchdog alarm: lets other threads run if this one spins. Returns a signal that has arrived, or 0. */
function look(program: ProgramState, thread: Thread, alarm: Alarm): number {
	const { tracee, process } = thread;
	if (alarm === 'keeps the tracer waiting') {
		ignoreStop(thread);
		return 0;
	}
	if (alarm === 'computes without end' || alarm === 'waits in the kernel') {
		const where = alarm === 'waits in the kernel' ? `, in \`${nameOf.get(thread.call) ?? thread.call}\`` : '';
		const message = `${alarm}${where}: the process \`${process.name}\``;
		throw alarm === 'waits in the kernel' ? new NotSimulated(message) : new EndlessComputation(message);
	}
	const isSuspect = alarm === 'computes for long' && process.threads.size > 1;
	const found = spins(program, thread, isSuspect ? sameStack(tracee) : sameState(tracee));
	// The caller handles a breakpoint as if the watchdog had not stopped the thread.
	if (found === SIGTRAP) return found;
	const loop = typeof found === 'object' ? found : undefined;
	if (loop === undefined) program.host.faultPoints?.spinWatch?.computed(computedMs());
	// A loop that counts in a register never repeats. It must not wait forever for a lock that a stalled thread holds.
	const mayAwaitStalled = found === undefined && alarm === 'computes for long' && program.stalls?.hasStalledThreads;
	const dependsOnHost = mayAwaitStalled || loop?.isDeterministic === false;
	if (dependsOnHost) program.hostDependent(thread, 'preemption in a loop without syscalls');
	if (loop !== undefined || mayAwaitStalled) program.stalls?.spun(thread, dependsOnHost || isSuspect);
	if (loop === undefined && !mayAwaitStalled) ignoreStop(thread);
	else if (isSuspect || loop === undefined) pauseForOthers(program, thread);
	else waitForOthers(program, thread, loop);
	if (typeof found === 'number') return found;
	thread.earlyLooks = loop === undefined ? thread.earlyLooks - 1 : earlyLooksAfterSpin;
	return 0;
}

/** Some stops depend on real time. They must neither use up the time slice nor preempt the thread. */
function ignoreStop(thread: Thread): void {
	thread.quantum++;
	thread.isUrgent = true;
}

/** A signal that waits would change what the syscall does: the thread gets it first, and then begins the syscall again. */
function postpone(thread: Thread): number {
	const { tracee } = thread;
	tracee.load();
	restartSyscall(tracee, tracee.get(registers.originalRax));
	return PTRACE_CONT;
}

/**
 * A preempted thread may stall, and then restarts its syscall. Otherwise threads would rarely interleave between two non-blocking syscalls,
 * because computation takes no virtual time.
 */
function stalls(program: ProgramState, thread: Thread): boolean {
	const stall = program.stall(thread, program.preemption.stallAtCall(thread), 'syscall');
	if (stall === 0) return false;
	thread.request = postpone(thread);
	thread.waiting = { until: program.now + stall };
	program.scheduler.makeWait(thread);
	return true;
}

function restartSyscall(tracee: Tracee, number: number): void {
	tracee.set(registers.rax, number);
	tracee.set(registers.originalRax, -1);
	tracee.set(registers.rip, tracee.get(registers.rip) - 2);
	tracee.store();
}

function enter(program: ProgramState, thread: Thread): number {
	const { tracee } = thread;
	if (isBeingStopped(tracee.tid)) {
		ignoreStop(thread);
		return postpone(thread);
	}
	tracee.load();
	thread.call = tracee.low(registers.originalRax);
	const isRetry = restoreMask(thread);
	program.exits.calls(thread);
	if (thread.call !== call.sched_yield) thread.clockReads = 0;
	thread.spinsSince = undefined;
	thread.process.signalVersion++;
	program.clock.now += nanos.syscall;
	if (program.usesTerminals) settleTerminals(program);
	thread.calledAt = program.now;
	if (thread.quantum <= 1 && !isRetry && program.scheduler.hasOthers && stalls(program, thread)) return 0;
	if (fastPathCandidates.has(thread.call) && program.trace === undefined)
		program.machine.shared.sites.patchSyscall(tracee, thread.process);
	return perform(program, thread);
}

/** Handles the syscall that the thread is stopped in. Returns how it continues; 0 if it waits. */
function perform(program: ProgramState, thread: Thread): number {
	const { tracee } = thread;
	if (program.machine.shared.watchesFiles || !keepsReadiness.has(thread.call)) thread.changesReadiness = true;
	const outcome = outcomeOf(program, thread);
	program.deliverLoopback();
	if (thread.changesReadiness) program.machine.shared.forget();
	if (thread.call === call.futex) program.machine.shared.setWaiters(program.futexes.addressesIn(thread.process));
	if (outcome === blocked) {
		program.trace?.blocked(thread);
		program.exits.waits(thread);
		program.scheduler.makeWait(thread);
		return 0;
	}
	thread.isInCall = false;
	program.endWait(thread);
	thread.isWoken = false;
	thread.written = 0;
	if (outcome === passthrough) return PTRACE_CONT;
	if (typeof outcome === 'number') {
		tracee.set(registers.originalRax, -1);
		tracee.set(registers.rax, outcome);
		tracee.store();
		return PTRACE_CONT;
	}
	thread.finish = outcome;
	return PTRACE_SYSCALL;
}

/** As on Linux, a syscall that can complete does so, even if a signal is pending. */
function outcomeOf(program: ProgramState, thread: Thread): SyscallOutcome {
	thread.isInCall = true;
	thread.isInterrupted = false;
	const handler = handlers[thread.call];
	const outcome =
		handler === undefined
			? -linux.ENOSYS
			: program.interceptor === undefined
				? callHandler(handler, program, thread)
				: intercept(program.interceptor, handler, program, thread);
	return outcome === blocked && isInterruptedNow(program, thread) ? interrupt(program, thread) : outcome;
}

/** The closure is in a function of its own, so that other runs do not allocate its context. */
function intercept(
	interceptor: SyscallInterceptor,
	handler: Handler,
	program: ProgramState,
	thread: Thread,
): SyscallOutcome {
	return interceptor.handle(thread, () => callHandler(handler, program, thread));
}

/** Undoes the mask of `repeat`. Returns whether there was one. */
function restoreMask(thread: Thread): boolean {
	if (thread.savedMask === undefined) return false;
	setMask(thread.tracee, thread.savedMask);
	thread.savedMask = undefined;
	return true;
}

/** The kernel has executed the syscall. Returns how the thread continues; 0 if it waits. */
function finish(program: ProgramState, thread: Thread): number {
	const { finish, changed, tracee } = thread;
	thread.finish = undefined;
	thread.changed = undefined;
	if (finish === undefined) return PTRACE_CONT;
	tracee.load();
	const { result } = tracee;
	if (changed !== undefined) tracee.restoreCall(changed);
	let other = finish(result);
	if (other === blocked && isInterruptedNow(program, thread)) {
		other = interruptedResult(thread);
		thread.waiting = undefined;
		thread.isUrgent = true;
		program.endWait(thread);
	}
	if (typeof other === 'number') tracee.set(registers.rax, other);
	if (typeof other === 'number' || changed !== undefined) tracee.store();
	if (other !== blocked) return PTRACE_CONT;
	thread.isAfterCall = true;
	program.exits.waits(thread);
	program.scheduler.makeWait(thread);
	return 0;
}

/** Restarts a syscall that the kernel has only tried. Signals wait until it has been tried again, because it may now succeed. */
function repeat(thread: Thread): number {
	const { tracee } = thread;
	thread.isAfterCall = false;
	if (thread.pendingSignals !== 0n) {
		thread.savedMask = thread.signals.blocked;
		thread.isUrgent = true;
		setMask(tracee, -1n);
	}
	restartSyscall(tracee, thread.call);
	thread.isInterrupted = false;
	return PTRACE_CONT;
}
