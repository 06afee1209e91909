import { it } from 'vitest';
import { describeWithEngine } from '../../../harness/runtimes/fixtures/docker-engine.ts';
import { expectFound, expectSurvived } from '../../../harness/runtimes/fixtures/expect-verdict.ts';
import { run } from '../../../library/run.ts';

describeWithEngine('RabbitMQ', () => {
	const test = {
		system: 'rabbitmq',
		runtime: 'docker',
		nodes: 1,
		time: '8s',
		recovery: '60s',
		rate: 10,
		schedule: 'at 4s crash n1 for 500ms',
	} as const;

	it('keeps every confirmed message of a quorum queue through a crash', async () => {
		expectSurvived(await run(test));
	});

	it('loses confirmed messages that are only in memory', async () => {
		const { verdict } = await run({ ...test, workload: 'queue-transient' });
		expectFound(verdict, 'total-queue', 'lost-element');
	});
});
