import { type ClusterFault, isDnsKind, type NodeId, primariesOf } from '../../../model/index.ts';
import type { Deployment } from '../../deployment.ts';
import { movedAddressOf } from './network/addresses.ts';

/** What faults have decided about the next start of each server: its build, its address, its names and its process ids. */
export class NextStarts {
	/** Whether the name server resolves other nodes, instead of `/etc/hosts`. Their names can then move or fail. */
	readonly usesNameServer: boolean;
	/** The node that has the name of each role with a standby. */
	readonly primaries: Map<string, NodeId>;
	readonly #moves = new Map<NodeId, number>();
	readonly #upgraded = new Set<NodeId>();
	readonly #samePids = new Set<NodeId>();

	constructor({ program, faults = [] }: Pick<Deployment, 'program' | 'faults'>) {
		this.usesNameServer = program.kind === 'roles' || faults.some((kind) => kind === 'new-address' || isDnsKind(kind));
		this.primaries = primariesOf(program);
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

	hasMoved(node: NodeId): boolean {
		return this.#moves.has(node);
	}

	isUpgraded(node: NodeId): boolean {
		return this.#upgraded.has(node);
	}

	/** Whether each start gets the process ids of the previous one. */
	hasSamePids(node: NodeId): boolean {
		return this.#samePids.has(node);
	}
}
