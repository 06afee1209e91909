import { describe, expect, it } from 'vitest';
import { run } from '../../../../library/run.ts';
import { serviceWorkloads } from '../../../../systems/index.ts';
import { asyncClient, defineSystem, type ServerProgram } from '../../../model/index.ts';
import { createSimulation } from '../../index.ts';
import { pathOf, python, whyNoPython } from './fixtures/python.ts';
import { runPrograms } from './fixtures/run-programs.ts';

// `fixtures/socket_probes.py` has the cases that one Linux host can show: see `system-calls.test.ts`.
describe.skipIf(whyNoPython !== undefined)('sockets between simulated machines', () => {
	/** What n1 prints in the three hours after n2 has crashed. */
	async function afterCrash(unsynced?: 'lost'): Promise<readonly string[]> {
		const command = () => [python, '-u', pathOf('silent_peer.py')];
		const program: ServerProgram = { kind: 'server', port: 7001, command, isReady: async () => true };
		const deployment = { runId: 'test', seed: '1', nodes: ['n1', 'n2'], program };
		const cluster = await createSimulation({ keepTrace: false }).deploy(deployment);
		try {
			const pass = (seconds: number) => cluster.drive((finish) => void cluster.clock.setTimer(seconds * 1e9, finish));
			await pass(2);
			await cluster.drive((finish) =>
				cluster.inject({ kind: 'crash', nodes: ['n2'], ...(unsynced && { unsynced }) }, finish),
			);
			await pass(3 * 3600);
			return cluster.logTail('n1', 10).map((line) => line.replace(/^-?[\d.]+ ms /, ''));
		} finally {
			await cluster.shutdown();
		}
	}

	it('learn of a power failure only by their timeouts, which are those of tcp(7)', async () => {
		expect(await afterCrash('lost')).toEqual([
			'user timeout: ETIMEDOUT after 4 s',
			'short keepalive: ETIMEDOUT after 12 s',
			`default keepalive: ETIMEDOUT after ${7200 + 9 * 75} s`,
		]);
	});

	it('learn at once of a killed process', async () => {
		expect((await afterCrash()).filter((line) => line.endsWith('after 1 s'))).toHaveLength(4);
	});

	it.each([
		{ mode: 'plain', valid: false },
		{ mode: 'keepalive', valid: true },
	])('leave a subscriber on a half-open connection after a power failure: $mode', async ({ mode, valid }) => {
		const system = defineSystem({
			name: 'subscriber',
			nodeCount: 2,
			hasLeader: false,
			program: { port: 8080, dataFolder: '/data', command: () => [python, '-IS', pathOf('subscriber.py'), mode] },
			createClient: asyncClient(({ http }) => ({
				async invoke({ f, value }) {
					const { text } = await (f === 'add' ? http('n2', 'POST', `/${value}`) : http('n1', 'GET', '/'));
					return { type: 'ok', value: f === 'add' ? value : JSON.parse(text) };
				},
			})),
			workloads: serviceWorkloads,
			defaultWorkload: 'set',
			allow: ['stale-element'],
		});
		const schedule = 'at 500ms crash-lost n2 for 200ms';
		const { verdict } = await run({ system, runtime: 'sim', schedule, time: '1s', recovery: '2s', rate: 10, seed: 1 });
		expect(verdict.checkers['set-full']?.valid).toBe(valid);
	});

	it('find the nodes by DNS, and other names fail at once', async () => {
		const { lines } = await runPrograms({
			commands: [
				['sleep', '1000'],
				[process.execPath, pathOf('resolve.mjs')],
			],
		});
		expect(lines).toEqual([
			'n1 10.0.0.1',
			'N2. 10.0.0.2',
			'n1 ENODATA',
			'1.0.0.10.in-addr.arpa n1',
			'example.com ENOTFOUND',
			'_etcd._tcp.n1 ENOTFOUND',
			'n3 ENOTFOUND',
			'no timeout: true',
			'127.0.0.1/8 ::1/128',
		]);
	});
});
