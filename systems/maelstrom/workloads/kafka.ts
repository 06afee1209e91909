import { type JsonValue, truncate, type Workload } from '../../../harness/model/index.ts';
import { maelstromClient, type Rpc } from '../client.ts';
import { type MaelstromReply, ReplyError } from '../reply.ts';
import { pollEveryNode } from './final-polls.ts';
import { shortRecovery } from './final-reads.ts';
import { logOperations } from './kafka-operations.ts';

const poll: Rpc = {
	isRead: true,
	request: ({ value }) => ({ type: 'poll', offsets: value }),
	result: (reply) => recordsOf(reply),
};

export const kafka: Workload = {
	name: 'kafka',
	description: 'Append-only logs: clients send messages, poll them by offset, and commit offsets',
	createClient: maelstromClient({
		send: {
			request: ({ key = null, value }) => ({ type: 'send', key, msg: value }),
			result: (reply, { value }) => [reply.integer('offset'), value],
		},
		poll,
		'final-poll': {
			...poll,
			request: ({ value }) => ({ type: 'poll', offsets: (value as FinalPoll).offsets }),
			node: ({ value }) => (value as FinalPoll).node,
		},
		commit_offsets: {
			request: ({ value }) => ({ type: 'commit_offsets', offsets: value }),
			result: (_, { value }) => value,
		},
		list_committed_offsets: {
			isRead: true,
			request: ({ value }) => ({ type: 'list_committed_offsets', keys: value }),
			result: (reply) => reply.object('offsets'),
		},
	}),
	operations: () => logOperations(),
	finalOperations: pollEveryNode,
	defaults: shortRecovery,
	checkers: [{ checker: 'kafka' }, { checker: 'progress' }, { checker: 'statistics' }],
};

/** The value of a `final-poll`. */
type FinalPoll = { readonly node: string; readonly offsets: { readonly [key: string]: number } };

/** By key, `[offset, message]` pairs. Keys without messages are omitted. */
function recordsOf(reply: MaelstromReply): JsonValue {
	const records = Object.entries(reply.object('msgs')).filter(([, pairs]) => pairs !== null);
	for (const [key, pairs] of records) {
		if (Array.isArray(pairs) && pairs.every(isPair)) continue;
		const got = truncate(JSON.stringify(pairs), 100);
		throw new ReplyError(
			`Expected the messages of key ${key} in \`poll_ok\` to be pairs [offset, message], got ${got}`,
		);
	}
	return Object.fromEntries(records.filter(([, pairs]) => (pairs as readonly JsonValue[]).length > 0));
}

function isPair(pair: JsonValue): boolean {
	return Array.isArray(pair) && pair.length === 2 && Number.isInteger(pair[0]);
}
