import { expect, it } from 'vitest';
import { clients, fromFunction, limit, repeat } from '../../../generator/index.ts';
import { type OperationScript, scripted } from '../../../generator/scripted.ts';
import { runVirtually } from '../../../generator/virtual-interpreter.ts';
import type { Generator } from '../../../model/index.ts';
import { unusedOperations } from './unused-operations.ts';

function valuesOf(generator: Generator, used: readonly number[]): readonly unknown[] {
	const earlier = used.map((value) => ({ type: 'invoke' as const, process: 0, time: 0, f: 'add', value }));
	const outcome = () => ({ latencyNanos: 10e6, type: 'ok' as const });
	const { events } = runVirtually(clients(unusedOperations(limit(4, generator), earlier)), { threads: 1, outcome });
	return events.filter(({ type }) => type === 'invoke').map(({ value }) => value);
}

it('skips the operations of the scenario', () => {
	const additions = fromFunction((_, value) => ({ f: 'add', value }));
	expect(valuesOf(additions, [2, 0])).toEqual([1, 3]);
});

it('skips an operation only as often as the scenario has it', () => {
	expect(valuesOf(repeat({ f: 'add', value: 1 }), [1, 1])).toEqual([1, 1]);
});

it('lets a script go on after a skipped operation', () => {
	function* additions(): OperationScript {
		for (let value = 0; ; value++) yield { invocation: { f: 'add', value } };
	}
	expect(valuesOf(scripted(additions()), [1])).toEqual([0, 2, 3]);
});
