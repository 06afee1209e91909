import type { Anomaly } from '../../../harness/model/index.ts';
import { formatSeconds, listOf } from '../../../harness/model/support/words.ts';
import type { LostBroadcast } from './final-reads.ts';

/** @param nodeCount the number of nodes with a final read */
export function lostElement({ element, missedBy }: LostBroadcast, nodeCount: number): Anomaly {
	const { add, known, value } = element;
	const event = add?.type === 'ok' ? 'was acknowledged' : 'was seen in a read';
	const nodes = missedBy.map(({ input }) => String(input)).sort();
	const reads = nodes.length === 1 ? 'the final read' : 'the final reads';
	const verb = nodes.length === 1 ? 'does' : 'do';
	const result =
		nodes.length === nodeCount ? 'no final read contains it' : `${reads} of ${listOf(nodes)} ${verb} not contain it`;
	const invoked = [add!, ...missedBy].map((operation) => operation.invoked);
	const [change, ...misses] = invoked as [number, ...number[]];
	return {
		type: 'lost-element',
		message: `${JSON.stringify(value)} ${event} at ${formatSeconds(known?.at ?? 0)}, but ${result}.`,
		operations: [...new Set(invoked)].sort((a, b) => a - b),
		missed: { change, by: Math.min(...misses) },
		details: { value, nodes },
	};
}
