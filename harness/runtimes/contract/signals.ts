import { once } from 'node:events';
import { connect } from 'node:net';
import { expect, it, onTestFinished } from 'vitest';
import { driveCall } from '../../controller/drive/clients/call-once.ts';
import type { ClusterFault, ScriptContext } from '../../model/index.ts';
import { outside } from '../clients/virtual-time/world.ts';
import type { Cluster } from '../cluster.ts';
import { type ExitContract, untilLogged } from './exits.ts';

/** Greets each connection, and logs what it reads. */
const script = `
require('net').createServer((socket) => {
	socket.on('error', () => {}).on('data', (data) => console.log('got ' + data)).write('hello');
}).listen(3001);`;

/** What the kernel of a server does in every runtime while the server is paused, and when it is killed. */
export function describeSignalContract(contract: ExitContract): void {
	const deploy = async (): Promise<Cluster> => {
		const { isReady: _, inspect: __, ...server } = await contract.fileServer();
		const program = { ...server, port: 3001, command: () => [contract.node, '-e', script] };
		const deployment = { runId: contract.newRunId(), seed: '1', nodes: ['n1'], program };
		const cluster = await contract.runtime.deploy({ ...deployment, faults: ['pause', 'crash'] });
		onTestFinished(() => cluster.shutdown());
		return cluster;
	};

	it('accepts and buffers during a pause, so that an abandoned request runs after it', async () => {
		const cluster = await deploy();
		const pause: ClusterFault = { kind: 'pause', nodes: ['n1'] };
		await cluster.drive((finish) => cluster.inject(pause, finish));
		await call(cluster, async ({ connect, sleep }) => {
			const connection = await connect('n1');
			connection.write('abandoned');
			await sleep(200);
			connection.close();
		});
		expect(cluster.logTail('n1', 5).join()).not.toContain('got');
		await cluster.drive((finish) => cluster.heal(pause, finish));
		await untilLogged(cluster, 'got abandoned');
		expect(cluster.exits()).toEqual([]);
	});

	it.each([
		['a FIN', false, 'FIN'],
		['a reset if it has not read everything', true, 'ECONNRESET'],
	])('ends the connections of a killed server with %s', async (_, hasUnreadData, expected) => {
		const cluster = await deploy();
		const inject = (fault: ClusterFault) => new Promise((done) => cluster.inject(fault, done));
		const end = await call(cluster, async ({ address, sleep }) => {
			const socket = connect(address('n1'));
			const ended = new Promise((resolve) =>
				socket.on('end', () => resolve('FIN')).on('error', ({ code }: NodeJS.ErrnoException) => resolve(code)),
			);
			await once(socket, 'data');
			await outside(() => inject({ kind: 'pause', nodes: ['n1'] }));
			if (hasUnreadData) socket.write('unread');
			await sleep(200);
			await outside(() => inject({ kind: 'crash', nodes: ['n1'] }));
			return ended;
		});
		expect(end).toBe(expected);
	});
}

async function call<Value>(cluster: Cluster, script: (context: ScriptContext) => Promise<Value>): Promise<Value> {
	const result = await driveCall(script, { cluster, process: 1, home: 'n1', subject: 'The test', timeoutMs: 60_000 });
	if (result.type !== 'returned') throw new Error(`The client has failed: ${JSON.stringify(result)}`);
	return result.value;
}
