import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { Address, ClusterFault, ServerProgram } from '../../model/index.ts';
import type { Cluster } from '../cluster.ts';
import { askFileServer } from '../fixtures/file-server.ts';
import type { Runtime } from '../runtime.ts';
import { describeExitContract } from './exits.ts';
import { describeSignalContract } from './signals.ts';

export interface ServerContract {
	readonly runtime: Runtime;
	/** `fileServer` of the fixtures, as this runtime starts it. */
	fileServer(): Promise<ServerProgram>;
	/** The path of Node.js, as servers see it. */
	readonly node: string;
	newRunId(): string;
	/** Lists everything that a run left behind. */
	leftovers(runId: string): Promise<readonly string[]>;
}

const nodes = ['n1', 'n2', 'n3'];
const cutBoth: ClusterFault = {
	kind: 'cut',
	links: [
		{ from: 'n1', to: 'n2' },
		{ from: 'n2', to: 'n1' },
	],
};

/** What every runtime does with servers that know nothing about Faultline. */
export function describeServerContract(contract: ServerContract): void {
	describe('a cluster of servers', () => describeCluster(contract));
	describe('a server that exits', () => describeExitContract(contract));
	describe('a server that gets a signal', () => describeSignalContract(contract));
	describe('a server that cannot be deployed', () => describeFailures(contract));
}

function describeCluster({ runtime, fileServer, newRunId, leftovers }: ServerContract): void {
	const runId = newRunId();
	let cluster: Cluster;

	beforeAll(async () => {
		const faults = ['cut', 'crash', 'pause'] as const;
		cluster = await runtime.deploy({ runId, seed: '1', nodes, program: await fileServer(), faults });
	});

	afterAll(async () => {
		await cluster?.shutdown();
		expect(await leftovers(runId)).toEqual([]);
	});

	const address = (node: string): Address => cluster.address(node)!;
	const ask = (node: string, path: string): Promise<string> => askFileServer({ address }, node, path);
	const during = async (fault: ClusterFault, then: () => Promise<void>): Promise<void> => {
		await cluster.drive((finish) => cluster.inject(fault, finish));
		await then();
		await cluster.drive((finish) => cluster.heal(fault, finish));
	};
	const answersAgain = (node: string): Promise<void> =>
		expect.poll(() => ask(node, 'read').catch(() => null)).not.toBeNull() as Promise<void>;

	it('reports the leader', async () => {
		await expect.poll(() => cluster.inspect('n1')).toEqual({ role: 'leader' });
	});

	it('cuts peers off from each other, but not from clients', async () => {
		const reach = (to: string): Promise<string> => ask('n1', `reach/${address(to).host}`);
		await during(cutBoth, async () => {
			expect([await reach('n2'), await reach('n3')]).toEqual(['no', 'yes']);
		});
		expect(await reach('n2')).toBe('yes');
	});

	it('pauses a server', async () => {
		await during({ kind: 'pause', nodes: ['n3'] }, async () => {
			await expect(ask('n3', 'read')).rejects.toThrow();
		});
		await answersAgain('n3');
	});

	it('keeps the files of each server through a kill', async () => {
		await ask('n2', 'append/written');
		await during({ kind: 'crash', nodes: ['n2'] }, async () => {
			await expect(ask('n2', 'read')).rejects.toThrow();
		});
		await answersAgain('n2');
		expect([await ask('n2', 'read'), await ask('n3', 'read')]).toEqual(['written', '']);
	});

	it('restarts a server that exits under faults, like a supervisor', async () => {
		await ask('n1', 'exit').catch(() => {});
		await answersAgain('n1');
		expect(cluster.logTail('n1', 10).join('\n')).toContain('exited with code 3');
	});
}

function describeFailures({ runtime, fileServer, node, newRunId, leftovers }: ServerContract): void {
	const deployOne = async (changes: Partial<ServerProgram>, runId = newRunId(), signal?: AbortSignal) => {
		const program = { ...(await fileServer()), ...changes };
		return runtime.deploy({ runId, seed: '1', nodes: ['n1'], program, faults: [], ...(signal && { signal }) });
	};

	it('is reported with its log, and leaves nothing behind', async () => {
		const runId = newRunId();
		const command = () => [node, '-e', "console.log('no disk'); process.exit(4)"];
		await expect(deployOne({ command }, runId)).rejects.toThrow(/exited with code 4 before it was ready[\s\S]*no disk/);
		expect(await leftovers(runId)).toEqual([]);
	});

	it.each([
		['another port', 'listen(3000)', /nothing listens on port 3001; n1 listens on 3000\. Its log ends with:[\s\S]*up$/],
		['loopback', "listen(3001, '127.0.0.1')", /n1 listens on port 3001 only on loopback.*0\.0\.0\.0/],
	])('says that it listens only on %s', async (_, listen, message) => {
		const command = () => [node, '-e', `require('http').createServer().${listen}; console.log('up')`];
		const { isReady: _ready, inspect: _inspect, ...program } = await fileServer();
		const deployed = runtime.deploy({
			runId: newRunId(),
			seed: '1',
			nodes: ['n1'],
			program: { ...program, port: 3001, command },
			faults: [],
		});
		await expect(deployed).rejects.toMatchObject({ message: expect.stringMatching(message) });
	});

	it('is removed when the run is interrupted', async () => {
		const runId = newRunId();
		const interruption = new AbortController();
		const isReady = async (): Promise<boolean> => {
			interruption.abort();
			return false;
		};
		await expect(deployOne({ isReady }, runId, interruption.signal)).rejects.toThrow();
		expect(await leftovers(runId)).toEqual([]);
	});
}
