/** The last read of a workload whose system may apply or replicate a change after it has acknowledged it. */
import { eachProcess, limit, once, phases, repeat } from '../../harness/generator/index.ts';
import type {
	Client,
	ClientContext,
	Completion,
	Generator,
	Invocation,
	JsonValue,
	Workload,
} from '../../harness/model/index.ts';

export const read: Invocation = { f: 'read', value: null };

/** What all clients of a run have seen. */
export interface Ledger {
	/** Called at each invocation. Returns the listener for its result, if it succeeds. */
	note(invocation: Invocation): (result: JsonValue) => void;
	/** Returns a function that says how much of everything known by now a read has missed. */
	expectation(): (result: JsonValue) => number;
}

export function lastReads(): Generator {
	return limit(3, repeat(read));
}

/**
 * The parts of a workload that ends with a `final-read` by each client. It repeats `read` until the replica has caught up with the
 * ledger, or until the deadline. The user's client sees only `read`.
 *
 * @param subject names the wait in a behavior to review
 */
export function withFinalReads(
	subject: string,
	createLedger: () => Ledger,
): Required<Pick<Workload, 'finalOperations' | 'wrapClient'>> {
	const ledgers = new WeakMap<ClientContext['notes'], Ledger>();
	const ledgerOf = ({ notes }: ClientContext): Ledger => {
		const ledger = ledgers.get(notes) ?? createLedger();
		ledgers.set(notes, ledger);
		return ledger;
	};
	return {
		finalOperations: () => phases(lastReads(), eachProcess(once({ f: 'final-read', value: null }))),
		wrapClient: (create) =>
			Object.assign((context: ClientContext) => wrap(create(context), context, subject, ledgerOf(context)), create),
	};
}

function wrap(client: Client, { eventually }: ClientContext, subject: string, ledger: Ledger): Client {
	const finalRead = (complete: (completion: Completion) => void): void => {
		const missingIn = ledger.expectation();
		let last: Completion | undefined;
		const look = (report: (missing: number) => void): void =>
			client.invoke(read, (completion) => {
				// A node that serves no reads may be a standby. The wait for the recovery judges that.
				const givesUp = completion.type === 'info' || (completion.type === 'fail' && last === undefined);
				last = completion;
				if (givesUp) complete(completion);
				else report(completion.type === 'ok' ? missingIn(completion.value) : Number.POSITIVE_INFINITY);
			});
		eventually({ subject, look }, () => complete(last!));
	};
	return {
		invoke(invocation, complete) {
			const noteResult = ledger.note(invocation);
			const completed = (completion: Completion): void => {
				if (completion.type === 'ok') noteResult(completion.value);
				complete(completion);
			};
			if (invocation.f === 'final-read') finalRead(completed);
			else client.invoke(invocation, completed);
		},
		receive: (message) => client.receive(message),
		close: () => client.close?.(),
	};
}
