import { pending } from '../../../generator/next.ts';
import {
	type Fault,
	type FaultEvent,
	type Generator,
	type GeneratorContext,
	type GeneratorEvent,
	isAimed,
	type Nemesis,
	type Next,
	needsLongDuration,
	type Random,
	takesNodesDown,
} from '../../../model/index.ts';
import type { ClientProgress } from './progress.ts';
import type { RunSize } from './run-size.ts';
import type { PaceScale } from './scale.ts';

/** The share of faults that do not wait for progress: many bugs need a second fault before the system has recovered. */
const hastyShare = 1 / 4;
/** The same after a crash at a fault point. Many fault points are reached only during a recovery. */
const hastyShareAtFaultPoints = 3 / 4;
/** The share of waits for a call that take any fault at once. Many bugs need a certain history, and not only a fault point. */
const eagerShare = 1 / 4;
/** The share of faults at fault points after which the system is left alone, so that slow operations finish and can be lost. */
const calmShare = 1 / 8;
/** A restart costs about as much CPU time as this many other faults, so the next fault comes that much later. */
const restartBeats = 4;
/** A nemesis that has found no call for its fault in this many beats gives up its turn. */
const armedBeats = 8;
/** The delay before the next attempt to heal a fault that must last longer, in nanoseconds. */
const healRetryNanos = 20e6;

const never = Number.POSITIVE_INFINITY;

/** A fault at a fault point that has or has not had its kind, or one in a built-in server beside the user's programs. */
export type FaultWorth = 'untried' | 'tried' | 'infrastructure';

/** The time with faults. */
interface Period {
	readonly from: number;
	readonly until: number;
	/** It begins earlier if the run has used this `share` of its size. */
	readonly fromShare: number;
}

interface Turn {
	readonly nemesis: Nemesis;
	/** `aiming`: it has its turn, and polls for its target. `armed`: it waits for a call. */
	state: 'free' | 'aiming' | 'injecting' | 'armed' | 'active' | 'healing';
	/** The earliest time of its next operation. */
	at: number;
	/** When its fault took effect, or the last attempt to heal it was refused. */
	since: number;
	/** Whether it has found a target, or has begun to wait for one. */
	hasHadTurn: boolean;
}

/**
 * The operations of the nemesis process with `--pace progress`. The nemeses take turns. The next fault comes after a short pause,
 * as soon as the system has acknowledged something new, even if the last fault is still active. Times are in nanoseconds.
 */
export class FaultTurns implements Generator {
	/** The nemeses, in the order in which they get their turns. */
	#turns: readonly Turn[];
	#period: Period;
	readonly #scale: PaceScale;
	readonly #progress: ClientProgress;
	readonly #random: Random;
	readonly #size: () => RunSize | undefined;
	/** The end of the pause after the last fault. */
	#pausedUntil: number;
	/** The time of the next fault, once it is known. */
	#dueAt = never;
	/** The `#dueAt` of the current order. A nemesis without a target passes it on. */
	#passedOn = never;
	/** How long the next fault waits for progress. It doubles while there is none, so that a slow start can finish. */
	#patience: number;
	/** The nemesis whose healing the next fault follows at once, while its nodes recover. */
	#interrupted: string | undefined;
	/** The current wait for a call, and the number of successes before it. */
	#wait = { isEager: true, successes: 0 };

	constructor(
		nemeses: readonly Nemesis[],
		period: Period,
		scale: PaceScale,
		progress: ClientProgress,
		random: Random,
		size: () => RunSize | undefined,
	) {
		this.#size = size;
		this.#turns = random
			.shuffle(nemeses)
			.map((nemesis) => ({ nemesis, state: 'free', at: 0, since: 0, hasHadTurn: false }));
		this.#period = period;
		this.#scale = scale;
		this.#progress = progress;
		this.#random = random;
		this.#pausedUntil = period.from + 2 * scale.beat * random.next();
		this.#patience = scale.patience;
	}

	/** From when the next fault waits for nothing but an acknowledgement. */
	awaitsProgressFrom(now: number): number {
		const turn = this.#nextTurn(now);
		return turn === undefined || this.#dueAt !== never ? never : Math.max(this.#pausedUntil, turn.at);
	}

