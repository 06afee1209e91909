import { expect, it } from 'vitest';
import { describeInSimulation } from '../../../harness/runtimes/fixtures/installed-server.ts';
import { run } from '../../../library/run.ts';
import { rabbitmq } from './index.ts';

// The example of docs/bugs-found.md tests a mirrored queue.
describeInSimulation(rabbitmq, () => {
	it('returns from maintenance, restarts within seconds, and has lost the messages in its memory', async () => {
		const schedule = 'at 100ms maintenance; at 2s crash n1 for 500ms';
		const test = { runtime: 'sim', nodes: 1, schedule, time: '3s', recovery: '5s', rate: 10, seed: 1 } as const;
		const { verdict } = await run({ system: rabbitmq, workload: 'queue-transient', ...test });
		expect(verdict.checkers['total-queue']?.anomalies?.[0]).toMatchObject({ type: 'lost-element' });
	});
});
