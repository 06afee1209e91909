import { readFileSync } from 'node:fs';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { asyncClient } from '../harness/model/index.ts';
import { whyNoLinuxSimulation } from '../harness/runtimes/simulation/linux/index.ts';
import { run } from '../index.ts';
import { rolesSystem } from './fixtures/roles.ts';
import { itRunsRoles } from './fixtures/roles-contract.ts';

const node = process.execPath;

describe.skipIf(whyNoLinuxSimulation() !== undefined)('roles in the simulation', () => {
	itRunsRoles('sim', async () => rolesSystem(node));

	it('kills every node but the external one', async () => {
		const schedule = 'at 100ms crash all for 100ms';
		const { faults } = await run({ system: rolesSystem(node), schedule, recovery: '3s', seed: 1 });
		expect(faults[0]?.fault).toMatchObject({ kind: 'crash', nodes: ['api-1', 'api-2', 'worker'] });
	});

	it('refuses to kill an external node, or a role that does not exist', async () => {
		const system = rolesSystem(node);
		await expect(run({ system, nemesis: 'crash:store' })).rejects.toThrow('`store`, which is external');
		await expect(run({ system, nemesis: 'crash:wroker' })).rejects.toThrow('Did you mean `worker`');
	});

	it('ends with an error and keeps the logs if the bootstrap hangs', async () => {
		const out = await mkdtemp(join(tmpdir(), 'faultline-roles-'));
		onTestFinished(() => rm(out, { recursive: true }));
		const nodes = { api: { command: ['sh', '-c', 'echo started; sleep 1000'] } };
		const system = rolesSystem(node, {}, { nodes, bootstrap: ({ sleep }) => sleep(1e6) });
		await expect(run({ system, out, seed: 1 })).rejects.toMatchObject({
			reason: 'bootstrap-failed',
			message: expect.stringContaining('did not finish within 120 s'),
		});
		expect(readFileSync(join(out, 'latest', 'nodes', 'api.log'), 'utf8')).toContain('started');
	});

	it.each([
		['valid', true, (ms: number) => (ms < 9_000 ? ['late'] : [])],
		['to review', 'unknown', (ms: number) => (ms < 20_000 ? ['late'] : [])],
		['invalid', false, () => [{ id: 7n }]],
		['unknown', 'unknown', () => JSON.parse('')],
	])('is %s by a final check, which it retries', async (_, valid, violationsAt) => {
		const system = rolesSystem(
			node,
			{},
			{
				nodes: { api: { command: ['sleep', '1000'] } },
				bootstrap: async () => {},
				createClient: asyncClient(() => ({ invoke: async () => ({ type: 'ok', value: null }) })),
				finalChecks: { 'nothing is left': { eventually: async ({ now }) => violationsAt(now()) } },
			},
		);
		const { verdict } = await run({ system, seed: 1 });
		expect([verdict.valid, verdict.checkers['final-checks']?.valid]).toEqual([valid, valid]);
	});

	it.each([
		['a role without a port', { command: ['sh', '-c', 'echo no such queue; exit 3'] }],
		['a sidecar', { command: ['sleep', '1000'], sidecars: [['sh', '-c', 'echo no such queue; exit 3']] }],
	])('accuses nobody if %s cannot start', async (_, worker) => {
		await expect(run({ system: rolesSystem(node, {}, { nodes: { worker } }), seed: 1 })).rejects.toMatchObject({
			reason: 'node-not-ready',
			message: expect.stringContaining('no such queue'),
		});
	});
});
