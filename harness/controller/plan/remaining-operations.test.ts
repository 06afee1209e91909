import { expect, it } from 'vitest';
import { clients, fromFunction, limit, phases, timeLimitMs } from '../../generator/index.ts';
import { type OperationScript, scripted } from '../../generator/scripted.ts';
import { runVirtually } from '../../generator/virtual-interpreter.ts';
import type { Generator } from '../../model/index.ts';
import { RemainingOperations } from './remaining-operations.ts';

function valuesOf(generator: Generator): readonly unknown[] {
	const outcome = () => ({ latencyNanos: 10e6, type: 'ok' as const });
	const { events } = runVirtually(clients(generator), { threads: 1, outcome });
	return events.filter(({ type }) => type === 'invoke').map(({ value }) => value);
}

it('goes on with the first operation that the run has not reached', () => {
	const remaining = new RemainingOperations();
	const operations = remaining.track(fromFunction((_, value) => ({ f: 'add', value })));
	expect(valuesOf(timeLimitMs(25, operations))).toEqual([0, 1, 2]);
	expect(valuesOf(limit(2, remaining.generator))).toEqual([3, 4]);
});

it('does not wait for an operation that was pending when the time was over', () => {
	function* additions(): OperationScript {
		for (let value = 0; ; value++) yield { invocation: { f: 'add', value } };
	}
	const remaining = new RemainingOperations();
	const timed = timeLimitMs(15, remaining.track(scripted(additions())));
	const final = fromFunction(() => ({ f: 'read', value: null }));
	expect(valuesOf(phases(timed, limit(1, final)))).toEqual([0, 1, null]);
	expect(valuesOf(limit(2, remaining.generator))).toEqual([2, 3]);
});
