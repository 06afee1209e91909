import { expect, it } from 'vitest';
import { createRandom } from '../../../harness/model/support/seeded-random.ts';
import { workloads } from './workloads.ts';

it('the logs stay short in a long run, so that the bound on the cost of a read holds', () => {
	const context = { time: 0, freeProcesses: [0], processes: [0], concurrency: 1, random: createRandom('1', 'logs') };
	const appends = new Map<unknown, number>();
	let generator = workloads[0]!.operations({ nodeCount: 4, concurrency: 1, rate: 80 });
	for (let count = 0; count < 50_000; count++) {
		const next = generator.next(context);
		if (next.type !== 'operation') throw new Error('Expected an endless workload');
		const { f, key } = next.operation.invocation;
		if (f === 'append') appends.set(key, (appends.get(key) ?? 0) + 1);
		generator = next.rest;
	}
	expect(Math.max(...appends.values())).toBeLessThan(250);
});
