import { type Anomaly, type History, isSameJson, learn, type Operation } from '../../model/index.ts';
import { countOf } from '../../model/support/words.ts';
import { endOf, type FaultPeriod, heldUpBy, isChange, missingValuesOf, type Proof } from '../proof.ts';
import type { StorySubject } from '../subject.ts';

/** The operations of a story. */
export interface ChosenOperations {
	/** Those of the proof, and those that may have interfered with it. */
	readonly decisive: readonly Operation[];
	/** The rest of a small run. */
	readonly others: readonly Operation[];
	readonly gaps: readonly string[];
}

/** The maximum numbers of operations of the proof, of those that a fault held up, of additions that raced, and of all others. */
const operationsMax = 10;
const heldMax = 3;
const racedMax = 4;
const othersMax = 8;

/** @param faults those of the story */
export function chooseOperations(
	{ run: { history }, anomaly, setup }: StorySubject,
	proof: Proof,
	faults: readonly FaultPeriod[],
): ChosenOperations {
	const held = heldUpBy(faults, proof, history);
	const raced = racedAdditions(proof, faults, history);
	const decisive = [
		...proof.operations.slice(-operationsMax),
		...(proof.operations.length === 0 ? missingValuesOf(anomaly, history).map(({ change }) => change) : []),
		...held.slice(0, heldMax),
		...pendingAtCrash(anomaly, history).slice(-heldMax),
		...(raced.length > 0 ? raced.slice(-racedMax) : rivalOf(proof, faults, history)),
	].filter((one, i, all) => all.findIndex(({ invoked }) => invoked === one.invoked) === i);
	const isOther = ({ invoked, invokedAt, f, type }: Operation): boolean =>
		invokedAt < (proof.wrong?.invokedAt ?? proof.to) &&
		type !== 'fail' &&
		f !== learn &&
		decisive.every((one) => one.invoked !== invoked);
	const others = setup.isScenario ? [...history.operations()].filter(isOther) : [];
	if (others.length > 0 && others.length <= othersMax) return { decisive, others, gaps: [] };
	const gaps = setup.isScenario
		? leftOut(others.length, 'other operation')
		: [
				...leftOut(proof.operations.length - operationsMax, 'earlier operation'),
				...leftOut(held.length - heldMax, 'other slow or unanswered operation'),
				...leftOut(raced.length - racedMax, 'earlier concurrent addition'),
			];
	return { decisive, others: [], gaps };
}

/** One of these requests has probably made the program crash. */
function pendingAtCrash({ type, at }: Anomaly, history: History): readonly Operation[] {
	if (type !== 'node-crashed' || at === undefined) return [];
	return [...history.operations()].filter(
		(one) => one.type !== 'ok' && one.invokedAt <= at.timeNanos && endOf(one, history) >= at.timeNanos,
	);
}

/** A total that is too low does not show which addition was lost. It may be any one that overlapped another. */
function racedAdditions(proof: Proof, faults: readonly FaultPeriod[], history: History): readonly Operation[] {
	const { wrong, isMissed, operations } = proof;
	if (!isMissed || wrong?.f !== 'read' || typeof wrong.output !== 'number' || explainLoss(faults)) return [];
	const additions = [...history.operations()].filter(
		(one) => one.f === 'add' && isChange(one) && isSameJson(one.key, wrong.key) && one.invoked < wrong.completed,
	);
	let busyUntil = Number.NEGATIVE_INFINITY;
	const raced = additions.filter((one, i) => {
		const end = endOf(one, history);
		const overlaps = one.invokedAt <= busyUntil || (additions[i + 1]?.invokedAt ?? Infinity) <= end;
		busyUntil = Math.max(busyUntil, end);
		return overlaps;
	});
	return raced.filter((one) => !operations.some(({ invoked }) => invoked === one.invoked));
}

function explainLoss(faults: readonly FaultPeriod[]): boolean {
	return faults.some(({ inject }) => /^(?:crash|disk|stop|syscall)/.test(inject.fault.kind));
}

/** The change that raced with the missed one, if the checker names none, and no fault explains the loss. */
function rivalOf(proof: Proof, faults: readonly FaultPeriod[], history: History): readonly Operation[] {
	const { change, operations, isMissed } = proof;
	if (change === undefined || !isMissed || explainLoss(faults) || operations.filter(isChange).length > 1) return [];
	const racing = [...history.operations()]
		.filter((other) => isChange(other) && other.invoked !== change.invoked && isSameJson(other.key, change.key))
		.filter((other) => other.invoked < change.completed && endOf(other, history) >= change.invokedAt)
		.sort((a, b) => endOf(a, history) - endOf(b, history));
	// The change that ends next may have overwritten it.
	const rival = racing.find((other) => endOf(other, history) > change.completedAt) ?? racing.at(-1);
	return rival === undefined ? [] : [rival];
}

export function leftOut(count: number, what: string): readonly string[] {
	return count > 0 ? [`The steps leave out ${countOf(count, what)}.`] : [];
}
