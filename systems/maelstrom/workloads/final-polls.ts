import { any, onProcesses, sequence, sleepMs, timeLimitMs } from '../../../harness/generator/index.ts';
import { type Generator, nodeNames, type WorkloadOptions } from '../../../harness/model/index.ts';
import { settleMs } from './final-reads.ts';
import { after, type ClientOffsets, lastOffsets, logKeys, startOf } from './kafka-operations.ts';

/** Polling stops after this time, even if a node has more records. */
const pollingMs = 10_000;
const failuresMax = 3;

/** After the nodes have settled, polls every log from every node, from beginning to end. */
export function pollEveryNode({ nodeCount, firstNode, concurrency }: WorkloadOptions): Generator {
	const threads = Array.from({ length: Math.min(concurrency, nodeCount) }, (_, thread) => {
		const nodes = nodeNames(nodeCount, firstNode).filter((_, index) => index % concurrency === thread);
		return onProcesses((one) => one === thread, sequence(nodes.map((node) => pollToEnd(node, startOf(logKeys), 0))));
	});
	return sequence([sleepMs(settleMs), timeLimitMs(pollingMs, any(...threads))]);
}

/** Polls until the answer is empty. */
function pollToEnd(node: string, offsets: ClientOffsets, failures: number, isOpen = false): Generator {
	const self: Generator = {
		next({ freeProcesses, time }) {
			const [process] = freeProcesses;
			if (isOpen || process === undefined) return { type: 'pending', rest: self };
			if (failures === failuresMax) return { type: 'exhausted' };
			const invocation = { f: 'final-poll', value: { node, offsets } };
			const rest = pollToEnd(node, offsets, failures, true);
			return { type: 'operation', operation: { process, time, invocation }, rest };
		},
		update(_, { type, value }) {
			if (!isOpen || type === 'invoke') return self;
			if (type !== 'ok') return pollToEnd(node, offsets, failures + 1);
			const last = lastOffsets(value);
			const isEnd = Object.keys(last).length === 0;
			return pollToEnd(node, { ...offsets, ...after(last) }, isEnd ? failuresMax : failures);
		},
	};
	return self;
}
