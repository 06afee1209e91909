import { insufficientStorage } from '../../model/client/outcomes.ts';
import {
	type Completion,
	contactsOf,
	errorPattern,
	type History,
	type HistoryEvent,
	homeOf,
	type Invocation,
	isAnswer,
	isRequest,
	learn,
	type NodeId,
	type OutcomeFields,
	outcomeOf,
	truncate,
	type Workload,
} from '../../model/index.ts';
import { type Router, routerOf } from '../../wire/route.ts';
import type { PreparedTest } from '../prepare/prepare-test.ts';

/** How an operation or a probe has ended. */
export interface AttemptEnd extends OutcomeFields {
	readonly type: Completion['type'];
	readonly error?: string | undefined;
}

/** An operation, as far as the availability of the system is concerned. Times are in nanoseconds. */
export interface RecoveryAttempt extends AttemptEnd {
	/** The index of its invocation. */
	readonly invoked: number;
	readonly f: string;
	/** Its function, or the route of a request: `POST /orders/{id}`. */
	readonly kind: string;
	readonly key?: HistoryEvent['key'] | undefined;
	/** The node that its client contacts first. */
	readonly node: NodeId;
	readonly process: number;
	readonly from: number;
	/** When its thread stopped waiting for it. `Infinity` if it is still pending. */
	readonly to: number;
}

/** How an operation after the end of the history has ended. */
export type NewAttempt = AttemptEnd & Pick<RecoveryAttempt, 'kind' | 'node'>;

export type SomeAttempts = readonly [RecoveryAttempt, ...RecoveryAttempt[]];

/** These refusals depend on the stored data, which a fault may have changed (RFC 9110, section 15.5). */
const statusesOfData: readonly number[] = [400, 404, 409, 410, 412, 422];
const pending: AttemptEnd = { type: 'info', outcome: 'unavailable' };

/**
 * The operations of a history in the order of their invocations. Learning is left out, because it is no single request.
 *
 * @param homes the node of each process that has run here
 */
export function attemptsIn(
	history: History,
	{ options, program, nodes, workload }: PreparedTest,
	homes?: ReadonlyMap<number, NodeId>,
): readonly RecoveryAttempt[] {
	const { times, partners, processes, functionIds, functions } = history.columns;
	const contacts = contactsOf(program, nodes);
	const router = routerOf(history);
	const attempts: RecoveryAttempt[] = [];
	const nextOfThread = new Array<number>(options.concurrency).fill(Number.POSITIVE_INFINITY);
	for (let invoked = history.length - 1; invoked >= 0; invoked--) {
		const completed = partners[invoked]!;
		const f = functions[functionIds[invoked]!]!;
		if ((completed !== -1 && completed < invoked) || f === learn) continue;
		const end = completed === -1 ? undefined : history.event(completed);
		const { key } = end ?? history.event(invoked);
		const process = processes[invoked]!;
		const thread = process % options.concurrency;
		attempts.push({
			invoked,
			f,
			kind: kindOf({ f, key }, router),
			key: key === undefined ? workload.keyOf?.(history.event(invoked)) : key,
			node: homes?.get(process) ?? homeOf(process, options.concurrency, contacts),
			process,
			from: times[invoked]!,
			to: Math.min(end?.time ?? Number.POSITIVE_INFINITY, nextOfThread[thread]!),
			...(end === undefined ? pending : endOf(end, workload)),
		});
		nextOfThread[thread] = times[invoked]!;
	}
	return attempts.reverse();
}

/** See `RecoveryAttempt`. */
export function kindOf({ f, key }: Pick<RecoveryAttempt, 'f' | 'key'>, router: Router): string {
	return isRequest(f, key) ? router(`${f} ${key}`) : f;
}

export function endOf(
	event: Pick<HistoryEvent, 'f' | 'type' | 'outcome' | 'status' | 'error'>,
	workload: Workload,
): AttemptEnd {
	const { type, status, error } = event;
	return { type: type as Completion['type'], outcome: outcomeOf(event, workload), status, error };
}

export function isServed({ outcome }: AttemptEnd): boolean {
	return outcome === 'served';
}

/** Whether it was served or refused. */
export function isAnswered({ outcome }: AttemptEnd): boolean {
	return isAnswer(outcome);
}

export function hasFailed({ outcome }: AttemptEnd): boolean {
	return !isAnswer(outcome);
}

/** Whether it was declined, and neither its client nor its status says why. */
export function mayBeRefusal({ type, outcome, status }: AttemptEnd): boolean {
	return outcome === undefined && (type === 'fail' || status === insufficientStorage);
}

/** Whether it was refused with a status such as 403, 423 or 429. */
export function isRefusedRegardlessOfData({ outcome, status = 0 }: AttemptEnd): boolean {
	return outcome === 'refused' && status >= 300 && !statusesOfData.includes(status);
}

