import type { Random } from '../../../../model/index.ts';
import { logUniform } from '../../../../model/support/log-uniform.ts';
import { registers } from '../../../shared/linux-abi/x86-64/registers.ts';
import type { Thread } from '../process/process.ts';
import { DebugRegisters, slots } from './debug-registers.ts';
import { Follower } from './follower.ts';
import { isInStub } from './program-code.ts';
import type { StallPoints } from './stall-points.ts';
import type { StallWork } from './stall-work.ts';

/** The most hits of a known point until the thread stalls there. */
const hitsMax = 8;
/** The share of hops that end in a walk and a stall. */
const walkShare = 1 / 4;
/** The share of stalls at known points after which the thread may be followed. */
const followShare = 1 / 8;

/** What a hit leads to. A number is a signal that has arrived meanwhile. */
export type HitResult = 'continue' | 'stall at known point' | 'stall while followed' | number;

/** Chooses the breakpoints of one thread, and decides at which hits it stalls. */
export class ThreadBreakpoints {
	readonly registers: DebugRegisters;
	readonly points: StallPoints;
	readonly follower: Follower;
	readonly #thread: Thread;
	readonly #random: Random;

	constructor(thread: Thread, points: StallPoints, random: Random, work: StallWork) {
		this.registers = new DebugRegisters(thread.tracee);
		this.points = points;
		this.follower = new Follower(thread, this.registers, points, random, work);
		this.#thread = thread;
		this.#random = random;
	}

	armKnownPoints(chosen: readonly number[] = slots): void {
		const { points } = this;
		const random = this.#random;
		for (const slot of chosen) {
			const address = (slot === 0 ? points.pickInLoop(random) : undefined) ?? points.pick(random);
			this.registers.breakpoints[slot] =
				address === undefined ? undefined : { on: 'execute', address, hitsLeft: logUniform(random, 1, hitsMax) };
		}
		this.registers.store();
	}

	/**
	 * Handles a `SIGTRAP`. Returns undefined if no hardware breakpoint has caused it.
	 *
	 * @param dismissAlarm called if the watchdog stops the thread
	 */
	hit(dismissAlarm: () => void): HitResult | undefined {
		const hits = this.registers.takeHitSlots();
		if (hits.length === 0) return undefined;
		this.#thread.tracee.load();
		const [reached] = hits.filter((slot) => this.#countHit(slot));
		this.registers.store();
		if (reached === undefined) return 'continue';
		return this.follower.isActive ? this.#endHop(dismissAlarm) : this.#reachKnownPoint(reached);
	}

	get #address(): number {
		return this.#thread.tracee.get(registers.rip);
	}

	/** Returns whether the thread has reached the breakpoint. Hits that depend on the fast path or on the host do not count. */
	#countHit(slot: number): boolean {
		const { breakpoints } = this.registers;
		const breakpoint = breakpoints[slot]!;
		if (breakpoint.on === 'write') {
			const code = isInStub(this.#address) ? undefined : this.points.codeAt(this.#thread, this.#address);
			if (code === undefined || code.isAtSyscall) return false;
			if (code.isAtStringInstruction) {
				breakpoints[slot] = undefined;
				return false;
			}
		}
		this.follower.charge();
		if (--breakpoint.hitsLeft > 0) return false;
		breakpoints[slot] = undefined;
		return true;
	}

	#endHop(dismissAlarm: () => void): HitResult {
		const { follower } = this;
		const walks =
			follower.isInFirstSteps ||
			this.#address === this.points.goroutineSwitch(this.#thread) ||
			this.#random.chance(walkShare);
		const signal = walks ? follower.walk(dismissAlarm) : 0;
		if (signal !== 0) return signal;
		follower.hop();
		if (follower.isInFirstSteps) return 'continue';
		return walks || !follower.isActive ? 'stall while followed' : 'continue';
	}

	#reachKnownPoint(slot: number): HitResult {
		if (!this.points.takeStall(this.#address, this.#random)) {
			this.armKnownPoints([slot]);
			return 'continue';
		}
		this.points.scanStack(this.#thread);
		if (this.#random.chance(followShare)) this.follower.tryToStart();
		return 'stall at known point';
	}
}
