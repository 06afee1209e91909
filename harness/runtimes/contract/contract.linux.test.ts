import { spawnSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { describe, expect, it, onTestFinished } from 'vitest';
import { driveCall } from '../../controller/drive/clients/call-once.ts';
import { isConnectionFailure } from '../../model/index.ts';
import type { Deployment } from '../deployment.ts';
import { simulation } from '../index.ts';
import type { Runtime } from '../runtime.ts';
import { whyNoLinuxSimulation } from '../simulation/linux/index.ts';
import { describeExecutableContract } from './executables.ts';
import { describeExitContract, type ExitContract } from './exits.ts';
import { describeRuntimeContract, newRunId } from './node-programs.ts';
import { describeSignalContract } from './signals.ts';

const executable = fileURLToPath(new URL('../fixtures/echo-node.mjs', import.meta.url));

/** The simulation with `echo-node.mjs` instead of `echo-system.ts`. */
const withExecutables: Runtime = {
	...simulation,
	supports: (fault) => simulation.supports(fault, { kind: 'executable', command: [executable] }),
	deploy(deployment: Deployment) {
		const mutant = 'mutant' in deployment.program ? deployment.program.mutant : undefined;
		const command: [string, ...string[]] = [executable, ...(mutant === undefined ? [] : [mutant])];
		return simulation.deploy({ ...deployment, program: { kind: 'executable', command } });
	},
};

describe.skipIf(whyNoLinuxSimulation() !== undefined)('Linux programs in the simulation', () => {
	describeRuntimeContract('sim', {
		createRuntime: () => withExecutables,
		throwingProgram: 'program-failed',
		throwingStart: 'program-failed',
		unsynced: 'may survive',
		tears: true,
		links: 'messages',
		disks: 'files',
		leftovers: () => [],
	});
	describeExecutableContract(simulation, newRunId);
	const ofServers: ExitContract = {
		runtime: simulation,
		fileServer: async () => ({ kind: 'server', port: 3001 }),
		node: process.execPath,
		newRunId,
	};
	describeExitContract(ofServers);
	describeSignalContract(ofServers);

	it.each([
		[{}, 'returned'],
		[{ freezesMachine: true }, 'timed-out'],
	] as const)('accepts a connection during a pause, unless the machine is frozen: %o', async (more, type) => {
		const command = () => [process.execPath, '-e', "require('net').createServer().listen(3001)"];
		const program = { kind: 'server', port: 3001, command } as const;
		const cluster = await simulation.deploy({ runId: newRunId(), seed: '1', nodes: ['n1'], program });
		onTestFinished(() => cluster.shutdown());
		await cluster.drive((finish) => cluster.inject({ kind: 'pause', nodes: ['n1'], ...more }, finish));
		const client = { cluster, process: 1, home: 'n1', subject: 'The test', timeoutMs: 5_000 };
		expect(await driveCall(({ connect }) => connect('n1'), client)).toMatchObject({ type });
	});

	it('does not take the start of a response for the whole if the server is killed', async () => {
		const script =
			"require('net').createServer((s) => s.on('error', () => {}).on('data', () => s.write('HTTP/1.0 200 OK\\r\\n\\r\\n1'))).listen(3001)";
		const program = { kind: 'server', port: 3001, command: () => [process.execPath, '-e', script] } as const;
		const cluster = await simulation.deploy({ runId: newRunId(), seed: '1', nodes: ['n1'], program });
		onTestFinished(() => cluster.shutdown());
		cluster.clock.setTimer(1e9, () => cluster.inject({ kind: 'crash', nodes: ['n1'] }, () => {}));
		const client = { cluster, process: 1, home: 'n1', subject: 'The test', timeoutMs: 5_000 };
		const result = await driveCall(({ http }) => http('n1', 'GET', '/').catch(isConnectionFailure), client);
		expect(result).toEqual({ type: 'returned', value: true });
	});

	// The contract shuts clusters down twice. A child that may not read the processor's clock ends with SIGSEGV.
	it('leaves this process able to start children', () => {
		expect(spawnSync('sh', ['-c', 'exit 7']).status).toBe(7);
	});
});
