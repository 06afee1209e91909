import type { Random } from '../../../../model/index.ts';
import { logUniform } from '../../../../model/support/log-uniform.ts';
import type { ClockPage } from '../clock/clock-page.ts';

/** The longest time slice, in ptrace stops. */
const quantumMax = 100;
/** Go's monitor sleeps for 20 µs again and again. */
export const shortSleepNanos = 1_000_000;
/** Clock reads until a thread is preempted. Some threads wait in a loop that only reads the clock. */
export const readingsMax: number = 1024;

/** A thread that has read a clock this often without a syscall probably waits for the time to pass. */
const spinningReads = 4096;
/** The clock reads between two sleeps of such a thread. With a prime, the clock jumps at each read of its loop in turn. */
const spinnerReadings = 1021;

/**
 * How long a thread sleeps after its time slice, in nanoseconds, so that a loop which only reads the clock ends soon. The loop may also
 * compute, so the sleep grows slowly and stays short.
 */
export function sleepOfSpinner({ clockReads }: { readonly clockReads: number }): number {
	return Math.min(shortSleepNanos, 200 * Math.max(0, clockReads - spinningReads));
}

/** How often threads stall, and for how long. */
interface StallProfile {
	readonly readings: readonly [min: number, max: number];
	/** The longest stall, in nanoseconds. */
	readonly stallMax: number;
	/** The same at a syscall. */
	readonly stallAtCallMax: number;
}

const noStalls: StallProfile = { readings: [readingsMax, readingsMax], stallMax: 0, stallAtCallMax: 0 };
/** Each start of a program draws one of these, to imitate hosts with different loads. */
const stallProfiles: readonly StallProfile[] = [
	noStalls,
	noStalls,
	{ readings: [100, readingsMax], stallMax: 5e6, stallAtCallMax: 2e6 },
	{ readings: [20, 200], stallMax: 100e6, stallAtCallMax: 20e6 },
];

/** Stop stalling a thread once it is 100 ms behind. Otherwise an instant start would take minutes. */
const debtMaxNanos = 100_000_000;

/** Threads that take turns recover while the other one stalls, so the total of stalls during a server's start is limited too. */
const startStallsMaxNanos = 1_000_000_000;

/** The share of preemptions at a syscall that become stalls. */
const stallShare = 0.25;

/** A thread that may be preempted. */
export interface Stallable {
	/** When it will have run for as long as it has stalled, in nanoseconds of the program's clock. */
	restedAt: number;
}

/** Decides from the seed when threads are preempted: at syscalls and at clock reads. */
export class Preemption {
	readonly #random: Random;
	readonly #clock: Pick<ClockPage, 'now' | 'left'>;
	#profile: StallProfile;
	#usesBreakpoints = false;
	#isStarting: (() => boolean) | undefined;
	#lostNanos = 0;

	/** @param isStarting see `ProgramEnvironment` */
	constructor(random: Random, clock: Pick<ClockPage, 'now' | 'left'>, isStarting?: () => boolean) {
		this.#isStarting = isStarting;
		this.#random = random;
		this.#clock = clock;
		this.#profile = random.pick(stallProfiles);
		this.#renew();
	}

	/** Threads will stall at breakpoints (`../stalls/`). Other stalls would use up their budget. */
	useBreakpoints(): void {
		this.#usesBreakpoints = true;
		this.#profile = noStalls;
	}

	/** Returns the real duration of a sleep. Short sleeps last 0.5 to 2 ms, as on a busy host. */
	sleep(nanos: number): number {
		return nanos >= shortSleepNanos ? nanos : this.#random.integer(shortSleepNanos / 2, 2 * shortSleepNanos);
	}

	/** Returns a time slice, in ptrace stops. */
	quantum(): number {
		// A thread that has woken another one must often yield at once, or it does all the work alone.
		return this.#usesBreakpoints ? logUniform(this.#random, 1, quantumMax) : this.#random.integer(1, quantumMax);
	}

	/** Call it when a thread is preempted at a syscall. Returns the stall in nanoseconds, usually 0. */
	stallAtCall(thread: Stallable): number {
		const { stallAtCallMax } = this.#profile;
		if (stallAtCallMax === 0 || this.#random.next() >= stallShare) return 0;
		return this.#lose(thread, stallAtCallMax);
	}

	/** Call it when a thread has used up its clock reads. Returns the stall in nanoseconds. */
	stall(thread: Stallable & { readonly clockReads: number }): number {
		this.#renew(sleepOfSpinner(thread) > 0 ? spinnerReadings : readingsMax);
		return this.#lose(thread, this.#profile.stallMax);
	}

	/** Whether the thread's budget allows another stall. */
	mayStall(thread: Stallable): boolean {
		return thread.restedAt - this.#clock.now <= debtMaxNanos && !this.#isLate();
	}

	/** Charges a stall to the thread's budget. Returns its nanoseconds, or 0 if the budget is used up. */
	grant(thread: Stallable, stall: number): number {
		if (!this.mayStall(thread)) return 0;
		this.#lostNanos += stall;
		thread.restedAt = Math.max(thread.restedAt, this.#clock.now) + 2 * stall;
		return stall;
	}

	#lose(thread: Stallable, longest: number): number {
		// Most stalls are short.
		return this.grant(thread, Math.round(longest * this.#random.next() ** 3));
	}

	#isLate(): boolean {
		if (this.#lostNanos < startStallsMaxNanos) return false;
		if (this.#isStarting?.()) return true;
		this.#isStarting = undefined;
		return false;
	}

	#renew(limit: number = readingsMax): void {
		const [min, max] = this.#profile.readings;
		this.#clock.left = Math.min(limit, this.#random.integer(min, max));
	}
}
