import { describe, expect, it } from 'vitest';
import type { ClientContext, Completion, Invocation, JsonValue, MessageBody } from '../../harness/model/index.ts';
import { maelstromWorkloads } from './index.ts';

/** The completion of an operation if the node replies with these fields; the timeout expires after the reply. */
function completionOf(workload: string, invocation: Invocation, reply: object): Completion | undefined {
	let expire = (): void => {};
	let completion: Completion | undefined;
	const context = {
		home: 'n0',
		operationTimeoutMs: 5_000,
		send() {},
		setTimer: (_name: string, _delayMs: number, then: () => void) => {
			expire = then;
		},
		cancelTimer() {
			expire = () => {};
		},
	} as unknown as ClientContext;
	const client = maelstromWorkloads.find(({ name }) => name === workload)?.createClient?.(context);
	client?.invoke(invocation, (result) => {
		completion = result;
	});
	client?.receive({ src: 'n0', dest: 'c0', body: { in_reply_to: 1, ...reply } as unknown as MessageBody });
	expire();
	return completion;
}

describe('an operation without a valid reply', () => {
	const add = { f: 'add', value: 7 };

	it.each([
		[
			'the reply to another request',
			{ type: 'add_ok', in_reply_to: 8 },
			'no reply within 5000 ms; n0 sent `add_ok` with in_reply_to 8, expected 1',
		],
		[
			'a reply without `in_reply_to`',
			{ type: 'add_ok', in_reply_to: undefined },
			'no reply within 5000 ms; n0 sent `add_ok` with in_reply_to missing, expected 1',
		],
		['a reply of another type', { type: 'read_ok' }, 'n0 answered `read_ok`, expected `add_ok`'],
	])('has an unknown outcome: %s', (_, reply, error) => {
		const outcome = error.startsWith('no reply') ? 'unavailable' : 'error';
		expect(completionOf('g-set', add, reply)).toEqual({ type: 'info', outcome, error });
	});

	it('fails if it only reads, and names the missing field', () => {
		const completion = completionOf('g-set', { f: 'read', value: null }, { type: 'read_ok' });
		expect(completion).toEqual({ type: 'fail', outcome: 'error', error: 'n0: `read_ok` has no field `value`' });
	});
});

it('reads a register that is 0 as one without a value', () => {
	const steps = (read: JsonValue): JsonValue => [
		['r', 1, read],
		['w', 2, 5],
		['r', 2, 5],
	];
	const txn = {
		f: 'txn',
		value: [
			['r', 1, null],
			['w', 2, 5],
			['r', 2, null],
		],
	};
	const completion = completionOf('txn-rw-register', txn, { type: 'txn_ok', txn: steps(0) });
	expect(completion).toEqual({ type: 'ok', value: steps(null) });
});
