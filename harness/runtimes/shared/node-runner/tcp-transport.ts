import { createServer, type Socket } from 'node:net';
import type { Message, NodeId } from '../../../model/index.ts';
import { crash, logLine, runnerExitCodes } from './exit.ts';
import { onLines } from './lines.ts';
import { OutgoingConnection, type PeerAddress, pingIntervalMs } from './outgoing-connection.ts';
import { parseMessage, type Transport } from './transport.ts';

/** After this time without data, a peer's connection is closed. */
const deadPeerMs = 5_000;

export interface TcpTransportOptions {
	readonly id: NodeId;
	readonly port: number;
	/** The other nodes. */
	readonly peers: ReadonlyMap<NodeId, PeerAddress>;
}

/**
 * JSON lines over TCP. The caller identifies itself (`hello n1`) and then sends messages. A peer's connection carries
 * its messages to this node; only answers to `ping` go back. The controller's connection carries the messages of all
 * clients, in both directions.
 */
export function tcpTransport(options: TcpTransportOptions): Transport {
	const outgoing = new Map(
		[...options.peers].map(([peer, address]) => [peer, new OutgoingConnection(address, options.id)]),
	);
	const clients = new Clients();
	let deliver: (message: Message) => void = () => {};
	return {
		async open(receive) {
			deliver = receive;
			await listen(options, (message, socket) => {
				if (!options.peers.has(message.src)) clients.add(message.src, socket);
				receive(message);
			});
			setInterval(() => {
				const now = performance.now();
				for (const connection of outgoing.values()) connection.tick(now);
			}, pingIntervalMs);
		},
		send(message) {
			const line = `${JSON.stringify(message)}\n`;
			const peer = outgoing.get(message.dest);
			if (peer !== undefined) peer.send(line);
			else if (message.dest === options.id) setImmediate(() => deliver(JSON.parse(line) as Message));
			else clients.send(message.dest, line);
		},
		setSilenceTolerance(silenceToleranceMs) {
			for (const [peer, connection] of outgoing) connection.setSilenceTolerance(silenceToleranceMs[peer] ?? 0);
		},
	};
}

/** Indexed by client: the connection on which it last sent a message. */
class Clients {
	readonly #sockets = new Map<string, Socket>();

	add(client: string, socket: Socket): void {
		this.#sockets.set(client, socket);
	}

	send(client: string, line: string): void {
		this.#sockets.get(client)?.write(line);
	}
}

function listen(options: TcpTransportOptions, receive: (message: Message, socket: Socket) => void): Promise<void> {
	const server = createServer({ noDelay: true }, (socket) => accept(options, socket, receive));
	return new Promise((resolve, reject) => {
		server.once('error', reject);
		server.listen(options.port, '0.0.0.0', resolve);
	});
}

function accept(
	options: TcpTransportOptions,
	socket: Socket,
	receive: (message: Message, socket: Socket) => void,
): void {
	let name: string | undefined;
	socket.on('error', () => {});
	onLines(socket, (line) => {
		if (line === 'ping') socket.write('pong\n');
		else if (line.startsWith('hello ')) {
			name = line.slice('hello '.length);
			if (options.peers.has(name)) socket.setTimeout(deadPeerMs, () => socket.destroy());
		} else {
			const message = parseFrom(name, line);
			if (message !== undefined) receive(message, socket);
			else socket.destroy();
		}
	});
}

function parseFrom(name: string | undefined, line: string): Message | undefined {
	try {
		return parseMessage(line);
	} catch (error) {
		if (name === 'controller')
			crash(runnerExitCodes.protocol, 'the controller sent a line that is not a message', error);
		logLine(`tcp: closed the connection of ${name ?? 'an unknown sender'}: ${(error as Error).message}`);
		return undefined;
	}
}
