import { existsSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { ClientNetwork } from '../../../controller/drive/clients/client-network.ts';
import { createSimulation } from '../../index.ts';
import { pathOf, python } from './fixtures/python.ts';
import { whyNoLinuxSimulation } from './index.ts';

interface Answers {
	readonly texts: readonly string[];
	readonly hash: string | null;
}

/** Six clients write a value each, at the same time, and then read it. */
async function ask(command: readonly string[]): Promise<Answers> {
	const program = { kind: 'server', port: 8000, dataFolder: '/data', command: () => command } as const;
	const cluster = await createSimulation({ keepTrace: false }).deploy({
		runId: 'test',
		seed: '7',
		nodes: ['n1'],
		program,
	});
	const talk = async (id: string): Promise<readonly string[]> => {
		const messages = cluster.connect(id, (message) => client.receive(message));
		const client: ClientNetwork = new ClientNetwork({ id, cluster, messages, stopRun() {} });
		const texts: string[] = [];
		for (const method of ['GET', 'PUT', 'GET']) {
			const body = method === 'PUT' ? `value of ${id}` : undefined;
			texts.push((await client.http('n1', method, `/${id}`, body, { timeoutMs: 5_000 })).text);
		}
		return texts;
	};
	try {
		let texts: readonly string[] = [];
		await cluster.drive((finish) => {
			cluster.clock.setTimer(1e9, () => {
				Promise.all(['c1', 'c2', 'c3', 'c4', 'c5', 'c6'].map(talk)).then((found) => {
					texts = found.flat();
					finish();
				}, finish);
				cluster.clientLoop.touch();
			});
		});
		return { texts, hash: cluster.traceHash() };
	} finally {
		await cluster.shutdown();
	}
}

const expected = ['c1', 'c2', 'c3', 'c4', 'c5', 'c6'].flatMap((id) => ['nothing', `value of ${id}`, `value of ${id}`]);

async function expectAnswers(command: readonly string[]): Promise<void> {
	const { texts, hash } = await ask(command);
	expect(texts).toEqual(expected);
	expect((await ask(command)).hash).toBe(hash);
}

describe.skipIf(whyNoLinuxSimulation() !== undefined)(
	'a server with several processes or threads answers clients, deterministically',
	() => {
		it('Node.js with `cluster`', () => expectAnswers([process.execPath, pathOf('cluster-server.mjs')]));

		it.skipIf(!existsSync(python))('Python with worker processes', () =>
			expectAnswers([python, '-u', pathOf('prefork_server.py')]),
		);
	},
);
