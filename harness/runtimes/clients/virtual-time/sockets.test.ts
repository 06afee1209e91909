import { once } from 'node:events';
import { request } from 'node:http';
import { connect, createConnection, Socket } from 'node:net';
import { text } from 'node:stream/consumers';
import { expect, it } from 'vitest';
import { inVirtualTime } from './fixtures/in-virtual-time.ts';
import type { ServeConnection } from './fixtures/socket-server.ts';

const echo: ServeConnection = (peer) => (bytes) => peer.write(bytes);
const http: ServeConnection = (peer) => (bytes) => {
	const body = `${bytes.toString().split(' ')[1]}`;
	peer.write(`HTTP/1.1 200 OK\r\nContent-Length: ${body.length}\r\n\r\n${body}`);
};

it.each([
	['connect', (port: number, host: string) => connect(port, host)],
	['createConnection', (port: number, host: string) => createConnection({ port, host })],
	['new Socket().connect', (port: number, host: string) => new Socket().connect(port, host)],
	['the name of a node', (port: number) => connect({ port, host: 'n1' })],
])('connects to a simulated server: %s', async (_name, open) => {
	const { result, millis } = await inVirtualTime(echo, async ({ host, port }) => {
		const socket = open(port, host);
		socket.setNoDelay(true).setKeepAlive(true, 1000).setEncoding('utf8').write('hello');
		const [answer] = await once(socket, 'data');
		expect([socket.remoteAddress, socket.remotePort, socket.bytesRead]).toEqual([expect.any(String), port, 5]);
		socket.end();
		await once(socket, 'close');
		return answer;
	});
	expect(result).toBe('hello');
	expect(millis).toBeLessThan(100);
});

it('fills the buffer of `onread`, and pauses when its callback returns false', async () => {
	const { result } = await inVirtualTime(echo, async ({ host, port }) => {
		const reads: string[] = [];
		const callback = (length: number, buffer: Uint8Array) =>
			reads.push(Buffer.from(buffer.subarray(0, length)).toString()) !== 2;
		const socket = connect({ host, port, onread: { buffer: Buffer.alloc(2), callback } }).end('hello');
		await new Promise((resolve) => setTimeout(resolve, 1_000));
		reads.push('resume');
		await once(socket.resume(), 'close');
		return reads;
	});
	expect(result).toEqual(['he', 'll', 'resume', 'o']);
});

it('reports refused connections, silence and ends as Node.js does', async () => {
	const { result } = await inVirtualTime(
		(peer) => () => peer.close(),
		async ({ host, port }) => {
			const refused = await once(connect(port + 1, host), 'connect').catch((error) => error);
			const socket = connect({ host, port, timeout: 3_000 });
			const before = Date.now();
			await once(socket, 'timeout');
			const silence = Date.now() - before;
			socket.write('x');
			socket.resume();
			await once(socket, 'end');
			return { refused, silence };
		},
	);
	expect(result.refused).toMatchObject({ code: 'ECONNREFUSED', syscall: 'connect', address: '10.0.0.1', port: 4001 });
	expect(result.silence).toBeGreaterThanOrEqual(3_000);
	expect(result.silence).toBeLessThan(3_010);
});

it('serves fetch and node:http', async () => {
	const { result } = await inVirtualTime(http, async ({ host, port }) => {
		const paths: string[] = [];
		for (const path of ['/a', '/b']) paths.push(await (await fetch(`http://${host}:${port}${path}`)).text());
		for (const path of ['/c', '/d']) {
			const [response] = await once(request({ host, port, path }).end(), 'response');
			paths.push(await text(response));
		}
		return paths;
	});
	expect(result).toEqual(['/a', '/b', '/c', '/d']);
});

it('ends the run when a client leaves the simulation', async () => {
	const leave = inVirtualTime(echo, () => fetch('http://192.0.2.1/'));
	await expect(leave).rejects.toThrow('`192.0.2.1:80`, which is outside the simulation');
});

it('has the same trace for the same seed', async () => {
	const hashes = [];
	for (const seed of ['1', '1', '2']) {
		const { traceHash } = await inVirtualTime(
			http,
			async ({ host, port }) => {
				await fetch(`http://${host}:${port}/${crypto.randomUUID()}?${Math.random()}&${Date.now()}`);
			},
			{ seed },
		);
		hashes.push(traceHash);
	}
	expect(hashes[0]).toBe(hashes[1]);
	expect(hashes[0]).not.toBe(hashes[2]);
});
