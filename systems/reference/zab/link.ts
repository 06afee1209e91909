import type { NodeContext, NodeId } from '../../../harness/model/index.ts';
import type { Packet, Payload } from './messages.ts';

/** The retransmission timeout: two ping intervals plus the network delay. */
const repeatMs = 120;
/** The maximum number of packets to retransmit at a time. */
const windowMax = 50;

/**
 * One end of a link between a follower and its leader. Zab needs "reliable FIFO channels" (section III), which TCP provides; the
 * network here loses, duplicates and reorders messages. So packets have numbers, and are retransmitted until they are acknowledged.
 *
 * Like a TCP connection, a link ends with either of its processes. Nothing crosses from one link to the next.
 */
export class Link {
	readonly id: string;
	readonly peer: NodeId;
	/** When the peer was last heard, on the monotonic clock. */
	heardAt: number;
	readonly #context: NodeContext;
	#sent = 0;
	#received = 0;
	/** Unacknowledged packets, in order. */
	#open: { readonly packet: Packet; sentAt: number }[] = [];
	/** Packets that arrived out of order. */
	readonly #early = new Map<number, Payload>();

	constructor(context: NodeContext, id: string, peer: NodeId) {
		this.#context = context;
		this.id = id;
		this.peer = peer;
		this.heardAt = context.monotonic();
	}

	send(payload: Payload): void {
		const packet: Packet = {
			type: 'packet',
			link: this.id,
			number: ++this.#sent,
			received: this.#received,
			payload,
		};
		this.#open.push({ packet, sentAt: this.#context.monotonic() });
		this.#context.send(this.peer, packet);
	}

	/** Returns the payloads that can now be delivered in order. */
	receive({ number, received, payload }: Packet): readonly Payload[] {
		this.acknowledged(received);
		if (number > this.#received) this.#early.set(number, payload);
		const inTurn: Payload[] = [];
		for (let next = this.#early.get(this.#received + 1); next !== undefined;) {
			this.#early.delete(++this.#received);
			inTurn.push(next);
			next = this.#early.get(this.#received + 1);
		}
		return inTurn;
	}

	acknowledged(received: number): void {
		this.heardAt = this.#context.monotonic();
		const arrived = this.#open.findIndex(({ packet }) => packet.number > received);
		this.#open = arrived === -1 ? [] : this.#open.slice(arrived);
	}

	/** Called periodically. A new link stays silent until its first packet has arrived. */
	tick(): void {
		const now = this.#context.monotonic();
		for (const open of this.#open.slice(0, windowMax)) {
			if (now - open.sentAt < repeatMs) continue;
			open.sentAt = now;
			this.#context.send(this.peer, { ...open.packet, received: this.#received });
		}
		if (this.#received > 0) {
			this.#context.send(this.peer, { type: 'ping', link: this.id, received: this.#received });
		}
	}

	close(): void {
		this.#context.send(this.peer, { type: 'closed', link: this.id });
	}
}
