/**
 * `--pace progress`. Operations and restarts cost CPU time, and idle virtual time costs little. So a fault comes when the system has
 * acknowledged something new (`FaultTurns`), clients work in bursts around the faults (`Bursts`), and they slow down when they have
 * seen the recovery (`RecoveryEvidence`). A run that has used up its size (`RunSize`) ends its faults early.
 *
 * `--pace long` has `LongFaults` instead, and its clients back off.
 */
import { exhausted, pending, rewrap, updateInner } from '../../../generator/next.ts';
import {
	defaultTestOptions,
	type FaultEvent,
	type Generator,
	homeOf,
	type Nemesis,
	type NodeId,
	type Random,
	type ReachedCall,
	type System,
	type TestOptions,
	type Workload,
} from '../../../model/index.ts';
import { createRandom } from '../../../model/support/seeded-random.ts';
import { RecoveryEvidence } from './evidence.ts';
import { FaultTurns, type FaultWorth } from './fault-turns.ts';
import { LongFaults } from './long-faults.ts';
import { type ClientEvent, ClientProgress } from './progress.ts';
import { RunSize, smallestSize, type WorkSource } from './run-size.ts';
import { giveUpMsOf, type PaceScale, scaleOf } from './scale.ts';

/** Clients that back off rest for this share of the time since the last injection or healing. */
const backoffShare = 1 / 6;

const never = Number.POSITIVE_INFINITY;

/** The pace of one run. It hears all events, and its generators decide by them. Times are in nanoseconds. */
export class Pace {
	readonly scale: PaceScale;
	readonly giveUpMs: number;
	readonly #options: TestOptions;
	readonly #hasClients: boolean;
	readonly #progress: ClientProgress;
	readonly #bursts: Bursts;
	readonly #evidence: RecoveryEvidence;
	#turns: FaultTurns | undefined;
	#long: LongFaults | undefined;
	#size: RunSize | undefined;
	#shortenedAt: number | undefined;
	/** See `RunSpec`. */
	#faultsEndAt = never;
	/** When the recovery time is to begin, in a run that has nothing to heal. */
	#recoveryFrom = never;
	#healedAt = never;
	#rateFactor = 1;

	/** @param contacts the nodes that clients contact */
	constructor(options: TestOptions, system: System, workload: Workload, contacts: readonly NodeId[]) {
		this.scale = scaleOf(options, { ...defaultTestOptions, ...system.defaults, ...workload.defaults });
		this.giveUpMs = giveUpMsOf(options);
		this.#options = options;
		this.#hasClients = !workload.hasNoClients;
		this.#progress = new ClientProgress((process) => homeOf(process, options.concurrency, contacts));
		this.#bursts = new Bursts(this.scale, this.#progress, createRandom(options.seed, 'bursts'));
		this.#evidence = new RecoveryEvidence(options, this.scale, workload);
	}

	/** Call it when the nodes of a simulation have started. */
	countWork(source: WorkSource): void {
		const { pace, nodeCount, size = pace === 'long' ? smallestSize : undefined } = this.#options;
		if (size !== undefined) this.#size = new RunSize(size, nodeCount, source);
	}

	/** Makes a run without faults as long as another one that was shortened. */
	endFaultsAt(time: number): void {
		this.#faultsEndAt = time;
	}

	/** When the recovery time began, if `timeMs` has not decided that. */
	get faultsEndedAt(): number | undefined {
		return this.#long?.endedAt ?? this.#shortenedAt;
	}

