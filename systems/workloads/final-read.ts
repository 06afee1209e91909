/** The last read of a workload whose system may apply or replicate a change after it has acknowledged it. */
import { eachProcess, limit, nothing, once, phases, repeat, staggerMs } from '../../harness/generator/index.ts';
import {
	type Client,
	type ClientContext,
	type Completion,
	confirmations,
	type Generator,
	type Invocation,
	type JsonValue,
	type Workload,
} from '../../harness/model/index.ts';

export const read: Invocation = { f: 'read', value: null };

/** What all clients of a run have seen. */
export interface Ledger {
	/** Called at each invocation. Returns the listener for its completion. */
	note(invocation: Invocation): (completion: Completion) => void;
	/** Returns a function that says, after a read with this result, how much of everything known by now is missing. */
	expectation(): (result: JsonValue) => number;
}

export interface FinalRead {
	/** The operation that is repeated. The results of `drain` add up, because each takes its elements away. */
	readonly f: 'read' | 'drain';
	/** Names the wait in a behavior to review. */
	readonly subject: string;
	createLedger(): Ledger;
}

export function lastReads(): Generator {
	return limit(3, repeat(read));
}

/**
 * The same workload, which ends with a `final-read` or a `final-drain` by each client. That operation is repeated until the node has
 * caught up with the ledger, or until the deadline. The user's client sees only `read` or `drain`.
 */
export function withFinalReads(workload: Workload, finalRead: FinalRead): Workload {
	const ledgers = new WeakMap<ClientContext['notes'], Ledger>();
	const ledgerOf = ({ notes }: ClientContext): Ledger => {
		const ledger = ledgers.get(notes) ?? finalRead.createLedger();
		ledgers.set(notes, ledger);
		return ledger;
	};
	const ofEachClient = eachProcess(once({ f: `final-${finalRead.f}`, value: null }));
	return {
		...workload,
		// They keep the rate of the test, because all clients at once may overload a correct system.
		finalOperations: (options, ...rest) =>
			phases(workload.finalOperations?.(options, ...rest) ?? nothing, staggerMs(1000 / options.rate, ofEachClient)),
		wrapClient: (create) =>
			Object.assign((context: ClientContext) => wrap(create(context), context, finalRead, ledgerOf(context)), create),
	};
}

function wrap(client: Client, { eventually }: ClientContext, { f, subject }: FinalRead, ledger: Ledger): Client {
	const invoke: Client['invoke'] = (invocation, complete) => {
		const listener = ledger.note(invocation);
		client.invoke(invocation, (completion) => {
			listener(completion);
			complete(completion);
		});
	};
	const invokeFinal = (complete: (completion: Completion) => void): void => {
		const missingIn = ledger.expectation();
		const completions: Completion[] = [];
		const look = (report: (missing: number) => void): void =>
			invoke({ f, value: null }, (completion) => {
				// A node that serves no reads may be a standby. The controller repeats the operation for as long as a recovery may take.
				const givesUp = completion.type === 'info' || (completion.type === 'fail' && completions.length === 0);
				completions.push(completion);
				if (givesUp) complete(completion);
				else report(completion.type === 'ok' ? missingIn(completion.value) : Number.POSITIVE_INFINITY);
			});
		eventually({ subject, look, ...(f === 'read' && { confirmations }) }, () =>
			complete(f === 'drain' ? allDrained(completions) : completions.at(-1)!),
		);
	};
	return {
		invoke: (invocation, complete) =>
			invocation.f === `final-${f}` ? invokeFinal(complete) : invoke(invocation, complete),
		receive: (message) => client.receive(message),
		close: () => client.close?.(),
	};
}

/** If the last drain has failed, the earlier ones have taken elements all the same. */
function allDrained(completions: readonly Completion[]): Completion {
	const last = completions.at(-1)!;
	if (last.type !== 'ok') return { ...last, type: 'info' };
	return { type: 'ok', value: completions.flatMap((one) => (one.type === 'ok' ? (one.value ?? []) : [])) };
}
