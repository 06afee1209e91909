import { fromFunction, mix, repeat } from '../../../harness/generator/index.ts';
import type { Workload } from '../../../harness/model/index.ts';
import { maelstromClient, type Rpc } from '../client.ts';
import { readEveryNode, shortRecovery } from './final-reads.ts';

const read: Rpc = {
	isRead: true,
	request: () => ({ type: 'read' }),
	result: (reply) => reply.list('value'),
};

/** Every tenth addition repeats an earlier element, as the retry of a client does. */
function elementAt(index: number): number {
	return index % 10 === 9 ? index - 5 : index;
}

export const gSet: Workload = {
	name: 'g-set',
	description: 'A grow-only set. All nodes must converge',
	createClient: maelstromClient({
		add: { request: ({ value }) => ({ type: 'add', element: value }), result: (_, { value }) => value },
		read,
		'final-read': { ...read, node: ({ value }) => String(value) },
	}),
	operations: () =>
		mix([fromFunction((_, index) => ({ f: 'add', value: elementAt(index) })), repeat({ f: 'read', value: null })]),
	finalOperations: readEveryNode,
	defaults: shortRecovery,
	checkers: [{ checker: 'broadcast' }, { checker: 'progress' }, { checker: 'statistics' }],
};
