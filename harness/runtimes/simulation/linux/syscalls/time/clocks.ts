import { linux } from '../../../../shared/linux-abi/errno.ts';
import { RUSAGE_CHILDREN, RUSAGE_SELF, RUSAGE_THREAD } from '../../../../shared/linux-abi/process.ts';
import { nanos as costs } from '../../../../shared/linux-abi/stubs/layout.generated.ts';
import { call } from '../../../../shared/linux-abi/syscall-numbers.ts';
import type { Tracee } from '../../kernel/tracee.ts';
import type { Thread } from '../../process/process.ts';
import { beforeCpuTimeRead } from '../../program/cpu-time.ts';
import type { ProgramState } from '../../program/program-state.ts';
import type { Handlers } from '../handler.ts';
import { clockWithId, type LinuxClock } from './clock-ids.ts';
import { timeFields, type Unit, units } from './timespec.ts';

const second = 1_000_000_000n;
/** The fields of `struct rusage` after the user time. */
const otherUsage: readonly number[] = new Array(16).fill(0);

function readClock(program: ProgramState, thread: Thread, clock: LinuxClock): bigint {
	if (typeof clock === 'object') {
		beforeCpuTimeRead(program, thread);
		return BigInt(Math.floor(clock.nanos));
	}
	program.clock.now += costs.clockRead;
	return clock === 'wall' ? program.wallNanos : BigInt(program.now);
}

function writeTime(tracee: Tracee, at: number, time: bigint, unit: Unit): number {
	return tracee.writeNumbers(at, Number(time / second), Number(time % second) / unit) ? 0 : -linux.EFAULT;
}

/** Writes a `struct rusage`. All CPU time counts as user time, and the other fields are 0. */
export function writeUsage(tracee: Tracee, at: number, cpuNanos: number): number {
	return tracee.writeNumbers(at, ...timeFields(cpuNanos, units.timeval), ...otherUsage) ? 0 : -linux.EFAULT;
}

/** Reading clocks and CPU time. Programs mostly call `virtual-clock.c` instead. */
export const clockSyscalls: Handlers = {
	[call.clock_gettime](program, thread) {
		const { tracee } = thread;
		const clock = clockWithId(program, thread, tracee.int(0));
		if (clock === undefined) return -linux.EINVAL;
		return writeTime(tracee, tracee.arg(1), readClock(program, thread, clock), units.timespec);
	},
	[call.gettimeofday](program, thread) {
		const { tracee } = thread;
		// The time zone is UTC.
		if (tracee.arg(1) !== 0) tracee.writeNumbers(tracee.arg(1), 0);
		if (tracee.arg(0) === 0) return 0;
		return writeTime(tracee, tracee.arg(0), readClock(program, thread, 'wall'), units.timeval);
	},
	[call.time](program, thread) {
		const { tracee } = thread;
		const seconds = Number(readClock(program, thread, 'wall') / second);
		if (tracee.arg(0) !== 0) tracee.writeNumbers(tracee.arg(0), seconds);
		return seconds;
	},
	[call.times](program, thread) {
		const { tracee, process } = thread;
		program.clock.now += costs.times;
		// `fast-path.c` fires no timer either.
		const cpuNanos = process.cpuClock.nanos + program.now - program.chargedUntil;
		if (tracee.arg(0) !== 0)
			tracee.writeNumbers(tracee.arg(0), cpuNanos / costs.tick, 0, process.childCpuNanos / costs.tick, 0);
		return Math.floor(program.now / costs.tick);
	},
	[call.getrusage](program, thread) {
		const { tracee, process } = thread;
		const who = tracee.int(0);
		if (who === RUSAGE_CHILDREN) return writeUsage(tracee, tracee.arg(1), process.childCpuNanos);
		if (who !== RUSAGE_SELF && who !== RUSAGE_THREAD) return -linux.EINVAL;
		beforeCpuTimeRead(program, thread);
		return writeUsage(tracee, tracee.arg(1), (who === RUSAGE_SELF ? process : thread).cpuClock.nanos);
	},
};
