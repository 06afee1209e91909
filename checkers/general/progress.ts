import {
	type Anomaly,
	backoffMsOf,
	type Checker,
	type CheckerInput,
	type CheckerParameters,
	defineChecker,
	type FaultEvent,
	type History,
	type HistoryEvent,
	lateItem,
	UsageError,
	usualRecoveryMs,
} from '../../harness/model/index.ts';
import { healedAtOf } from '../shared/healed-at.ts';
import { allowOptions } from '../shared/refuse-options.ts';

const nanosPerMs = 1e6;
const nanosPerSecond = 1e9;
/** The maximum number of operations to name in an anomaly. */
const namedMax = 20;

/**
 * The checker `progress`: after the last fault is healed (or from the start without faults), clients complete some of
 * their operations. An outage is a period in which operations were pending or issued, and none succeeded.
 *
 * The option `boundMs` is a requirement: a longer outage is the anomaly `no-progress`. Without it, an outage longer than
 * `expectedMs` (default 10 s) is to review, because a correct system may be that slow.
 *
 * If only a quorum was healed, the period starts at that time: a quorum must be enough.
 *
 * The option `only` lists the functions to check. Others, such as a request to a single node, succeed without a quorum.
 *
 * The verdict is also `unknown` if no operation ever succeeded, if clients stopped without a success before the limit, or if a
 * fault was never healed.
 */
export const progress: Checker = defineChecker({
	name: 'progress',
	description: 'after the last fault is healed, operations succeed again within a time limit',
	prepare(options) {
		const limit = limitOf(options);
		const only = functionsOf(options);
		return (input) => judge(input, limit, only);
	},
});

interface Limit {
	readonly boundMs: number;
	readonly isRequired: boolean;
}

function judge(input: CheckerInput, { boundMs, isRequired }: Limit, only: readonly string[] | undefined) {
	const { history, faults } = input;
	const unhealed = countUnhealed(faults);
	if (unhealed > 0) return unknown(`${unhealed} faults were never healed, so recovery from them cannot be judged`);
	const healedAt = healedAtOf(input);
	const endedAt = history.length === 0 ? 0 : history.event(history.length - 1).time;
	const all = waitedFor(history, endedAt, only);
	const operations = sinceHealing(all, healedAt);
	if (operations.length === 0) return unknown('clients issued no operation after the last fault was healed');

	const outage = longestOutage(operations, healedAt, (boundMs / 2) * nanosPerMs);
	const outageMs = (outage.to - outage.from) / nanosPerMs;
	const firstSuccess = operations.filter(({ succeeded }) => succeeded).reduce(earliestEnd, Number.POSITIVE_INFINITY);
	const statistics = {
		healedAtMs: healedAt / nanosPerMs,
		operationsAfterHealing: operations.length,
		recoveredAfterMs: Number.isFinite(firstSuccess) ? (firstSuccess - healedAt) / nanosPerMs : null,
		longestOutageMs: outageMs,
		...countSeconds(operations, healedAt, endedAt),
	};
	if (!all.some(({ succeeded }) => succeeded)) {
		return { ...unknown('no operation ever succeeded, so the client or its configuration may be wrong'), statistics };
	}
	if (outageMs > boundMs + (isRequired ? 0 : backoffMsOf(faults))) {
		if (isRequired)
			return { valid: false as const, anomalies: [anomalyOf(outage, operations, healedAt, boundMs)], statistics };
		const hasEnded = operations.some(({ succeeded, endsAt }) => succeeded && endsAt >= outage.to);
		if (hasEnded) {
			const toReview = [lateItem('recovery', outageMs, anomalyOf(outage, operations, healedAt))];
			return { valid: true as const, anomalies: [], toReview, statistics };
		}
		const reason = `no operation succeeded for ${seconds(outage.to - outage.from)}, from ${seconds(outage.from)} of the run, although no fault was active`;
		return { ...unknown(reason), statistics };
	}
	if (Number.isFinite(firstSuccess)) return { valid: true as const, anomalies: [], statistics };
	const reason =
		`no operation succeeded after the last fault was healed, but clients had pending operations for only ${Math.round(outageMs)} ms, ` +
		`and the limit is ${boundMs} ms`;
	return { ...unknown(reason), statistics };
}

