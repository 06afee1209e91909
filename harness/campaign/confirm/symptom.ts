import type { Anomaly, History, Operation } from '../../model/index.ts';
import { CannotTry } from './cannot-try.ts';
import { type Bytes, type Incarnation, type IncarnationEvent, isFailedCall } from './incarnations.ts';

/** The wrong behavior of the simulated program, which the real one must repeat. */
export type Symptom = WrongAnswer | WrongExit;

export interface WrongAnswer {
	readonly kind: 'answer';
	/** The answers to the operations of the anomaly and to its premises, and the requests that must stay unanswered. */
	readonly proof: ReadonlySet<IncarnationEvent>;
	/** The indices of the incarnations with the first and the last operation of the anomaly. */
	readonly firstIncarnation: number;
	readonly lastIncarnation: number;
	/** The operation that ended last. */
	readonly operation: Operation;
}

/** The program exits by itself in each of these incarnations. */
export interface WrongExit {
	readonly kind: 'failed-start' | 'crash';
	readonly firstIncarnation: number;
	readonly lastIncarnation: number;
}

/** Throws `CannotTry` for an anomaly that shows neither in answers nor in an exit. */
export function symptomOf(
	anomaly: Anomaly,
	premises: readonly Operation[],
	history: History,
	incarnations: readonly Incarnation[],
): Symptom {
	if (anomaly.type === 'failed-start') return failedStarts(incarnations);
	if (anomaly.type === 'node-crashed') return crash(anomaly, incarnations);
	const operations = anomaly.operations.map((index) => history.operation(index));
	const traffic = incarnations.flatMap(({ events }) =>
		events.filter(({ kind }) => kind === 'request' || kind === 'answer'),
	);
	const isOutage = anomaly.type === 'no-recovery';
	const proofs = operations
		.map((operation) => ({ operation, events: proofOf(operation, history, traffic, isOutage) }))
		.filter(({ operation, events }) => events.length > 0 || operation.type === 'ok')
		.sort((a, b) => a.operation.completed - b.operation.completed);
	if (proofs.length === 0 || anomaly.type === 'no-progress' || proofs.some(({ events }) => events.length === 0))
		throw new CannotTry('the anomaly shows neither in an answer over TCP or stdout, nor in an exit of the program');
	const proof = new Set(proofs.flatMap(({ events }) => events));
	const hasProof = ({ events }: Incarnation): boolean => events.some((event) => proof.has(event));
	const { operation } = proofs.at(-1)!;
	const outcomes = isOutage ? [] : premises.flatMap((one) => proofOf(one, history, traffic, false));
	return {
		kind: 'answer',
		proof: new Set([...proof, ...outcomes]),
		operation,
		firstIncarnation: incarnations.findIndex(hasProof),
		lastIncarnation: incarnations.findLastIndex(hasProof),
	};
}

/** Two starts in a row must fail, because some programs repair their files in a start that fails. */
function failedStarts(incarnations: readonly Incarnation[]): WrongExit {
	const fails = (incarnation: Incarnation | undefined): boolean =>
		exitsByItself(incarnation) && !incarnation.events.some(isFailedCall);
	const lastGood = incarnations.findLastIndex(({ events }) => events.some(({ kind }) => kind === 'answer'));
	const pairs = incarnations.flatMap((incarnation, index) =>
		fails(incarnation) && fails(incarnations[index + 1]) ? [index] : [],
	);
	const first = pairs.find((index) => index > lastGood) ?? pairs.at(-1);
	if (first === undefined)
		throw new CannotTry('the program hangs in its start, which a script cannot tell from a slow start');
	return { kind: 'failed-start', firstIncarnation: first, lastIncarnation: first + 1 };
}

function crash({ at, exit }: Anomaly, incarnations: readonly Incarnation[]): WrongExit {
	if (exit?.process === 'child') throw new CannotTry('a script sees only the exit of the first process');
	// The server may have exited again after its restart.
	const until = exit === undefined ? undefined : at?.timeNanos;
	const last = incarnations.findLastIndex(
		(incarnation) => exitsByItself(incarnation) && (until === undefined || incarnation.end!.time <= until),
	);
	if (last < 0) throw new CannotTry('the program did not exit by itself');
	return { kind: 'crash', firstIncarnation: last, lastIncarnation: last };
}

function exitsByItself(incarnation: Incarnation | undefined): incarnation is Incarnation {
	return incarnation?.end?.exitCode !== undefined && !incarnation.events.some(({ kind }) => kind === 'stop');
}

/**
 * The answers that an operation got. A greeting is none of them, because it describes the host.
 *
 * @param isOutage whether a missing answer is a part of the proof
 */
function proofOf(
	operation: Operation,
	history: History,
	traffic: readonly IncarnationEvent[],
	isOutage: boolean,
): readonly IncarnationEvent[] {
	const endIndex = history.columns.partners[operation.invoked]!;
	const endedAt = endIndex < 0 ? Number.POSITIVE_INFINITY : history.event(endIndex).time;
	const during = traffic.filter(({ time }) => time >= operation.invokedAt && time <= endedAt);
	const pending = new Map<number, IncarnationEvent>();
	const answers: IncarnationEvent[] = [];
	for (const event of during) {
		if (event.kind === 'request' && isOf(operation, event)) pending.set(event.connection, event);
		else if (event.kind === 'answer' && pending.delete(event.connection)) answers.push(event);
	}
	if (isOutage) return [...answers, ...pending.values()];
	return operation.type === 'info' ? [] : answers;
}

function isOf({ process, f, key }: Operation, { client, text }: Bytes): boolean {
	if (client !== undefined) return client === `c${process}`;
	return text.replace('\n', ' ').startsWith(key === undefined ? `${f} ` : `${f} ${key} `);
}
