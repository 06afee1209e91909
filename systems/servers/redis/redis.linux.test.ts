import { expect, it } from 'vitest';
import { describeInSimulation } from '../../../harness/runtimes/fixtures/installed-server.ts';
import { explain } from '../../../library/explain.ts';
import { run } from '../../../library/run.ts';
import { redis } from './index.ts';

describeInSimulation(redis, () => {
	const options = { system: 'redis', runtime: 'sim', nodes: 1, seed: '1', time: '4s', recovery: '1s' } as const;
	const schedule = 'at 3600ms crash-lost for 500ms';

	it('keeps every acknowledged element through a power failure when it syncs always', async () => {
		const { verdict } = await run({ ...options, schedule: `at 3s backup; ${schedule}` });
		expect(verdict).toMatchObject({ valid: true, runtime: 'sim', checkers: { backups: { valid: true } } });
	});

	it('has an incomplete backup after a power failure has lost elements', async () => {
		const schedule = 'at 600ms crash-lost for 100ms; at 1500ms backup';
		const { verdict } = await run({ ...options, schedule, time: '2s', mutant: 'appendfsync-everysec' });
		expect(verdict.checkers['backups']?.anomalies).toMatchObject([{ type: 'incomplete-backup' }]);
	});

	it('keeps saved users through a kill, and does not look for them in a backup', async () => {
		const schedule = 'at 300ms backup; at 500ms crash-one for 100ms';
		const { verdict } = await run({ ...options, workload: 'users', schedule, time: '1s' });
		expect(verdict.valid).toBe(true);
		expect(verdict.checkers['backups']).toBeUndefined();
	});

	it('stays linearizable through a failover by an operator', async () => {
		const { verdict } = await run({ ...options, nodes: 3, workload: 'register', schedule: 'at 500ms failover' });
		expect(verdict.valid).toBe(true);
	});

	it('loses some when it syncs once a second, and the same ones again with the same seed', async () => {
		const lossy = { schedule: 'at 600ms crash-lost for 100ms', time: '1s', mutant: 'appendfsync-everysec' } as const;
		// The story has a cause only if its repetition of the run has the same trace hash.
		const { verdict, story } = await explain(await run({ ...options, ...lossy }), { budget: '0s' });
		expect(verdict.checkers['set-full']?.anomalies?.[0]?.type).toBe('lost-element');
		expect(story?.likelyCause?.text).toMatch(/incr\.aof was not synced before n1 acknowledged \d+/);
	});

	it.each(['disk-full', 'disk-write-error', 'crash-torn'])(
		'keeps every acknowledged element through %s, which its clients notice',
		async (nemesis) => {
			const { verdict } = await run({ ...options, nemesis, time: '8s', recovery: '3s' });
			expect(verdict.checkers['set-full']?.valid).not.toBe(false);
			// A machine without power refuses no connection, so those operations end in `info`.
			expect(verdict.operations.fail + verdict.operations.info).toBeGreaterThan(10);
		},
	);

	it('is not blamed for a disk that only says that it has synced', async () => {
		const { verdict } = await run({ ...options, schedule: 'at 500ms disk-lost-sync n1 for 500ms', time: '2s' });
		expect(verdict.checkers['set-full']).toMatchObject({
			valid: 'unknown',
			reason: expect.stringMatching(/`disk-lost-sync`/),
		});
	});

	it('starts again after power failures during and after a full disk', async () => {
		const schedule = 'at 1s disk-full n1 for 2s; at 2500ms crash-lost for 100ms; at 4s crash-lost for 500ms';
		const { verdict } = await run({ ...options, schedule, time: '5s', recovery: '3s' });
		expect(verdict.valid).toBe(true);
		expect(verdict.operations.fail).toBeGreaterThan(10);
	});
});
