import { execFile } from 'node:child_process';
import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import http2 from 'node:http2';
import { text } from 'node:stream/consumers';
import workerThreads from 'node:worker_threads';
import { expect, it } from 'vitest';
import { inVirtualTime, type VirtualTimeSession } from './fixtures/in-virtual-time.ts';
import type { ServeConnection } from './fixtures/socket-server.ts';

const data = 0;
const headers = 1;
const settings = 4;
const prefaceLength = 24;

function frame(type: number, flags: number, stream: number, payload: readonly number[]): Buffer {
	return Buffer.from([0, 0, payload.length, type, flags, 0, 0, 0, stream, ...payload]);
}

/** Answers each request with the status 200 and the number of its stream (RFC 9113). */
const server: ServeConnection = (peer) => {
	let received = Buffer.alloc(0);
	let at = prefaceLength;
	peer.write(frame(settings, 0, 0, []));
	return (bytes) => {
		received = Buffer.concat([received, bytes]);
		for (; at + 9 <= received.length; at += 9 + received.readUIntBE(at, 3)) {
			const stream = received.readUInt32BE(at + 5);
			if (received[at + 3] !== headers) continue;
			peer.write(frame(headers, 4, stream, [0x88]));
			peer.write(frame(data, 1, stream, [...Buffer.from(String(stream))]));
		}
	};
};

async function askThrice({ host, port }: VirtualTimeSession): Promise<string[]> {
	const session = http2.connect(`http://${host}:${port}`);
	const answers = [];
	// A timer is always due, so virtual time would run ahead of a frame that is written late.
	const ticking = setInterval(() => {}, 1);
	for (let i = 0; i < 3; i++) answers.push(await text(session.request({ ':path': `/${Math.random()}` })));
	clearInterval(ticking);
	session.destroy();
	return answers;
}

it('runs HTTP/2 in virtual time, with the same trace for the same seed', async () => {
	const first = await inVirtualTime(server, askThrice);
	expect(first.result).toEqual(['1', '3', '5']);
	expect(first.millis).toBeLessThan(100);
	expect(await inVirtualTime(server, askThrice)).toEqual(first);
	expect((await inVirtualTime(server, askThrice, { seed: '2' })).traceHash).not.toBe(first.traceHash);
});

it('reports a refused HTTP/2 connection', async () => {
	const { result } = await inVirtualTime(server, ({ host, port }) =>
		once(http2.connect(`http://${host}:${port + 1}`), 'error'),
	);
	expect(result).toMatchObject([{ code: 'ECONNREFUSED' }]);
});

it.each<[string, (session: VirtualTimeSession) => unknown]>([
	['a child process', () => execFile('true')],
	['a worker thread', () => new workerThreads.Worker('', { eval: true })],
	['a UDP datagram', ({ host, port }) => createSocket('udp4').send('x', port, host)],
])('ends the run and names %s, even if the client catches the error', async (name, leave) => {
	const running = inVirtualTime(server, async (session) => {
		await (async () => leave(session))().catch(() => {});
		await new Promise((resolve) => setTimeout(resolve, 10));
	});
	await expect(running).rejects.toThrow(name);
});
