import { it } from 'vitest';
import { describeWithEngine } from '../../../harness/runtimes/fixtures/docker-engine.ts';
import { expectSurvived } from '../../../harness/runtimes/fixtures/expect-verdict.ts';
import { run } from '../../../library/run.ts';

describeWithEngine('ZooKeeper', () => {
	it('is linearizable with a write before each read, while a server is cut off', async () => {
		// A follower of Debian's 3.8.0 can diverge if it catches up under load (ZOOKEEPER-4394), so the cut lasts as long as the load.
		const test = {
			time: '8s',
			schedule: 'at 2s cut n2 from others for 6s',
			recovery: '5s',
			recoveryLoad: 'off',
		} as const;
		expectSurvived(await run({ system: 'zookeeper', runtime: 'docker', ...test }));
	});
});
