import type { FaultEvent, NodeId, RefusedFault } from '../../model/index.ts';
import type { Driver } from './driver.ts';

/**
 * A run with `--steps` has too few operations to waste them on broken connections. So each restart gets new clients, and
 * the first of them contacts the restarted node.
 */
export class Reconnection {
	readonly #contacts: NodeId[];
	#driver: Driver | undefined;

	/** @param contacts the list from which new clients take their node. It is reordered in place. */
	constructor(contacts: NodeId[]) {
		this.#contacts = contacts;
	}

	attach(driver: Driver): void {
		this.#driver = driver;
	}

	hear({ type, fault }: FaultEvent | RefusedFault): void {
		if (type !== 'heal' || (fault.kind !== 'crash' && fault.kind !== 'stop')) return;
		const position = this.#contacts.indexOf(fault.nodes[0]!);
		if (position > 0) this.#contacts.push(...this.#contacts.splice(0, position));
		this.#driver?.replaceClients('no answer before the restart');
	}
}
