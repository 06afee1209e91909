import { expect, it } from 'vitest';
import { describeInSimulation } from '../../../harness/runtimes/fixtures/installed-server.ts';
import { run } from '../../../library/run.ts';
import { mariadb } from './index.ts';

describeInSimulation(mariadb, () => {
	const options = {
		system: 'mariadb',
		runtime: 'sim',
		workload: 'set',
		seed: '1',
		time: '2s',
		recovery: '2s',
	} as const;
	const schedule = 'at 300ms optimize; at 600ms backup; at 1600ms crash-lost for 500ms';

	it('loses some acknowledged elements in a power failure if its log is synced once a second, and the same ones again', async () => {
		const judge = async () => (await run({ ...options, schedule, mutant: 'flush-log-each-second' })).verdict;
		const first = await judge();
		expect(first.checkers['set-full']?.anomalies?.[0]).toMatchObject({ type: 'lost-element' });
		expect(first.checkers['backups']?.valid).toBe(true);
		expect((await judge()).traceHash).toBe(first.traceHash);
	});

	it('forms a Galera cluster, whose members get their data by rsync', async () => {
		const short = { time: '1s', recovery: '500ms' };
		const { verdict } = await run({ system: 'galera', runtime: 'sim', schedule: 'at 200ms desync', seed: 1, ...short });
		expect(verdict.valid).toBe(true);
	});
});