/** Whether it may have been refused for another reason than missing data, which the checkers judge. */
export function mayBeLock(end: AttemptEnd): boolean {
	return mayBeRefusal(end) || (end.outcome === 'refused' && end.status !== 404 && end.status !== 410);
}

/** Whether it may have been refused or redirected on purpose. Unlike an error, that may begin at any time without a fault. */
export function isDeclined(end: AttemptEnd): boolean {
	return mayBeLock(end) || end.outcome === 'redirected';
}

/** Whether the node has not executed the request, so that its failure says nothing about the data. */
export function isTurnedAway({ outcome }: AttemptEnd): boolean {
	return outcome === 'unavailable' || outcome === 'redirected';
}

/** How it has ended, without any text of the program: `status 500`, `redirected`, `fail`. */
export function codeOf({ type, outcome, status }: AttemptEnd): string {
	return status === undefined ? (outcome ?? type) : `status ${status}`;
}

/**
 * Groups and names the occurrences of one error. Whether a client sees a timeout or a lost connection is a matter of timing, and
 * the text of a refusal depends on the data.
 */
export function symptomOf(end: AttemptEnd): string {
	if (end.status !== undefined || isTurnedAway(end) || end.outcome === 'refused' || !end.error) return codeOf(end);
	return truncate(errorPattern(end.error, { keepsCodes: true }), 60);
}

/** The invocation of an attempt, to send it again. */
export function invocationOf({ invoked }: RecoveryAttempt, history: History): Invocation {
	const { f, key, value } = history.event(invoked);
	return key === undefined ? { f, value } : { f, key, value };
}

/** Groups attempts, and keeps their order. */
export function groupBy(
	attempts: readonly RecoveryAttempt[],
	groupOf: (attempt: RecoveryAttempt) => string,
): readonly SomeAttempts[] {
	const groups = new Map<string, [RecoveryAttempt, ...RecoveryAttempt[]]>();
	for (const attempt of attempts) {
		const key = groupOf(attempt);
		if (groups.get(key)?.push(attempt) === undefined) groups.set(key, [attempt]);
	}
	return [...groups.values()];
}

/** The key of the attempts of one kind at one node. */
export function kindAtNode({ kind, node }: RecoveryAttempt): string {
	return `${node} ${kind}`;
}

/** The same for one kind on one key of the system. */
export function kindOnKey({ kind, key }: RecoveryAttempt): string {
	return `${kind} ${JSON.stringify(key)}`;
}

/** The same for one kind on one key at one node. */
export function kindOnKeyAtNode(attempt: RecoveryAttempt): string {
	return `${attempt.node} ${kindOnKey(attempt)}`;
}

/** The same for one kind with one symptom. */
export function kindWithSymptom(attempt: RecoveryAttempt): string {
	return `${attempt.kind} ${symptomOf(attempt)}`;
}

/** The same for all kinds on one key. */
export function keyOf({ key }: RecoveryAttempt): string {
	return JSON.stringify(key);
}

/** The attempts of each kind on each key: at all nodes together, and again at each node. */
export function keyStreamsOf(attempts: readonly RecoveryAttempt[]): readonly SomeAttempts[] {
	return [...groupBy(attempts, kindOnKey), ...groupBy(attempts, kindOnKeyAtNode)];
}

/** The attempts of each kind at each node, from its first answer to its last. The node worked during the failures among them. */
export function betweenAnswers(attempts: readonly RecoveryAttempt[]): readonly RecoveryAttempt[] {
	return groupBy(attempts, kindAtNode).flatMap((stream) => fromFirstToLast(stream, isAnswered));
}

/** The attempts from the first that matches to the last, with all others between them. */
export function fromFirstToLast(
	attempts: readonly RecoveryAttempt[],
	matches: (attempt: RecoveryAttempt) => boolean,
): readonly RecoveryAttempt[] {
	return attempts.slice(attempts.findIndex(matches), attempts.findLastIndex(matches) + 1);
}

/** The attempts whose key has got an answer for their kind at some time. A key that always fails says nothing about these. */
export function onWorkingKeys(attempts: readonly RecoveryAttempt[]): ReadonlySet<RecoveryAttempt> {
	const byKey = groupBy(attempts, kindOnKey);
	return new Set(byKey.filter((ofKey) => ofKey.some(isAnswered)).flat());
}

/** The attempts on keys that no earlier operation was served on. */
export function onNewKeys(attempts: readonly RecoveryAttempt[]): readonly RecoveryAttempt[] {
	const served = new Set<string>();
	return attempts.filter((one) => {
		const key = keyOf(one);
		const isNew = one.key !== undefined && !served.has(key);
		if (isServed(one)) served.add(key);
		return isNew;
	});
}
