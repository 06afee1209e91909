/** Finds the refusals that a fault may have caused. A refusal is an answer, so only its frequency can make it suspect. */
import {
	betweenAnswers,
	groupBy,
	isAnswered,
	isRefusedRegardlessOfData,
	isServed,
	keyStreamsOf,
	kindAtNode,
	kindWithSymptom,
	mayBeLock,
	mayBeRefusal,
	type RecoveryAttempt,
	type SomeAttempts,
	symptomOf,
} from './attempts.ts';
import { isMoreFrequent, isOrdinarySeries, successesAgainst, suspicionLevel } from './baseline.ts';

/**
 * A working system refuses an operation now and then, for example in a deadlock. Fewer refusals may all fall into this run and none
 * into the control run by chance: 0.5⁷ is below 1%.
 */
const refusalsMin = 7;
/** The same if a node has done nothing else. */
const refusalsInRowMin = 3;

/**
 * The refusals of kinds that have worked, if they last until the end of the run. `unclear` has those that the time before the first
 * fault was too short to compare with. Times are in nanoseconds.
 *
 * @param healed the attempts after the last fault
 * @param since earlier refusals are part of the recovery
 */
export function lastingRefusals(
	all: readonly RecoveryAttempt[],
	healed: readonly RecoveryAttempt[],
	since: number,
	faultAt: number,
): { readonly refused: readonly RecoveryAttempt[]; readonly unclear: ReadonlySet<RecoveryAttempt> } {
	const worked = new Set(all.filter(isServed).map(({ kind }) => kind));
	const answers = all.filter((one) => isAnswered(one) && worked.has(one.kind));
	const settled = healed.filter(({ kind, from }) => from >= since && worked.has(kind));
	const beforeFaults = all.filter(({ to }) => to < faultAt);
	const final = new Set(
		groupBy(answers, kindAtNode).flatMap((stream) => finalSeries(stream, ({ from }) => from >= since)),
	);
	const unseen = unseenRefusals(settled, beforeFaults);
	const isOdd = (one: RecoveryAttempt): boolean =>
		mayBeRefusal(one) || isRefusedRegardlessOfData(one) || unseen.has(one);
	const parts = groupBy(betweenAnswers(settled).filter(isOdd), ({ kind }) => kind).filter(
		(part) => (part.length >= refusalsMin || part.some(isRefusedRegardlessOfData)) && !haveEnded(part, settled, since),
	);
	const lasting = new Set([...final, ...parts.flat()]);
	const refused = settled.filter((one) => lasting.has(one));
	return { refused, unclear: new Set(refused.filter((one) => unseen.get(one) === 'unclear' && !final.has(one))) };
}

/**
 * For each kind, the attempts since its last success at any node, unless the earlier ones explain them. A fault may have come before
 * the first success.
 */
export function sinceLastSuccess(attempts: readonly RecoveryAttempt[]): readonly RecoveryAttempt[] {
	return groupBy(attempts, ({ kind }) => kind).flatMap((ofKind) => finalSeries(ofKind, () => true));
}

/**
 * The refusals with which the attempts on a key end, at all nodes or at one, unless the other attempts get enough of them to explain them.
 *
 * @param since a series counts only if it goes on after this time, in nanoseconds
 */
export function finalRefusalsOfKeys(attempts: readonly RecoveryAttempt[], since: number): readonly RecoveryAttempt[] {
	const answered = attempts.filter((one) => (isAnswered(one) || mayBeRefusal(one)) && one.key !== undefined);
	return keyStreamsOf(answered).flatMap((stream) => {
		const series = stream.slice(stream.findLastIndex((one) => !mayBeLock(one)) + 1);
		if (series.filter(({ from }) => from >= since).length < refusalsInRowMin) return [];
		const others = answered.filter((one) => one.kind === stream[0].kind && !series.includes(one));
		return isOrdinarySeries(series, others) ? [] : series;
	});
}

function isRefused({ outcome }: RecoveryAttempt): boolean {
	return outcome === 'refused';
}

/** The attempts since the last success that count, unless the earlier attempts have enough such failures to explain them. */
function finalSeries(
	stream: readonly RecoveryAttempt[],
	counts: (attempt: RecoveryAttempt) => boolean,
): readonly RecoveryAttempt[] {
	const servedUntil = stream.findLastIndex(isServed) + 1;
	const series = stream.slice(servedUntil).filter(counts);
	return series.length < refusalsInRowMin || isOrdinarySeries(series, stream.slice(0, servedUntil)) ? [] : series;
}

/**
 * A fault may change the data, and so the share of conflicts. That does not explain a refusal or a redirection that its
 * kind never gets without faults.
 *
 * Returns those that did not occur before the first fault, each with whether that time was long enough to show that it is new.
 */
function unseenRefusals(
	after: readonly RecoveryAttempt[],
	before: readonly RecoveryAttempt[],
): ReadonlyMap<RecoveryAttempt, 'new' | 'unclear'> {
	const unseen = new Map<RecoveryAttempt, 'new' | 'unclear'>();
	const ofData = after.filter((one) => isRefused(one) && !isRefusedRegardlessOfData(one));
	for (const alike of groupBy([...ofData, ...lastingRedirects(after)], kindWithSymptom)) {
		const isOfKind = ({ kind }: RecoveryAttempt): boolean => kind === alike[0].kind;
		const earlier = before.filter(isOfKind);
		if (earlier.some((one) => symptomOf(one) === symptomOf(alike[0]))) continue;
		const isNew = isMoreFrequent(
			{ errors: alike.length, attempts: after.filter(isOfKind).length },
			{ errors: 0, attempts: earlier.length },
			suspicionLevel,
		);
		for (const one of alike) unseen.set(one, isNew ? 'new' : 'unclear');
	}
	return unseen;
}

/** An election causes redirections that end. They go on if a node is broken and the clients choose a node for each request. */
function lastingRedirects(attempts: readonly RecoveryAttempt[]): readonly RecoveryAttempt[] {
	return groupBy(attempts, ({ kind }) => kind).flatMap((ofKind) => {
		const redirects = ofKind.filter(({ outcome }) => outcome === 'redirected');
		return redirects.length === 0 || areRuledOut(redirects, ofKind) ? [] : redirects;
	});
}

/**
 * Whether their kind has then been answered for as long as they had lasted, and often enough. The number of attempts alone does not tell,
 * because the clients slow down once they are served.
 */
function haveEnded(refused: SomeAttempts, attempts: readonly RecoveryAttempt[], since: number): boolean {
	const last = refused.at(-1)!;
	const answeredUntil = attempts.findLast((one) => one.kind === last.kind && isAnswered(one))?.from ?? last.from;
	return answeredUntil - last.from > last.from - since && areRuledOut(refused, attempts);
}

/** Whether so many answers of their kind have followed that their rate cannot have lasted. */
function areRuledOut(failed: readonly RecoveryAttempt[], attempts: readonly RecoveryAttempt[]): boolean {
	const ofKind = attempts.filter(({ kind }) => kind === failed[0]!.kind);
	const until = ofKind.indexOf(failed.at(-1)!) + 1;
	// One further success keeps the rate below 1.
	const rate = { errors: failed.length, attempts: until - ofKind.indexOf(failed[0]!) + 1 };
	return ofKind.slice(until).filter(isAnswered).length >= successesAgainst(rate);
}
