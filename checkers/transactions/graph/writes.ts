import { zeros } from '../../../harness/model/history/growth.ts';
import { type Groups, groupsOf } from '../history/columns.ts';
import type { IsolationProblem } from '../problem.ts';

/** The versions that each transaction wrote, by key. */
export class Writes {
	readonly keyOf: Int32Array;
	readonly #versions: Groups;

	constructor({ recorded, writers, keys }: IsolationProblem) {
		this.keyOf = zeros(Int32Array, writers.items.length);
		for (let key = 0; key < keys.length; key++) this.keyOf.fill(key, writers.start[key], writers.start[key + 1]);
		this.#versions = groupsOf(recorded.count, writers.items, (version) => version);
	}

	of(transaction: number): Int32Array {
		const { start, items } = this.#versions;
		return items.subarray(start[transaction], start[transaction + 1]);
	}

	/** The positions of a transaction's versions, for loops that must not allocate. */
	get groups(): Groups {
		return this.#versions;
	}

	/** The version of this key that the transaction wrote; -1 if there is none. O(log n). */
	find(transaction: number, key: number): number {
		const { start, items } = this.#versions;
		let low = start[transaction]!;
		let high = start[transaction + 1]! - 1;
		while (low <= high) {
			const middle = (low + high) >> 1;
			const version = items[middle]!;
			const found = this.keyOf[version]!;
			if (found === key) return version;
			if (found < key) low = middle + 1;
			else high = middle - 1;
		}
		return -1;
	}
}
