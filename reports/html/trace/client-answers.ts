import type { Operation } from '../../../harness/model/index.ts';
import { isClient } from '../../../harness/model/node/message.ts';
import type { TraceRow } from './trace-row.ts';

/** The replies that clients received, with their nodes and times. */
export class ClientAnswers {
	readonly #byClient = new Map<string, { readonly times: number[]; readonly nodes: string[] }>();

	read({ kind, time, src = '', dest = '' }: TraceRow): void {
		if (kind !== 'deliver' || !isClient(dest)) return;
		const own = this.#byClient.get(dest) ?? { times: [], nodes: [] };
		this.#byClient.set(dest, own);
		own.times.push(time);
		own.nodes.push(src);
	}

	/** The node whose reply ended an operation; `null` if there was none. */
	nodeOf({ process, type, invokedAt, completedAt }: Operation): string | null {
		const answers = this.#byClient.get(`c${process}`);
		if (answers === undefined || type === 'info') return null;
		const { times, nodes } = answers;
		let low = 0;
		let high = times.length;
		while (low < high) {
			const middle = (low + high) >> 1;
			if (times[middle]! <= completedAt) low = middle + 1;
			else high = middle;
		}
		return (times[low - 1] ?? -1) >= invokedAt ? nodes[low - 1]! : null;
	}
}
