import { deflateSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { storeLabelOf, storeValueOf } from '../../../harness/model/client/store-values.ts';
import {
	createRpcClient,
	defineSystem,
	type Generator,
	type Invocation,
	type System,
} from '../../../harness/model/index.ts';
import { createRandom } from '../../../harness/model/support/seeded-random.ts';
import { run } from '../../../library/run.ts';
import { storeWorkload } from './index.ts';

const options = { nodeCount: 1, concurrency: 1, rate: 50 };

/** Executes up to `count` operations, one at a time. */
function operationsOf(first: Generator, seed: number, count: number, fails = (_index: number) => false): Invocation[] {
	const context = { time: 0, freeProcesses: [0], processes: [0], concurrency: 1, random: createRandom(`${seed}`, 'g') };
	const operations: Invocation[] = [];
	for (let generator = first; operations.length < count;) {
		const next = generator.next(context);
		if (next.type !== 'operation') break;
		const { invocation } = next.operation;
		const type = fails(operations.push(invocation) - 1) ? 'info' : 'ok';
		generator = next.rest.update(context, { ...invocation, type, process: 0, time: 0 });
	}
	return operations;
}

const textOf = (operations: readonly Invocation[]): string =>
	operations.map(({ f, key = '' }) => `${f} ${key}`).join(', ');
const keysOf = (operations: readonly Invocation[], wanted: string): Set<unknown> =>
	new Set(operations.filter(({ f }) => f === wanted).map(({ key }) => key));

test('50 steps have compactions, "write, write, delete", and unique values of all sizes', () => {
	const texts = new Set<string>();
	for (let seed = 1; seed <= 20; seed++) {
		const operations = operationsOf(storeWorkload.operations(options), seed, 50);
		const text = textOf(operations);
		texts.add(text);
		expect(text.match(/compact/g)?.length).toBeGreaterThanOrEqual(3);
		expect(text).toMatch(/put (\w+), put \1, delete \1/);
		expect(text.match(/(put|delete) kept/g)).toHaveLength(2);
		const labels = operations.filter(({ f }) => f === 'put').map(({ value }) => String(value));
		const values = labels.map(storeValueOf);
		expect(new Set(values).size).toBe(values.length);
		expect(values.map(storeLabelOf)).toEqual(labels);
		expect(values.some(({ length }) => length <= 100) && values.some(({ length }) => length > 4_096)).toBe(true);
		expect(deflateSync(values.join('')).length).toBeGreaterThan(values.join('').length * 0.7);
	}
	expect(texts.size).toBe(20);
});

test('all keys are read after operations have failed, and changes continue if reads keep failing', () => {
	const operations = operationsOf(storeWorkload.operations(options), 1, 130, (index) => index >= 100 && index < 104);
	const after = operations.slice(104);
	const firstChange = after.findIndex(({ f }) => f !== 'get');
	expect(keysOf(after.slice(0, firstChange), 'get')).toEqual(keysOf(operations.slice(0, 100), 'put'));
	expect(textOf(operationsOf(storeWorkload.operations(options), 1, 60, () => true).slice(1))).toContain('put');
});

test('the final reads cover all keys, and are repeated twice at most if one fails', () => {
	const final = storeWorkload.finalOperations!(options);
	const written = keysOf(operationsOf(storeWorkload.operations(options), 1, 3_000), 'put');
	const reads = operationsOf(final, 1, 100);
	expect([...keysOf(reads, 'get')]).toEqual(expect.arrayContaining([...written]));
	expect(operationsOf(final, 1, 100, (index) => index === 2)).toHaveLength(2 * reads.length);
	expect(operationsOf(final, 1, 100, () => true)).toHaveLength(3 * reads.length);
});

const inMemory = defineSystem({
	name: 'in-memory',
	createClient: createRpcClient,
	workloads: [storeWorkload],
	createNode(node) {
		const values = new Map<unknown, unknown>();
		return ({ src, body }) => {
			const { type, key, value } = body as { type: string; key?: string; value?: string };
			if (type === 'put' || type === 'delete') values.set(key, value);
			node.send(src, { type: `${type}_ok`, in_reply_to: body.msg_id!, value: values.get(key) ?? null });
		};
	},
});

test('a system gets one node and whole values, and the history has labels', async () => {
	const { result, history } = await run({ system: inMemory, nemesis: 'none', seed: 1, time: '2s' });
	expect(result).toBe('valid');
	expect(Math.max(...[...history.events()].map(({ value }) => String(value).length))).toBeLessThan(12);
	await expect(run({ system: inMemory, nodes: 3 })).rejects.toThrow('Expected `--nodes 1` for the workload `store`');
});

test('a store in memory loses writes in a crash', async () => {
	const { verdict } = await run({ system: inMemory, seed: 1 });
	expect(verdict.checkers['store']?.anomalies[0]?.type).toBe('lost-write');
});

/** Each `segmentSize` changes form a segment. The store forgets the fifth one when the seventh begins. */
function segmented(segmentSize: number, losesSegment: boolean): System {
	return defineSystem({
		name: 'segmented',
		createClient: createRpcClient,
		workloads: [storeWorkload],
		createNode(node) {
			const changes: { key?: string | undefined; value?: string | undefined }[] = [];
			return ({ src, body }) => {
				const { type, key, value } = body as { type: string; key?: string; value?: string };
				if (type === 'put' || type === 'delete') changes.push({ key, value });
				if (losesSegment && changes.length === 6 * segmentSize) changes.fill({}, 4 * segmentSize, 5 * segmentSize);
				const current = changes.findLast((change) => change.key === key)?.value ?? null;
				node.send(src, { type: `${type}_ok`, in_reply_to: body.msg_id!, value: current });
			};
		},
	});
}

test.each([30, 100])('a lost segment of %i changes shows, although later changes follow it', async (segmentSize) => {
	const given = { nemesis: 'none', seed: 1, time: '30s' };
	const { verdict } = await run({ system: segmented(segmentSize, true), ...given });
	expect(verdict.checkers['store']?.anomalies[0]?.type).toMatch(/^(stale-value|lost-write)$/);
	expect((await run({ system: segmented(segmentSize, false), ...given })).result).toBe('valid');
});

test('only one client reads the keys at the end', () => {
	const context = { time: 0, processes: [0, 1], concurrency: 2, random: createRandom('1', 'g') };
	const reads = storeWorkload.finalOperations!({ ...options, concurrency: 2 }, []);
	expect([[0], [1]].map((freeProcesses) => reads.next({ ...context, freeProcesses }).type)).toEqual([
		'operation',
		'pending',
	]);
});