/** A request that a fault has lost stays pending until its timeout. It shows no outage once a later operation has succeeded. */
function sinceHealing(all: readonly PendingInterval[], healedAt: number): readonly PendingInterval[] {
	const recovered = all.find(({ succeeded, beginsAt }) => succeeded && beginsAt >= healedAt);
	const isLost = ({ beginsAt, succeeded }: PendingInterval): boolean => beginsAt < healedAt && !succeeded;
	return all
		.filter(({ endsAt }) => endsAt > healedAt)
		.map((one) => (recovered && isLost(one) ? { ...one, endsAt: Math.min(one.endsAt, recovered.endsAt) } : one));
}

function earliestEnd(earliest: number, { endsAt }: PendingInterval): number {
	return Math.min(earliest, endsAt);
}

function limitOf(options: CheckerParameters): Limit {
	allowOptions('progress', options, ['boundMs', 'expectedMs', 'only']);
	const name = options['boundMs'] === undefined ? 'expectedMs' : 'boundMs';
	const boundMs = options[name] ?? usualRecoveryMs;
	if (typeof boundMs === 'number' && boundMs > 0) return { boundMs, isRequired: name === 'boundMs' };
	throw new UsageError(
		`Expected the option ${name} of progress to be a number of milliseconds above 0, got ${boundMs}`,
	);
}

function functionsOf({ only }: CheckerParameters): readonly string[] | undefined {
	if (only === undefined) return undefined;
	if (Array.isArray(only) && only.length > 0 && only.every((f) => typeof f === 'string')) return only;
	throw new UsageError(`Expected the option only of progress to list functions, got ${JSON.stringify(only)}`);
}

function unknown(reason: string) {
	return { valid: 'unknown' as const, anomalies: [] as Anomaly[], reason };
}

function countUnhealed(faults: readonly FaultEvent[]): number {
	const open = new Set<number>();
	for (const { type, id } of faults) {
		if (type === 'inject') open.add(id);
		else open.delete(id);
	}
	return open.size;
}

/** An operation with the time in which its client waited for it, in nanoseconds. */
interface PendingInterval {
	/** The index of its invocation. */
	readonly invoked: number;
	readonly succeeded: boolean;
	readonly beginsAt: number;
	/** The time of its completion, `info` included; the end of the history for a pending operation. */
	readonly endsAt: number;
}

function waitedFor(history: History, endedAt: number, only: readonly string[] | undefined): PendingInterval[] {
	const open = new Map<number, HistoryEvent>();
	const waited: PendingInterval[] = [];
	const close = ({ index, time }: HistoryEvent, endsAt: number, succeeded: boolean) =>
		waited.push({ invoked: index, succeeded, beginsAt: time, endsAt });
	for (const event of history.events()) {
		if (only?.includes(event.f) === false) continue;
		if (event.type === 'invoke') {
			open.set(event.process, event);
			continue;
		}
		const invocation = open.get(event.process)!;
		// A final read may wait for background work, which is no outage.
		const hasWaited = event.type === 'ok' && event.f.startsWith('final-');
		close(invocation, hasWaited ? invocation.time : event.time, event.type === 'ok');
		open.delete(event.process);
	}
	for (const event of open.values()) close(event, endedAt, false);
	return waited.sort((a, b) => a.invoked - b.invoked);
}

/** A period without a success in which operations were pending, in nanoseconds. */
interface Outage {
	readonly from: number;
	readonly to: number;
}

/**
 * Finds the longest period without a success after healing. It starts when an operation is pending or issued, and
 * ends with the last event of a client. A pause also ends it: `restNanos` without pending operations.
 */
