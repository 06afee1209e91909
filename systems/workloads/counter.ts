import { fromFunction } from '../../harness/generator/index.ts';
import { type JsonValue, UsageError, type Workload } from '../../harness/model/index.ts';
import { lastReads, read, withFinalReads } from './final-read.ts';
import { allAdditions } from './ledgers.ts';

const general = [{ checker: 'progress' }, { checker: 'statistics' }];

const addsAndReads: Workload = {
	name: 'counter',
	description: 'Adds to a counter, and reads it: does each addition count once?',
	operations: () =>
		fromFunction(({ random }) => (random.chance(0.3) ? read : { f: 'add', value: random.integer(1, 5) })),
	finalOperations: lastReads,
	checkers: [{ checker: 'counter', options: { durableReads: true } }, ...general],
	options: [
		{
			name: 'linearizable',
			description: 'true if each read must see all additions that were acknowledged before it; default false',
			apply: withLinearizability,
		},
	],
};

/** A number, initially 0: `add amount`, `read`. A read may be stale, but in the end each acknowledged addition counts once. */
export const counter: Workload = withFinalReads(addsAndReads, allAdditions);

function withLinearizability(workload: Workload, value: JsonValue): Workload {
	if (typeof value !== 'boolean')
		throw new UsageError(`Expected the option linearizable to be true or false, got ${JSON.stringify(value)}`);
	const checkers = [{ checker: 'linearizability', options: { model: 'counter' } }, ...general];
	return value ? { ...workload, finalOperations: lastReads, checkers } : workload;
}
