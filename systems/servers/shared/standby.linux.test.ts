import { fileURLToPath } from 'node:url';
import { expect, it } from 'vitest';
import { asyncClient, defineSystem, programOf, type System } from '../../../harness/model/index.ts';
import { describeInSimulation } from '../../../harness/runtimes/fixtures/installed-server.ts';
import { processRuntime } from '../../../harness/runtimes/index.ts';
import { run } from '../../../library/run.ts';
import { postgresql } from '../postgresql/index.ts';
import { redis } from '../redis/index.ts';
import { set } from './workloads.ts';

const service = fileURLToPath(new URL('fixtures/set-service.mjs', import.meta.url));

function deployment(server: System, standby: true | 'asynchronous', env = {}): System {
	return defineSystem({
		name: 'with-standby',
		nodes: {
			db: { server, standby },
			api: { command: [process.execPath, service, server.name], port: 8080, dependsOn: ['db'], env },
		},
		createClient: asyncClient(({ home, http }) => ({
			async invoke({ f, value }) {
				const { status, text } = await (f === 'add' ? http(home, 'POST', `/${value}`) : http(home, 'GET', '/'));
				if (status !== 200) return { type: 'info', error: `status ${status}` };
				return { type: 'ok', value: f === 'add' ? value : JSON.parse(text) };
			},
		})),
		workloads: [set],
		defaults: { timeMs: 4_000, recoveryMs: 4_000, rate: 10, concurrency: 2, operationTimeoutMs: 3_000 },
	});
}

const once = 'at 500ms db-failover';

for (const server of [postgresql, redis])
	describeInSimulation(server, () => {
		it('fails over and back without a loss, also if both nodes crash meanwhile', async () => {
			const schedule = `${once}; at 502ms crash-lost db-1 for 50ms; at 700ms crash-lost db-2 for 50ms; at 6s db-failover`;
			const { verdict, faults } = await run({ system: deployment(server, true), seed: 1, time: '9s', schedule });
			const ends = faults.filter(({ type, fault }) => type === 'heal' && fault.kind === 'action');
			expect([verdict.valid, ends.map(({ error }) => error)]).toEqual([true, [undefined, undefined]]);
		});

		it('shows a client that stays with the old primary', async () => {
			const { verdict } = await run({ system: deployment(server, true, { BUG: '1' }), seed: 1, schedule: once });
			expect(verdict).toMatchObject({ valid: false, checkers: { recovery: { valid: false } } });
		});

		it('loses the latest writes with asynchronous replication', async () => {
			const { verdict } = await run({
				system: deployment(server, 'asynchronous'),
				seed: 1,
				rate: 30,
				time: '1s',
				schedule: once,
			});
			expect(verdict.checkers['set-full']?.anomalies.map(({ type }) => type)).toContain('lost-element');
		});
	});

it('is refused outside the simulation, for other servers, and beside replicas', () => {
	expect(processRuntime.runs(programOf(deployment(redis, true)))).toMatchObject({
		reason: expect.stringContaining('standby'),
	});
	const { standbySupport: _, ...plain } = redis;
	expect(() => deployment(plain, true)).toThrow('only for `postgresql` and `redis`');
	const nodes = { db: { server: redis, standby: true, replicas: 2 } };
	expect(() => defineSystem({ name: 'both', nodes, finalChecks: {} })).toThrow('got both');
	const spread = { db: { ...redis, standby: true } };
	expect(() => defineSystem({ name: 'spread', nodes: spread, finalChecks: {} })).toThrow('{ server: redis, standby');
});
