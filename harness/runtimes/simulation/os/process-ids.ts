import type { NodeId } from '../../../model/index.ts';
import { numberOf } from './network/addresses.ts';

const startsMax = 999;

/**
 * Allocates the pids of a simulated cluster. Each node and each start has its own, because programs derive unique names
 * from them. They depend on nothing else, so that a crash of one node does not change the ids of others. They fit into
 * 16 bits for up to 64 nodes.
 */
export class ProcessIds {
	readonly #starts = new Map<NodeId, number>();
	readonly #first: number;

	/** @param hasRunBefore whether the disk may have the ids of an earlier run, which must not be used again */
	constructor(hasRunBefore = false) {
		this.#first = hasRunBefore ? 500 : 0;
	}

	/** The id of the next process of a node: 2001, 2002, … for `n2`. */
	next(node: NodeId): number {
		const starts = this.#starts.get(node) ?? this.#first;
		this.#starts.set(node, starts + 1);
		const number = /^n\d+$/.test(node) ? numberOf(node) : numberOf(node) % 64;
		return number * (startsMax + 1) + 1 + (starts % startsMax);
	}
}
