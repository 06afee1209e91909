import type { FaultEvent, Generator, Nemesis, Random } from '../../../model/index.ts';
import { createRandom } from '../../../model/support/seeded-random.ts';
import { FaultTurns, type FaultWorth } from './fault-turns.ts';
import { endingAt, Pace } from './pace.ts';
import type { ClientEvent, ClientProgress } from './progress.ts';
import { RunSize, type WorkSource } from './run-size.ts';
import type { PaceScale } from './scale.ts';

/**
 * `--pace progress`. Operations and restarts cost CPU time, and idle virtual time costs little. So a fault comes when the system has
 * acknowledged something new (`FaultTurns`), and clients work in bursts around the faults (`Bursts`). A run that has used up its size
 * (`RunSize`) ends its faults early.
 */
export class ProgressPace extends Pace {
	faultsEndedAt: number | undefined;
	readonly #bursts = new Bursts(this.scale, this.progress, createRandom(this.options.seed, 'bursts'));
	#turns: FaultTurns | undefined;

	countWork(source: WorkSource): void {
		const { nodeCount, size } = this.options;
		if (size !== undefined) this.size = new RunSize(size, nodeCount, source);
	}

	override onEvent(event: ClientEvent): void {
		super.onEvent(event);
		if (event.type === 'invoke') this.#bursts.invoked(event.time, this.rateFactor);
		else if (event.type === 'ok' && this.#turns?.becomesDue(event.time)) this.#bursts.surroundFault();
		this.#shortenIfDue(event.time);
	}

	override onFault(event: FaultEvent): void {
		super.onFault(event);
		this.#turns?.onFault(event);
		this.#bursts.surroundFault();
	}

	/** Without clients, nothing tells how long to wait for a better fault. */
	accepts(worth: FaultWorth): boolean {
		return !this.hasClients || (this.#turns?.accepts(worth) ?? true);
	}

	/**
	 * The generator ends only in a shortened run. In half of the runs that are longer than a span, the faults begin late, because a
	 * history grows faster without them. Faults at fault points have calm stretches instead.
	 */
	faults(nemeses: readonly Nemesis[], fromMs: number, untilMs: number): Generator {
		const random = createRandom(this.options.seed, 'turns');
		const start = createRandom(this.options.seed, 'first fault');
		const isLate = start.chance(1 / 2) && !nemeses.some(({ waitForCall }) => waitForCall);
		const delay = isLate ? start.next() * Math.max(0, (untilMs - fromMs) * 1e6 - this.scale.span) : 0;
		const period = {
			from: Math.round(fromMs * 1e6 + delay),
			until: Math.round(untilMs * 1e6),
			fromShare: delay / Math.max(1, (untilMs - fromMs) * 1e6),
		};
		this.#turns = new FaultTurns(nemeses, period, this.scale, this.progress, random, () => this.size);
		return endingAt(() => this.faultsEndedAt, this.#turns);
	}

	protected restsUntil(now: number): number {
		if (this.#areFaultsOver(now) && this.progress.failures === 0) return this.evidence.watchesAt;
		return this.#bursts.restUntil(this.#turns?.awaitsProgressFrom(now) ?? Number.POSITIVE_INFINITY);
	}

	#areFaultsOver(now: number): boolean {
		return (
			now >= this.faultsEndAt ||
			(this.size?.endsFaults === true && (this.#turns?.isOver(now) ?? now < this.recoveryFrom))
		);
	}

	/** Delays and a schedule have their times, so such a run keeps its length, with few operations. */
	#shortenIfDue(now: number): void {
		const { delays, schedule } = this.options;
		if (this.evidence.hasBegun || (this.faultsEndedAt ?? delays ?? schedule) !== undefined) return;
		if (!this.#areFaultsOver(now)) return;
		this.faultsEndedAt = now;
		if (this.#turns === undefined) this.onHealed(now);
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
