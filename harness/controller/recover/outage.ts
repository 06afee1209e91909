import {
	type CheckerInput,
	type Completion,
	errorPattern,
	type FaultEvent,
	isAimed,
	type NodeId,
	restartedBy,
	type TestOptions,
} from '../../model/index.ts';
import { isServed, isUnreachable } from '../judge/answers/refusals.ts';
import type { PreparedTest } from '../prepare/prepare-test.ts';
import { hasFailed, type RecoveryAttempt } from './attempts.ts';
import { findOperationOutages, type OperationOutage, probesOf } from './operation-outages.ts';

export type HistoryAndFaults = Pick<CheckerInput, 'history' | 'faults'>;

/** The time until which a run has delayed messages on purpose, in nanoseconds. */
export function delayedUntilOf({ delays }: TestOptions): number {
	return delays === undefined || delays.kind === 'constant' ? 0 : (delays.untilMs ?? 0) * 1e6;
}

/** The kinds of operations that did not work at the end of a run, and what probes have learned about them. Times are in nanoseconds. */
export class Outage {
	/** When the last fault was healed, and messages were no longer delayed. */
	readonly healedAt: number;
	/** The outages at the end of the history. */
	readonly found: readonly OperationOutage[];
	/** When the outage began, as the history shows it. */
	readonly foundFrom: number;
	/** The outages that no probe has ended. */
	outages: readonly OperationOutage[];
	/** Whether no operation of any kind has been served since the outages began. */
	isTotal: boolean;
	readonly #test: PreparedTest;
	readonly #faults: readonly FaultEvent[];
	readonly #attempts: readonly RecoveryAttempt[];
	readonly #lastSuccess: number;
	readonly #silentUntil: number;
	/** The errors of the last round of probes, by kind. */
	#errors = new Map<string, string[]>();

	/** @param silentUntil in a quiet run, when the probes begin. Nothing is known about the time without requests */
	constructor(
		test: PreparedTest,
		attempts: readonly RecoveryAttempt[],
		faults: readonly FaultEvent[],
		silentUntil = 0,
	) {
		this.#silentUntil = silentUntil;
		this.#test = test;
		this.#faults = faults;
		this.#attempts = attempts;
		this.healedAt = Math.max(faults.at(-1)?.time ?? 0, delayedUntilOf(test.options));
		const injectedAt = faults.find(({ fault }) => isAimed(fault))?.time ?? Number.POSITIVE_INFINITY;
		const outages = findOperationOutages(this.#attempts, test.workload, this.healedAt, injectedAt);
		this.#lastSuccess = this.#attempts.reduce((last, { isOk, to }) => (isOk ? Math.max(last, to) : last), 0);
		this.isTotal = outages.some(({ from }) => from >= this.#lastSuccess);
		this.outages = this.isTotal ? outages : outages.filter(({ isClear }) => isClear);
		this.found = this.outages;
		this.foundFrom = this.from;
	}

	/** Since when something has failed without an active fault. */
	get from(): number {
		const { outages } = this;
		if (outages.length === 0) return this.healedAt;
		const first = Math.max(this.#silentUntil, Math.min(...outages.map(({ from }) => from)));
		return this.isTotal ? Math.max(first, this.#lastSuccess) : first;
	}

	/** The faults since a failing kind was last served. */
	get suspects(): HistoryAndFaults['faults'] {
		// An injection in the first start has a negative time.
		const servedAt = Math.min(...this.outages.map((outage) => outage.servedAt || Number.NEGATIVE_INFINITY));
		return faultsSince(this.#faults, servedAt);
	}

	/** The nodes whose last start was not followed by a success. */
	get restartedNodes(): readonly NodeId[] {
		return [...new Set(this.suspects.flatMap(restartedBy))];
	}

	/** Begins a round of probes, and returns its operations. */
	beginRound(): readonly RecoveryAttempt[] {
		this.#errors = new Map();
		return probesOf(this.#attempts, this.outages);
	}

	hear({ f, kind }: RecoveryAttempt, completion: Completion): void {
		if (completion.type !== 'ok' && !isServed(f, completion, this.#test.workload))
			this.#errors.set(kind, [...(this.#errors.get(kind) ?? []), completion.error ?? '']);
		else {
			this.isTotal = false;
			this.outages = this.outages.filter((outage) => outage.isClear && outage.kind !== kind);
		}
	}

	/**
	 * The outages whose probes fail as recorded operations did, or get no answer. A probe repeats an operation, so a new error may
	 * only mean that a working system rejects the duplicate.
	 */
	get confirmed(): readonly OperationOutage[] {
		const shapeOf = (error = ''): string => errorPattern(error, { keepsCodes: true });
		const known = new Set(this.#attempts.filter(hasFailed).map(({ error }) => shapeOf(error)));
		return this.outages.filter(({ kind }) =>
			this.#errors.get(kind)?.every((error) => isUnreachable(error) || known.has(shapeOf(error))),
		);
	}
}

/** The injections of the faults that were active at this time or later. */
function faultsSince(faults: readonly FaultEvent[], time: number): readonly FaultEvent[] {
	const over = new Set(faults.filter((event) => event.type === 'heal' && event.time < time).map(({ id }) => id));
	return faults.filter(({ type, id }) => type === 'inject' && !over.has(id));
}
