/**
 * `--pace progress`. Operations and restarts cost CPU time, and idle virtual time costs little. So a fault comes when the system has
 * acknowledged something new (`FaultTurns`), clients work in bursts around the faults (`Bursts`), and they slow down when they have
 * seen the recovery (`RecoveryEvidence`).
 */
import { pending, rewrap, updateInner } from '../../../generator/next.ts';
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
import { FaultTurns } from './fault-turns.ts';
import { type ClientEvent, ClientProgress } from './progress.ts';
import { giveUpMsOf, type PaceScale, scaleOf } from './scale.ts';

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

	onEvent(event: ClientEvent): void {
		this.#progress.onEvent(event);
		this.#evidence.onEvent(event);
		if (event.type === 'invoke') this.#bursts.invoked(event.time, this.#rateFactor);
		else if (event.type === 'ok' && this.#turns?.becomesDue(event.time)) this.#bursts.surroundFault();
	}

	onFault(event: FaultEvent): void {
		this.#progress.onFault(event);
		this.#turns?.onFault(event);
		this.#bursts.surroundFault();
	}

	/** A node that serves is hit only after the system has recovered from the last fault, or has had its time for that. */
	permitsInjection({ at }: ReachedCall, now: number): boolean {
		const { isMade, changedAt } = this.#progress;
		return (
			at.phase !== 'serving' || isMade || now >= changedAt + (this.#hasClients ? this.scale.patience : this.scale.beat)
		);
	}

	/** Call it when the faults have been healed. */
	onHealed(): void {
		this.#evidence.begin();
	}

	/**
	 * The operations of the nemeses between these times. The generator does not end by itself. In half of the runs that are longer
	 * than a span, the faults begin late, because a history grows faster without them.
	 */
	faults(nemeses: readonly Nemesis[], fromMs: number, untilMs: number): Generator {
		const start = createRandom(this.#options.seed, 'first fault');
		const delay = start.chance(1 / 2) ? start.next() * Math.max(0, (untilMs - fromMs) * 1e6 - this.scale.span) : 0;
		const period = { from: Math.round(fromMs * 1e6 + delay), until: Math.round(untilMs * 1e6) };
		const random = createRandom(this.#options.seed, 'turns');
		this.#turns = new FaultTurns(nemeses, period, this.scale, this.#progress, random);
		return this.#turns;
	}

	/**
	 * Holds back the operations of clients while they rest.
	 *
	 * @param recoveryFromMs when the recovery time begins, in a run that has nothing to heal
	 */
	operations(generator: Generator, recoveryFromMs: number = Number.POSITIVE_INFINITY): Generator {
		const wrap = (rest: Generator): Generator => this.operations(rest, recoveryFromMs);
		const self: Generator = {
			next: (context) => {
				this.#rateFactor = context.rateFactor ?? 1;
				if (context.time >= recoveryFromMs * 1e6) this.#evidence.begin();
				const until = this.#restsUntil(context.time);
				return until > context.time ? pending(self, Math.ceil(until)) : rewrap(generator.next(context), wrap);
			},
			update: (context, event) => updateInner(self, generator, wrap, context, event),
		};
		return self;
	}

	#restsUntil(now: number): number {
		if (this.#evidence.hasBegun) return this.#evidence.restsUntil();
		return this.#bursts.restUntil(this.#turns?.awaitsProgressFrom(now) ?? Number.POSITIVE_INFINITY);
	}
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
