import { connect, createServer, type Server, type Socket } from 'node:net';
import type { Random } from '../../../model/index.ts';
import { healthyLink, type LinkCondition } from '../../conditions.ts';
import { PeerWire } from './wire.ts';

export interface LinkProxyOptions {
	/** The port on which it accepts peers. */
	readonly port: number;
	/** The node's port on the loopback interface. */
	readonly nodePort: number;
	readonly random: Random;
}

/**
 * A proxy between the peers of a node and the node. It applies the faults that the packet filter and the queues of the
 * kernel cannot: it delays, duplicates and reorders messages. The node's replies pass through immediately. The packet
 * filter redirects connections to the node's port to the proxy, so neither end is aware of it.
 */
export class LinkProxy {
	readonly #options: LinkProxyOptions;
	readonly #server: Server;
	readonly #conditions = new Map<string, LinkCondition>();
	readonly #sockets = new Set<Socket>();

	constructor(options: LinkProxyOptions) {
		this.#options = options;
		this.#server = createServer({ noDelay: true, allowHalfOpen: true }, (peer) => this.#accept(peer));
	}

	open(): Promise<void> {
		return new Promise((resolve, reject) => {
			this.#server.once('error', reject);
			this.#server.listen(this.#options.port, '0.0.0.0', resolve);
		});
	}

	/**
	 * Sets the conditions by address of the peer. They apply to everything that arrives from now on, also on open
	 * connections.
	 */
	setConditions(peers: Iterable<readonly [address: string, condition: LinkCondition]>): void {
		this.#conditions.clear();
		for (const [address, condition] of peers) this.#conditions.set(address, condition);
	}

	close(): void {
		this.#server.close();
		for (const socket of this.#sockets) socket.destroy();
	}

	#accept(peer: Socket): void {
		const { nodePort: port, random } = this.#options;
		const address = peer.remoteAddress ?? '';
		const node = connect({ port, host: '127.0.0.1', noDelay: true, allowHalfOpen: true });
		this.#tie(peer, node);
		node.pipe(peer);
		const conditionOf = (): LinkCondition => this.#conditions.get(address) ?? healthyLink;
		const wire = new PeerWire({ from: peer, to: node, conditionOf, random });
		peer.on('data', (chunk: Buffer) => wire.push(chunk));
		peer.on('end', () => wire.end());
	}

	/** When one of the two connections is reset, resets the other one too. Messages in transit are lost. */
	#tie(peer: Socket, node: Socket): void {
		for (const [socket, other] of [
			[peer, node],
			[node, peer],
		] as const) {
			this.#sockets.add(socket);
			socket.on('error', () => other.resetAndDestroy());
			socket.on('close', (hadError) => {
				this.#sockets.delete(socket);
				if (hadError) other.destroy();
			});
		}
	}
}
