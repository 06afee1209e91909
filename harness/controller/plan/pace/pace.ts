import { exhausted, pending, rewrap, updateInner } from '../../../generator/next.ts';
import {
	defaultTestOptions,
	type FaultEvent,
	type Generator,
	homeOf,
	type Nemesis,
	type NodeId,
	type ReachedCall,
	type System,
	type TestOptions,
	usualRecoveryMs,
	type Workload,
} from '../../../model/index.ts';
import { RecoveryEvidence } from './evidence.ts';
import type { FaultWorth } from './fault-turns.ts';
import { type ClientEvent, ClientProgress } from './progress.ts';
import type { RunSize, WorkSource } from './run-size.ts';
import { giveUpMsOf, type PaceScale, scaleOf } from './scale.ts';

const never = Number.POSITIVE_INFINITY;

/**
 * The pace of one run. It hears all events, and its generators decide by them. A subclass paces the time with faults. After it, the
 * clients slow down when they have seen the recovery (`RecoveryEvidence`). Times are in nanoseconds.
 */
export abstract class Pace {
	readonly scale: PaceScale;
	readonly giveUpMs: number;
	protected readonly options: TestOptions;
	protected readonly hasClients: boolean;
	protected readonly progress: ClientProgress;
	protected readonly evidence: RecoveryEvidence;
	protected size: RunSize | undefined;
	/** See `RunSpec`. */
	protected faultsEndAt: number = never;
	/** When the recovery time is to begin, in a run that has nothing to heal. */
	protected recoveryFrom: number = never;
	protected rateFactor = 1;
	/** See `watchRecovery`. */
	protected isRecovering = (): boolean => false;
	#healedAt = never;
	#waitsUntil = 0;
	#furtherLoadMs = 0;
	#keepsRate = false;

	/** @param contacts the nodes that clients contact */
	constructor(options: TestOptions, system: System, workload: Workload, contacts: readonly NodeId[]) {
		this.scale = scaleOf(options, { ...defaultTestOptions, ...system.defaults, ...workload.defaults });
		this.giveUpMs = giveUpMsOf(options);
		this.options = options;
		this.hasClients = !workload.hasNoClients;
		this.progress = new ClientProgress((process) => homeOf(process, options.concurrency, contacts));
		this.evidence = new RecoveryEvidence(options, this.scale, workload);
	}

	/** Call it when the nodes of a simulation have started. */
	abstract countWork(source: WorkSource): void;

	/** The operations of the nemeses between these times. */
	abstract faults(nemeses: readonly Nemesis[], fromMs: number, untilMs: number): Generator;

	/** Whether a nemesis takes such a fault now, or waits for a better one. */
	abstract accepts(worth: FaultWorth): boolean;

	/** When the recovery time began, if `timeMs` has not decided that. */
	abstract readonly faultsEndedAt: number | undefined;

	/** The earliest time of the next operation, before the recovery time. */
	protected abstract restsUntil(now: number): number;

	/** Makes a run without faults as long as another one that was shortened. */
	endFaultsAt(time: number): void {
		this.faultsEndAt = time;
	}

	/** See `RunSpec.furtherLoadMs`. */
	prolong(furtherLoadMs: number): void {
		this.#furtherLoadMs = furtherLoadMs;
	}

	/** See `RunSpec.keepsRate`. */
	keepRate(): void {
		this.#keepsRate = true;
	}

	/** Call it before the run. The function tells whether a node is still to answer after the last healing, and may do so in time. */
	watchRecovery(isRecovering: () => boolean): void {
		this.isRecovering = isRecovering;
	}

	/** The end of the recovery time, as soon as it is known. */
	recoveryEndsAt(now: number): number {
		const from = Math.max(this.faultsEndedAt ?? never, this.#healedAt);
		return this.extended(from + Math.round((this.options.recoveryMs + this.#furtherLoadMs) * 1e6), now);
	}

	/**
	 * The planned end of the operations, or a later one. The clients wait for each node as long as a usual recovery takes, and get half of
	 * the recovery time after the first answer.
	 */
	extended(planned: number, now: number): number {
		const half = Math.round((this.options.recoveryMs * 1e6) / 2);
		const end = Math.max(planned, this.#waitsUntil, (this.evidence.firstAnswerAt ?? -never) + half);
		const latest = this.#healedAt + usualRecoveryMs * 1e6;
		if (now < end || now >= latest || !this.isRecovering()) return end;
		this.#waitsUntil = Math.min(latest, now + Math.max(half, Math.ceil(this.scale.patience)));
		return this.#waitsUntil;
	}

	onEvent(event: ClientEvent): void {
		this.progress.onEvent(event);
		this.evidence.onEvent(event);
	}

	onFault(event: FaultEvent): void {
		this.progress.onFault(event);
	}

	/** A node that serves is hit only after the system has recovered from the last fault, or has had its time for that. */
	permitsInjection({ at }: ReachedCall, now: number): boolean {
		const { isMade, changedAt } = this.progress;
		return (
			at.phase !== 'serving' || isMade || now >= changedAt + (this.hasClients ? this.scale.patience : this.scale.beat)
		);
	}

	/** Call it when the faults have been healed. */
	onHealed(time: number): void {
		this.#healedAt = time;
		this.evidence.begin();
	}

	/**
	 * Holds back the operations of clients while they rest.
	 *
	 * @param recoveryFromMs when the recovery time begins, in a run that has nothing to heal
	 */
	operations(generator: Generator, recoveryFromMs: number = Number.POSITIVE_INFINITY): Generator {
		this.recoveryFrom = recoveryFromMs * 1e6;
		const wrap = (rest: Generator): Generator => this.operations(rest, recoveryFromMs);
		const self: Generator = {
			next: (context) => {
				this.size?.begin();
				this.rateFactor = context.rateFactor ?? 1;
				if (context.time >= this.recoveryFrom) this.evidence.begin();
				const until = this.evidence.hasBegun ? this.#restsInRecoveryUntil() : this.restsUntil(context.time);
				return until > context.time ? pending(self, Math.ceil(until)) : rewrap(generator.next(context), wrap);
			},
			update: (context, event) => updateInner(self, generator, wrap, context, event),
		};
		return self;
	}

	#restsInRecoveryUntil(): number {
		return this.#keepsRate ? 0 : this.evidence.restsUntil(this.size?.isUsedUp ?? false);
	}
}

/** Ends a generator at a time that becomes known during the run, in nanoseconds. */
export function endingAt(endOf: (now: number) => number | undefined, generator: Generator): Generator {
	const wrap = (rest: Generator): Generator => endingAt(endOf, rest);
	const self: Generator = {
		next(context) {
			const end = endOf(context.time) ?? never;
			if (context.time >= end) return exhausted;
			const next = generator.next(context);
			if (next.type === 'pending' && end !== never) return pending(wrap(next.rest), Math.min(end, next.until ?? end));
			return next.type === 'operation' && next.operation.time >= end ? pending(self, end) : rewrap(next, wrap);
		},
		update: (context, event) => updateInner(self, generator, wrap, context, event),
	};
	return self;
}
