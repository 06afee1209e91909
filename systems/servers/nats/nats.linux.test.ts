import { expect, it } from 'vitest';
import { fromFunction, limit } from '../../../harness/generator/index.ts';
import { describeInSimulation } from '../../../harness/runtimes/fixtures/installed-server.ts';
import { run } from '../../../library/run.ts';
import { nats } from './index.ts';

describeInSimulation(nats, () => {
	const options = { system: 'nats', runtime: 'sim', nodes: 1, seed: '1', time: '4s', recovery: '2s' } as const;
	const schedule = 'at 3600ms crash-lost for 500ms';

	it('keeps every acknowledged message through a power failure, in the same way each time', async () => {
		const judge = async () => (await run({ ...options, schedule })).verdict;
		const first = await judge();
		expect(first).toMatchObject({ valid: true, runtime: 'sim' });
		expect((await judge()).traceHash).toBe(first.traceHash);
	});

	it('does not store a message that it refuses because another one is being replicated', async () => {
		const load = { nodes: 3, workload: 'register', nemesis: 'none', time: '300ms', recovery: '0s', rate: 1_000 };
		const { verdict, history } = await run({ ...options, ...load });
		const refused = [...history.operations()].filter(({ f, error }) => f === 'cas' && error?.startsWith('10164'));
		expect(new Set(refused.map(({ type }) => type))).toEqual(new Set(['fail']));
		expect(verdict.valid).toBe(true);
	});

	it('drains a queue that has one value twice', async () => {
		const operations = () =>
			limit(
				2,
				fromFunction(() => ({ f: 'enqueue', value: 7 })),
			);
		const workloads = nats.workloads.map((workload) => ({ ...workload, operations, checkers: [] }));
		const system = { ...nats, workloads };
		const { history } = await run({ ...options, system, workload: 'queue', nemesis: 'none', time: '1s' });
		expect([...history.operations()].find(({ f }) => f === 'drain')).toMatchObject({ type: 'ok', output: [7, 7] });
	});

	it('loses messages with the default settings', async () => {
		const { verdict } = await run({ ...options, schedule, recoveryLimit: '5s', mutant: 'sync-interval-2m' });
		expect(verdict.checkers['set-full']?.anomalies?.[0]).toMatchObject({ type: 'lost-element' });
	});
});
