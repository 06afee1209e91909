import { eachProcess, fromFunction, limit, once, phases, repeat } from '../../harness/generator/index.ts';
import {
	type Client,
	type ClientContext,
	type Completion,
	type Invocation,
	type JsonValue,
	UsageError,
	type Workload,
} from '../../harness/model/index.ts';

const read: Invocation = { f: 'read', value: null };
const lastReads = () => limit(3, repeat(read));
const general = [{ checker: 'progress' }, { checker: 'statistics' }];

/** A number, initially 0: `add amount`, `read`. A read may be stale, but in the end each acknowledged addition counts once. */
export const counter: Workload = {
	name: 'counter',
	description: 'Adds to a counter, and reads it: does each addition count once?',
	operations: () =>
		fromFunction(({ random }) => (random.chance(0.3) ? read : { f: 'add', value: random.integer(1, 5) })),
	finalOperations: () => phases(lastReads(), eachProcess(once({ f: 'final-read', value: null }))),
	wrapClient: (create) => Object.assign((context: ClientContext) => withFinalReads(create(context), context), create),
	checkers: [{ checker: 'counter', options: { durableReads: true } }, ...general],
	options: [
		{
			name: 'linearizable',
			description: 'true if each read must see all additions that were acknowledged before it; default false',
			apply: withLinearizability,
		},
	],
};

function withLinearizability(workload: Workload, value: JsonValue): Workload {
	if (typeof value !== 'boolean')
		throw new UsageError(`Expected the option linearizable to be true or false, got ${JSON.stringify(value)}`);
	const checkers = [{ checker: 'linearizability', options: { model: 'counter' } }, ...general];
	return value ? { ...workload, finalOperations: lastReads, checkers } : workload;
}

/** What all clients of a run have seen. Each read has the number of additions that had begun when it ended. */
type Ledger = { acknowledged: number[]; reads: { value: number; begun: number }[] };

/** A `final-read` repeats `read` until the replica has caught up with the ledger. */
function withFinalReads(client: Client, { notes, eventually }: ClientContext): Client {
	if (!notes.has('counter-ledger')) notes.set('counter-ledger', { acknowledged: [], reads: [] });
	const ledger = notes.get('counter-ledger') as Ledger;
	const finalRead = (complete: (completion: Completion) => void): void => {
		const least = leastValueOf(ledger);
		let last: Completion;
		const look = (report: (missing: number) => void): void =>
			client.invoke(read, (completion) => {
				last = completion;
				if (completion.type === 'info') complete(completion);
				else
					report(
						completion.type === 'ok' ? Math.max(0, least - Number(completion.value)) || 0 : Number.POSITIVE_INFINITY,
					);
			});
		eventually({ subject: 'additions', look }, () => complete(last));
	};
	return {
		invoke(invocation, complete) {
			if (invocation.f === 'final-read') return finalRead(complete);
			const index = invocation.f === 'add' ? ledger.acknowledged.push(0) - 1 : undefined;
			client.invoke(invocation, (completion) => {
				if (completion.type === 'ok' && index !== undefined) ledger.acknowledged[index] = Number(invocation.value);
				else if (completion.type === 'ok')
					ledger.reads.push({ value: Number(completion.value), begun: ledger.acknowledged.length });
				complete(completion);
			});
		},
		receive: (message) => client.receive(message),
		close: () => client.close?.(),
	};
}

/** The value of any read, plus the acknowledged additions that began after it. */
function leastValueOf({ acknowledged, reads }: Ledger): number {
	const sumFrom = [...acknowledged, 0];
	for (let index = acknowledged.length - 1; index >= 0; index--) sumFrom[index]! += sumFrom[index + 1]!;
	return reads.reduce((least, { value, begun }) => Math.max(least, value + sumFrom[begun]!), sumFrom[0]!);
}
