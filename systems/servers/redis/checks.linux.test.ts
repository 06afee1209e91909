import { expect, it } from 'vitest';
import type { ActionContext } from '../../../harness/model/index.ts';
import { describeInSimulation } from '../../../harness/runtimes/fixtures/installed-server.ts';
import { run } from '../../../library/run.ts';
import { damagedAtEnd } from '../shared/fixtures/damage.ts';
import { ask, sender } from './connection.ts';
import { redis } from './index.ts';

describeInSimulation(redis, () => {
	const options = { runtime: 'sim', nodes: 1, seed: 1, nemesis: [], time: '1s', recovery: '300ms' } as const;

	it.each(['register', 'store'])(
		'keeps the keys of all types of `%s` through a power failure, also in a backup',
		async (workload) => {
			const schedule = 'at 200ms rewrite-config; at 300ms rewrite-log; at 500ms crash-lost for 100ms; at 900ms backup';
			const { verdict } = await run({ ...options, system: redis, workload, schedule, rate: 300 });
			expect(verdict).toMatchObject({
				valid: true,
				checkers: { backups: { valid: true }, integrity: { valid: true } },
			});
		},
	);

	it('fails its own check if its log lacks a write', async () => {
		const system = damagedAtEnd(redis, ({ address, home, signal }) =>
			ask(address(home), signal, (server) => server.call('DEBUG', 'POPULATE', 1)),
		);
		const { verdict } = await run({ ...options, system });
		expect(verdict.checkers['integrity']?.anomalies).toMatchObject([
			{ message: expect.stringMatching(/its append-only file has other data/) },
		]);
	});

	it('fails its own check if its snapshot lacks a key', async () => {
		// An expired key stays in the memory and in the log, and is dropped when a snapshot is loaded.
		const system = damagedAtEnd(redis, ({ address, home, signal }) =>
			ask(address(home), signal, async (server) => {
				await server.call('DEBUG', 'SET-ACTIVE-EXPIRE', 0);
				await server.set('expired', 'value', 'PX', 1);
			}),
		);
		const { verdict } = await run({ ...options, system });
		expect(verdict.checkers['integrity']?.anomalies).toMatchObject([
			{ message: expect.stringContaining('its snapshot has other data than its memory') },
		]);
	});

	it('is accused if the id of an entry goes back, although its value stays', async () => {
		const script = `local last = redis.call('XREVRANGE', 'k0', '+', '-')[1]
			if last then redis.call('DEL', 'k0') redis.call('XADD', 'k0', '1-1', unpack(last[2])) end`;
		const renumber = ({ address, node, signal }: ActionContext) =>
			ask(address(node), signal, (server) => sender(server)(['EVAL', script, 0]));
		const system = { ...redis, actions: { renumber } };
		const { verdict } = await run({ ...options, system, workload: 'register', schedule: 'at 900ms renumber' });
		expect(verdict.checkers['linearizability']?.valid).toBe(true);
		expect(verdict.checkers['versions']?.anomalies[0]?.type).toBe('version-went-back');
	});
});
