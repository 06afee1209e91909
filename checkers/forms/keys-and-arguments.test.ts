import { describe, expect, it } from 'vitest';
import { History, type JsonValue } from '../../harness/model/index.ts';
import { algorithms, checkers, checkLinearizable, historyModels, UnknownFormError } from '../index.ts';
import { type ShortOperation, shortHistory } from '../testing/short-history.ts';

const op = (f: string, input: JsonValue, output: JsonValue = input, key?: string): ShortOperation => ({
	process: 0,
	f,
	input,
	output,
	...(key !== undefined && { key }),
});
const txn = (steps: JsonValue, key?: string) => op('txn', steps, steps, key);
const verdict = async (model: string, ...operations: ShortOperation[]) =>
	(await checkLinearizable(shortHistory(...operations), { model })).valid;
const check = async (name: string, operations: ShortOperation[], options = {}) =>
	checkers
		.find((checker) => checker.name === name)
		?.check({ history: shortHistory(...operations), faults: [] }, { ...options, timeoutMs: 10_000 });

describe('arguments', () => {
	it.each(algorithms)('increment and decrement count their argument (%s)', async (algorithm) => {
		const valid = async (f: string, amount: JsonValue, count: number) => {
			const history = shortHistory(op(f, amount, null), op('read', null, count));
			return (await checkLinearizable(history, { model: 'counter', algorithm })).valid;
		};
		expect([await valid('increment', 5, 5), await valid('increment', 5, 1)]).toEqual([true, false]);
		expect([await valid('decrement', '2', -2), await valid('decrement', 2, -1)]).toEqual([true, false]);
		expect([await valid('decrement', null, -1), await valid('decrement', null, 0)]).toEqual([true, false]);
	});

	it('does not take the answer of an increment for its amount', () => {
		const read = historyModels.find(({ name }) => name === 'counter')?.read;
		const logged = { f: 'increment', type: 'ok', output: 7 } as const;
		expect(read?.({ ...logged, input: undefined })).toBeUndefined();
		expect(read?.({ ...logged, input: 7, isInputCopied: true })).toHaveProperty('refused');
	});

	it('mixes add and decrement', async () => {
		expect(await verdict('counter', op('add', 5), op('decrement', 2), op('read', null, 3))).toBe(true);
		expect(await verdict('counter', op('add', 5), op('decrement', 2), op('read', null, 4))).toBe(false);
	});

	it.each([[-1], [0.5], ['hits'], [{ by: 2 }]])('refuses decrement %j', async (amount) => {
		await expect(verdict('counter', op('decrement', amount))).rejects.toThrow(UnknownFormError);
	});

	it('lets a read with a key select a replica', async () => {
		const replicas = (last: number) =>
			verdict('register', op('write', 7, 7, 'a'), op('read', 0, 7, 'a'), op('read', 1, last, 'a'));
		expect([await replicas(7), await replicas(8)]).toEqual([true, false]);
	});

	it('refuses reads whose arguments vary, but accepts placeholders and copies of the answer', async () => {
		const reads = (a: JsonValue, b: JsonValue) =>
			verdict('register', op('write', 1), op('read', a, 1), op('write', 2), op('read', b, 2));
		await expect(reads('x', 'y')).rejects.toThrow('belongs in `key`');
		expect([await reads(0, 0), await reads(1, 2)]).toEqual([true, true]);
	});
});

