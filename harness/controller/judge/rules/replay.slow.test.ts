import { expect, it } from 'vitest';
import { run } from '../../../../index.ts';
import type { Operation } from '../../../model/index.ts';

/** Writes that a pause has held back are answered after their threads have gone on. They overwrite the value that a later `cas` expects. */
it('a replay orders writes by their replies, also if those came late', async () => {
	const { verdict, history, options } = await run({
		system: 'raft',
		workload: 'membership',
		nemesis: ['partition-node', 'pause-under-load', 'partition', 'clock-skew', 'pause-one', 'crash-one'],
		nodes: 5,
		time: '10s',
		pace: 'long',
		size: 120_000,
		idleNemeses: 'allowed',
		seed: 84,
	});
	const operations = [...history.operations()];
	const threadOf = ({ process }: Operation): number => process % options.concurrency;
	const isOvertaken = (one: Operation): boolean =>
		operations.some(
			(next) => threadOf(next) === threadOf(one) && one.invoked < next.invoked && next.invoked < one.completed,
		);
	expect(operations.some((one) => one.f === 'write' && one.type === 'ok' && isOvertaken(one))).toBe(true);
	expect(verdict.valid).toBe(true);
});
