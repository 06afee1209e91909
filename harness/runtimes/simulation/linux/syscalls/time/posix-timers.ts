import { linux } from '../../../../shared/linux-abi/errno.ts';
import {
	SIGALRM,
	SIGEV_NONE,
	SIGEV_SIGNAL,
	SIGEV_THREAD,
	SIGEV_THREAD_ID,
	SIGRTMAX,
} from '../../../../shared/linux-abi/signal.ts';
import { call } from '../../../../shared/linux-abi/syscall-numbers.ts';
import { TIMER_ABSTIME } from '../../../../shared/linux-abi/time.ts';
import { Timer } from '../../clock/timers.ts';
import { isQueued, queueSignal } from '../../kernel/signals.ts';
import { SyscallError } from '../../process/outcome.ts';
import type { PosixTimer, Thread } from '../../process/process.ts';
import type { ProgramState } from '../../program/program-state.ts';
import type { Handlers } from '../handler.ts';
import { clocksWithoutTimers, clockWithId } from './clock-ids.ts';
import { readSetting, stopped, TimerControl } from './timer-settings.ts';
import { units } from './timespec.ts';

/** `DELAYTIMER_MAX` */
const overrunMax = 2 ** 31 - 1;

interface Notification {
	readonly signal: number;
	readonly value: bigint;
	/** Absent if any thread of the process may take the signal. */
	readonly target?: Thread;
}

/** Reads the `struct sigevent` of `timer_create`. Returns undefined for `SIGEV_NONE`. */
function readNotification(program: ProgramState, { tracee, process }: Thread, id: number): Notification | undefined {
	if (tracee.arg(1) === 0) return { signal: SIGALRM, value: BigInt(id) };
	const event = tracee.read(tracee.arg(1), 20);
	const value = event.readBigUInt64LE(0);
	const signal = event.readInt32LE(8);
	const kind = event.readInt32LE(12);
	if (kind === SIGEV_NONE) return undefined;
	if (signal < 1 || signal > SIGRTMAX) throw new SyscallError(linux.EINVAL);
	if (kind === SIGEV_SIGNAL || kind === SIGEV_THREAD) return { signal, value };
	const target = kind === SIGEV_THREAD_ID ? program.threadWithId(event.readInt32LE(16)) : undefined;
	if (target?.process !== process) throw new SyscallError(linux.EINVAL);
	return { signal, value, target };
}

function create(program: ProgramState, thread: Thread): number {
	const { tracee, process } = thread;
	if (clocksWithoutTimers.has(tracee.int(0))) return -linux.EOPNOTSUPP;
	const clock = clockWithId(program, thread, tracee.int(0));
	if (clock === undefined) return -linux.EINVAL;
	const id = process.nextTimerId++;
	const notification = readNotification(program, thread, id);
	// A timer queues one signal at most. Further expirations count as overruns.
	const timer = new Timer((count) => {
		if (notification === undefined || !program.processes.has(process.pid)) return;
		const { signal, value, target } = notification;
		const tid = target?.tracee.tid;
		const isPending = isQueued(process.pid, tid, id);
		created.overrun = Math.min(overrunMax, isPending ? created.overrun + count : count - 1);
		if (isPending) return;
		queueSignal(process.pid, tid, signal, { timer: id, overrun: created.overrun, value });
		program.signalled(process);
	});
	const created: PosixTimer = { timer, clock, overrun: 0 };
	if (!tracee.writeU32(tracee.arg(2), id)) return -linux.EFAULT;
	process.posixTimers.set(id, created);
	if (typeof clock === 'object') program.ignored(thread, 'computation in CPU timers');
	return 0;
}

function timerOf({ process, tracee }: Thread): PosixTimer {
	const found = process.posixTimers.get(tracee.int(0));
	if (found === undefined) throw new SyscallError(linux.EINVAL);
	return found;
}

function controlOf(program: ProgramState, thread: Thread): TimerControl {
	const { timer, clock } = timerOf(thread);
	return new TimerControl(program, thread, timer, clock);
}

/** The timers of timer_create(2). */
export const posixTimerSyscalls: Handlers = {
	[call.timer_create]: create,
	[call.timer_settime](program, thread) {
		const { tracee } = thread;
		if (tracee.arg(2) === 0) return -linux.EINVAL;
		const setting = readSetting(tracee, tracee.arg(2), units.timespec);
		const timer = controlOf(program, thread);
		timer.writeTo(tracee.arg(3), units.timespec);
		timerOf(thread).overrun = 0;
		timer.set(setting.value === 0n ? stopped : setting, (tracee.int(1) & TIMER_ABSTIME) !== 0);
		return 0;
	},
	[call.timer_gettime](program, thread) {
		controlOf(program, thread).writeTo(thread.tracee.arg(1), units.timespec);
		return thread.tracee.arg(1) === 0 ? -linux.EFAULT : 0;
	},
	[call.timer_getoverrun]: (_, thread) => timerOf(thread).overrun,
	[call.timer_delete](_, thread) {
		timerOf(thread).timer.stop();
		thread.process.posixTimers.delete(thread.tracee.int(0));
		return 0;
	},
};
