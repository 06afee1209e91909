import { expect, it } from 'vitest';
import { asyncClient } from '../../../harness/model/index.ts';
import { describeInSimulation } from '../../../harness/runtimes/fixtures/installed-server.ts';
import { run } from '../../../library/run.ts';
import { assertHttp } from '../../services/compose/protocol-probes.ts';
import { memcached } from './index.ts';

describeInSimulation(memcached, () => {
	const options = { system: 'memcached', runtime: 'sim', seed: '1', time: '2s', recovery: '1s' } as const;
	const schedule =
		'at 100ms crawl; at 200ms pause n1 for 300ms; at 600ms connection-split for 500ms; at 1200ms connection-lost-answer for 500ms';

	it.each(['register', 'set'])(
		'keeps a %s through pauses and faults of connections, and forgets it when it is killed',
		async (workload) => {
			expect((await run({ ...options, workload, schedule })).verdict.valid).toBe(true);
			expect((await run({ ...options, workload, schedule: 'at 1s crash n1 for 100ms' })).verdict.valid).toBe(false);
		},
	);

	it('is recognised by its protocol', async () => {
		const createClient = asyncClient((context) => ({
			invoke: () => assertHttp(context).then(() => ({ type: 'ok', value: null })),
		}));
		const system = { ...memcached, name: 'unknown', createClient };
		await expect(run({ ...options, system, nemesis: 'none' })).rejects.toMatchObject({ server: 'memcached' });
	});
});
