import { type ApiEffect, isAimed, isFields, lessonsIn, restartedBy, type ScenarioFault } from '../../../model/index.ts';
import { type Candidate, outcomesOf, type PlannedOperation } from '../trials/candidate.ts';
import type { RunFailure } from '../trials/failures.ts';
import type { RunObjects } from '../trials/objects.ts';

/** A fault of a scenario, and when it took effect, in nanoseconds. */
export interface Suspect {
	readonly planned: ScenarioFault;
	readonly from: number;
	readonly to: number;
}

/** What a failed run says about the cause of one of its anomalies. */
export class Clues {
	readonly outcomes: readonly PlannedOperation[];
	/** The operations that prove the anomaly, in order of invocation. */
	readonly proof: readonly PlannedOperation[];
	readonly faults: readonly Suspect[];
	readonly #failure: RunFailure;
	readonly #objects: RunObjects;

	constructor(
		candidate: Candidate,
		failure: RunFailure,
		objects: RunObjects,
		outcomes: readonly PlannedOperation[] = outcomesOf(candidate, failure.record),
	) {
		const proof = new Set(failure.anomaly.operations);
		this.outcomes = outcomes;
		this.proof = outcomes.filter(({ invoked }) => proof.has(invoked));
		this.faults = candidate.scenario.faults.map((planned) => suspectOf(planned, failure));
		this.#failure = failure;
		this.#objects = objects;
	}

	/** The faults that may have caused the anomaly: the last one before it, the first one after its first operation, then the others. */
	get suspects(): readonly Suspect[] {
		const { anomaly, to } = this.#failure;
		if (anomaly.type === 'failed-start')
			return [...new Set([...this.#beforeFailedStart(), ...this.#sinceLastSuccess()])];
		// A single wrong answer may have any earlier cause.
		const from = this.proof.length > 1 && anomaly.at === undefined ? this.#failure.from : Number.NEGATIVE_INFINITY;
		const during = this.faults.filter((fault) => fault.from <= to && fault.to >= from).toReversed();
		const first = during.findLast((fault) => fault.from >= from && Number.isFinite(from));
		return [...new Set([...during.slice(0, 1), ...(first === undefined ? [] : [first]), ...during])];
	}

	/** The operations that were pending when the anomaly happened, if it has no proof. */
	get pending(): readonly PlannedOperation[] {
		const { anomaly, to } = this.#failure;
		if (this.proof.length > 0 || anomaly.type === 'failed-start') return [];
		return onePerShape(this.outcomes.filter(({ invokedAt, endedAt }) => invokedAt <= to && to <= endedAt));
	}

	/** The learned effects that must stop at 0, if the anomaly is that one has not. */
	get exceededEffects(): readonly ApiEffect[] {
		const { anomaly, record } = this.#failure;
		if (anomaly.type !== 'oversold') return [];
		const effects = lessonsIn(record.history.events()).flatMap((lesson) => ('effect' in lesson ? lesson.effect : []));
		return effects.filter(({ bounded }) => bounded);
	}

	/** The operations that a fault has hit, one of each shape. Changes come first, and among them those that did not succeed. */
	victimsOf({ from, to }: Suspect, isInstant: boolean): readonly PlannedOperation[] {
		const end = isInstant ? from : to;
		const hit = this.outcomes.filter(({ invokedAt, endedAt }) => invokedAt <= end && from <= endedAt);
		const rank = (one: PlannedOperation): number => 2 * Number(isRead(one)) + Number(one.type === 'ok');
		return onePerShape(hit.toSorted((a, b) => rank(a) - rank(b)));
	}

	/**
	 * The operations on the same object that overlap one, one of each shape. A change of something else that ended last is the most
	 * likely to have overwritten it.
	 */
	rivalsOf(anchor: PlannedOperation): readonly PlannedOperation[] {
		const rank = (one: PlannedOperation): number =>
			4 * Number(one.type === 'fail') + 2 * Number(isRead(one)) + Number(shapeOf(one) === shapeOf(anchor));
		const rivals = this.onObjectsOf([anchor]).filter((one) => one !== anchor && overlap(one, anchor));
		return onePerShape(rivals.toSorted((a, b) => rank(a) - rank(b) || b.endedAt - a.endedAt));
	}

	/** The acknowledged changes of the proof's objects, or of any object if there is no proof. */
	changesBefore(time: number): readonly PlannedOperation[] {
		const related = this.proof.length === 0 ? this.outcomes : this.onObjectsOf(this.proof);
		return related.filter((one) => one.type === 'ok' && !isRead(one) && one.endedAt <= time);
	}

	/** All operations that share an object with one of these. */
	onObjectsOf(operations: readonly PlannedOperation[]): readonly PlannedOperation[] {
		const names = new Set(operations.flatMap(({ planned }) => this.#objects.of(planned)));
		return this.outcomes.filter(({ planned }) => this.#objects.of(planned).some((name) => names.has(name)));
	}

	/** Adds the creations of their objects, and sorts by invocation. */
	withCreations(operations: readonly PlannedOperation[]): readonly PlannedOperation[] {
		const all = new Set(operations);
		for (const { planned, invoked } of all) {
			for (const name of this.#objects.usedBy(planned)) {
				const creation = this.outcomes.findLast((one) => one.planned.creates === name && one.invoked < invoked);
				if (creation !== undefined) all.add(creation);
			}
		}
		return [...all].sort((a, b) => a.invoked - b.invoked);
	}

	/** In a cluster, the other nodes go on serving, and later faults hit them. */
	#beforeFailedStart(): readonly Suspect[] {
		const { anomaly, to } = this.#failure;
		const isOfNode = ({ planned: { fault }, from }: Suspect): boolean =>
			from <= to && restartedBy({ fault }).some((node) => node === anomaly.at?.node);
		return this.faults.filter(isOfNode).slice(-1);
	}

	/** A node that never starts again has usually been broken by the first fault after the last success. */
	#sinceLastSuccess(): readonly Suspect[] {
		const success = this.outcomes.findLast(({ type }) => type === 'ok')?.invokedAt ?? Number.NEGATIVE_INFINITY;
		return [...new Set([...this.faults.filter(({ to }) => to >= success), ...this.faults.toReversed()])];
	}
}

export function overlap(a: PlannedOperation, b: PlannedOperation): boolean {
	return a.invokedAt <= b.endedAt && b.invokedAt <= a.endedAt && a.process !== b.process;
}

/** Only the order of guesses depends on it, so the name is evidence enough. */
export function isRead({ f }: PlannedOperation): boolean {
	return /(^|[^a-z])(read|get)([^a-z]|$)/i.test(f);
}

function shapeOf({ f, input }: PlannedOperation): string {
	return JSON.stringify([f, isFields(input) ? Object.keys(input) : []]);
}

function onePerShape(operations: readonly PlannedOperation[]): readonly PlannedOperation[] {
	const shapes = operations.map(shapeOf);
	return operations.filter((one, index) => shapes.indexOf(shapeOf(one)) === index);
}

/** A triggered fault takes effect later than it is armed. */
function suspectOf(planned: ScenarioFault, { record }: RunFailure): Suspect {
	const { atMs, untilMs = Number.POSITIVE_INFINITY, fault, beforeStart } = planned;
	const from = atMs * 1e6;
	const to = untilMs * 1e6;
	if (beforeStart !== undefined) return { planned, from: -1, to: 0 };
	const injection = record.faults.find(
		(event) => event.type === 'inject' && event.fault.kind === fault.kind && event.time >= from && event.time <= to,
	);
	return { planned, from: isAimed(fault) ? (injection?.time ?? from) : from, to };
}
