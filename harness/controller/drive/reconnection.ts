import type { FaultEvent, NodeId } from '../../model/index.ts';

/**
 * A run with `--steps` has too few operations to waste them on broken connections. So each restart gets new clients, and
 * the first of them contacts the restarted node.
 */
export class Reconnection {
	readonly #contacts: NodeId[];
	readonly #replaceClients: (error: string) => void;

	/** @param contacts the list from which new clients take their node. It is reordered in place. */
	constructor(contacts: NodeId[], replaceClients: (error: string) => void) {
		this.#contacts = contacts;
		this.#replaceClients = replaceClients;
	}

	onFault({ type, fault }: FaultEvent): void {
		if (type !== 'heal' || (fault.kind !== 'crash' && fault.kind !== 'stop')) return;
		const position = this.#contacts.indexOf(fault.nodes[0]!);
		if (position > 0) this.#contacts.push(...this.#contacts.splice(0, position));
		this.#replaceClients('no answer before the restart');
	}
}
