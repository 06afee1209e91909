import type { Random } from '../../../../model/index.ts';
import { logUniform } from '../../../../model/support/log-uniform.ts';
import { PTRACE_SINGLESTEP } from '../../../shared/linux-abi/ptrace.ts';
import { SIGSTOP, SIGTRAP } from '../../../shared/linux-abi/signal.ts';
import { registers } from '../../../shared/linux-abi/x86-64/registers.ts';
import type { Thread } from '../process/process.ts';
import type { Breakpoint, DebugRegisters } from './debug-registers.ts';
import { isInStub } from './program-code.ts';
import type { Frame, StallPoints } from './stall-points.ts';
import type { StallWork } from './stall-work.ts';

const hopsInARow = { min: 16, max: 512 } as const;
/** The most hits of a breakpoint in one hop. */
const hitsMax = 16;
/** The most single steps in one walk. */
const stepsMax = 40;
/** The share of hops that also watch a word further below the stack pointer, which deeper calls write to. */
const deepShare = 0.3;
/** Following costs ptrace stops. A thread starts with a credit of them, earns some in each time slice, and may overdraw for a rival. */
const credit = { first: 4_000, perSlice: 4, overdraft: 1_000 } as const;
/** Later threads start with less credit, because some servers start a thread or a process for each request. */
const threadsWithFullCredit = 32;
/** In its first time slices, a thread is followed whenever its credit allows: no point of its work is known yet. */
const earlySlices = 32;
/** The single steps with which a new thread begins. The C library takes about 150 of them before it calls the thread's function. */
const firstSteps = { min: 64, max: 1_024 } as const;

/**
 * Follows one thread through code that has no known stall points. A **hop** runs at full speed until a function on the stack makes its next
 * call, which a watchpoint on the slot of the return address detects. A **walk** then takes a few single steps.
 */
export class Follower {
	readonly #thread: Thread;
	readonly #registers: DebugRegisters;
	readonly #points: StallPoints;
	readonly #random: Random;
	readonly #work: StallWork;
	#credit: number;
	#slices = 0;
	#hopsLeft = 0;
	#firstStepsLeft = 0;

	constructor(thread: Thread, debugRegisters: DebugRegisters, points: StallPoints, random: Random, work: StallWork) {
		this.#work = work;
		this.#thread = thread;
		this.#registers = debugRegisters;
		this.#points = points;
		this.#random = random;
		const share = Math.min(1, threadsWithFullCredit / (thread.number + 1));
		this.#credit = credit.first * share * share;
	}

	get isActive(): boolean {
		return this.#hopsLeft > 0 || this.isInFirstSteps;
	}

	get isInFirstSteps(): boolean {
		return this.#firstStepsLeft > 0;
	}

	/** Makes a new thread begin with a long walk. Hops would miss a loop without calls, and a short-lived thread would end without a stall. */
	beginFirstSteps(): void {
		const steps = logUniform(this.#random, firstSteps.min, firstSteps.max);
		this.#firstStepsLeft = Math.floor((steps * this.#credit) / credit.first);
	}

	/**
	 * Call it when the thread gets the CPU.
	 *
	 * @param hasRival whether another followed thread stalls. This one would otherwise do all its work before the other reaches a race
	 */
	startSlice(wasStalled: boolean, hasRival: boolean): void {
		this.#credit += credit.perSlice;
		if (!wasStalled) this.#hopsLeft = 0;
		if (this.isActive) return;
		if (hasRival && this.#credit > -credit.overdraft) this.#start();
		else if (this.#random.next() * ++this.#slices < earlySlices) this.tryToStart();
	}

	/** Starts to follow the thread, with a probability that grows with its credit. */
	tryToStart(): void {
		if (this.#random.next() * credit.first < 2 * this.#credit) this.#start();
	}

	/** Call it at each hit of a breakpoint. */
	charge(): void {
		this.#work.charge(1);
		if (this.isActive) this.#credit--;
	}

	/** Sets breakpoints that the thread can hardly miss. */
	hop(): void {
		if (this.isInFirstSteps) {
			this.#hopToNextCall();
			return;
		}
		const random = this.#random;
		const { trail } = this.#points;
		const frames = this.#points.scanStack(this.#thread);
		const top = this.#thread.tracee.get(registers.rsp);
		const frame = (): Frame | undefined => frames[logUniform(random, 1, Math.max(1, frames.length)) - 1];
		const at = (on: Breakpoint['on'], address: number | undefined, hits = hitsMax): Breakpoint | undefined =>
			address === undefined ? undefined : { on, address, hitsLeft: logUniform(random, 1, hits) };
		const usesTrail = trail.length > 0 && random.chance(0.5);
		const { breakpoints } = this.#registers;
		breakpoints[0] = usesTrail ? at('execute', random.pick(trail)) : at('execute', frame()?.returnAddress, 1);
		breakpoints[1] = at('write', top - 8);
		breakpoints[2] = at('write', random.chance(deepShare) ? top - 8 * logUniform(random, 2, 32) : frame()?.slot);
		breakpoints[3] = at('execute', this.#points.goroutineSwitch(this.#thread), 1) ?? at('write', frame()?.slot);
		this.#registers.store();
		this.#hopsLeft--;
		this.#credit -= 2;
		this.#work.charge(2);
	}

	/**
	 * Takes a few single steps, and adds the end as a stall point. Returns a signal that has arrived, or 0.
	 *
	 * @param dismissAlarm called if the watchdog stops the thread
	 */
	walk(dismissAlarm: () => void): number {
		const { tracee } = this.#thread;
		this.#registers.clear();
		let followsAtomic = false;
		const isFirst = this.isInFirstSteps;
		if (isFirst) this.#firstStepsLeft--;
		for (let left = isFirst ? this.#firstStepsLeft : this.#random.integer(0, stepsMax); ; left--) {
			if (isFirst) this.#firstStepsLeft = left;
			const address = tracee.get(registers.rip);
			const code = isInStub(address) ? undefined : this.#points.codeAt(this.#thread, address);
			if (!code?.allowsStep) return 0;
			if (left === 0 || followsAtomic) this.#points.add(address);
			// Many races begin where a lock is released.
			if (left === 0 || (followsAtomic && !isFirst && this.#random.chance(0.5))) return 0;
			followsAtomic = code.isAtomic;
			this.#points.addToTrail(address);
			this.#credit--;
			this.#work.charge(1);
			const signal = this.#step(dismissAlarm);
			if (signal !== SIGTRAP) return signal;
			tracee.load();
		}
	}

	/** Skips code that allows no single steps, such as a syscall. Some `clone` wrappers pop one or two words before their call. */
	#hopToNextCall(): void {
		const [frame] = this.#points.scanStack(this.#thread);
		const top = this.#thread.tracee.get(registers.rsp);
		const { breakpoints } = this.#registers;
		for (const slot of [0, 1, 2]) breakpoints[slot] = { on: 'write', address: top + 8 * (slot - 1), hitsLeft: 1 };
		breakpoints[3] = frame && { on: 'execute', address: frame.returnAddress, hitsLeft: 1 };
		this.#registers.store();
	}

	#start(): void {
		this.#hopsLeft = logUniform(this.#random, hopsInARow.min, hopsInARow.max);
	}

	#step(dismissAlarm: () => void): number {
		const { tracee } = this.#thread;
		for (;;) {
			tracee.resume(PTRACE_SINGLESTEP, 0);
			const signal = ((tracee.wait() ?? 0) >> 8) & 0xff;
			if (signal !== SIGSTOP) return signal;
			dismissAlarm();
		}
	}
}