	/** For a run whose size has ended its faults: whether the last ones have ended too, or have had their time. */
	isOver(now: number): boolean {
		const { changedAt } = this.#progress;
		const isDone = ({ state, hasHadTurn }: Turn): boolean => state === 'free' && hasHadTurn;
		return (
			now < this.#period.until &&
			(this.#turns.every(isDone) || now >= Math.max(changedAt, this.#period.from) + this.#scale.patience)
		);
	}

	/** Whether the nemesis that waits for a call may take a fault now. It takes a tried one when a burst has reached nothing new. */
	accepts(worth: FaultWorth): boolean {
		if (worth === 'untried' || this.#wait.isEager) return true;
		return worth === 'tried' && this.#progress.successes - this.#wait.successes >= this.#scale.burst;
	}

	/** Call it at each success. Returns whether the next fault has waited for it, and now comes within the next operations. */
	becomesDue(now: number): boolean {
		if (!this.#progress.isMade || now < this.awaitsProgressFrom(now)) return false;
		const { burst, burstGap, beat, patience } = this.#scale;
		this.#dueAt = now + Math.min((burst * burstGap) / 3, beat) * this.#random.next();
		this.#patience = patience;
		return true;
	}

	onFault({ type, nemesis, fault, time }: FaultEvent): void {
		const turn = this.#turnOf(nemesis);
		if (turn === undefined) return;
		if (type === 'inject') this.#injected(turn, fault, time);
		else if (nemesis === this.#interrupted) {
			// A nemesis that waits for a call finds its own moment.
			const delay = this.#nextTurn(time)?.nemesis.waitForCall ? 0 : this.#progress.lastRecovery;
			this.#dueAt = time + Math.min(delay, this.#scale.patience) * this.#random.next();
		} else if (isAimed(fault)) this.#dueAt = never;
	}

	next({ time, freeProcesses }: GeneratorContext): Next {
		this.#beginIfDue(time);
		const next = this.#nextTurn(time);
		let first: Turn | undefined;
		let firstAt = never;
		for (const turn of this.#turns) {
			const at = turn === next ? Math.max(turn.at, this.#injectionTime(turn)) : this.#timeOf(turn);
			if (at < firstAt) {
				first = turn;
				firstAt = at;
			}
		}
		if (first === undefined || !freeProcesses.includes('nemesis')) return pending(this);
		if (firstAt > time) return pending(this, Math.ceil(firstAt));
		const f = first.state === 'free' || first.state === 'aiming' ? 'inject' : 'heal';
		const invocation = { f, value: first.nemesis.name };
		return { type: 'operation', operation: { process: 'nemesis', time, invocation }, rest: this };
	}

	update(_: GeneratorContext, { f, type, value, time }: GeneratorEvent): Generator {
		const turn = this.#turnOf(value);
		if (turn === undefined) return this;
		if (f === 'inject' && type === 'invoke') this.#begin(turn, time);
		else if (f === 'inject' && turn.state === 'injecting') this.#ordered(turn, type === 'ok', time);
		else if (f === 'heal' && type === 'invoke') turn.state = 'healing';
		else if (f === 'heal' && turn.state === 'healing') {
			turn.state = type === 'info' ? 'active' : 'free';
			turn.at = type === 'info' ? time + healRetryNanos : time;
			turn.since = time;
		}
		return this;
	}

	#beginIfDue(now: number): void {
		const { from, fromShare } = this.#period;
		if (now >= from || (this.#size()?.share ?? 0) <= fromShare) return;
		this.#pausedUntil -= from - now;
		this.#period = { ...this.#period, from: now };
	}

	/**
	 * The nemeses that the run's size still allows. Each gets its first turn. Where starts are expensive, the other faults get more,
	 * and come first: an early restart would have no data to lose.
	 */
	#affordable(now: number): readonly Turn[] {
		const size = this.#size();
		if (size?.endsFaults) return this.#turns.filter(({ hasHadTurn }) => !hasHadTurn);
		if (size?.affordsRestart ?? true) return this.#turns;
		const isCheap = ({ nemesis }: Turn): boolean =>
			nemesis.waitForCall !== undefined || !nemesis.kinds.some(takesNodesDown);
		if (!this.#turns.some(isCheap)) return this.#turns;
		return this.#turns.filter((turn) => isCheap(turn) || now >= this.#firstTurnBy(turn));
	}

	#turnOf(name: unknown): Turn | undefined {
		return this.#turns.find(({ nemesis }) => nemesis.name === name);
	}

	/** Only one nemesis at a time injects faults at fault points, so that each injection has its own recovery. */
	#nextTurn(now: number): Turn | undefined {
		const isAtFaultPoints = ({ nemesis }: Turn): boolean => nemesis.waitForCall !== undefined;
		const isInjecting = this.#turns.some(
			(turn) => isAtFaultPoints(turn) && turn.state !== 'free' && turn.state !== 'healing',
		);
		const free = this.#affordable(now).filter(
			(turn) => turn.state === 'free' && !(isInjecting && isAtFaultPoints(turn)),
		);
		return free.find(({ at }) => at <= now) ?? free.toSorted((a, b) => a.at - b.at)[0];
	}

	#injectionTime(turn: Turn): number {
		const overdueAt = Math.max(this.#pausedUntil, this.#progress.changedAt) + this.#patience;
		return Math.min(this.#dueAt, overdueAt, this.#firstTurnBy(turn));
	}

	/** Even without progress, all nemeses have their first turn well before the end. */
	#firstTurnBy(turn: Turn): number {
		if (turn.hasHadTurn) return never;
		const { from, until } = this.#period;
		const waiting = this.#turns.filter(({ hasHadTurn }) => !hasHadTurn).length;
		return until - (until - from) * (1 / 4 + waiting / this.#turns.length / 3);
	}

	/** A long fault ends early if it keeps the system down: nothing more would happen. */
	#timeOf({ state, at, since }: Turn): number {
		if (state === 'aiming' || state === 'armed') return at;
		if (state !== 'active') return never;
		const { from, until } = this.#period;
		return Math.min(at, Math.max(since, this.#progress.unansweredSince ?? never) + (until - from) / 4);
	}

	#begin(turn: Turn, time: number): void {
		if (turn.state === 'free') {
			const isOverdue = time < this.#dueAt && this.#progress.unansweredSince !== undefined;
			if (isOverdue) this.#patience = Math.min(2 * this.#patience, this.#scale.span);
			this.#passedOn = this.#dueAt;
			this.#pause(time, 0);
		}
		turn.state = 'injecting';
	}

	/** Behind all that wait for their first turn, and mostly behind the others. */
	#requeue(turn: Turn): void {
		const others = this.#turns.filter((other) => other !== turn);
		const earliest = Math.max(others.findLastIndex(({ hasHadTurn }) => !hasHadTurn) + 1, others.length - 1, 0);
		this.#turns = others.toSpliced(this.#random.integer(earliest, others.length), 0, turn);
		turn.hasHadTurn = true;
	}

	/** The order has ended without a fault so far. A target such as a new leader may exist only for a moment. */
	#ordered(turn: Turn, isArmed: boolean, time: number): void {
		const { beat } = this.#scale;
		const { retryMs } = turn.nemesis;
		if (isArmed || retryMs !== undefined) this.#requeue(turn);
		else this.#dueAt = this.#passedOn;
		turn.state = isArmed ? 'armed' : retryMs === undefined ? 'free' : 'aiming';
		turn.at = time + (isArmed ? armedBeats * beat : retryMs === undefined ? beat : Math.max(1, retryMs) * 1e6);
		if (isArmed && turn.nemesis.waitForCall)
			this.#wait = { isEager: this.#random.chance(eagerShare), successes: this.#progress.successes };
		if (isArmed && this.#progress.isMade) this.#startAction(time);
	}

	/** Actions reach the rarest fault points, but only for a moment. So one begins when a nemesis begins to wait for a call. */
	#startAction(time: number): void {
		const turn = this.#turns.find(({ nemesis, state }) => state === 'free' && nemesis.kinds.includes('action'));
		if (turn === undefined) return;
		turn.state = 'aiming';
		turn.at = time;
	}

