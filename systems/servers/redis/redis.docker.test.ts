import { it } from 'vitest';
import { describeWithEngine } from '../../../harness/runtimes/fixtures/docker-engine.ts';
import { expectFound, expectSurvived } from '../../../harness/runtimes/fixtures/expect-verdict.ts';
import { run } from '../../../library/run.ts';

describeWithEngine('Redis', () => {
	const test = {
		system: 'redis',
		runtime: 'docker',
		workload: 'set',
		nodes: 1,
		time: '6s',
		recovery: '10s',
		rate: 40,
	} as const;
	const schedule = 'at 4s crash-lost for 500ms';

	it('keeps every acknowledged element through a power failure when it syncs always', async () => {
		expectSurvived(await run({ ...test, schedule }));
	});

	// A power failure right after a sync loses nothing, so they come at different parts of a second.
	it('loses acknowledged elements in a power failure when it syncs once a second', async () => {
		const { verdict } = await run({
			...test,
			schedule: 'every 3400ms crash-lost for 100ms',
			time: '18s',
			rate: 100,
			mutant: 'appendfsync-everysec',
		});
		expectFound(verdict, 'set-full', 'lost-element');
	});
});