describe('keys', () => {
	it('multi-register refuses a step without a value', async () => {
		const refusal = 'Expected each step of a txn to be [f, key, value]';
		await expect(verdict('multi-register', txn([['r', 'x']]))).rejects.toThrow(refusal);
		await expect(verdict('multi-register', txn([['w', 'x']]), txn([['r', 'x', 1]]))).rejects.toThrow(refusal);
	});

	it('multi-register has separate registers for each key', async () => {
		const write = txn([['w', 'x', 1]], 'a');
		expect(await verdict('multi-register', write, txn([['r', 'x', null]], 'b'))).toBe(true);
		expect(await verdict('multi-register', write, txn([['r', 'x', 1]], 'b'))).toBe(false);
	});

	it('unique-ids has separate ids for each key', async () => {
		const ids = (key: string) => check('unique-ids', [op('generate', null, 1, 'a'), op('generate', null, 1, key)]);
		expect([(await ids('b'))?.valid, (await ids('a'))?.valid]).toEqual([true, false]);
	});

	it('monotonic has a table for each key', async () => {
		const one = { val: 1, sts: 1 };
		const two = { val: 2, sts: 2 };
		const read = (key: string) =>
			check('monotonic', [op('add', null, one, 'a'), op('add', null, two, key), op('read', null, [two], key)]);
		expect([(await read('b'))?.valid, (await read('a'))?.valid]).toEqual([true, false]);
	});

	it.each<[string, string, JsonValue, object?]>([
		['bank', 'read', { a: 1 }],
		['list-append', 'txn', [['r', 'x', null]]],
		['rw-register', 'txn', [['r', 'x', null]]],
		['counter', 'read', 0],
		['broadcast', 'read', []],
		['kafka', 'poll', {}],
		['equal-states', 'states', {}],
		['atomic-commitment', 'txn', []],
		['consistent-cut', 'snapshot', {}, { balance: 1 }],
		['mapreduce', 'read', {}],
	])('%s refuses several keys', async (name, f, value, options) => {
		const operations = ['a', 'b'].map((key) => op(f, value, value, key));
		await expect(check(name, operations, options)).rejects.toThrow(`${name} checks one object, got the key "b"`);
	});

	it('bank accepts one key, and any key of a transfer', async () => {
		const read = op('read', null, { a: 1 }, 'x');
		expect(await check('bank', [read, op('transfer', 1, 1, 'y'), read])).toMatchObject({ valid: true });
	});

	it('a completion has the key of its invocation, or none', () => {
		const event = { time: 0, process: 0, f: 'read', value: null };
		const history = (invoked: JsonValue, key: JsonValue) =>
			History.of([
				{ ...event, type: 'invoke', key: invoked },
				{ ...event, type: 'ok', key },
			]);
		expect(() => history('a', 'b')).toThrow('with the key "b", but its invocation at index 0 has the key "a"');
		expect(() => history(null, 'b')).toThrow('has no key');
		expect([history('a', null).length, history(['a'], ['a']).length]).toEqual([2, 2]);
	});
});

describe('names', () => {
	const inherited = ['constructor', 'toString', '__proto__'];

	it.each(inherited)('multi-register has a register %s', async (name) => {
		const write = txn([['w', name, 1]]);
		const readNil = txn([['r', name, null]]);
		expect(await verdict('multi-register', readNil, write, txn([['r', name, 1]]))).toBe(true);
		expect(await verdict('multi-register', write, readNil)).toBe(false);
	});

	it.each(inherited)('kafka has a log %s', async (name) => {
		const poll = op('poll', [['poll']], [['poll', { [name]: [[0, 7]] }]]);
		const send = op('send', [['send', name, 7]], [['send', name, [0, 7]]]);
		expect(await check('kafka', [op('assign', [name]), send, poll])).toMatchObject({ valid: true });
		expect(await check('kafka', [op('assign', [name]), send, poll, poll])).toMatchObject({ valid: false });
	});

	it('the registers 1 and "1" differ', async () => {
		const write = txn([['w', 1, 7]]);
		expect(await verdict('multi-register', write, txn([['w', '1', 2]]), txn([['r', 1, 7]]))).toBe(true);
		expect(await verdict('multi-register', write, txn([['r', '1', 7]]))).toBe(false);
		const renamed = op('txn', [['r', 1, null]], [['r', '1', 7]]);
		await expect(verdict('multi-register', write, renamed)).rejects.toThrow('the keys of its invocation');
	});

	it('initial sets registers whose names are numbers', async () => {
		const history = shortHistory(
			txn([
				['r', 1, 5],
				['r', 'x', 6],
			]),
		);
		const options = { model: 'multi-register', initial: { 1: 5, x: 6 } };
		expect(await checkLinearizable(history, options)).toMatchObject({ valid: true });
	});
});

describe('answers that are mostly nil', () => {
	it.each([
		['unique-ids', 'generate'],
		['ticket', 'take'],
		['lease-lock', 'acquire'],
	])('%s refuses them', async (model, f) => {
		const nil = op(f, null);
		await expect(verdict(model, nil, nil, nil)).rejects.toThrow('over 90% are nil');
		await expect(verdict(model, ...Array(10).fill(nil), op(f, null, 1))).rejects.toThrow('over 90% are nil');
		expect(await verdict(model, nil, op(f, null, 1), op(f, null, 2))).toBe(true);
	});

	it('the checker unique-ids refuses them', async () => {
		await expect(check('unique-ids', [op('generate', null), op('generate', null)])).rejects.toThrow(UnknownFormError);
	});
});
