import { linux } from '../../../../shared/linux-abi/errno.ts';
import { call } from '../../../../shared/linux-abi/syscall-numbers.ts';
import { CLOCK_THREAD_CPUTIME_ID, TIMER_ABSTIME } from '../../../../shared/linux-abi/time.ts';
import { registers } from '../../../../shared/linux-abi/x86-64/registers.ts';
import { isInVirtualClock } from '../../clock/clock-page.ts';
import type { CpuClock } from '../../clock/cpu-clock.ts';
import { blocked, type SyscallOutcome } from '../../process/outcome.ts';
import { readingsMax, shortSleepNanos, sleepOfSpinner } from '../../process/preemption.ts';
import type { Thread } from '../../process/process.ts';
import { SysmonSleep, sysmonSleepNanos } from '../../process/sysmon-sleep.ts';
import type { ProgramState } from '../../program/program-state.ts';
import type { Handlers } from '../handler.ts';
import { clocksWithoutTimers, clockWithId } from './clock-ids.ts';
import { absoluteDeadline, readTime, timeFields } from './timespec.ts';

/** A thread that yields while no other can run waits for one that sleeps. */
const idleNanos = 100_000;
const stretchedSleepNanos = 20_000_000;

/** Waits until a time on the monotonic clock. */
function sleep(program: ProgramState, thread: Thread, until: number): SyscallOutcome {
	return program.now >= until ? 0 : program.block(thread, { until });
}

/** Go's monitor polls with short sleeps, so they take longer unless another thread waits for the disk. */
function shortSleep(program: ProgramState, thread: Thread, nanos: number): SyscallOutcome {
	const { now, scheduler } = program;
	if (nanos === sysmonSleepNanos) thread.process.isGo = true;
	// Go backs off for 3 µs before it steals work, and keeps its CPU meanwhile.
	if (nanos < sysmonSleepNanos && thread.process.isGo) return sleep(program, thread, program.deadline(thread, nanos));
	thread.deadline ??= now + program.preemption.sleep(nanos);
	if (now >= thread.deadline) return 0;
	const isExact = !scheduler.hasOthers || scheduler.waiting.some(({ waiting }) => waiting?.isUninterruptible);
	if (isExact || nanos !== sysmonSleepNanos)
		return program.block(thread, { until: isExact ? thread.deadline : now + stretchedSleepNanos });
	thread.waiting = new SysmonSleep(thread, program.clock, stretchedSleepNanos);
	return blocked;
}

/** `thread.deadline` is a time of the CPU clock here. */
function sleepOnCpuClock(program: ProgramState, thread: Thread, clock: CpuClock, isAbsolute: boolean): SyscallOutcome {
	const { tracee } = thread;
	if (clock === thread.cpuClock) return -linux.EINVAL;
	thread.deadline ??= Number(readTime(tracee, tracee.arg(2))) + (isAbsolute ? 0 : clock.nanos);
	const { deadline } = thread;
	const isReady = (): boolean => clock.nanos >= deadline;
	return isReady() ? 0 : program.block(thread, { isReady });
}

function clockNanosleep(program: ProgramState, thread: Thread): SyscallOutcome {
	const { tracee } = thread;
	const id = tracee.int(0);
	if (clocksWithoutTimers.has(id) || id === CLOCK_THREAD_CPUTIME_ID) return -linux.EOPNOTSUPP;
	const clock = clockWithId(program, thread, id);
	if (clock === undefined) return -linux.EINVAL;
	if (tracee.arg(2) === 0) return -linux.EFAULT;
	const isAbsolute = (tracee.int(1) & TIMER_ABSTIME) !== 0;
	if (typeof clock === 'object') return sleepOnCpuClock(program, thread, clock, isAbsolute);
	if (isAbsolute) return sleep(program, thread, absoluteDeadline(program, thread, tracee.arg(2), clock === 'wall'));
	thread.deadline ??= program.now + Number(readTime(tracee, tracee.arg(2)));
	return sleep(program, thread, thread.deadline);
}

/** Call it when a signal interrupts a syscall. If that is a relative sleep, tells the program how much of it is left. */
export function writeRemainingSleep(program: ProgramState, thread: Thread): void {
	const { call: number, tracee, calledAt, deadline = 0 } = thread;
	const write = (at: number, nanos: number): unknown =>
		at !== 0 && tracee.writeNumbers(at, ...timeFields(Math.max(0, nanos)));
	// The deadline of a short sleep is later than the program has asked for.
	if (number === call.nanosleep) write(tracee.arg(1), calledAt + Number(readTime(tracee, tracee.arg(0))) - program.now);
	if (number !== call.clock_nanosleep || (tracee.int(1) & TIMER_ABSTIME) !== 0) return;
	const clock = clockWithId(program, thread, tracee.int(0));
	write(tracee.arg(3), deadline - (typeof clock === 'object' ? clock.nanos : program.now));
}

/** Sleeps and `sched_yield`. */
export const sleepSyscalls: Handlers = {
	[call.nanosleep](program, thread) {
		const nanos = Number(readTime(thread.tracee, thread.tracee.arg(0)));
		if (nanos < shortSleepNanos) return shortSleep(program, thread, nanos);
		return sleep(program, thread, program.deadline(thread, nanos));
	},
	[call.clock_nanosleep]: clockNanosleep,
	[call.sched_yield](program, thread) {
		if (thread.deadline !== undefined) return 0;
		const isReading = isInVirtualClock(thread.tracee.get(registers.rip));
		thread.clockReads = isReading ? thread.clockReads + readingsMax : 0;
		const stall = isReading ? program.stall(thread, program.preemption.stall(thread), 'syscall') : 0;
		program.host.faultPoints?.spinWatch?.skipsSpin(sleepOfSpinner(thread));
		if (isReading) thread.deadline = program.now + Math.max(stall, sleepOfSpinner(thread));
		else thread.deadline = program.scheduler.hasReady ? program.now : program.now + idleNanos;
		return program.block(thread, { until: thread.deadline });
	},
};
