import {
	type Completion,
	errorCodes,
	type Invocation,
	isError,
	type JsonValue,
	type MessageBody,
	type NodeId,
	outcomeOfCode,
	unknownOperation,
} from '../../../harness/model/index.ts';
import { MessageClient } from '../../message-client.ts';
import type { ClientRequest, Report, Status, Transfer } from './messages.ts';
import { serviceOf, servicesOf } from './placement.ts';

/** Unanswered requests are retried after this time. All requests are idempotent. */
const resendMs = 200;
/** The interval at which it polls for the system to settle. */
const settlingPollMs = 50;

/**
 * A client of the services. It never talks to the broker about money. The outcome of a transfer:
 *
 * - `ok`: the service has debited the account. From here on the system completes the rest;
 * - `fail`: the service has refused, and remembers this;
 * - `info`: there was no answer.
 *
 * A read without answers from all services is `fail`, because it changes nothing. `settled-read` waits until no
 * message is in transit.
 */
export class AccountClient extends MessageClient {
	/** The latest request. */
	#round: Round = { nodes: [], replies: new Map() };

	protected begin({ f, value }: Invocation): void {
		if (f === 'transfer') this.#transfer(value as Transfer);
		else if (f === 'read') this.#read();
		else if (f === 'settled-read') this.#awaitQuiet(null);
		else throw unknownOperation(f, ['transfer', 'read', 'settled-read']);
	}

	#transfer(transfer: Transfer): void {
		const service = serviceOf(transfer.from, this.context.nodes);
		this.#ask([service], { type: 'transfer', transfer }, ([reply]) => {
			if (!isError(reply!)) this.finish({ type: 'ok', value: { ...transfer } });
			else this.finish(refused(reply as MessageBody & { readonly code: number; readonly text: string }));
		});
	}

	#read(): void {
		this.#ask(servicesOf(this.context.nodes), { type: 'balances' }, (replies) => {
			this.finish({ type: 'ok', value: { balances: allBalances(replies) } });
		});
	}

	/**
	 * The system has settled if every node reports this twice and has written nothing in between: then all reports
	 * were true at the end of the first round. One round is not enough, because a message may move from a node that
	 * has not been asked yet to one that has.
	 */
	#awaitQuiet(before: readonly number[] | null): void {
		this.#ask(this.context.nodes, { type: 'status' }, (statuses) => {
			const versions = statuses.map(({ version }) => version);
			const isQuiet = statuses.every(({ inFlight }) => inFlight === 0);
			if (isQuiet && before !== null && isEqual(versions, before)) this.#readReports(versions);
			else if (isQuiet) this.#awaitQuiet(versions);
			else this.#awaitQuietLater();
		});
	}

	#awaitQuietLater(): void {
		this.retry(settlingPollMs, () => this.#awaitQuiet(null));
	}

	/** The versions must be the same again. Otherwise the reports are from different times. */
	#readReports(versions: readonly number[]): void {
		const { nodes } = this.context;
		const services = servicesOf(nodes);
		this.#ask(services, { type: 'report' }, (reports) => {
			const isStill = reports.every(({ version }, i) => version === versions[nodes.indexOf(services[i]!)]);
			if (!isStill) this.#awaitQuietLater();
			else this.finish({ type: 'ok', value: settledValue(reports) });
		});
	}

	/** Sends a request to each of these nodes until all have answered. */
	#ask<Request extends ClientRequest>(
		nodes: readonly NodeId[],
		body: Request,
		then: (replies: readonly Replies[Request['type']][]) => void,
	): void {
		const replies = new Map<string, MessageBody>();
		this.#round = { nodes, replies };
		const to = () => nodes.filter((node) => !replies.has(node));
		const accepts = (reply: MessageBody, node: NodeId) =>
			!replies.has(node) && replies.set(node, reply).size === nodes.length;
		this.ask({ ...body }, { to, resendMs, accepts }, () =>
			then(nodes.map((node) => replies.get(node) as Replies[Request['type']])),
		);
	}

	protected timeOut({ f }: Invocation): void {
		if (f === 'transfer') this.finish({ type: 'info', outcome: 'unavailable', error: 'no answer in time' });
		else if (f === 'read')
			this.finish({ type: 'fail', outcome: 'unavailable', error: 'not all services have answered in time' });
		else this.finish({ type: 'ok', value: { settled: false, waitingFor: waitingFor(this.#round) } });
	}
}

/** The reply to each type of request. */
interface Replies {
	readonly transfer: MessageBody;
	readonly balances: MessageBody & Pick<Report, 'balances'>;
	readonly status: MessageBody & Status;
	readonly report: MessageBody & Report;
}

/** One request to several nodes. */
interface Round {
	readonly nodes: readonly NodeId[];
	readonly replies: Map<string, MessageBody>;
}

function refused({ code, text }: { readonly code: number; readonly text: string }): Completion {
	return { type: code === errorCodes.abort ? 'fail' : 'info', outcome: outcomeOfCode(code), error: text };
}

function allBalances(reports: readonly Pick<Report, 'balances'>[]): Record<string, number> {
	const balances = reports.flatMap((report) => Object.entries(report.balances));
	return Object.fromEntries(balances.sort(([a], [b]) => (a < b ? -1 : 1)));
}

/** The input of the checker `exactly-once`: each transfer with all its effects. */
function settledValue(reports: readonly Report[]): JsonValue {
	const effects: Record<string, string[]> = {};
	for (const report of reports) {
		for (const { id, effect } of report.effects) {
			effects[id] ??= [];
			effects[id].push(effect);
		}
	}
	return { settled: true, balances: allBalances(reports), effects };
}

/** The remaining work of each node at its last answer; `null` for nodes without an answer. */
function waitingFor({ nodes, replies }: Round): JsonValue {
	const pending = nodes.map((node) => {
		const reply = replies.get(node) as Partial<Status> | undefined;
		return [node, reply === undefined ? null : (reply.inFlight ?? 0)] as const;
	});
	return Object.fromEntries(pending.filter(([, inFlight]) => inFlight !== 0));
}

function isEqual(a: readonly number[], b: readonly number[]): boolean {
	return a.every((value, i) => value === b[i]);
}
