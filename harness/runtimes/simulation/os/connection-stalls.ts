import type { NodeContext } from '../../../model/index.ts';
import { isClient } from '../../../model/node/message.ts';
import { logUniform } from '../../../model/support/log-uniform.ts';
import type { Packet } from './network/packet.ts';

const stallMicros = { min: 4_000, max: 128_000 } as const;
/** The share of data packets that start a stall, unless there was one recently. */
const stallShare = 1 / 8;

type Context = Pick<NodeContext, 'random' | 'monotonic' | 'setTimer'>;

/**
 * Delays the packets that arrive on one TCP connection from another node. The request that waits for them stalls between two calls, and
 * other requests overtake it, also in an event loop. For example, it then fills a cache with a value that is already outdated.
 *
 * One connection of a node stalls at a time, for at most half of the time.
 */
export class ConnectionStalls {
	readonly #context: Context;
	readonly #deliver: (machine: string, packet: Packet) => void;
	/** The delayed packets, in order. */
	#held: Packet[] = [];
	#nextStallMs = 0;

	constructor(context: Context, deliver: (machine: string, packet: Packet) => void) {
		this.#context = context;
		this.#deliver = deliver;
	}

	/** Returns whether it has taken the packet, and will deliver it later. */
	holds(machine: string, packet: Packet): boolean {
		const [first] = this.#held;
		const isHeld =
			first === undefined ? this.#startsStall(machine, packet) : packet.from === first.from && packet.to === first.to;
		if (isHeld) this.#held.push(packet);
		return isHeld;
	}

	#startsStall(machine: string, { kind }: Packet): boolean {
		const { random, monotonic, setTimer } = this.#context;
		if (kind !== 'data' || isClient(machine) || monotonic() < this.#nextStallMs || !random.chance(stallShare))
			return false;
		const stallMs = logUniform(random, stallMicros.min, stallMicros.max) / 1000;
		this.#nextStallMs = monotonic() + 2 * stallMs;
		setTimer('connection-stall', stallMs, () => {
			for (const packet of this.#held.splice(0)) this.#deliver(machine, packet);
		});
		return true;
	}
}
