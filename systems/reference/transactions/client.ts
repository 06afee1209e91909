import {
	errorCodes,
	type Invocation,
	isError,
	type JsonValue,
	type MessageBody,
	type NodeId,
	type OperationOutcome,
	outcomeOfCode,
	refusal,
} from '../../../harness/model/index.ts';
import { MessageClient, type RequestBody } from '../../message-client.ts';
import type { BeginOk, ExecuteOk, Step, TransactionBranch, TransactionId } from './messages.ts';
import { coordinatorOf, participantOf } from './placement.ts';
import { type LogOperation, Refusal, type Script, scriptOf } from './scripts.ts';
import { accounts } from './workloads/bank.ts';

/** Unanswered requests are retried after this time. All requests are idempotent. */
const resendMs = 200;
/** If a step is not answered within this time, the client gives up the transaction. */
const stepTimeoutMs = 1500;
/** A node that does not return its log within this time is considered down, and the next one is asked. */
const logTimeoutMs = 300;
/** Longer at the end, when every node is up and has a longer log. */
const wholeLogTimeoutMs = 2000;

/**
 * A client runs a transaction interactively: it begins it at the coordinator, executes each step at the participant
 * that holds the key, and then asks the coordinator to commit. The outcome:
 *
 * - `fail` if it gives up before it requested the commit: the transaction can have no effect;
 * - `ok` or `fail` as the coordinator answers;
 * - `info` without this answer.
 */
export class TransactionClient extends MessageClient {
	#current: Current | null = null;

	protected begin(invocation: Invocation): void {
		const current: Current = {
			script: invocation.f === 'log' ? null : scriptOf(invocation, accounts),
			isRead: invocation.f === 'read',
			tx: '',
			shares: new Map(),
			result: null,
			askedForCommit: false,
		};
		this.#current = current;
		if (invocation.f === 'log') this.#readLog(invocation.value as LogOperation);
		else this.#beginTransaction(current);
	}

	protected override deadlineMs(invocation: Invocation): number {
		return Math.min(super.deadlineMs(invocation), timeoutOf(invocation));
	}

	override close(): void {
		super.close();
		this.#current = null;
		this.context.cancelTimer('step');
	}

	get #coordinator(): NodeId {
		return coordinatorOf(this.context.nodes);
	}

	#readLog({ node, last }: LogOperation): void {
		this.#ask(node, { type: 'log', last }, (reply) => {
			if (isError(reply))
				this.finish({ type: 'fail', outcome: outcomeOfCode(reply.code) ?? 'refused', error: reply.text });
			else {
				const { transactions, inDoubt } = reply as Readonly<Record<string, JsonValue>>;
				this.finish({ type: 'ok', value: { node, transactions, inDoubt } as JsonValue });
			}
		});
	}

	#beginTransaction(current: Current): void {
		// A node that is not ready yet refuses. The retry will find it ready.
		const accepts = (reply: MessageBody) => !isError(reply);
		this.ask({ type: 'begin' }, { to: () => [this.#coordinator], resendMs, accepts }, (reply) => {
			current.tx = (reply as BeginOk).tx;
			this.#advance(current, current.script!, null);
		});
	}

	#advance(current: Current, script: Script, value: JsonValue): void {
		const next = resume(script, value);
		if (next instanceof Refusal) this.#giveUp('refused', next.message);
		else if (next.done) this.#commit(current, next.value);
		else this.#execute(current, script, next.value);
	}

	#execute(current: Current, script: Script, step: Step): void {
		const node = participantOf(step[1], this.context.nodes);
		const number = current.shares.get(node)?.steps ?? 0;
		this.context.setTimer('step', stepTimeoutMs, () => this.#giveUp('unavailable', `${node} does not answer`));
		this.#ask(node, { type: 'execute', tx: current.tx, number, step }, (reply) => {
			this.context.cancelTimer('step');
			if (isError(reply)) {
				// A read has no precondition, so a working system has no reason to refuse it.
				this.#giveUp(current.isRead ? 'error' : 'refused', reply.text);
				return;
			}
			const { value, incarnation } = reply as ExecuteOk;
			const share = current.shares.get(node) ?? { node, incarnation, steps: 0 };
			current.shares.set(node, { ...share, steps: share.steps + 1 });
			this.#advance(current, script, value);
		});
	}

	#commit(current: Current, result: JsonValue): void {
		current.result = result;
		current.askedForCommit = true;
		const shares = [...current.shares.values()];
		this.#ask(this.#coordinator, { type: 'commit', tx: current.tx, shares }, (reply) => {
			if (!isError(reply)) this.finish({ type: 'ok', value: withTransaction(result, current.tx) });
			else if (reply.code === errorCodes.abort) this.finish(refusal(`aborted: ${current.tx}`));
			else this.finish({ type: 'info', outcome: outcomeOfCode(reply.code), error: reply.text });
		});
	}

	#ask(node: NodeId, request: RequestBody, then: (reply: MessageBody) => void): void {
		this.ask(request, { to: () => [node], resendMs }, then);
	}

	/** The commit was not requested, and never will be. */
	#giveUp(outcome: OperationOutcome, why: string): void {
		const current = this.#current;
		if (current === null) return;
		for (const node of current.shares.keys()) this.context.send(node, { type: 'give_up', tx: current.tx });
		this.finish({ type: 'fail', outcome, error: why });
	}

	protected timeOut(): void {
		const current = this.#current;
		if (current === null) return;
		if (current.askedForCommit)
			this.finish({ type: 'info', outcome: 'unavailable', error: `no answer in time: ${current.tx}` });
		else if (current.script === null)
			this.finish({ type: 'fail', outcome: 'unavailable', error: 'the node did not answer in time' });
		else this.#giveUp('unavailable', 'the transaction did not come to its commit in time');
	}
}

interface Current {
	readonly isRead: boolean;
	/** Undefined for an operation that is not a transaction. */
	readonly script: Script | null;
	tx: TransactionId;
	/** The steps at each participant. */
	readonly shares: Map<NodeId, TransactionBranch>;
	result: JsonValue;
	askedForCommit: boolean;
}

function timeoutOf({ f, value }: Invocation): number {
	if (f !== 'log') return Number.POSITIVE_INFINITY;
	return (value as LogOperation).last === null ? wholeLogTimeoutMs : logTimeoutMs;
}

function resume(script: Script, value: JsonValue): IteratorResult<Step, JsonValue> | Refusal {
	try {
		return script.next(value);
	} catch (error) {
		if (error instanceof Refusal) return error;
		throw error;
	}
}

/**
 * Adds the transaction's id to results that are records. Lists (of micro-operations) and balances have no field for
 * it.
 */
function withTransaction(result: JsonValue, tx: TransactionId): JsonValue {
	return typeof result === 'object' && result !== null && 'outcome' in result ? { ...result, tx } : result;
}
