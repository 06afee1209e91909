import { it } from 'vitest';
import { describeWithEngine } from '../harness/runtimes/fixtures/docker-engine.ts';
import { expectFound, expectSurvived } from '../harness/runtimes/fixtures/expect-verdict.ts';
import { run } from '../library/run.ts';
import memcached from './memcached.faultline.ts';

describeWithEngine('memcached', () => {
	const test = { system: memcached, runtime: 'docker', time: '6s', recovery: '2s' } as const;

	it('is a linearizable register while it runs', async () => {
		expectSurvived(await run({ ...test, nemesis: 'pause' }));
	});

	it('forgets its value in a crash', async () => {
		const { verdict } = await run({ ...test, time: '10s', schedule: 'every 2s crash n1 for 300ms' });
		expectFound(verdict, 'linearizability');
	});
});
