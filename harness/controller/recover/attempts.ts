import {
	contactsOf,
	errorPattern,
	type History,
	homeOf,
	type Invocation,
	isRequest,
	learn,
	type NodeId,
	statusIn,
	truncate,
} from '../../model/index.ts';
import { routerOf } from '../../wire/route.ts';
import { isServed, isUnreachable } from '../judge/answers/refusals.ts';
import type { PreparedTest } from '../prepare/prepare-test.ts';

/** An operation, as far as the availability of the system is concerned. Times are in nanoseconds. */
export interface RecoveryAttempt {
	/** The index of its invocation. */
	readonly invoked: number;
	readonly f: string;
	/** Its function, or the route of a request: `POST /orders/{id}`. */
	readonly kind: string;
	/** The node that its client contacts first. */
	readonly node: NodeId;
	readonly process: number;
	readonly from: number;
	/** `Infinity` if it is still pending. */
	readonly to: number;
	readonly isOk: boolean;
	/** Undefined if the system has served it, which includes an ordinary refusal. */
	readonly error: string | undefined;
	/** The reason of an ordinary refusal, such as status 409. */
	readonly refusal: string | undefined;
}

/** The operations of a history in the order of their invocations. Learning is left out, because it is no single request. */
export function attemptsIn(
	history: History,
	{ options, program, nodes, workload }: PreparedTest,
): readonly RecoveryAttempt[] {
	const { times, partners, processes, functionIds, functions } = history.columns;
	const contacts = contactsOf(program, nodes);
	const router = routerOf(history);
	const attempts: RecoveryAttempt[] = [];
	for (let invoked = 0; invoked < history.length; invoked++) {
		const completed = partners[invoked]!;
		const f = functions[functionIds[invoked]!]!;
		if ((completed !== -1 && completed < invoked) || f === learn) continue;
		const end = completed === -1 ? undefined : history.event(completed);
		const { key } = end ?? history.event(invoked);
		const process = processes[invoked]!;
		const isAnswered = end !== undefined && isServed(f, end, workload);
		attempts.push({
			invoked,
			f,
			kind: isRequest(f, key) ? router(`${f} ${key}`) : f,
			node: homeOf(process, options.concurrency, contacts),
			process,
			from: times[invoked]!,
			to: end?.time ?? Number.POSITIVE_INFINITY,
			isOk: end?.type === 'ok',
			error: isAnswered ? undefined : end === undefined ? noAnswer : (end.error ?? ''),
			refusal: isAnswered ? end.error : undefined,
		});
	}
	return attempts;
}

/** The symptom of every timeout and of every lost connection. Which of them a client sees is a matter of timing. */
export const noAnswer = 'no answer';

/** What is the same in all occurrences of an error: `status 500`. */
export function symptomOf(error: string): string {
	const status = statusIn(error);
	if (status !== undefined) return `status ${status}`;
	return isUnreachable(error) ? noAnswer : truncate(errorPattern(error, { keepsCodes: true }), 60);
}

/** The invocation of an attempt, to send it again. */
export function invocationOf({ invoked }: RecoveryAttempt, history: History): Invocation {
	const { f, key, value } = history.event(invoked);
	return key === undefined ? { f, value } : { f, key, value };
}

/** Groups attempts, and keeps their order. */
export function groupBy(
	attempts: readonly RecoveryAttempt[],
	keyOf: (attempt: RecoveryAttempt) => string,
): readonly (readonly [RecoveryAttempt, ...RecoveryAttempt[]])[] {
	const groups = new Map<string, [RecoveryAttempt, ...RecoveryAttempt[]]>();
	for (const attempt of attempts) {
		const key = keyOf(attempt);
		if (groups.get(key)?.push(attempt) === undefined) groups.set(key, [attempt]);
	}
	return [...groups.values()];
}

/** The key of the attempts of one kind at one node. */
export function kindAtNode({ kind, node }: RecoveryAttempt): string {
	return `${node} ${kind}`;
}

export function hasFailed({ error }: RecoveryAttempt): boolean {
	return error !== undefined;
}
