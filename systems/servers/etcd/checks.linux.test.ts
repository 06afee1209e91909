import { expect, it } from 'vitest';
import type { ActionContext } from '../../../harness/model/index.ts';
import { describeInSimulation } from '../../../harness/runtimes/fixtures/installed-server.ts';
import { run } from '../../../library/run.ts';
import { damagedAtEnd, damagedAtStart } from '../shared/fixtures/damage.ts';
import { post } from './gateway.ts';
import { etcd } from './index.ts';

describeInSimulation(etcd, () => {
	const options = { runtime: 'sim', seed: 1, nemesis: [], time: '1s', recovery: '1s', rate: 30 } as const;

	it('has diverged if a member has another old revision of a key', async () => {
		async function overwrite({ http, node }: ActionContext): Promise<void> {
			for (const value of ['old-value', 'new-value'])
				await post(http, node, 'kv/put', { key: btoa('x'), value: btoa(value) });
		}
		const damage = 'LC_ALL=C sed -i s/old-value/odd-value/g /data/etcd/member/snap/db';
		const system = damagedAtStart({ ...etcd, actions: { overwrite } }, 'n2', damage);
		const { verdict } = await run({ ...options, system, schedule: 'at 100ms overwrite; at 700ms crash n2 for 100ms' });
		expect(verdict.checkers['replicas']?.anomalies).toMatchObject([{ details: { key: 'the hash of all revisions' } }]);
	});

	it('runs its actions, and fails its own check if an alarm is raised', async () => {
		const system = damagedAtEnd(etcd, async ({ http, home }) => {
			const { header } = await post(http, home, 'maintenance/status', {});
			await post(http, home, 'maintenance/alarm', {
				action: 'ACTIVATE',
				alarm: 'CORRUPT',
				memberID: header?.member_id,
			});
		});
		const { verdict, faults } = await run({
			...options,
			system,
			nodes: 1,
			schedule: 'at 100ms change-users; at 500ms hash',
		});
		expect(faults.filter(({ type, error }) => type === 'heal' && error === undefined)).toHaveLength(2);
		expect(verdict.checkers['integrity']?.anomalies).toMatchObject([
			{ message: expect.stringMatching(/the alarm CORRUPT is raised/) },
		]);
	});

	it('has a known bug if it crashes after a failed defragmentation', async () => {
		const fullDisk = 'when n1 reaches "serving write etcd/member/snap/db.tmp.N" 2 times: fail ENOSPC';
		const { verdict } = await run({ ...options, system: etcd, nodes: 1, schedule: `at 100ms defragment; ${fullDisk}` });
		expect(verdict).toMatchObject({ valid: false, knownBug: { link: expect.stringContaining('18810') } });
	});

	it('is accused if its revisions begin again', async () => {
		const system = damagedAtStart(etcd, 'n1', 'rm -rf /data/etcd');
		const { verdict } = await run({ ...options, system, nodes: 1, schedule: 'at 500ms crash n1 for 100ms' });
		expect(verdict.checkers['versions']?.anomalies[0]?.type).toBe('version-went-back');
	});
});
