import { expect, it } from 'vitest';
import { describeInSimulation } from '../../../harness/runtimes/fixtures/installed-server.ts';
import { run } from '../../../library/run.ts';
import { etcd } from './index.ts';

describeInSimulation(etcd, () => {
	const options = { system: etcd, runtime: 'sim', seed: '1', recovery: '2s' } as const;

	it('keeps acknowledged writes through power failures, also in a backup, and does the same again with the same seed', async () => {
		const schedule = 'at 1s crash-torn all for 200ms; at 3s crash-torn n1 for 200ms; at 4500ms backup';
		const judge = async () => (await run({ ...options, schedule, time: '5s', rate: 30 })).verdict;
		const first = await judge();
		expect(first).toMatchObject({ valid: true, checkers: { backups: { valid: true } } });
		expect((await judge()).traceHash).toBe(first.traceHash);
	}, 300_000);

	it('loses them without `fsync`', async () => {
		const test = { nodes: 1, schedule: 'at 500ms crash-lost all for 100ms', time: '1s', recoveryLimit: '5s' };
		const { verdict } = await run({ ...options, ...test, mutant: 'unsafe-no-fsync' });
		expect(verdict.valid).toBe(false);
	}, 300_000);

	it('gives a watch the changes before a crash, and the next watch the later ones', async () => {
		const test = { workload: 'watch', nodes: 1, schedule: 'at 500ms crash n1 for 100ms', time: '1s', recovery: '3s' };
		const { verdict, history } = await run({ ...options, ...test });
		const watches = [...history.operations()].filter(({ f, type }) => f === 'watch' && type === 'ok');
		expect(verdict.valid).toBe(true);
		expect(watches.filter(({ output }) => (output as unknown[]).length > 10).length).toBeGreaterThan(1);
	});

	it('forms a cluster of members that join as learners, each of which then votes', async () => {
		const test = { setting: 'joined-as-learners', schedule: 'at 100ms crash n1 for 5s', time: '5s', rate: 20 };
		const { verdict, history } = await run({ ...options, ...test });
		const writes = [...history.operations()].filter(({ f, type }) => f === 'write' && type === 'ok');
		expect(verdict.valid).toBe(true);
		expect(writes.filter(({ invokedAt, completedAt }) => invokedAt > 1e9 && completedAt < 5e9)).not.toEqual([]);
	}, 300_000);

	// An action that never succeeds would end the run with an error.
	it('adds and removes a member', async () => {
		const { verdict } = await run({
			...options,
			nodes: 1,
			schedule: 'every 300ms change-members',
			time: '1s',
			recovery: '500ms',
		});
		expect(verdict.valid).toBe(true);
	});
});
