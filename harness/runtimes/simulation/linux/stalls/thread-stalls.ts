import type { Random } from '../../../../model/index.ts';
import { logUniform } from '../../../../model/support/log-uniform.ts';
import type { CallSites } from '../fast-path/call-sites.ts';
import type { Preemption, Stallable } from '../process/preemption.ts';
import type { Process, Thread } from '../process/process.ts';
import { StallPoints } from './stall-points.ts';
import type { StallWork } from './stall-work.ts';
import { ThreadBreakpoints } from './thread-breakpoints.ts';

const stallNanos = { min: 250_000, max: 32_000_000 } as const;
/** A followed thread without budget still stalls this long, so that the threads that are ready overtake it. */
const shortStallNanos = 62_500;
/** It takes much CPU time to detect a spin loop. The threads of an executable get no more stalls after this many. */
const spinsMax = 4;

/** What a thread does after a hardware breakpoint: it stalls, gets a signal that has arrived meanwhile, or continues if both are 0. */
export interface AfterHit {
	readonly stallNanos: number;
	readonly signal: number;
}

/** Stalls the threads of a program between two instructions, at points that the seed chooses. */
export class ThreadStalls {
	readonly #random: Random;
	readonly #preemption: Preemption;
	readonly #sites: CallSites;
	readonly #work: StallWork;
	readonly #points = new WeakMap<Process, StallPoints>();
	readonly #breakpoints = new Map<Thread, ThreadBreakpoints>();
	/** The threads that have not run since their stall began. */
	readonly #stalled = new Set<Thread>();
	/** The threads that have had a time slice. */
	readonly #started = new WeakSet<Thread>();
	/** All threads share the budget for known points, because a request may pass through many of them. */
	readonly #budget: Stallable = { restedAt: 0 };
	#hasEnded = false;

	constructor(random: Random, preemption: Preemption, sites: CallSites, work: StallWork) {
		this.#work = work;
		this.#random = random;
		this.#preemption = preemption;
		this.#sites = sites;
	}

	get hasStalledThreads(): boolean {
		return this.#stalled.size > 0;
	}

	/**
	 * Sets the breakpoints of a thread that gets the CPU.
	 *
	 * @param mayStall if false, the thread runs without breakpoints
	 */
	arm(thread: Thread, mayStall: boolean): void {
		const wasStalled = this.#stalled.delete(thread);
		const isNew = !this.#started.has(thread);
		if (isNew) this.#started.add(thread);
		const breakpoints = this.#of(thread);
		const { registers, points, follower } = breakpoints;
		if (!this.#work.startSlice() || !mayStall || this.#hasEnded || points.spins >= spinsMax) {
			registers.clear();
			return;
		}
		if (isNew) follower.beginFirstSteps();
		const hasRival = [...this.#stalled].some((other) => this.#of(other).follower.isActive);
		follower.startSlice(wasStalled, hasRival);
		if (follower.isActive) {
			thread.tracee.load();
			follower.hop();
			return;
		}
		// A race shows only if the other threads overtake the stalled one.
		if (this.hasStalledThreads || !this.#preemption.mayStall(this.#budget)) registers.clear();
		else breakpoints.armKnownPoints();
	}

	/** Whether a hardware breakpoint has caused the thread's `SIGTRAP`. */
	isHit(thread: Thread): boolean {
		return this.#of(thread).registers.hitSlots().length > 0;
	}

	/** Forgets a hit that must not count. Returns whether there was one. */
	ignoreHit(thread: Thread): boolean {
		return this.#of(thread).registers.takeHitSlots().length > 0;
	}

	/** See `ThreadBreakpoints.hit`. */
	hit(thread: Thread, dismissAlarm: () => void): AfterHit | undefined {
		const result = this.#of(thread).hit(dismissAlarm);
		if (result === undefined) return undefined;
		if (typeof result === 'number') return { stallNanos: 0, signal: result };
		if (result === 'continue') return { stallNanos: 0, signal: 0 };
		const nanos = result === 'stall at known point' ? this.#draw(this.#budget) : this.#draw(thread) || shortStallNanos;
		if (nanos > 0) this.#stalled.add(thread);
		return { stallNanos: nanos, signal: 0 };
	}

	/**
	 * Call it when a thread spins. A stalled thread may hold its lock, so all stalls end.
	 *
	 * @param isLast whether the spinner's executable gets no more stalls
	 */
	spun(thread: Thread, isLast: boolean): void {
		const { registers, points } = this.#of(thread);
		registers.clear();
		if (!this.hasStalledThreads) return;
		points.spins += isLast ? spinsMax : 1;
		for (const other of this.#stalled) if (other.waiting !== undefined) other.waiting = { until: 0 };
	}

	/** Cancels the stall that `hit` has returned. No further breakpoints are set, which saves their CPU time. */
	end(thread: Thread): void {
		this.#hasEnded = true;
		this.#stalled.delete(thread);
		this.#of(thread).registers.clear();
	}

	/** The thread has called `execve`. */
	executed(thread: Thread): void {
		this.forget(thread);
		this.#points.set(thread.process, new StallPoints(this.#sites));
	}

	forget(thread: Thread): void {
		this.#breakpoints.delete(thread);
		this.#stalled.delete(thread);
	}

	/** Returns nanoseconds; 0 if the budget is used up. Most stalls are short, so that it lasts for many. */
	#draw(budget: Stallable): number {
		const draw = (): number => logUniform(this.#random, stallNanos.min, stallNanos.max);
		return this.#preemption.grant(budget, Math.min(draw(), draw()));
	}

	#of(thread: Thread): ThreadBreakpoints {
		const breakpoints =
			this.#breakpoints.get(thread) ??
			new ThreadBreakpoints(thread, this.#pointsOf(thread.process), this.#random, this.#work);
		this.#breakpoints.set(thread, breakpoints);
		return breakpoints;
	}

	#pointsOf(process: Process): StallPoints {
		const { parent } = process;
		const points = this.#points.get(process) ?? (parent ? this.#pointsOf(parent) : new StallPoints(this.#sites));
		this.#points.set(process, points);
		return points;
	}
}
