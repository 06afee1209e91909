import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, describe, expect, it } from 'vitest';
import { registry } from '../../../registry.ts';
import { checkFile } from './check-file.ts';
import { chooseJudge } from './choose-judge.ts';

const folder = mkdtempSync(join(tmpdir(), 'faultline-map-'));
afterAll(() => rmSync(folder, { recursive: true }));

const fixture = (name: string) => fileURLToPath(new URL(`../fixtures/histories/${name}`, import.meta.url));

let files = 0;
function fileOf(lines: readonly string[], extension = 'txt'): string {
	const file = join(folder, `${files++}.${extension}`);
	writeFileSync(file, `${lines.join('\n')}\n`);
	return file;
}

const moduleOf = (source: string) => fileOf([`export default ${source};`], 'mjs');

async function verdictOf(file: string, model: string, map?: string) {
	const judge = await chooseJudge(model, undefined, registry, map);
	return (await checkFile(file, 'auto', judge, 10_000)).result.valid;
}

const call = (f: string, input: string, output = input, beside = '') => [
	`{:process 0, :type :invoke, :f :${f}, :value ${input}}`,
	`{:process 0, :type :ok, :f :${f}${output && `, :value ${output}`} ${beside}}`,
];

describe('rules', () => {
	it.each(['rejected', 'conflict'])('no word decides a verdict: %s', async (word) => {
		const file = fixture(`cas-answers-${word}.edn`);
		await expect(verdictOf(file, 'cas-register')).rejects.toThrow(
			`:4: expected the answer of cas to be true, false or the argument, got \`"${word}"\`\n` +
				`Say what it means with \`--map cas:${word}=MEANING,cas:ok=MEANING\``,
		);
		expect(await verdictOf(file, 'cas-register', `cas:${word}=false,cas:ok=true`)).toBe(true);
		expect(await verdictOf(file, 'cas-register', `cas:${word}=true,cas:ok=true`)).toBe(false);
	});

	it('a lock that Redis does not grant', async () => {
		const file = fileOf([...call('setnx', 'nil', '"OK"'), ...call('setnx', 'nil')]);
		expect(await verdictOf(file, 'mutex', 'setnx=acquire,setnx:OK=true,acquire:nil=false')).toBe(true);
		expect(await verdictOf(file, 'mutex', 'setnx=acquire,setnx:OK=true,acquire:nil=true')).toBe(false);
	});

	it('a client continues after an answer that means an unknown outcome', async () => {
		const file = fileOf([
			...call('write', '1'),
			...call('write', '2', ':slow'),
			...call('read', 'nil', '1'),
			...call('read', 'nil', '2'),
		]);
		expect(await verdictOf(file, 'register', 'write::slow=info')).toBe(true);
		expect(await verdictOf(file, 'register', 'write:slow=fail')).toBe(false);
	});

	it.each(['', 'read:=1', 'read:a=b', 'read:a=[1]', 'read:a=1,read:"a"=2', 'read=get,', 'write:a=1'])(
		'refuses `%s`',
		async (map) => {
			await expect(verdictOf(fileOf(call('read', 'nil')), 'register', map)).rejects.toThrow('Expected `--map`');
		},
	);
});

