import { describe, expect, it } from 'vitest';
import type { Completion, Invocation } from '../history/operation.ts';
import type { MessageBody } from '../node/message.ts';
import type { JsonValue } from '../support/json.ts';
import type { ClientContext } from './client.ts';
import { createRpcClient } from './rpc-client.ts';

type Answer = { readonly type: string; readonly [field: string]: JsonValue };

/** Returns the completion of an operation after this reply. */
function completionOf(invocation: Invocation, answer: Answer): Completion | undefined {
	let asked: MessageBody | undefined;
	let completion: Completion | undefined;
	const send = (_: string, body: MessageBody): void => {
		asked = body;
	};
	const client = createRpcClient({ home: 'n1', send } as unknown as ClientContext);
	client.invoke(invocation, (completed) => {
		completion = completed;
	});
	client.receive({ src: 'n1', dest: 'c0', body: { ...answer, in_reply_to: asked?.msg_id } as MessageBody });
	return completion;
}

const read: Invocation = { f: 'read', value: null };
const ok = (value: JsonValue): Completion => ({ type: 'ok', value });

describe('createRpcClient', () => {
	it('uses the value of the expected reply, also null', () => {
		expect(completionOf(read, { type: 'read_ok', value: 5 })).toEqual(ok(5));
		expect(completionOf(read, { type: 'read_ok', value: null })).toEqual(ok(null));
	});

	it('returns the argument of an operation without a result as its value', () => {
		expect(completionOf({ f: 'write', value: 3 }, { type: 'write_ok' })).toEqual(ok(3));
		expect(completionOf({ f: 'cas', value: [1, 2] }, { type: 'cas_ok', version: 7 })).toEqual(ok([1, 2]));
		expect(completionOf({ f: 'release', value: null }, { type: 'release_ok' })).toEqual(ok(null));
	});

	it.each([
		[read, { type: 'raed_ok', value: 5 }, 'the node answered `raed_ok`, expected `read_ok`'],
		[read, { type: 'read_ok' }, 'the node answered `read_ok` without `value`'],
		[read, { type: 'read_ok', vlaue: 5 }, 'the node answered `read_ok` without `value`, but with `vlaue`'],
		[
			{ f: 'next', value: null },
			{ type: 'next_ok', id: 5 },
			'the node answered `next_ok` without `value`, but with `id`',
		],
		[{ f: 'txn', value: [['r', 'x', null]] }, { type: 'txn_ok' }, 'the node answered `txn_ok` without `value`'],
		[read, { type: 'error', code: 13, text: 'crashed' }, '13: crashed'],
	])('ends %j in info if the reply is %j', (invocation, answer, error) => {
		expect(completionOf(invocation as Invocation, answer as Answer)).toEqual({ type: 'info', outcome: 'error', error });
	});

	it('fails only after a definite error', () => {
		const answer = { type: 'error', code: 22, text: 'it is 4' };
		expect(completionOf({ f: 'cas', value: [1, 2] }, answer)).toEqual({
			type: 'fail',
			outcome: 'refused',
			error: '22: it is 4',
		});
	});
});
