import { expect, it } from 'vitest';
import { describeInSimulation } from '../../harness/runtimes/fixtures/installed-server.ts';
import { describeNightly } from '../../harness/runtimes/fixtures/nightly.ts';
import { run } from '../../library/run.ts';
import { rabbitmq } from './index.ts';
import { rabbitmqServer } from './program.ts';

const executables = { '/usr/lib/rabbitmq/bin/rabbitmq-server': 'rabbitmq-server' };

describeNightly('RabbitMQ', () => {
	describeInSimulation({ ...rabbitmq, program: { ...rabbitmqServer, executables } }, () => {
		it('restarts within seconds, and has lost the messages in its memory', async () => {
			const schedule = 'at 1s crash n1 for 1s';
			const test = { runtime: 'sim', nodes: 1, schedule, time: '3s', recovery: '5s', rate: 40, seed: 1 } as const;
			const { verdict } = await run({ system: rabbitmq, workload: 'queue-transient', ...test });
			expect(verdict.checkers['total-queue']?.anomalies?.[0]).toMatchObject({ type: 'lost-element' });
		});
	});
});
