import { decisiveOperations } from '../../../controller/explain/decisive-operations.ts';
import { type Anomaly, type History, learn, type Operation, wrongAnswerOf } from '../../../model/index.ts';
import type { FaultPeriod } from './fault-periods.ts';

/** The operations of an anomaly. Times are nanoseconds since the start of the run. */
export interface Proof {
	/** In the order of their calls. */
	readonly operations: readonly Operation[];
	/** Undefined if the anomaly is not in an answer, such as a crash of a node. */
	readonly wrong: Operation | undefined;
	/** The change that was missed, or else the first of several operations. */
	readonly change: Operation | undefined;
	/** Whether the wrong answer lacks that change. */
	readonly isMissed: boolean;
	/** Changes that may have been retried, if a total is too high and does not show which one counted twice. */
	readonly retried: readonly Operation[];
	/** When the anomaly is complete. Later events are irrelevant. */
	readonly to: number;
}

/** An operation is slow if it takes this many times as long as the fastest quarter of its kind. */
const slowFactor = 10;

export function proofOf(anomaly: Anomaly, history: History): Proof {
	const { at, missed, kind, type } = anomaly;
	const decisive = decisiveOperations(anomaly, history);
	const operations = [...decisive.values()].filter(({ f }) => f !== learn).sort((a, b) => a.invoked - b.invoked);
	const wrong = at === undefined ? decisive.get(wrongAnswerOf(anomaly) ?? -1) : undefined;
	const change = missed ? decisive.get(missed.change) : operations.find((operation) => wrong && operation !== wrong);
	const isTotal = (kind ?? type) === 'doubled-effect' && wrong !== undefined && change === undefined;
	const ends = [...operations.map((operation) => endOf(operation, history)), at?.toNanos ?? at?.timeNanos ?? []].flat();
	const to = ends.length === 0 ? Number.POSITIVE_INFINITY : Math.max(...ends);
	const isMissed = missed !== undefined || /^lost-(?:update|write)$/.test(kind ?? type);
	return { operations, wrong, change, isMissed, retried: isTotal ? slowChangesBefore(wrong, history) : [], to };
}

/** The changes that may have been retried because of these faults. Without faults, all that may have been retried. */
export function heldUpBy(faults: readonly FaultPeriod[], { retried }: Proof, history: History): readonly Operation[] {
	if (faults.length === 0) return retried;
	return retried.filter((one) => faults.some(({ from, to }) => one.invokedAt <= to && endOf(one, history) >= from));
}

/** When the client got an answer, or gave up. */
export function endOf({ invoked, invokedAt }: Operation, history: History): number {
	const partner = history.columns.partners[invoked]!;
	return partner > invoked && partner < history.length ? history.event(partner).time : invokedAt;
}

/** Whether an operation may change something. Reads have no argument, except in an API, where the method tells. */
export function isChange({ f, input, type }: Operation): boolean {
	return type !== 'fail' && f !== learn && !/read|^get$/i.test(f) && (input !== null || /^[A-Z]+$|delete/.test(f));
}

/** A retry follows a timeout or an error, so its operation is slow or has no answer. */
function slowChangesBefore(read: Operation, history: History): readonly Operation[] {
	const changes = [...history.operations()].filter((one) => isChange(one) && one.invoked < read.completed);
	const durationOf = ({ invokedAt, completedAt }: Operation): number => completedAt - invokedAt;
	const usual = changes.map(durationOf).sort((a, b) => a - b)[Math.floor(changes.length / 4)] ?? 0;
	const slow = changes.filter((one) => one.type === 'info' || durationOf(one) > slowFactor * usual);
	return slow.length > 0 ? slow : changes;
}
