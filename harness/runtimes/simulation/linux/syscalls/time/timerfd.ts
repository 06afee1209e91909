import { linux } from '../../../../shared/linux-abi/errno.ts';
import { O_CLOEXEC, O_NONBLOCK } from '../../../../shared/linux-abi/fcntl.ts';
import { call } from '../../../../shared/linux-abi/syscall-numbers.ts';
import * as time from '../../../../shared/linux-abi/time.ts';
import { Timer } from '../../clock/timers.ts';
import type { TimerOpen } from '../../descriptors/open-files.ts';
import { SyscallError, type SyscallOutcome } from '../../process/outcome.ts';
import type { Thread } from '../../process/process.ts';
import type { ProgramState } from '../../program/program-state.ts';
import type { Handlers } from '../handler.ts';
import { openPlaceholder } from '../placeholder.ts';
import { readSetting, TimerControl } from './timer-settings.ts';
import { units } from './timespec.ts';

const settimeFlags = time.TFD_TIMER_ABSTIME | time.TFD_TIMER_CANCEL_ON_SET;

function create(_: ProgramState, thread: Thread): SyscallOutcome {
	const id = thread.tracee.int(0);
	const flags = thread.tracee.int(1);
	if ((flags & ~(O_NONBLOCK | O_CLOEXEC)) !== 0) return -linux.EINVAL;
	// They need `CAP_WAKE_ALARM`.
	if (id === time.CLOCK_REALTIME_ALARM || id === time.CLOCK_BOOTTIME_ALARM) return -linux.EPERM;
	if (id !== time.CLOCK_REALTIME && id !== time.CLOCK_MONOTONIC && id !== time.CLOCK_BOOTTIME) return -linux.EINVAL;
	const open: TimerOpen = {
		kind: 'timer',
		timer: new Timer((count) => {
			open.expirations += count;
			open.drained++;
			if (open.references === 0) open.timer.stop();
		}),
		clock: id === time.CLOCK_REALTIME ? 'wall' : 'monotonic',
		expirations: 0,
		cancelsOnStep: false,
		isCancelled: false,
		isNonblocking: (flags & O_NONBLOCK) !== 0,
		drained: 0,
		filled: 0,
		references: 0,
	};
	return openPlaceholder(thread, flags, () => open);
}

function timerOf({ process, tracee }: Thread): TimerOpen {
	const open = process.open.get(tracee.int(0));
	if (open?.kind === 'timer') return open;
	throw new SyscallError(process.pathOf(tracee.int(0)) === undefined ? linux.EBADF : linux.EINVAL);
}

function settime(program: ProgramState, thread: Thread): number {
	const { tracee } = thread;
	const flags = tracee.int(1);
	const setting = readSetting(tracee, tracee.arg(2), units.timespec);
	if ((flags & ~settimeFlags) !== 0) return -linux.EINVAL;
	const open = timerOf(thread);
	const timer = new TimerControl(program, thread, open.timer, open.clock);
	timer.writeTo(tracee.arg(3), units.timespec);
	const wasCancelled = open.isCancelled;
	open.cancelsOnStep = flags === settimeFlags && open.clock === 'wall';
	open.isCancelled = false;
	open.expirations = 0;
	timer.set(setting, (flags & time.TFD_TIMER_ABSTIME) !== 0);
	return wasCancelled && open.cancelsOnStep && setting.value !== 0n ? -linux.ECANCELED : 0;
}

/** Reads a timerfd that is ready. Returns the 8 bytes, or a negative errno. */
export function takeExpirations(open: TimerOpen): Buffer | number {
	const { expirations, isCancelled } = open;
	open.expirations = 0;
	open.isCancelled = false;
	if (isCancelled) return -linux.ECANCELED;
	const bytes = Buffer.alloc(8);
	bytes.writeBigUInt64LE(BigInt(expirations));
	return bytes;
}

/** The timers of timerfd_create(2). */
export const timerfdSyscalls: Handlers = {
	[call.timerfd_create]: create,
	[call.timerfd_settime]: settime,
	[call.timerfd_gettime](program, thread) {
		const { timer, clock } = timerOf(thread);
		new TimerControl(program, thread, timer, clock).writeTo(thread.tracee.arg(1), units.timespec);
		return thread.tracee.arg(1) === 0 ? -linux.EFAULT : 0;
	},
};
