import type { Timer, Timers } from '../../clock/timers.ts';
import type { Tracee } from '../../kernel/tracee.ts';
import type { Thread } from '../../process/process.ts';
import { beforeCpuTimeRead } from '../../program/cpu-time.ts';
import type { ProgramState } from '../../program/program-state.ts';
import type { LinuxClock } from './clock-ids.ts';
import { readTime, timeFields, type Unit } from './timespec.ts';

const never = Number.POSITIVE_INFINITY;

/** An `itimerspec` or an `itimerval`, in nanoseconds. */
export interface TimerSetting {
	readonly every: number;
	/** 0 stops the timer. */
	readonly value: bigint;
}

export const stopped: TimerSetting = { every: 0, value: 0n };

export function readSetting(tracee: Tracee, at: number, unit: Unit): TimerSetting {
	return { every: Number(readTime(tracee, at, unit)), value: readTime(tracee, at + 16, unit) };
}

/** A timer with its clock, during one syscall. Timers that are due have fired. */
export class TimerControl {
	readonly #program: ProgramState;
	readonly #tracee: Tracee;
	readonly #timer: Timer;
	readonly #clock: LinuxClock;
	readonly #queue: Timers;
	readonly #now: number;

	constructor(program: ProgramState, thread: Thread, timer: Timer, clock: LinuxClock) {
		this.#program = program;
		this.#tracee = thread.tracee;
		this.#timer = timer;
		this.#clock = clock;
		if (typeof clock === 'object') beforeCpuTimeRead(program, thread);
		this.#queue = typeof clock === 'object' ? clock.timers : program.timers;
		this.#now = typeof clock === 'object' ? clock.nanos : program.now;
		this.#queue.expire(this.#now);
	}

	/** Nanoseconds until it expires; 0 if it is stopped. */
	get left(): number {
		return this.#timer.at === never ? 0 : this.#timer.at - this.#now;
	}

	/** Writes the current setting, unless the pointer is null. */
	writeTo(at: number, unit: Unit): void {
		const left = this.left === 0 ? 0 : Math.max(unit, this.left);
		if (at !== 0) this.#tracee.writeNumbers(at, ...timeFields(this.#timer.every, unit), ...timeFields(left, unit));
	}

	/** Starts or stops the timer. As on Linux, a step of the wall clock moves only absolute timers. */
	set({ every, value }: TimerSetting, isAbsolute = false): void {
		const followsWallClock = isAbsolute && this.#clock === 'wall';
		const at = followsWallClock
			? Number(value - this.#program.clock.real)
			: Number(value) + (isAbsolute ? 0 : this.#now);
		this.#timer.followsWallClock = followsWallClock;
		this.#queue.set(this.#timer, value === 0n ? never : at, every);
		this.#queue.expire(this.#now);
	}
}
