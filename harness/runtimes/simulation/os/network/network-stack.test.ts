import { describe, expect, it } from 'vitest';
import { errno } from '../errno.ts';
import type { TcpConnection } from './connection.ts';
import type { DatagramSocket } from './datagram-socket.ts';
import { TwoMachines } from './fixtures/two-machines.ts';
import type { Listener } from './listener.ts';
import { SocketSettings } from './settings.ts';
import { SocketRefusal } from './socket.ts';

const serverAddress = { ip: '10.0.0.2', port: 80 };

function listen(world: TwoMachines): Listener {
	return world.get('n2').listen({ ip: '::', port: 80 }) as Listener;
}

function connect(world: TwoMachines): TcpConnection {
	return world.get('n1').connect(serverAddress) as TcpConnection;
}

function openPair(world: TwoMachines): { client: TcpConnection; server: TcpConnection } {
	const listener = listen(world);
	const client = connect(world);
	while (!listener.isReadable) world.pass(10);
	return { client, server: listener.accept() as TcpConnection };
}

function readAll(connection: TcpConnection): Buffer {
	const parts: Buffer[] = [];
	for (;;) {
		const buffer = Buffer.alloc(100_000);
		const count = connection.read(buffer);
		if (typeof count !== 'number' || count === 0) return Buffer.concat(parts);
		parts.push(buffer.subarray(0, count));
	}
}

function codeOf(outcome: unknown): unknown {
	return outcome instanceof SocketRefusal ? outcome.code : outcome;
}

const text = (content: string) => Buffer.from(content);

