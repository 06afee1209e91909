import { describe, expect, it } from 'vitest';
import type { JsonValue, Validity } from '../../harness/model/index.ts';
import {
	checkLinearizable,
	checkTransactions,
	type MapFunction,
	type OperationMap,
	UnknownFormError,
} from '../index.ts';
import { type ShortOperation, shortHistory } from '../testing/short-history.ts';

const op = (f: string, input: JsonValue, output: JsonValue = input, process = 0): ShortOperation => ({
	process,
	f,
	input,
	output,
});
const write = (value: JsonValue, answer: JsonValue = value) => op('write', value, answer);
const read = (value: JsonValue) => op('read', null, value);
const step = (...parts: JsonValue[]) => [parts];

interface Options {
	readonly initial?: JsonValue;
	readonly map?: OperationMap;
}

async function verdictOf(model: string, operations: readonly ShortOperation[], options: Options = {}) {
	const history = shortHistory(...operations);
	const result =
		model === 'txn' ? checkTransactions(history, options) : checkLinearizable(history, { model, ...options });
	return (await result).valid;
}

async function refusalOf(model: string, operations: readonly ShortOperation[]): Promise<UnknownFormError> {
	const refusal = await verdictOf(model, operations).catch((error: unknown) => error);
	expect(refusal).toBeInstanceOf(UnknownFormError);
	return refusal as UnknownFormError;
}

type Case = readonly [
	what: string,
	model: string,
	operations: readonly ShortOperation[],
	valid: Validity,
	options?: Options,
];

function itJudges(cases: readonly Case[]): void {
	for (const [what, model, operations, valid, options] of cases) {
		it(`${what} (${model}): ${valid}`, async () => expect(await verdictOf(model, operations, options)).toBe(valid));
	}
}

describe('values are compared as written', () => {
	const one = { value: 5, by: 'a' };
	const other = { value: 5, by: 'b' };
	itJudges([
		['maps with a field `value`', 'register', [write(one), read(one), write(other), read(other)], true],
		['a stale map with the same `value`', 'register', [write(one), write(other), read(one)], false],
		['a map that lost a field', 'register', [write(one), read({ value: 5 })], false],
		['a map that gained a field once', 'register', [write(one), read(one), read({ ...one, x: 1 })], false],
		['maps with get and put', 'kv', [op('put', one), op('get', null, one)], true],
		['numbers with get and put', 'kv', [op('get', null, ''), op('put', 5), op('get', null, 5)], true],
		['a missing string', 'kv', [op('get', null, null)], true],
		['maps in a queue', 'queue', [op('enqueue', one), op('dequeue', null, one)], true],
		['maps in a set', 'set', [op('add', one), op('add', other), read([other, one])], true],
		['maps in a cas', 'cas-register', [write(one), op('cas', [one, other]), read(other)], true],
		[
			'maps in a transaction',
			'txn',
			[op('txn', step('w', 'x', one)), op('txn', step('r', 'x', null), step('r', 'x', one))],
			true,
		],
		[
			'words are values',
			'register',
			[write('not found'), read('not found'), write('rejected'), read('rejected')],
			true,
		],
		['a word that was not written', 'register', [read('nil'), write('a')], false],
		['leading zeros', 'register', [write('007'), read('7')], false],
		['Base64', 'register', [write('abc'), read('YWJj')], false],
		['quotes', 'register', [write('a'), read('"a"')], false],
		['5 and "5"', 'register', [write(5), read(5), write('5'), read('5')], true],
		['5 for a later "5"', 'register', [write(5), write('5'), read(5)], false],
		['the empty text and nil', 'register', [read(null), write(''), read('')], true],
		['nil after a write', 'register', [write(5), read(null)], false, { initial: 0 }],
	]);
});

describe('"5" is 5 if the whole history does it', () => {
	itJudges([
		['all reads are texts', 'register', [read(null), write(5), read('5'), write(6), read('6')], true],
		['a stale text', 'register', [write(5), write(6), read('5')], false],
		['a text that was not written', 'register', [write(5), read('6')], false],
		['all reads are numbers', 'register', [write('5'), read(5)], true],
		['an initial value of another type', 'register', [read(''), write(5), read('5')], true, { initial: '' }],
		['a cas that expects text', 'cas-register', [write(0), op('cas', ['0', 1], true), read('1')], true],
		['elements', 'set', [op('add', 5), op('add', 6), read(['6', '5'])], true],
		['a counter', 'counter', [op('add', '5'), read('5')], true],
		[
			'keys and results',
			'txn',
			[op('txn', step('append', 0, 1), step('append', '0', '1')), op('txn', step('r', 0, null), step('r', '0', ['1']))],
			true,
		],
	]);
});

