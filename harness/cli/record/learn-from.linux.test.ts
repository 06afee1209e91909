import { spawnSync } from 'node:child_process';
import { copyFileSync, readdirSync, readFileSync } from 'node:fs';
import { type AddressInfo, createServer } from 'node:net';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { describe, expect, it } from 'vitest';
import type { ServedSystem } from '../../controller/execute/serve.ts';
import { whyNoLinuxSimulation } from '../../runtimes/simulation/linux/index.ts';
import { setUpProgram } from '../testing/program.ts';
import { recordCommand } from './record-command.ts';

const isMissing = whyNoLinuxSimulation() !== undefined || spawnSync('python3', ['--version']).status !== 0;
const short = ['--nemesis', 'none', '--time', '1s', '--recovery', '100ms', '--rate', '50', '--seed', '1'];
const calls = ['--options', '{"calls":true}'];

async function listenOnFreePort() {
	const server = createServer();
	await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
	return { server, port: (server.address() as AddressInfo).port };
}

async function freePort(): Promise<number> {
	const { server, port } = await listenOnFreePort();
	await new Promise((resolve) => server.close(resolve));
	return port;
}

describe.skipIf(isMissing)('--learn-from (needs Python and the simulation)', () => {
	const { start, write, folder } = setUpProgram();
	for (const file of ['orders.py', 'orders_test.py'])
		copyFileSync(join(import.meta.dirname, '../../../systems/services/openapi/fixtures', file), join(folder, file));
	const serviceAt = (port: number) => [`PORT=${port} python3 orders.py`, '--port', String(port)];
	const textOfFiles = (): string =>
		readdirSync(folder, { recursive: true, withFileTypes: true })
			.filter((entry) => entry.isFile() && !/\.(py|har)$/.test(entry.name))
			.map((entry) => readFileSync(join(entry.parentPath, entry.name), 'utf8'))
			.join();

	it('learns the login and the order of actions from tests, and saves them without the password', async () => {
		const port = await freePort();
		const written = await start(
			'campaign',
			...serviceAt(port),
			'--learn-from',
			`PORT=${port} python3 orders_test.py`,
			'--write',
		);
		expect(written.stdout, written.stderr).toContain('Learned 8 operations from 8 requests: faultline.openapi.json');
		const { stdout, exitCode } = await start(
			'run',
			...serviceAt(port),
			'--learn-from',
			'faultline.openapi.json',
			...short,
			...calls,
		);
		expect([stdout.replace(/\s+/g, ' '), exitCode]).toEqual([
			expect.stringContaining('8 only called, 0 never successful'),
			0,
		]);
		expect(textOfFiles()).not.toContain('correct-horse');
	});

	it('sends the token of a HAR file to the service, and writes it to no file', async () => {
		const token = 'a-token-that-the-service-knows';
		write('server.py', readFileSync(join(folder, 'orders.py'), 'utf8').replace('set()', `{'${token}'}`));
		const headers = [
			{ name: 'Authorization', value: `Bearer ${token}` },
			{ name: 'Cookie', value: 'sid=a-cookie-of-the-browser' },
		];
		const postData = { mimeType: 'application/json', text: '{"sku": "ABC-1234"}' };
		const request = { method: 'POST', url: 'https://orders.invalid/orders', headers, postData };
		write('session.har', JSON.stringify({ log: { entries: [{ request, response: { status: 201 } }] } }));
		const { stdout, stderr, exitCode } = await start(
			'run',
			'python3 server.py',
			'--port',
			'8080',
			'--learn-from',
			'session.har',
			...short,
		);
		expect([stdout.replace(/\s+/g, ' '), exitCode]).toEqual([
			expect.stringMatching(/To review: no operation checked against a model.*1 only called, 0 never successful/),
			2,
		]);
		expect(stdout + stderr).toContain('export FAULTLINE_SECRET_AUTHORIZATION=…');
		expect(stdout + stderr + textOfFiles()).not.toMatch(/a-token-that|a-cookie-of/);
	});

	it('shows the output of tests that fail before their first request', async () => {
		const { stderr, exitCode } = await start(
			'run',
			...serviceAt(await freePort()),
			'--learn-from',
			'echo no fixtures; exit 3',
		);
		expect([stderr, exitCode]).toEqual([
			expect.stringMatching(/got none. It exited with code 3.*\n {2}no fixtures/s),
			254,
		]);
	});
});

describe.skipIf(process.platform === 'win32')('a test command', () => {
	const idle: ServedSystem = {
		connect: () => Promise.reject(new Error('Expected no connection')),
		soon: (task) => task(),
		async runUntil(isOver) {
			while (!isOver()) await sleep(5);
		},
	};

	it('is ended if it hangs', async () => {
		const { problem } = await recordCommand('sleep 600', await freePort(), idle, { silenceMs: 200, totalMs: 60_000 });
		expect(problem).toBe('was ended after 0.2 s without a request');
	});

	it('is not run against another service that has the port', async () => {
		const { server, port } = await listenOnFreePort();
		await expect(recordCommand('true', port, idle).finally(() => server.close())).rejects.toThrow('Stop your own copy');
	});
});