	/** The end of that recovery time, as soon as it is known. */
	get recoveryEndsAt(): number {
		return Math.max(this.faultsEndedAt ?? never, this.#healedAt) + Math.round(this.#options.recoveryMs * 1e6);
	}

	onEvent(event: ClientEvent): void {
		this.#progress.onEvent(event);
		this.#evidence.onEvent(event);
		if (event.type === 'invoke') this.#bursts.invoked(event.time, this.#rateFactor);
		else if (event.type === 'ok' && this.#turns?.becomesDue(event.time)) this.#bursts.surroundFault();
		this.#shortenIfDue(event.time);
	}

	onFault(event: FaultEvent): void {
		this.#progress.onFault(event);
		this.#turns?.onFault(event);
		this.#long?.onFault(event);
		this.#bursts.surroundFault();
	}

	/** A node that serves is hit only after the system has recovered from the last fault, or has had its time for that. */
	permitsInjection({ at }: ReachedCall, now: number): boolean {
		const { isMade, changedAt } = this.#progress;
		return (
			at.phase !== 'serving' || isMade || now >= changedAt + (this.#hasClients ? this.scale.patience : this.scale.beat)
		);
	}

	/** See `FaultTurns`. Without clients, nothing tells how long to wait for a better fault. */
	accepts(worth: FaultWorth): boolean {
		if (this.#long !== undefined) return worth !== 'infrastructure';
		return !this.#hasClients || (this.#turns?.accepts(worth) ?? true);
	}

	/** Call it when the faults have been healed. */
	onHealed(time: number): void {
		this.#healedAt = time;
		this.#evidence.begin();
	}

	/**
	 * The operations of the nemeses between these times. The generator ends only in a shortened run. In half of the runs that are longer
	 * than a span, the faults begin late, because a history grows faster without them. Faults at fault points have calm stretches instead.
	 */
	faults(nemeses: readonly Nemesis[], fromMs: number, untilMs: number): Generator {
		const random = createRandom(this.#options.seed, 'turns');
		if (this.#options.pace === 'long') {
			const period = { from: fromMs * 1e6, until: this.#options.timeMs * 1e6 };
			this.#long = new LongFaults(nemeses, period, this.scale, this.#progress, random, () => this.#size!);
			return this.#long;
		}
		const start = createRandom(this.#options.seed, 'first fault');
		const isLate = start.chance(1 / 2) && !nemeses.some(({ waitForCall }) => waitForCall);
		const delay = isLate ? start.next() * Math.max(0, (untilMs - fromMs) * 1e6 - this.scale.span) : 0;
		const period = {
			from: Math.round(fromMs * 1e6 + delay),
			until: Math.round(untilMs * 1e6),
			fromShare: delay / Math.max(1, (untilMs - fromMs) * 1e6),
		};
		this.#turns = new FaultTurns(nemeses, period, this.scale, this.#progress, random, () => this.#size);
		return endingAt(() => this.faultsEndedAt, this.#turns);
	}

	/**
	 * Holds back the operations of clients while they rest.
	 *
	 * @param recoveryFromMs when the recovery time begins, in a run that has nothing to heal
	 */
	operations(generator: Generator, recoveryFromMs: number = Number.POSITIVE_INFINITY): Generator {
		this.#recoveryFrom = recoveryFromMs * 1e6;
		const wrap = (rest: Generator): Generator => this.operations(rest, recoveryFromMs);
		const self: Generator = {
			next: (context) => {
				this.#size?.begin();
				this.#rateFactor = context.rateFactor ?? 1;
				if (context.time >= this.#recoveryFrom) this.#evidence.begin();
				const until = this.#restsUntil(context.time);
				return until > context.time ? pending(self, Math.ceil(until)) : rewrap(generator.next(context), wrap);
			},
			update: (context, event) => updateInner(self, generator, wrap, context, event),
		};
		return self;
	}

	#areFaultsOver(now: number): boolean {
		if (this.#options.pace === 'long') return false;
		return (
			now >= this.#faultsEndAt ||
			(this.#size?.endsFaults === true && (this.#turns?.isOver(now) ?? now < this.#recoveryFrom))
		);
	}

	/** Delays and a schedule have their times, so such a run keeps its length, with few operations. */
	#shortenIfDue(now: number): void {
		const { delays, schedule } = this.#options;
		if (this.#evidence.hasBegun || (this.faultsEndedAt ?? delays ?? schedule) !== undefined) return;
		if (!this.#areFaultsOver(now)) return;
		this.#shortenedAt = now;
		if (this.#turns === undefined) this.onHealed(now);
	}

	#restsUntil(now: number): number {
		if (this.#evidence.hasBegun) return this.#evidence.restsUntil(this.#size?.isUsedUp ?? false);
		if (this.#options.pace === 'long')
			return (this.#long?.keepsRate ?? !this.#size!.endsFaults)
				? 0
				: Math.min(this.#bursts.backsOffUntil, this.#recoveryFrom);
		if (this.#areFaultsOver(now) && this.#progress.failures === 0) return this.#evidence.watchesAt;
		return this.#bursts.restUntil(this.#turns?.awaitsProgressFrom(now) ?? Number.POSITIVE_INFINITY);
	}
}

/** Ends a generator at a time that becomes known during the run, in nanoseconds. */
export function endingAt(endOf: () => number | undefined, generator: Generator): Generator {
	const wrap = (rest: Generator): Generator => endingAt(endOf, rest);
	const self: Generator = {
		next(context) {
			const end = endOf() ?? never;
			if (context.time >= end) return exhausted;
			const next = generator.next(context);
			if (next.type === 'pending' && end !== never) return pending(wrap(next.rest), Math.min(end, next.until ?? end));
			return next.type === 'operation' && next.operation.time >= end ? pending(self, end) : rewrap(next, wrap);
		},
		update: (context, event) => updateInner(self, generator, wrap, context, event),
	};
	return self;
}

/**
 * Decides when clients work during the faults. Each injection and healing gets a short burst at the full rate. Longer bursts use up
 * what these leave of the mean rate, as in a token bucket. A system that does not answer gets single operations until it does.
 * Times are in nanoseconds.
 */
class Bursts {
	readonly #scale: PaceScale;
	readonly #progress: ClientProgress;
	readonly #random: Random;
	/** The operations that the current burst still has. */
	#left = 0;
	/** When the operations so far would have ended at the mean rate. */
	#paidUntil = 0;
	#invokedAt = 0;

	constructor(scale: PaceScale, progress: ClientProgress, random: Random) {
		this.#scale = scale;
		this.#progress = progress;
		this.#random = random;
	}

	/**
	 * The earliest time of the next operation.
	 *
	 * @param awaitedFrom from when a fault waits for an acknowledgement
	 */
	restUntil(awaitedFrom: number): number {
		const probeAt = this.#invokedAt + this.#scale.meanGap;
		if (this.#isDown) return probeAt;
		if (this.#left > 0) return 0;
		// A rest after a failure would look like an outage of the system.
		return Math.min(this.#paidUntil, this.#progress.failures > 0 ? probeAt : Math.max(probeAt, awaitedFrom));
	}

	/** The earliest time of the next operation, for clients that slow down more and more. */
	get backsOffUntil(): number {
		return this.#invokedAt + Math.max(this.#scale.meanGap, backoffShare * (this.#invokedAt - this.#progress.changedAt));
	}

	/** @param rateFactor of the fault `burst`, whose operations come on top */
	invoked(time: number, rateFactor: number): void {
		const { burst, beat, meanGap } = this.#scale;
		this.#invokedAt = time;
		if (!this.#isDown) {
			if (this.#left <= 0 && time >= this.#paidUntil) this.#left = burst + this.#draw(8 * burst);
			this.#left = Math.max(0, this.#left - 1 / rateFactor);
		}
		this.#paidUntil = Math.max(this.#paidUntil, time - beat) + meanGap / rateFactor;
	}

	surroundFault(): void {
		this.#left = Math.max(this.#left, this.#draw(this.#scale.burst));
	}

	get #isDown(): boolean {
		return this.#progress.failures >= this.#scale.burst;
	}

	/** Mostly small, with a mean of a quarter of the maximum. */
	#draw(max: number): number {
		return Math.ceil(max * this.#random.next() * this.#random.next());
	}
}