describe('locks and permits', () => {
	const [acquire, release] = ['acquire', 'release'].map((f) => (process: number) => op(f, null, null, process)) as [
		(process: number) => ShortOperation,
		(process: number) => ShortOperation,
	];
	const crashed = (operation: ShortOperation): ShortOperation => ({ ...operation, type: 'info' });
	itJudges([
		['owner 0', 'mutex', [op('acquire', 0), op('release', 0), op('acquire', 1), op('release', 1)], true],
		['owners 0 and 1 at once', 'mutex', [op('acquire', 0), op('acquire', 1)], false],
		['holder 0', 'semaphore', [op('acquire', 0), op('acquire', 1), op('release', 0), op('acquire', 2)], true],
		['holder 0 has no permit', 'semaphore', [op('acquire', 1), op('release', 0)], false],
		['token 0', 'lease-lock', [op('use', 0), op('acquire', 0, 1), op('use', 1), op('use', 0)], false],
		['processes as holders', 'semaphore', [acquire(0), acquire(1), release(0), acquire(2)], true],
		['a third process', 'semaphore', [acquire(0), release(0), acquire(0), acquire(1), acquire(2)], false],
		['a process without a permit', 'semaphore', [acquire(0), acquire(1), release(1), release(1)], false],
		['a client with a new process', 'semaphore', [crashed(acquire(0)), release(5), acquire(5), acquire(1)], true],
		['a release that may have happened', 'semaphore', [acquire(0), acquire(1), crashed(release(7)), acquire(2)], true],
		['too many after a crash', 'semaphore', [crashed(acquire(0)), acquire(1), acquire(2), acquire(3)], false],
		['one process for each operation', 'semaphore', [acquire(0), acquire(1), release(2), acquire(3)], true],
	]);
});

describe('the answer of an unconditional change', () => {
	itJudges([
		['the same answer each time', 'register', [write(1, 'OK'), write(2, 'OK'), read(1)], false],
		['versions', 'register', [write(1, { revision: 8 }), write(2, { revision: 9 }), read(1)], false],
		['previous values', 'register', [write('a', null), write('b', 'a'), read('a')], false],
		[
			'different answers in a valid history',
			'queue',
			[op('enqueue', 1, 'm-1'), op('enqueue', 2, 'm-2'), op('dequeue', null, 1)],
			true,
		],
		['false', 'register', [write(1, true), write(2, false), read(1)], true],
	]);
});

describe('a transaction may have fields beside its steps', () => {
	const versioned = (version: number, asked: JsonValue, answered = asked) =>
		op('txn', asked, { version, txn: answered, nodes: ['n1'] });
	const history = (last: number) => [
		versioned(1, step('w', 'x', 1)),
		versioned(2, step('w', 'x', 2)),
		versioned(2, step('r', 'x', null), step('r', 'x', last)),
	];
	itJudges(
		['txn', 'multi-register'].flatMap((model): Case[] => [
			['a version', model, history(2), true],
			['a stale read', model, history(1), false],
		]),
	);
});

it('a number that may stand for a missing value comes with a hint', async () => {
	const { valid, anomalies } = await checkLinearizable(shortHistory(read(0)), { model: 'register' });
	expect([valid, anomalies[0]?.message]).toEqual([false, expect.stringContaining('set the option `initial` to 0')]);
	expect(await verdictOf('register', [read(0)], { initial: 0 })).toBe(true);
});

