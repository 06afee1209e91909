import { expect, test } from 'vitest';
import type { FaultPointCall, FaultPointEffect } from '../../model/index.ts';
import { earliestCause, type FaultAtCall } from './earliest.ts';
import type { RecordedCall } from './trials.ts';

const kinds = ['kill', 'power-failure', 'error'] as const;

function callsOf(count: number, call: FaultPointCall = 'write', nodes = 1): readonly RecordedCall[] {
	const at = (index: number) => ({ phase: 'serving', call, target: 'log', occurrence: index + 1 }) as const;
	return Array.from({ length: count }, (_, index) => ({ index, node: `n${(index % nodes) + 1}`, at: at(index) }));
}

async function search(
	calls: readonly RecordedCall[],
	index: number,
	effect: FaultPointEffect,
	isFailing: (cause: FaultAtCall) => boolean,
) {
	let runs = 0;
	const fails = async (cause: FaultAtCall): Promise<boolean> => ++runs > 0 && isFailing(cause);
	const cause = await earliestCause({ call: calls[index]!, effect }, { calls, kinds, fails });
	return { index: cause.call.index, effect: cause.effect, runs };
}

test('finds the start of every window from each of its calls, in few runs', async () => {
	const calls = callsOf(70);
	for (let start = 0; start < calls.length; start++) {
		for (let index = start; index < calls.length; index++) {
			const found = await search(calls, index, 'kill', ({ call }) => call.index >= start);
			expect(found).toMatchObject({ index: start, effect: 'kill' });
			expect(found.runs).toBeLessThanOrEqual(13);
		}
	}
});

test('a power failure becomes a kill if that fails too, also if it only fails at the start of the window', async () => {
	expect(await search(callsOf(20), 9, 'zeros', ({ call }) => call.index >= 5)).toMatchObject({
		index: 5,
		effect: 'kill',
	});
	const untilSync = ({ call, effect }: FaultAtCall): boolean =>
		effect === 'kill' ? call.index === 5 : call.index >= 5;
	expect(await search(callsOf(20), 9, 'lost', untilSync)).toMatchObject({ index: 5, effect: 'kill' });
});

test('an error keeps its place, unless a kill before the call has the same anomaly', async () => {
	expect(await search(callsOf(20), 9, 'ENOSPC', () => false)).toMatchObject({ index: 9, effect: 'ENOSPC' });
	expect(await search(callsOf(20), 9, 'ENOSPC', ({ call }) => call.index === 8)).toMatchObject({
		index: 8,
		effect: 'kill',
	});
});

test('a failed sync is not blamed for what a power failure loses anyway', async () => {
	const found = await search(callsOf(20, 'sync'), 9, 'EIO', ({ call, effect }) => effect === 'lost' && call.index >= 2);
	expect(found).toMatchObject({ index: 2, effect: 'lost' });
});

test('a window that opens many times is reported at its first call, also on another node', async () => {
	expect(await search(callsOf(30, 'write', 3), 20, 'kill', () => true)).toMatchObject({ index: 0 });
});
