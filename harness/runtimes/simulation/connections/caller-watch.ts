import type { CallerReaction } from '../../cluster.ts';
import type { Packet } from '../os/network/packet.ts';
import type { Flow } from './flow.ts';

/** Sees on the wire whether the sender of a request gives up or tries again. */
export class CallerWatch {
	readonly #hear: (reaction: CallerReaction) => void;
	#first: { readonly flow: Flow; readonly request: Packet } | undefined;

	constructor(hear: (reaction: CallerReaction) => void) {
		this.#hear = hear;
	}

	/** Call it for each request that the fault hits. */
	onHit(flow: Flow, request: Packet): void {
		if (this.#first === undefined) this.#first = { flow, request };
		else this.#hear('retries');
	}

	/** Call it for each packet from the end that has opened its connection. */
	onPacket(flow: Flow, { kind, text, base64, repeatedAt }: Packet): void {
		if (this.#first === undefined || repeatedAt !== undefined) return;
		const { flow: hit, request } = this.#first;
		if (flow === hit && (kind === 'fin' || kind === 'reset')) this.#hear('closes');
		if (flow.client.machine === hit.client.machine && text === request.text && base64 === request.base64)
			this.#hear('retries');
	}
}
