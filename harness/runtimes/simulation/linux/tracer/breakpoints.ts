import { kill } from '../../../shared/linux-abi/libc.ts';
import { PTRACE_CONT } from '../../../shared/linux-abi/ptrace.ts';
import { SIGSTOP } from '../../../shared/linux-abi/signal.ts';
import type { Thread } from '../process/process.ts';
import type { ProgramState } from '../program/program-state.ts';
import { probeDebugRegisters } from '../stalls/debug-registers.ts';
import type { StallWork } from '../stalls/stall-work.ts';
import { ThreadStalls } from '../stalls/thread-stalls.ts';
import { isBeingStopped, takeAlarm } from './watchdog.ts';

/**
 * Lets the program's threads stall at hardware breakpoints. Returns false, and tells the verdict, if the host has none.
 *
 * @param first the program's first thread, before its first instruction
 */
export function enableBreakpoints(program: ProgramState, first: Thread, work: StallWork): boolean {
	if (!probeDebugRegisters(first.tracee)) {
		program.unavailable(first, 'thread stalls between syscalls', 'debug registers do not work on this host');
		return false;
	}
	program.preemption.useBreakpoints();
	program.stalls = new ThreadStalls(program.host.random, program.preemption, program.machine.shared.sites, work);
	return true;
}

/** Call it when a thread gets the CPU. */
export function armBreakpoints({ stalls, threads, host }: ProgramState, thread: Thread): void {
	stalls?.arm(thread, threads.size > 1 && thread.spinsSince === undefined && !host.isStarting?.());
}

/** Handles a `SIGTRAP`, and may make the thread wait. Returns the signal to deliver, or 0; undefined if no hardware breakpoint was hit. */
export function handleBreakpoint(program: ProgramState, thread: Thread): number | undefined {
	const after = program.stalls?.hit(thread, takeAlarm);
	if (after === undefined || after.stallNanos === 0) return after?.signal;
	const nanos = program.stall(thread, after.stallNanos, 'instruction');
	if (nanos === 0) {
		program.stalls?.end(thread);
		return 0;
	}
	absorbAlarm(thread);
	// The fast path does not update this field, so nothing may depend on it.
	thread.call = -1;
	thread.waiting = { until: program.now + nanos };
	program.scheduler.makeWait(thread);
	return 0;
}

/** Takes a pending `SIGSTOP` of the watchdog. It would otherwise interrupt a syscall of the next thread. */
function absorbAlarm({ tracee }: Thread): void {
	if (!isBeingStopped(tracee.tid)) return;
	// The watchdog sets the alarm before it sends the signal.
	kill(tracee.tid, SIGSTOP);
	tracee.resume(PTRACE_CONT, 0);
	tracee.wait();
	takeAlarm();
}
