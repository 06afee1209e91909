import * as time from '../../../../shared/linux-abi/time.ts';
import type { CpuClock } from '../../clock/cpu-clock.ts';
import type { Thread } from '../../process/process.ts';
import type { ProgramState } from '../../program/program-state.ts';

/** A machine never suspends, and has no leap seconds, so all clocks of a kind agree. */
export type LinuxClock = 'wall' | 'monotonic' | CpuClock;

const kinds: ReadonlyMap<number, LinuxClock> = new Map([
	[time.CLOCK_REALTIME, 'wall'],
	[time.CLOCK_REALTIME_COARSE, 'wall'],
	[time.CLOCK_TAI, 'wall'],
	[time.CLOCK_MONOTONIC, 'monotonic'],
	[time.CLOCK_MONOTONIC_RAW, 'monotonic'],
	[time.CLOCK_MONOTONIC_COARSE, 'monotonic'],
	[time.CLOCK_BOOTTIME, 'monotonic'],
]);

/** Sleeps and timers fail with `EOPNOTSUPP` on these clocks. The alarm clocks need an RTC, which a machine does not have. */
export const clocksWithoutTimers: ReadonlySet<number> = new Set([
	time.CLOCK_MONOTONIC_RAW,
	time.CLOCK_REALTIME_COARSE,
	time.CLOCK_MONOTONIC_COARSE,
	time.CLOCK_REALTIME_ALARM,
	time.CLOCK_BOOTTIME_ALARM,
]);

/** Returns undefined if the id is invalid. */
export function clockWithId(program: ProgramState, thread: Thread, id: number): LinuxClock | undefined {
	if (id === time.CLOCK_PROCESS_CPUTIME_ID) return thread.process.cpuClock;
	if (id === time.CLOCK_THREAD_CPUTIME_ID) return thread.cpuClock;
	return id < 0 ? cpuClockWithId(program, thread, id) : kinds.get(id);
}

/** Decodes the result of clock_getcpuclockid(3) or pthread_getcpuclockid(3). */
function cpuClockWithId(program: ProgramState, caller: Thread, id: number): CpuClock | undefined {
	if ((id & time.CPUCLOCK_CLOCK_MASK) === time.CLOCKFD) return undefined;
	const pid = ~(id >> 3);
	const owner = pid === 0 ? caller : program.threadWithId(pid);
	if ((id & time.CPUCLOCK_PERTHREAD_MASK) === 0) return owner?.process.cpuClock;
	return owner?.process === caller.process ? owner.cpuClock : undefined;
}
