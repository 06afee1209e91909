import { expect, it } from 'vitest';
import { run } from '../../../library/run.ts';

/** A service remembers that it has refused a transfer, so only a new one shows that it works. */
it('is valid if the last transfer at a node is refused', async () => {
	const { verdict, history, options } = await run({
		system: 'message-transactions',
		workload: 'bank',
		nemesis: 'crash-one',
		nodes: 5,
		concurrency: 10,
		time: '10s',
		pace: 'long',
		size: 240_000,
		seed: 2036,
	});
	const transfers = [...history.operations()].filter(({ f }) => f === 'transfer');
	const lastOfClients = new Map(transfers.map((one) => [one.process % options.concurrency, one.type]));
	expect([...lastOfClients.values()]).toContain('fail');
	expect(verdict.valid).toBe(true);
});
