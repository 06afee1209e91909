import { exhausted, pending } from '../../../generator/next.ts';
import {
	type Fault,
	type FaultEvent,
	faultTraits,
	type Generator,
	type GeneratorContext,
	type GeneratorEvent,
	isAimed,
	type Nemesis,
	type Next,
	type Random,
	usualDeadlineMs,
} from '../../../model/index.ts';
import { logUniform } from '../../../model/support/log-uniform.ts';
import { createRandom } from '../../../model/support/seeded-random.ts';
import type { FaultWorth } from './fault-turns.ts';
import { Pace } from './pace.ts';
import type { ClientEvent, ClientProgress } from './progress.ts';
import { RunSize, smallestSize, type WorkSource } from './run-size.ts';
import type { PaceScale } from './scale.ts';

/** A program's timers may have any order of magnitude between these, so each is equally likely. */
const shortest = 1e9;
const longest = usualDeadlineMs * 1e6;
/** A run of a program that does almost no work ends after this many turns. */
const turnsMax = 24;
/** The clients build a state with up to this many bursts before each fault. */
const calmBurstsMax = 4;
/** A pause under load ends after this many bursts, because a checker must consider each unanswered operation. */
const loadBurstsMax = 30;
/** A fault ends early if it has cost this share of the size, times a factor with a heavy tail. So it can be long in any run. */
const idleShare = 1 / 4;
/** A nemesis waits at least this long for a call. */
const armedMin = 5e9;
/** Clients that back off rest for this share of the time since the last injection or healing. */
const backoffShare = 1 / 6;

const never = Number.POSITIVE_INFINITY;

/** `--pace long`. The faults are `LongFaults`, and clients back off when they cannot keep their rate. */
export class LongPace extends Pace {
	#faults: LongFaults | undefined;
	#invokedAt = 0;

	countWork(source: WorkSource): void {
		this.size = new RunSize(this.options.size ?? smallestSize, this.options.nodeCount, source);
	}

	get faultsEndedAt(): number | undefined {
		return this.#faults?.endedAt;
	}

	override onEvent(event: ClientEvent): void {
		super.onEvent(event);
		if (event.type === 'invoke') this.#invokedAt = event.time;
	}

	override onFault(event: FaultEvent): void {
		super.onFault(event);
		this.#faults?.onFault(event);
	}

	accepts(worth: FaultWorth): boolean {
		return worth !== 'infrastructure';
	}

	faults(nemeses: readonly Nemesis[], fromMs: number): Generator {
		const period = { from: fromMs * 1e6, until: this.options.timeMs * 1e6 };
		const random = createRandom(this.options.seed, 'turns');
		const run = { size: () => this.size!, isRecovering: () => this.isRecovering() };
		this.#faults = new LongFaults(nemeses, period, this.scale, this.progress, random, run);
		return this.#faults;
	}

