import { it } from 'vitest';
import { describeWithEngine } from '../../../harness/runtimes/fixtures/docker-engine.ts';
import { expectFound, expectSurvived } from '../../../harness/runtimes/fixtures/expect-verdict.ts';
import { run } from '../../../library/run.ts';

describeWithEngine('MariaDB', () => {
	const test = { system: 'mariadb', runtime: 'docker', time: '6s', recovery: '5s' } as const;

	it('keeps every commit through a power failure, and its transactions are serializable', async () => {
		expectSurvived(await run({ ...test, schedule: 'at 3s crash-lost for 500ms' }));
	});

	it('loses updates under repeatable read', async () => {
		const { verdict } = await run({ ...test, mutant: 'repeatable-read', nemesis: 'none' });
		expectFound(verdict, 'transactions');
	});
});

describeWithEngine('Galera', () => {
	it('serves linearizable registers while one server is cut off', async () => {
		const schedule = 'at 2s cut n2 from others for 4s';
		expectSurvived(await run({ system: 'galera', runtime: 'docker', time: '8s', recovery: '10s', schedule }));
	});
});
