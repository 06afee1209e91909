import { mkdtempSync, rmSync } from 'node:fs';
import { afterAll, afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { explain } from '../../../library/explain.ts';
import { run } from '../../../library/run.ts';
import type { TestRun } from '../../../library/test-run.ts';
import { registry } from '../../../registry.ts';
import { serviceWorkloads } from '../../../systems/index.ts';
import { lacksLogStore, useLogStore } from '../../controller/plan/steps/fixtures/log-store.ts';
import { versions } from '../../controller/store/versions.ts';
import { asyncClient, defineSystem, type System } from '../../model/index.ts';
import { whyNoServers } from '../../runtimes/process/servers/supports.ts';
import { chooseFailure } from '../shrink/trials/failures.ts';
import { confirmInProcesses, differencesOf, inRealTime } from './real-time.ts';

const obstacle = whyNoServers();
if (obstacle !== undefined) console.log(`The confirmation of several nodes is not tested: ${obstacle}.`);

describe.skipIf(lacksLogStore() || obstacle !== undefined)('the confirmation of several nodes', () => {
	const commandOf = useLogStore(new URL('fixtures/numbers.c', import.meta.url));
	const out = mkdtempSync('/var/tmp/faultline-confirm-');
	const kill = 'at 500ms crash n2 for 100ms';
	beforeEach(() => void vi.stubEnv('FAULTLINE_CONFIRM', 'on'));
	afterEach(() => void vi.unstubAllEnvs());
	afterAll(() => rmSync(out, { recursive: true, force: true }));

	/** All clients use n2, which says that it leads. */
	const numbers = (bug: string): System =>
		defineSystem({
			name: 'numbers',
			nodeCount: 2,
			program: {
				port: 8080,
				dataFolder: '/data',
				command: () => commandOf(bug).split(' '),
				inspect: async ({ node }) => ({ role: node === 'n2' ? 'leader' : 'follower' }),
			},
			workloads: serviceWorkloads,
			createClient: asyncClient(({ http }) => ({
				async invoke({ f, value }) {
					const { text } = await http('n2', f === 'add' ? 'POST' : 'GET', `/${value ?? ''}`);
					return { type: 'ok', value: f === 'add' ? value : JSON.parse(text.replace('[,', '[')) };
				},
			})),
		});
	const registryOf = (bug: string) => ({ ...registry, systems: [numbers(bug)] });

	async function failed(bug: string, schedule: string): Promise<TestRun> {
		const settings = { workload: 'set', time: '2s', recovery: '500ms', rate: 30, concurrency: 1, seed: 1, out };
		const result = await run({ system: numbers(bug), nemesis: 'none', schedule, ...settings });
		expect(result.verdict.valid).toBe(false);
		return result;
	}
	const confirmationOf = async (bug: string, schedule: string) =>
		(await explain(await failed(bug, schedule), { budget: '0s' })).story?.confirmation;

	it('counts the runs with real processes that have the failure, and the correct program has none', async () => {
		const simulated = await failed('forgets', kill);
		const environment = { registry: registryOf('correct'), versions, signal: new AbortController().signal };
		const { story } = await explain(simulated, { budget: '0s' });
		const ofCorrect = await confirmInProcesses(simulated, chooseFailure(simulated, undefined), environment);
		expect(story?.confirmation).toEqual({
			result: 'confirmed',
			text: expect.stringMatching(/^[1-5] of [1-5] runs? with real processes had this failure\./),
		});
		expect(ofCorrect).toEqual({
			result: 'not-confirmed',
			text: expect.stringMatching(/^0 of [1-5] runs? with real processes had this failure\.$/),
		});
	});

	it('aims a fault at the leader', async () => {
		const simulated = await failed('forgets', 'at 1500ms crash primary for 100ms');
		expect(inRealTime(simulated, 'process', registryOf('forgets')).scenario.faults).toMatchObject([{ leader: 'n2' }]);
		expect(differencesOf(simulated)).toEqual([]);
	});

	it('repeats a crash at a fault point at its time, and says so', async () => {
		const simulated = await failed('forgets', 'when n2 reaches "serving rename numbers" 5 times: kill');
		const [inject, heal] = simulated.faults;
		expect(inRealTime(simulated, 'process', registryOf('forgets')).scenario.faults).toEqual([
			{ atMs: inject!.time / 1e6, untilMs: heal!.time / 1e6, fault: { kind: 'crash', nodes: ['n2'] } },
		]);
		expect(differencesOf(simulated)).toEqual([expect.stringContaining('not at the same syscall')]);
	});

	it('does not replace a power failure by a kill', async () => {
		expect(await confirmationOf('no-sync', 'at 500ms crash-lost n2 for 100ms')).toEqual({
			result: 'not-tried',
			text: expect.stringContaining('cannot discard unsynced writes'),
		});
	});

	it('starts no process if only scripts are wanted', async () => {
		vi.stubEnv('FAULTLINE_CONFIRM', 'script');
		expect(await confirmationOf('forgets', kill)).toMatchObject({ result: 'not-tried' });
	});
});