describe('a refusal shows both forms, and the rules that make the history readable', () => {
	it.each<
		[model: string, operations: readonly ShortOperation[], forms: string, meanings: readonly string[], valid: Validity]
	>([
		['register', [op('stash', 5), op('fetch', null, 6)], '(read, write, delete), got stash', ['write', 'read'], false],
		['register', [read('(nil)'), write(5), read(5)], 'such as 5 (a number), got "(nil)"', ['null'], true],
		['register', [write(5), read(5), read('5')], 'such as 5 (a number), got "5"', ['5'], true],
		['register', [write(7), read('007')], 'such as 7 (a number), got "007"', ['7'], true],
		['register', [write('007'), read(7)], 'such as "007" (a text), got 7', ['"007"'], true],
		['register', [write('a'), write(5), read('5')], 'got "5"', ['5'], true],
		['register', [write(1, 'OK'), write(2, 'busy, try again'), read(1)], 'got "OK"', ['true', 'false'], true],
		['register', [write(1), write(2, 'timeout'), read(1)], 'got "timeout"', ['info'], true],
		['cas-register', [op('cas', [2, 3], 'conflict')], 'true, false or the argument, got "conflict"', ['false'], true],
		['cas-register', [op('compareAndSet', [2, 3], 'ok')], 'got "ok"', ['true'], false],
		['cas-register', [write(1), op('cas', [1, 2], 1), op('cas', [1, 2], 0)], 'got 1', ['true', 'false'], true],
		['mutex', [op('acquire', null, 'OK'), op('acquire', null, null)], 'got "OK"', ['true', 'false'], true],
		['mutex', [op('acquire', null, true), op('acquire', null, null)], 'got null', ['false'], true],
		['lease-lock', [op('acquire', null, 0)], 'a fencing token above 0, or false, got 0', ['fail'], true],
		['set', [op('add', 5, 1), op('add', 5, 1)], 'got 1', ['true'], false],
		['set', [op('add', 5), op('contains', 5, 'yes')], 'true or false, got "yes"', ['true'], true],
		['set', [op('contains', 5, null)], 'true or false, got null', ['false'], true],
		['set', [read(''), op('add', 5)], 'a list in the form of the written values, such as 5', ['null'], true],
		['queue', [op('dequeue', null, false), op('enqueue', 1)], 'got false', ['null'], true],
		['counter', [read('none')], 'a number, got "none"', ['0'], true],
		['versioned-kv', [op('put', { value: 1, version: 3 }, 'stale')], 'got "stale"', ['false'], true],
	])('%s %j', async (model, operations, forms, meanings, valid) => {
		const { message, remedy } = await refusalOf(model, operations);
		expect(message).toContain(forms);
		const left = [...meanings];
		const rules = /`--map '?(.*?)'?`/.exec(remedy)?.[1] ?? '';
		const map = rules.replaceAll(/MEANING|OPERATION/g, () => left.shift()!);
		expect(left).toEqual([]);
		expect(await verdictOf(model, operations, { map })).toBe(valid);
	});
});

describe('a refusal shows the function that makes the history readable', () => {
	it.each<[model: string, operations: readonly ShortOperation[], valid: Validity, ellipsis?: string]>([
		['register', [write(5), read({ status: 200, body: { 'the value': 5 } })], true],
		['register', [write(5), write(6), read([5])], false],
		['register', [write({ name: 'a' }), read({ name: 'a', etag: 1 })], true, '{ name: output.name }'],
		['register', [write({ value: 5 }), read(5)], true, '{ value: output }'],
		['register', [write(1, { ok: true }), write(2, { ok: false }), read(1)], true],
		['cas-register', [op('cas', { from: null, to: 1 }, true), read(1)], true, '[input.from, input.to]'],
		['cas-register', [write(0), read(0), op('cas', ['0', 1], true)], true, 'input.map(Number)'],
		['cas-register', [op('cas', [1, 2], { swapped: false })], true],
		['semaphore', [op('acquire', 'a'), op('release', null)], true, "'a'"],
		['lease-lock', [op('acquire', null, { client: 'n1', fence: 7 })], true],
		['counter', [op('add', { delta: 2 }), read(2)], true],
		['set', [op('add', 5), read({ members: [5] })], true],
		['append-list', [op('append', 1), op('append', 2), read('2,1')], false, "output.split(',')"],
		['append-list', [op('append', 1), read([1, null])], true, 'output.filter(Boolean)'],
		['versioned-kv', [op('put', 5, true), op('get', null, { value: 5, version: 1 })], true, '{ value: input }'],
		['versioned-kv', [op('get', null, { val: 5, rev: 1 })], false, '{ value: output.val, version: output.rev }'],
		[
			'txn',
			[op('txn', step('append', 'x', 1)), op('txn', step('r', 'x', null), step('r', 'x', 1))],
			true,
			"output.map(([f, k, v]) => [f, k, f === 'r' ? [v] : v])",
		],
		['txn', [op('txn', step('w', 'x', 1), [{ f: 'w', k: 'x', v: 1 }])], true, 'output.map(Object.values)'],
	])('%s %j', async (model, operations, valid, ellipsis) => {
		const { remedy } = await refusalOf(model, operations);
		const source = /export default (.*);/.exec(remedy)?.[1] ?? '';
		expect(source.includes('…')).toBe(ellipsis !== undefined);
		const map = new Function(`return ${source.replace('…', ellipsis ?? '')}`)() as MapFunction;
		expect(await verdictOf(model, operations, { map })).toBe(valid);
	});
});