	#injected(turn: Turn, fault: Fault, time: number): void {
		const { beat, patience } = this.#scale;
		const restarts = takesNodesDown(fault.kind);
		if (restarts && 'nodes' in fault) this.#size()?.countRestarts(fault.nodes.length);
		this.#requeue(turn);
		turn.state = 'active';
		turn.since = time;
		turn.at = fault.kind === 'syscall-error' ? time : time + this.#drawDuration(fault);
		if (isAimed(fault) && this.#random.chance(calmShare)) {
			this.#pause(turn.at + patience / 2, patience / 2);
			return;
		}
		this.#pause(time, restarts && !isAimed(fault) ? restartBeats * beat : beat);
		if (!this.#random.chance(restarts && isAimed(fault) ? hastyShareAtFaultPoints : hastyShare)) return;
		if (restarts) this.#interrupted = turn.nemesis.name;
		else this.#dueAt = time + (beat / 4) * this.#random.next();
	}

	#pause(time: number, maxNanos: number): void {
		this.#pausedUntil = time + maxNanos * this.#random.next();
		this.#dueAt = never;
		this.#interrupted = undefined;
	}

	/** The ratio of two uniform numbers has a heavy tail: a fault that is ten times as long is ten times as rare. */
	#drawDuration({ kind }: Fault): number {
		const { from, until } = this.#period;
		const ratio = this.#random.next() / (1 - this.#random.next());
		const median = needsLongDuration(kind) ? this.#scale.patience : this.#scale.beat / 2;
		return Math.min(ratio * median, ((until - from) * 3) / 4);
	}
}