function longestOutage(operations: readonly PendingInterval[], healedAt: number, restNanos: number): Outage {
	const begins = operations.map(({ beginsAt }) => beginsAt);
	/** The latest completion among the first n operations, in invocation order. */
	const lastEnd = [Number.NEGATIVE_INFINITY];
	for (const { endsAt } of operations) lastEnd.push(Math.max(lastEnd.at(-1)!, endsAt));
	const successes = operations.filter(({ succeeded }) => succeeded).map(({ endsAt }) => endsAt);
	let longest: Outage = { from: healedAt, to: healedAt };
	let begin = healedAt;
	const ends = [...successes, ...restsOf(operations, restNanos)].sort((a, b) => a - b);
	for (const end of [...ends, Number.POSITIVE_INFINITY]) {
		const begunBefore = countUpTo(begins, begin);
		const isOpen = lastEnd[begunBefore]! > begin;
		const from = isOpen ? begin : (begins[begunBefore] ?? end);
		const to = Math.min(end, lastEnd[countUpTo(begins, end)]!);
		if (to - from > longest.to - longest.from) longest = { from, to };
		begin = end;
	}
	return longest;
}

/** The starts and ends of pauses, in which clients have no pending operations. */
function restsOf(operations: readonly PendingInterval[], restNanos: number): number[] {
	const rests: number[] = [];
	let lastEnd = operations[0]?.beginsAt ?? 0;
	for (const { beginsAt, endsAt } of operations) {
		if (beginsAt - lastEnd >= restNanos) rests.push(lastEnd, beginsAt);
		lastEnd = Math.max(lastEnd, endsAt);
	}
	return rests;
}

/** Counts the ascending numbers up to a limit. */
function countUpTo(ascending: readonly number[], limit: number): number {
	let low = 0;
	let high = ascending.length;
	while (low < high) {
		const middle = (low + high) >> 1;
		if (ascending[middle]! <= limit) low = middle + 1;
		else high = middle;
	}
	return low;
}

/** Counts the full seconds after healing with pending operations, and those of them with a success. */
function countSeconds(operations: readonly PendingInterval[], healedAt: number, endedAt: number) {
	const whole = Math.floor((endedAt - healedAt) / nanosPerSecond);
	const atWork = new Uint8Array(whole);
	const successful = new Uint8Array(whole);
	const secondOf = (time: number) => Math.floor((time - healedAt) / nanosPerSecond);
	for (const { beginsAt, endsAt, succeeded } of operations) {
		atWork.fill(1, Math.max(0, secondOf(beginsAt)), secondOf(endsAt) + 1);
		if (succeeded && secondOf(endsAt) < whole) successful[secondOf(endsAt)] = 1;
	}
	const seconds = atWork.reduce((sum, one) => sum + one, 0);
	const secondsWithProgress = successful.reduce((sum, one) => sum + one, 0);
	return { seconds, secondsWithProgress, progressEverySecond: seconds === secondsWithProgress };
}

function anomalyOf(
	outage: Outage,
	operations: readonly PendingInterval[],
	healedAt: number,
	boundMs?: number,
): Anomaly {
	const concerned = operations.filter(({ beginsAt, endsAt }) => beginsAt < outage.to && endsAt > outage.from);
	return {
		type: 'no-progress',
		message:
			`For ${seconds(outage.to - outage.from)}, from ${seconds(outage.from)} to ${seconds(outage.to)} of the run, no operation succeeded, ` +
			`although ${concerned.length} were issued or pending and no fault was active after ${seconds(healedAt)}.` +
			(boundMs === undefined ? '' : ` The limit is ${seconds(boundMs * nanosPerMs)}.`),
		operations: concerned.slice(0, namedMax).map(({ invoked }) => invoked),
		at: { timeNanos: outage.from, toNanos: outage.to },
		details: { healedAtNanos: healedAt, ...(boundMs !== undefined && { boundMs }) },
	};
}

function seconds(nanos: number): string {
	return `${(nanos / nanosPerSecond).toFixed(1)} s`;
}
