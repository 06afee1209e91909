import { expect, it } from 'vitest';
import { describeInSimulation } from '../../../harness/runtimes/fixtures/installed-server.ts';
import { run } from '../../../library/run.ts';
import { damagedAtStart } from '../shared/fixtures/damage.ts';
import { zookeeper } from './index.ts';

describeInSimulation(zookeeper, () => {
	const schedule = 'at 200ms change-quota; at 400ms report; at 600ms change-quota; at 1900ms crash n1 for 100ms';
	const options = { runtime: 'sim', nodes: 1, seed: 1, schedule, time: '2s', recovery: '2s' } as const;

	it('passes its checks after its actions and a restart that purges old snapshots', async () => {
		const { verdict, faults } = await run({ ...options, system: zookeeper, setting: 'autopurge' });
		expect(faults.filter(({ error }) => error !== undefined)).toEqual([]);
		expect(verdict).toMatchObject({
			valid: true,
			checkers: { versions: { valid: true }, integrity: { valid: true } },
		});
	});

	it('has a known bug if its last log is empty', async () => {
		const system = damagedAtStart(zookeeper, 'n1', 'touch /data/state/version-2/log.fffffffff');
		const { verdict } = await run({ ...options, system, time: '500ms', schedule: 'at 400ms crash n1 for 10ms' });
		expect(verdict).toMatchObject({ valid: false, knownBug: { link: expect.stringContaining('2141') } });
	});

	it('has a known bug if it loses its first snapshot', async () => {
		const system = damagedAtStart(zookeeper, 'n1', 'rm -f /data/state/version-2/snapshot.*');
		const { verdict } = await run({ ...options, system, time: '500ms', schedule: 'at 400ms crash n1 for 10ms' });
		expect(verdict).toMatchObject({ valid: false, knownBug: { title: expect.stringContaining('first snapshot') } });
	});

	it('has wrong digests and zxids if it loses its snapshots and both ends of its log', async () => {
		const damage = 'cd /data/state/version-2 && rm snapshot.[1-9a-f]* log.1 && truncate -s 2000 log.*';
		const { verdict } = await run({ ...options, system: damagedAtStart(zookeeper, 'n1', damage) });
		expect(verdict.checkers['integrity']?.anomalies[0]?.message).toMatch(/did not match the digests of \d+/);
		expect(verdict.checkers['versions']?.anomalies[0]?.type).toBe('version-went-back');
	});
});