	protected restsUntil(): number {
		if (this.#faults?.keepsRate ?? !this.size!.endsFaults) return 0;
		const rest = Math.max(this.scale.meanGap, backoffShare * (this.#invokedAt - this.progress.changedAt));
		return Math.min(this.#invokedAt + rest, this.recoveryFrom);
	}
}

/**
 * The operations of the nemesis process. One fault at a time lasts for seconds to minutes, so that the program's
 * timeouts, leases and grace periods run out. The next one comes when the system has served again. Times are in nanoseconds.
 */
class LongFaults implements Generator {
	/** When the system had served after the last fault, or had had its time for that. */
	endedAt: number | undefined;
	readonly #nemeses: readonly Nemesis[];
	readonly #minUntil: number;
	readonly #scale: PaceScale;
	readonly #progress: ClientProgress;
	readonly #random: Random;
	readonly #size: () => RunSize;
	readonly #isRecovering: () => boolean;
	/** `ordered`: an injection or a healing is in progress. `active`: the nemesis has a fault, or waits for a call. */
	#state: 'calm' | 'ordered' | 'active' = 'calm';
	#turns = 0;
	#since: number;
	/** The earliest end of a calm, and the latest end of a fault. */
	#until: number;
	/** The number of successes with which the calm can end. */
	#successes: number;
	/** The `spent` size at which the clients slow down, and at which the fault ends. */
	#limits = { clients: 0, fault: 0 };
	#isUnderLoad = false;

	/** @param period the faults go on at least until its end */
	constructor(
		nemeses: readonly Nemesis[],
		period: { readonly from: number; readonly until: number },
		scale: PaceScale,
		progress: ClientProgress,
		random: Random,
		run: { readonly size: () => RunSize; readonly isRecovering: () => boolean },
	) {
		this.#nemeses = nemeses;
		this.#minUntil = period.until;
		this.#scale = scale;
		this.#progress = progress;
		this.#random = random;
		this.#size = run.size;
		this.#isRecovering = run.isRecovering;
		this.#since = period.from;
		this.#until = period.from + scale.patience;
		this.#successes = progress.successes + calmBurstsMax * scale.burst;
	}

	/** Whether the clients keep their rate. Each nemesis gets an equal part of the size for that. */
	get keepsRate(): boolean {
		const { failures, successes } = this.#progress;
		if (this.#state === 'calm' && successes >= this.#successes) return false;
		if (this.#isUnderLoad) return true;
		return failures < this.#scale.burst && (this.#state === 'calm' || this.#size().spent < this.#limits.clients);
	}

	onFault({ type, nemesis, fault, time }: FaultEvent): void {
		if (nemesis !== this.#nemesis) return;
		if (type === 'inject') this.#isUnderLoad = 'underLoad' in fault;
		// A fault that has healed by itself may come again.
		const nanos = type === 'inject' ? this.#drawDuration(fault) : this.#armedNanos;
		this.#until = Math.min(time + nanos, this.#since + longest);
	}

	next({ time }: GeneratorContext): Next {
		if (this.endedAt !== undefined) return exhausted;
		if (this.#state === 'ordered') return pending(this);
		if (this.#state === 'active')
			return time >= this.#until || this.#size().spent >= this.#limits.fault
				? this.#order('heal', time)
				: this.#wait(time);
		const hasServed = this.#hasServed(time);
		// An overload must meet the recovery time before the queues have drained.
		const givesUpAt = this.#since + (this.#isUnderLoad ? this.#scale.span / 2 : longest);
		if (hasServed ? time < this.#until : time < givesUpAt) return this.#wait(time);
		if (hasServed && this.#hasFurtherTurn(time)) return this.#order('inject', time);
		// A node that backs off may need as long as its fault has lasted.
		if (time < givesUpAt && this.#isRecovering()) {
			this.#until = time + Math.max(shortest, backoffShare * (time - this.#since));
			return this.#wait(time);
		}
		this.endedAt = time;
		return exhausted;
	}

	update(_: GeneratorContext, { f, type, time }: GeneratorEvent): Generator {
		if (f !== 'inject' && f !== 'heal') return this;
		if (f === 'inject' && type === 'invoke') this.#beginTurn(time);
		if (type === 'invoke') this.#state = 'ordered';
		else if (f === 'inject' && type === 'ok') this.#state = 'active';
		else this.#beginCalm(time);
		return this;
	}

	get #nemesis(): string {
		return this.#nemeses[this.#turns % this.#nemeses.length]!.name;
	}

	get #armedNanos(): number {
		return Math.max(armedMin, this.#scale.span);
	}

	/** A workload may have no further operations. */
	#hasServed(now: number): boolean {
		const { successes, unansweredSince } = this.#progress;
		return successes >= this.#successes || (unansweredSince === undefined && now >= this.#since + this.#scale.span);
	}

	#hasFurtherTurn(now: number): boolean {
		if (this.#turns === 0 || now < this.#minUntil) return true;
		return !this.#size().endsFaults && this.#turns < Math.max(turnsMax, this.#nemeses.length);
	}

	#beginTurn(now: number): void {
		const clients = this.#size().spent + 1 / this.#nemeses.length;
		this.#limits = { clients, fault: clients + idleShare / this.#random.next() };
		this.#isUnderLoad = false;
		this.#since = now;
		this.#until = now + this.#armedNanos;
	}

	#beginCalm(now: number): void {
		const { burst, span } = this.#scale;
		this.#state = 'calm';
		this.#turns++;
		this.#since = now;
		this.#until = now + (span / 2) * this.#random.next();
		this.#successes = this.#progress.successes + logUniform(this.#random, burst, calmBurstsMax * burst);
	}

	#drawDuration(fault: Fault): number {
		const { burst, burstGap } = this.#scale;
		if (isAimed(fault) && faultTraits[fault.kind].needsMs === 'timeout') return longest;
		return Math.min(
			1e6 * logUniform(this.#random, shortest / 1e6, longest / 1e6),
			this.#isUnderLoad ? loadBurstsMax * burst * burstGap : never,
		);
	}

	#order(f: 'inject' | 'heal', time: number): Next {
		const invocation = { f, value: this.#nemesis };
		return { type: 'operation', operation: { process: 'nemesis', time, invocation }, rest: this };
	}

	/** The work grows without any event, so it is polled. */
	#wait(now: number): Next {
		return pending(this, Math.ceil(Math.min(now + shortest, now < this.#until ? this.#until : never)));
	}
}
