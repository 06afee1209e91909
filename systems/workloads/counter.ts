import { fromFunction } from '../../harness/generator/index.ts';
import { type Invocation, type JsonValue, UsageError, type Workload } from '../../harness/model/index.ts';
import { type Ledger, lastReads, read, withFinalReads } from './final-read.ts';

const general = [{ checker: 'progress' }, { checker: 'statistics' }];

/** A number, initially 0: `add amount`, `read`. A read may be stale, but in the end each acknowledged addition counts once. */
export const counter: Workload = {
	name: 'counter',
	description: 'Adds to a counter, and reads it: does each addition count once?',
	operations: () =>
		fromFunction(({ random }) => (random.chance(0.3) ? read : { f: 'add', value: random.integer(1, 5) })),
	...withFinalReads('additions', () => new CounterLedger()),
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

class CounterLedger implements Ledger {
	/** The amount of each addition that has begun; 0 until it is acknowledged. */
	readonly #acknowledged: number[] = [];
	/** Each read has the number of additions that had begun when it ended. */
	readonly #reads: { readonly value: number; readonly begun: number }[] = [];

	note({ f, value }: Invocation): (result: JsonValue) => void {
		if (f !== 'add') return (result) => this.#reads.push({ value: Number(result), begun: this.#acknowledged.length });
		const index = this.#acknowledged.push(0) - 1;
		return () => {
			this.#acknowledged[index] = Number(value);
		};
	}

	/** The least total is the value of any read, plus the acknowledged additions that began after it. */
	expectation(): (result: JsonValue) => number {
		const sumFrom = [...this.#acknowledged, 0];
		for (let index = sumFrom.length - 2; index >= 0; index--) sumFrom[index]! += sumFrom[index + 1]!;
		const least = this.#reads.reduce((most, { value, begun }) => Math.max(most, value + sumFrom[begun]!), sumFrom[0]!);
		return (result) => Math.max(0, least - Number(result)) || 0;
	}
}