describe('a function', () => {
	it('the module that a refusal prints works as it is', async () => {
		const file = fixture('fence-in-a-map.edn');
		const message = await verdictOf(file, 'lease-lock').catch((error: Error) => error.message);
		const source = /export default (.*);/.exec(String(message))?.[1];
		expect(await verdictOf(file, 'lease-lock', moduleOf(String(source)))).toBe(true);
	});

	it('a missing answer stays missing', async () => {
		const file = fileOf([...call('write', '5'), ...call('fetch', 'nil', '{:v 5}'), ...call('fetch', 'nil', '')]);
		const map = moduleOf("(op) => (op.f === 'fetch' ? { ...op, f: 'read', output: op.output?.v ?? null } : undefined)");
		expect(await verdictOf(file, 'register', map)).toBe(true);
	});

	it('converts steps that no checker knows', async () => {
		const history = (last: string) =>
			fileOf([
				...call('txn', '[[:put :x 1]]'),
				...call('txn', '[[:get :x nil] [:get :y nil]]', `[[:get :x ${last}] [:get :y nil]]`),
			]);
		await expect(verdictOf(history('1'), 'rw-register')).rejects.toThrow(':1: expected the argument of txn');
		const steps = (name: string) => `${name}.map(([f, k, v]) => [f === 'get' ? 'r' : 'w', k, v])`;
		const map = moduleOf(`({ input, output }) => ({ input: ${steps('input')}, output: ${steps('output')} })`);
		expect(await verdictOf(history('1'), 'rw-register', map)).toBe(true);
		expect(await verdictOf(history('nil'), 'rw-register', map)).toBe(false);
	});

	it('reads the fields of an output that may change what its value means', async () => {
		const record = (Call: number, Input: object, Output: object) =>
			JSON.stringify({ ClientId: 0, Input, Output, Call, Return: Call + 1 });
		const file = fileOf([
			record(0, { Op: 'read' }, { Value: 0, Found: false }),
			record(5, { Op: 'write', Value: 1 }, {}),
		]);
		await expect(verdictOf(file, 'register')).rejects.toThrow('got `{"Value":0,"Found":false}`');
		const map = moduleOf(
			"({ f, output }) => (f === 'read' ? { output: output.Found ? output.Value : null } : undefined)",
		);
		expect(await verdictOf(file, 'register', map)).toBe(true);
	});

	it.each([
		['5', 'to export a function as its default, got number'],
		['({ output }) => ({ output: output.a.b })', 'The map function failed for {"process":0,"f":"read"'],
		['({ output }) => output', 'Expected the map function to return undefined, or JSON'],
		['() => ({ value: 1 })', 'got {"value":1}'],
		["() => ({ output: Number('x') })", 'Expected the map function to return undefined, or JSON'],
		['async () => ({})', 'got a promise'],
	])('refuses `%s`', async (source, reason) => {
		await expect(verdictOf(fileOf(call('read', 'nil', '5')), 'register', moduleOf(source))).rejects.toThrow(reason);
	});
});

describe('a log that needs no map', () => {
	it.each(['register', 'kv'])('maps with `value` and `version` that are read as written (%s)', async (model) => {
		const first = '{:value 5, :version 1}';
		const second = '{:value 5, :version 2}';
		const history = (last: string) =>
			fileOf([...call('write', first), ...call('write', second), ...call('read', 'nil', last)]);
		expect(await verdictOf(history(second), model)).toBe(true);
		expect(await verdictOf(history(first), model)).toBe(false);
	});

	it.each(['rw-register', 'multi-register'])('a version beside a transaction (%s)', async (model) => {
		const history = (last: string) =>
			fileOf([
				...call('txn', '[[:w :x 1]]', '[[:w :x 1]]', ':version 7'),
				...call('txn', '[[:r :x nil]]', `[[:r :x ${last}]]`, ':version 7'),
			]);
		expect(await verdictOf(history('1'), model)).toBe(true);
		expect(await verdictOf(history('nil'), model)).toBe(false);
	});

	it('a model with several next states', async () => {
		const file = fixture('evicting-cache.jsonl');
		const model = fixture('evicting-cache.ts');
		expect(await verdictOf(file, model)).toBe(true);
		expect(await verdictOf(file, model, 'has:false=true')).toBe(false);
	});
});

describe('calls and returns that an id pairs', () => {
	it.each([
		fixture('start-and-finish.jsonl'),
		fileOf([
			'[',
			'{"ClientId":0,"Kind":false,"Value":{"Op":0},"Id":0},',
			'{"ClientId":0,"Kind":true,"Value":1,"Id":0}]',
		]),
	])('the refusal names the known formats (%#)', async (file) => {
		await expect(verdictOf(file, 'append-list')).rejects.toThrow(
			/:1:1: expected a history in one of the formats jsonl, edn, .*operations, got .*\nThe format of this file is not known/,
		);
	});

	it('converted as the refusal says, the stale tail is found', async () => {
		const events = readFileSync(fixture('start-and-finish.jsonl'), 'utf8')
			.trim()
			.split('\n')
			.map((line) => {
				const { event, op_id: process } = JSON.parse(line);
				if ('Finish' in event)
					return { process, type: 'ok', value: Object.values<{ tail: number }>(event.Finish)[0]?.tail };
				return {
					process,
					type: 'invoke',
					f: event.Start.Append ? 'add' : 'read',
					value: event.Start.Append?.num_records,
				};
			});
		expect(await verdictOf(fileOf(events.map((event) => JSON.stringify(event))), 'counter')).toBe(false);
	});
});
