import { fileURLToPath } from 'node:url';
import { execa } from 'execa';
import { beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { ClientNetwork } from '../../../controller/drive/clients/client-network.ts';
import type { ClusterFault, NodeId, ServerProgram } from '../../../model/index.ts';
import { compiled } from '../../fixtures/compiled.ts';
import { createSimulation } from '../../index.ts';
import { hasGo } from '../wasi/fixtures/toolchains.ts';
import { whyNoLinuxSimulation } from './index.ts';

/** Programs that check what others expect of Go's `net` and of gRPC. */
const programs = ['net-contract', 'grpc-contract'].map((name) => ({
	name,
	source: fileURLToPath(new URL(`fixtures/${name}`, import.meta.url)),
}));
const runnable = hasGo && whyNoLinuxSimulation() === undefined ? await Promise.all(programs.map(hasModules)) : [];

/** Whether the modules that a program imports can be downloaded. */
async function hasModules({ name, source }: (typeof programs)[number]): Promise<boolean> {
	const { exitCode } = await execa('go', ['mod', 'download'], { cwd: source, reject: false });
	if (exitCode !== 0) console.log(`The modules of ${name} cannot be downloaded: its checks are skipped`);
	return exitCode === 0;
}

/** The cluster is shut down when the test ends, even if it fails. */
async function deploy(nodes: readonly NodeId[], program: ServerProgram) {
	const cluster = await createSimulation({ keepTrace: false }).deploy({ runId: 'test', seed: '7', nodes, program });
	onTestFinished(() => cluster.shutdown());
	return cluster;
}

/** On the host's network and in the simulation. */
describe.each(programs)('the network of Go programs: $name', ({ name, source }) => {
	if (!runnable[programs.findIndex((program) => program.name === name)]) {
		it.skip('needs Linux on x86-64, Go and its modules', () => {});
		return;
	}
	let file = '';
	const base = { kind: 'server', port: 7001, isReady: async () => true } as const;
	let expected: readonly string[] = [];

	beforeAll(async () => {
		file = await compiled(source, ['go', 'build']);
		expected = (await execa(file)).stdout.split('\n');
	}, 600_000);

	/** Lets virtual time pass until the checks are done, and returns what the node printed. */
	async function check(
		nodes: readonly NodeId[],
		command: ServerProgram['command'],
		faults: readonly ClusterFault[] = [],
	) {
		const program: ServerProgram = { ...base, ...(command && { command }) };
		const cluster = await deploy(nodes, program);
		const last = nodes.at(-1)!;
		await cluster.drive((finish) => {
			for (const fault of faults) cluster.inject(fault, (error) => error && finish(error));
			const wait = (): void => {
				if (cluster.logTail(last, 1)[0]?.endsWith(' done') || cluster.clock.now() > 300e9) finish();
				else cluster.clock.setTimer(1e9, wait);
			};
			wait();
		});
		await cluster.shutdown();
		const lines = cluster.logTail(last, 100).map((line) => line.replace(/^-?[\d.]+ ms /, ''));
		return { lines, hash: cluster.traceHash() };
	}

	const server = ({ node }: { readonly node: NodeId }) => [file, node === 'n1' ? 'serve' : 'n1'];

	it('passes every check on the loopback network of the host', () => {
		expect(expected.filter((line) => line.includes('FAILED'))).toEqual([]);
		expect(expected.at(-1)).toBe('done');
		expect(expected.length).toBeGreaterThan(name === 'net-contract' ? 20 : 5);
	});

	it('behaves the same on the loopback network of a simulated node', async () => {
		expect((await check(['n1'], () => [file, 'local'])).lines).toEqual(expected);
	});

	it('behaves the same between two nodes, deterministically', async () => {
		const first = await check(['n1', 'n2'], server);
		expect(first.lines).toEqual(expected);
		expect((await check(['n1', 'n2'], server)).hash).toBe(first.hash);
	});

	it('behaves the same while packets are lost, doubled and reordered', async () => {
		const links = [
			{ from: 'n1', to: 'n2' },
			{ from: 'n2', to: 'n1' },
		];
		const { lines } = await check(['n1', 'n2'], server, [
			{ kind: 'loss', links, probability: 0.02 },
			{ kind: 'duplicate', links, probability: 0.02 },
			{ kind: 'reorder', links, probability: 0.1, holdMs: 20 },
		]);
		expect(lines).toEqual(expected);
	});

	// The remaining tests use modes that only this program has.
	if (name !== 'net-contract') return;

	it.each([
		{ fault: 'a killed process', unsynced: undefined, code: 'ECONNREFUSED' },
		{ fault: 'a machine without power', unsynced: 'lost' as const, code: 'ETIMEDOUT' },
	])('tells a client of $fault: $code', async ({ unsynced, code }) => {
		const program: ServerProgram = { ...base, port: 7006, command: () => [file, 'serve'] };
		const nodes = ['n1'];
		const cluster = await deploy(nodes, program);
		const connection = cluster.connect('c1', (message) => client.receive(message));
		const client = new ClientNetwork({ id: 'c1', cluster, messages: connection, stopRun() {} });
		const answer = new Promise<void>((resolve, reject) => {
			cluster.clock.setTimer(1e9, () => {
				cluster.inject({ kind: 'crash', nodes, ...(unsynced && { unsynced }) }, () => {});
				client.http('n1', 'GET', '/', undefined, { timeoutMs: 5_000 }).then(() => resolve(), reject);
				cluster.clientLoop.touch();
			});
		});
		const judged = expect(answer).rejects.toMatchObject({ code });
		await cluster.drive((finish) => cluster.clock.setTimer(10e9, () => finish()));
		await judged;
	});

	const exitsOnN2: ServerProgram = { ...base, command: ({ node }) => [file, node === 'n1' ? 'serve' : 'exit'] };

	it('keeps restarting a server that exits while another is down', async () => {
		const cluster = await deploy(['n1', 'n2'], exitsOnN2);
		await cluster.drive((finish) => {
			cluster.inject({ kind: 'crash', nodes: ['n1'] }, () => {});
			cluster.clock.setTimer(20e9, () => finish());
		});
		const restarts = cluster.logTail('n2', 100).filter((line) => line.includes('exited with code 2, starts again'));
		expect(restarts.length).toBeGreaterThan(15);
	});

	it('gives up a server that keeps exiting without a fault', async () => {
		const cluster = await deploy(['n1', 'n2'], exitsOnN2);
		await expect(cluster.drive((finish) => cluster.clock.setTimer(60e9, () => finish()))).rejects.toMatchObject({
			message: expect.stringMatching(/^n2 exited with code 2, on every restart/),
			node: 'n2',
		});
	});

	it('gives up a server that never begins to listen', async () => {
		const command: ServerProgram['command'] = ({ node }) => (node === 'n1' ? [file, 'serve'] : ['false']);
		await expect(deploy(['n1', 'n2'], { kind: 'server', port: 7001, command })).rejects.toMatchObject({
			message: expect.stringMatching(/^The server of n2 does not start: it exited/),
			node: undefined,
		});
	});

	it('offers files to a server at every start', async () => {
		const deployWith = (path: string) =>
			deploy(['n1'], {
				...base,
				dataFolder: '/data',
				command: () => [file, 'show'],
				files: ({ node }) => ({ [path]: `settings of ${node}` }),
			});
		const cluster = await deployWith('/etc/app/settings');
		const fault: ClusterFault = { kind: 'crash', nodes: ['n1'], unsynced: 'lost' };
		await cluster.drive((finish) => {
			cluster.clock.setTimer(1e9, () => cluster.inject(fault, () => {}));
			cluster.clock.setTimer(2e9, () => cluster.heal(fault, () => {}));
			cluster.clock.setTimer(3e9, () => finish());
		});
		const shown = cluster.logTail('n1', 10).filter((line) => line.endsWith('settings of n1 <nil>'));
		expect(shown).toHaveLength(2);
		for (const path of ['etc/app', '/data/app', '/etc/../app']) await expect(deployWith(path)).rejects.toThrow(path);
	});
});