describe('TCP', () => {
	it('carries bytes both ways and closes in order', () => {
		const world = new TwoMachines();
		const { client, server } = openPair(world);
		expect(client.status).toBe(errno.success);
		expect(server.remote).toEqual(client.local);
		client.write(text('GET / HTTP/1.1\r\n\r\n'));
		world.pass(5);
		expect(readAll(server).toString()).toBe('GET / HTTP/1.1\r\n\r\n');
		server.write(text('HTTP/1.1 200 OK\r\n\r\n'));
		server.close();
		world.pass(5);
		expect(readAll(client).toString()).toBe('HTTP/1.1 200 OK\r\n\r\n');
		expect(client.read(new Uint8Array(1))).toBe(0);
		client.close();
		world.pass(300_000);
		expect(world.packets).toEqual([
			'n1 syn',
			'n2 syn-ack',
			'n1 ack',
			'n1 GET /',
			'n2 HTTP 200',
			'n2 fin',
			'n1 ack',
			'n1 fin',
			'n2 ack',
		]);
	});

	it.each([1, 2, 3, 4])(
		'delivers complete streams in spite of lost, doubled and reordered packets: seed %i',
		(seed) => {
			const world = new TwoMachines({ loss: 0.02, duplicates: 0.02, delay: [1, 30] }, seed);
			const { client, server } = openPair(world);
			const content = Buffer.from(Array.from({ length: 1_500_000 }, () => world.random.integer(0, 255)));
			const received: Buffer[] = [];
			const echoed: Buffer[] = [];
			let sent = 0;
			let answered = 0;
			for (let round = 0; round < 20_000 && Buffer.concat(echoed).length < content.length; round++) {
				const size = world.random.integer(1, 40_000);
				const taken = client.write(content.subarray(sent, sent + size));
				if (typeof taken === 'number') sent += taken;
				world.pass(world.random.integer(0, 20));
				received.push(readAll(server));
				const arrived = Buffer.concat(received);
				const given = server.write(arrived.subarray(answered));
				if (typeof given === 'number') answered += given;
				echoed.push(readAll(client));
			}
			expect(Buffer.concat(echoed).equals(content)).toBe(true);
			expect(world.now).toBeLessThan(120_000);
		},
	);

	it('refuses a connection to a port without a listener', () => {
		const world = new TwoMachines();
		const client = connect(world);
		expect(client.status).toBe(errno.inProgress);
		world.pass(5);
		expect(client.isWritable).toBe(true);
		expect(client.status).toBe(errno.connectionRefused);
	});

	it('gives up a connection to a machine that does not answer', () => {
		const world = new TwoMachines();
		world.isCut = true;
		const client = connect(world);
		world.pass(60_000);
		expect(client.status).toBe(errno.inProgress);
		world.pass(80_000);
		expect(client.status).toBe(errno.timedOut);
		expect(world.packets).toHaveLength(7);
	});

	it('resumes after a cut, and takes 256 KiB meanwhile', () => {
		const world = new TwoMachines();
		const { client, server } = openPair(world);
		world.isCut = true;
		const content = Buffer.alloc(500_000, 'x');
		expect(client.write(content)).toBe(262_144);
		expect(codeOf(client.write(content))).toBe(errno.again);
		expect(client.isWritable).toBe(false);
		world.pass(9_000);
		world.isCut = false;
		world.pass(9_000);
		expect(readAll(server)).toHaveLength(262_144);
		expect(client.isWritable).toBe(true);
	});

	it('retransmits after a cut, although the program never stops writing', () => {
		for (let seed = 1; seed <= 100; seed++) {
			const world = new TwoMachines({ delay: [0.5, 8] }, seed);
			const { client, server } = openPair(world);
			let written = 0;
			const writeFor = (duration: number): void => {
				for (const end = world.now + duration; world.now < end; world.pass(world.random.chance(0.8) ? 1 : 50)) {
					written += client.write(text('x')) as number;
				}
			};
			writeFor(world.random.integer(100, 200));
			world.deaf = 'n2';
			writeFor(1_000);
			world.deaf = undefined;
			const beforeHeal = written;
			writeFor(2_000);
			expect(server.available, `seed ${seed}`).toBeGreaterThan(beforeHeal);
		}
	});

	it('retransmits many small writes in one packet', () => {
		const world = new TwoMachines();
		const { client, server } = openPair(world);
		world.isCut = true;
		const words = Array.from({ length: 1_000 }, (_, i) => `${i} `);
		for (const word of words) client.write(text(word));
		world.pass(10);
		world.isCut = false;
		world.pass(300);
		expect(readAll(server).toString()).toBe(words.join(''));
	});

	/** The delay of a packet that is lost once. */
	function delayOfLoss(world: TwoMachines, { client, server }: ReturnType<typeof openPair>): number {
		world.isCut = true;
		client.write(text('x'));
		world.pass(10);
		world.isCut = false;
		const start = world.now;
		while (!server.isReadable) world.pass(10);
		return world.now - start;
	}

	it.each([
		{ lost: 'the first packets', from: 0, until: 2_500 },
		{ lost: 'the answer', from: 1.5, until: 900 },
	])('repeats data soon after a slow handshake, in which $lost got lost', ({ from, until }) => {
		const world = new TwoMachines();
		const listener = listen(world);
		const client = connect(world);
		world.pass(from);
		world.isCut = true;
		world.pass(until);
		world.isCut = false;
		while (!listener.isReadable) world.pass(1);
		const server = listener.accept() as TcpConnection;
		expect(world.now).toBeGreaterThan(1_000);
		expect(delayOfLoss(world, { client, server })).toBeLessThan(300);
		expect(delayOfLoss(world, { client: server, server: client })).toBeLessThan(300);
	});

	it('stops a sender whose peer does not read', () => {
		const world = new TwoMachines();
		const { client, server } = openPair(world);
		let written = 0;
		for (let i = 0; i < 100; i++) {
			const count = client.write(Buffer.alloc(50_000));
			if (typeof count === 'number') written += count;
			world.pass(10);
		}
		expect(written).toBeLessThan(600_000);
		let received = 0;
		for (let i = 0; i < 20; i++) {
			received += readAll(server).length;
			world.pass(100);
		}
		expect(received).toBe(written);
	});

	it('keeps a connection whose peer does not read for an hour, and continues at once', () => {
		const world = new TwoMachines();
		const { client, server } = openPair(world);
		let written = 0;
		for (; client.room > 0; world.pass(100)) written += client.write(Buffer.alloc(50_000)) as number;
		world.pass(3_600_000);
		let received = 0;
		for (let i = 0; i < 3; i++, world.pass(10)) received += readAll(server).length;
		expect(received).toBe(written);
		expect(client.hasError).toBe(false);
	});

	it.each([1, 2])('carries a stream through the smallest buffers in spite of losses: seed %i', (seed) => {
		const world = new TwoMachines({ loss: 0.02, delay: [1, 5] }, seed);
		const { client, server } = openPair(world);
		client.settings.sendBuffer = 4608;
		server.settings.receiveBuffer = 2304;
		const content = Buffer.from(Array.from({ length: 200_000 }, (_, i) => i % 251));
		const received: Buffer[] = [];
		for (let sent = 0; world.now < 20_000; world.pass(5)) {
			if (client.room > 0) sent += client.write(content.subarray(sent)) as number;
			if (server.isReadable) received.push(readAll(server));
		}
		expect(Buffer.concat(received).equals(content)).toBe(true);
	});

	it('completes the handshakes that found the backlog full once it has room', () => {
		const world = new TwoMachines();
		const listener = listen(world);
		listener.backlog = 1;
		for (let i = 0; i < 4; i++) connect(world);
		world.pass(500);
		expect(listener.queued).toBe(2);
		listener.accept();
		listener.accept();
		world.pass(1_000);
		expect(listener.queued).toBe(2);
	});

	it('half-closes', () => {
		const world = new TwoMachines();
		const { client, server } = openPair(world);
		client.write(text('question'));
		client.endWriting();
		world.pass(5);
		expect(readAll(server).toString()).toBe('question');
		expect(server.read(new Uint8Array(1))).toBe(0);
		expect(codeOf(client.write(text('more')))).toBe(errno.brokenPipe);
		server.write(text('answer'));
		server.close();
		world.pass(5);
		expect(readAll(client).toString()).toBe('answer');
		expect(client.read(new Uint8Array(1))).toBe(0);
	});

	it('resets a connection that is closed with unread bytes', () => {
		const world = new TwoMachines();
		const { client, server } = openPair(world);
		client.write(text('unread'));
		world.pass(5);
		server.close();
		world.pass(5);
		expect(codeOf(client.read(new Uint8Array(1)))).toBe(errno.connectionReset);
		expect(client.read(new Uint8Array(1))).toBe(0);
		expect(codeOf(client.write(text('x')))).toBe(errno.brokenPipe);
	});

	it('is half-open after a restart of the peer, until something is sent', () => {
		const world = new TwoMachines();
		const { client } = openPair(world);
		world.start('n2');
		world.pass(600_000);
		expect(client.isReadable).toBe(false);
		client.write(text('x'));
		world.pass(5);
		expect(codeOf(client.read(new Uint8Array(1)))).toBe(errno.connectionReset);
	});

	it('notices a dead peer by keep-alive probes', () => {
		const world = new TwoMachines();
		const { client, server } = openPair(world);
		Object.assign(client.settings, { keepsAlive: true, keepAliveIdle: 15_000, keepAliveInterval: 15_000 });
		client.write(text('x'));
		world.pass(600_000);
		expect(client.isReadable).toBe(false);
		world.isCut = true;
		world.pass(200_000);
		expect(codeOf(client.read(new Uint8Array(1)))).toBe(errno.timedOut);
		expect(server.isReadable).toBe(true);
	});

	it('replaces a connection that the peer has forgotten', () => {
		const world = new TwoMachines();
		const listener = listen(world);
		const address = { ip: '10.0.0.2', port: 80 };
		world.get('n1').connect(address, { ip: '0.0.0.0', port: 5_000 });
		world.pass(10);
		const old = listener.accept() as TcpConnection;
		const again = world.start('n1').connect(address, { ip: '0.0.0.0', port: 5_000 }) as TcpConnection;
		world.pass(2_000);
		expect(codeOf(old.read(new Uint8Array(1)))).toBe(errno.connectionReset);
		expect(again.status).toBe(errno.success);
		expect(listener.isReadable).toBe(true);
	});

	it('connects programs of one machine', () => {
		const world = new TwoMachines();
		const listener = listen(world);
		const client = world.get('n2').connect({ ip: '127.0.0.1', port: 80 }) as TcpConnection;
		world.pass(1);
		expect(client.status).toBe(errno.success);
		expect((listener.accept() as TcpConnection).remote.ip).toBe('127.0.0.1');
		expect(world.packets).toEqual([]);
	});

	it('sends the rest without a retransmission after bytes have passed directly', () => {
		const world = new TwoMachines();
		const listener = listen(world);
		const client = world.get('n2').connect({ ip: '127.0.0.1', port: 80 }) as TcpConnection;
		world.pass(1);
		const server = listener.accept() as TcpConnection;
		expect(client.pass(Buffer.alloc(131_072), server)).toBe(true);
		expect(client.write(Buffer.alloc(262_144))).toBe(262_144);
		let received = 0;
		for (let i = 0; i < 3; i++) {
			world.pass(50);
			received += readAll(server).length;
		}
		expect(received).toBe(131_072 + 262_144);
	});

	it('gives a port once', () => {
		const world = new TwoMachines();
		listen(world);
		expect(codeOf(world.get('n2').listen(serverAddress))).toBe(errno.addressInUse);
		expect(codeOf(world.get('n2').listen({ ip: '10.0.0.1', port: 81 }))).toBe(errno.addressNotAvailable);
		const free = world.get('n2').listen({ ip: '10.0.0.2', port: 0 }) as Listener;
		expect(free.local.port).toBeGreaterThan(32_767);
	});
});

function openDatagrams(world: TwoMachines, machine: string, port: number): DatagramSocket {
	const socket = world.get(machine).udp.open(new SocketSettings());
	socket.bind({ ip: '::', port });
	return socket;
}

describe('UDP', () => {
	it('carries datagrams with their senders', () => {
		const world = new TwoMachines();
		const server = openDatagrams(world, 'n2', 53);
		const client = openDatagrams(world, 'n1', 0);
		client.remote = { ip: '10.0.0.2', port: 53 };
		client.write(text('who?'));
		client.write(text(''));
		world.pass(5);
		const { from, bytes } = server.receive() as { from: { ip: string; port: number }; bytes: Uint8Array };
		expect([from.ip, Buffer.from(bytes).toString()]).toEqual(['10.0.0.1', 'who?']);
		server.send(from, text('me'));
		world.pass(5);
		const buffer = Buffer.alloc(10);
		expect(client.read(buffer)).toBe(2);
		expect(buffer.toString('latin1', 0, 2)).toBe('me');
		expect((server.receive() as { bytes: Uint8Array }).bytes).toHaveLength(0);
		expect(codeOf(server.receive())).toBe(errno.again);
	});
});
