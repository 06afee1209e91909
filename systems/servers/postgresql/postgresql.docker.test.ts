import { expect, it } from 'vitest';
import { describeWithEngine } from '../../../harness/runtimes/fixtures/docker-engine.ts';
import { expectSurvived } from '../../../harness/runtimes/fixtures/expect-verdict.ts';
import { run } from '../../../library/run.ts';

describeWithEngine('PostgreSQL', () => {
	const test = { system: 'postgresql', runtime: 'docker', time: '5s', recovery: '3s' } as const;

	it('serves its clients again after a power failure, with every commit', async () => {
		expectSurvived(await run({ ...test, schedule: 'at 2s crash-lost for 500ms' }));
	});

	it.each([
		['register', true],
		['register-replica', false],
	])(
		'has linearizable registers at the primary, and none at a replica that is cut off: %s',
		async (workload, valid) => {
			const schedule = 'at 1s cut n2 from others for 4s';
			const { verdict } = await run({ ...test, workload, nodes: 3, schedule });
			expect(verdict.checkers['linearizability']?.valid).toBe(valid);
		},
	);
});
