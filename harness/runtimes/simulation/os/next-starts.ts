import type { ClusterFault, NodeId } from '../../../model/index.ts';
import { movedAddressOf } from './network/addresses.ts';

/** What faults have decided about the next start of each server: its build, its address and its process ids. */
export class NextStarts {
	/** Whether addresses may change in this run. The name server then resolves other nodes, instead of `/etc/hosts`. */
	readonly mayMove: boolean;
	readonly #moves = new Map<NodeId, number>();
	readonly #upgraded = new Set<NodeId>();
	readonly #samePids = new Set<NodeId>();

	constructor(mayMove: boolean) {
		this.mayMove = mayMove;
	}

	/** Call it for each fault that is injected. */
	hear(fault: ClusterFault): void {
		if (fault.kind === 'new-address')
			for (const node of fault.nodes) this.#moves.set(node, (this.#moves.get(node) ?? 0) + 1);
		if (fault.kind === 'crash' && fault.samePids) for (const node of fault.nodes) this.#samePids.add(node);
		if (fault.kind !== 'stop' || fault.build === undefined) return;
		for (const node of fault.nodes) {
			if (fault.build === 'new') this.#upgraded.add(node);
			else this.#upgraded.delete(node);
		}
	}

	addressOf(node: NodeId): string {
		return movedAddressOf(node, this.#moves.get(node) ?? 0);
	}

	/** Whether the node has moved, and this is not its new address. */
	hasLeft(node: NodeId, ip: string): boolean {
		return this.#moves.has(node) && ip !== this.addressOf(node);
	}

	isUpgraded(node: NodeId): boolean {
		return this.#upgraded.has(node);
	}

	/** Whether each start gets the process ids of the previous one. */
	hasSamePids(node: NodeId): boolean {
		return this.#samePids.has(node);
	}
}
