import { describe, expect, it } from 'vitest';
import { limit, nothing, repeat } from '../../generator/index.ts';
import type { NodeContext } from '../node/node.ts';
import { defineSystem } from './define-system.ts';
import type { WorkloadOptions } from './run-properties.ts';

/** The replies have additional fields without a cast: this test also checks the types. */
const createNode = (node: NodeContext) => ({
	start() {},
	receive: (message: Parameters<NodeContext['reply']>[0]) => node.reply(message, { type: 'read_ok', value: 1 }),
	inspect: () => ({}),
});
const operations = () => repeat({ f: 'add', value: 1 });
const finalOperations = () => limit(3, repeat({ f: 'read', value: null }));
const check = [{ checker: 'linearizability', options: { model: 'counter' } }];

describe('defineSystem', () => {
	it('has final operations, and a swarm by default', () => {
		const system = defineSystem({ name: 'a', createNode, operations, finalOperations, mayAlwaysFail: ['add'], check });
		const [workload] = system.workloads;
		expect(workload).toMatchObject({ name: 'default', checkers: check, mayAlwaysFail: ['add'] });
		expect(workload?.finalOperations?.({} as WorkloadOptions)).toBeDefined();
		expect(system.nemeses).toEqual(['swarm']);
		expect(defineSystem({ name: 'a', createNode, operations, check, nemeses: [] }).nemeses).toEqual([]);
	});

	it('rejects workloads that are not in an array', () => {
		expect(() => defineSystem({ name: 'b', createNode, workloads: JSON.parse('{}') })).toThrow(/to be an array/);
	});

	it('rejects operations together with workloads', () => {
		const workload = { name: 'adds', description: '', operations, checkers: check };
		expect(defineSystem({ name: 'b', createNode, workloads: [workload] })).toMatchObject({
			workloads: [workload],
			defaultWorkload: 'adds',
		});
	});

	it('lets the defaults of a definition override those of its only workload', () => {
		const adds = { name: 'adds', description: '', operations, checkers: check, defaults: { rate: 20, timeMs: 6_000 } };
		const defaultsOf = (...workloads: (typeof adds)[]) =>
			defineSystem({ name: 'b', createNode, workloads, defaults: { rate: 5 } }).workloads[0]?.defaults;
		expect(defaultsOf(adds)).toEqual({ rate: 5, timeMs: 6_000 });
		expect(defaultsOf(adds, { ...adds, name: 'more' })).toEqual(adds.defaults);
	});

	it.each([
		[{ checks: check }, 'Expected a field of a system, got `checks`. Did you mean `check`?'],
		[
			{ program: { image: 'a', port: 1, file: 'b' } },
			'Expected a field of `program`, got `file`. Did you mean `files`?',
		],
		[{ program: { wasi: 'a.wasm', port: 1 } }, 'A program with a `port` cannot be a .wasm file. WebAssembly is only'],
		[{ program: { file: 'a.wasm', port: 1 } }, 'A program with a `port` cannot be a .wasm file'],
		[{ program: { comand: ['a'] } }, 'Expected a field of `program`, got `comand`. Did you mean `command`?'],
		[
			{ mutants: [{ name: 'm', createNode, seen: 'a' }] },
			'Expected a field of the mutant `m`, got `seen`. Did you mean `seenIn`?',
		],
		[{ mutants: [{ name: 'm', program: { command: ['a'], evn: {} } }] }, 'Expected a field of `program`, got `evn`'],
		[{ actions: { backup: { run() {}, restor() {} } } }, 'the action `backup`, got `restor`. Did you mean `restore`?'],
		[{ replicaData: { raed() {} } }, 'Expected a field of `replicaData`, got `raed`'],
		[{ nodes: { a: { command: ['a'] } }, replicaData: { read() {} } }, 'to have at least two `replicas`'],
		[{ nodes: { a: { command: ['a'] } }, actions: { b: { run() {}, nodeCountMin: 2 } } }, 'possible with the 1 node'],
	])('rejects unknown fields: %j', (fields, message) => {
		const definition = { name: 'c', operations, check, ...fields } as unknown as Parameters<typeof defineSystem>[0];
		expect(() => defineSystem(definition)).toThrow(message);
	});
});

describe('a definition of a server', () => {
	const shared = { name: 'shared', description: '', operations: () => nothing, checkers: [], usualNemeses: ['crash'] };
	const define = (more: object, program: object = {}) =>
		defineSystem({ name: 'db', program: { port: 1, command: () => ['db'], ...program }, workloads: [shared], ...more });

	it('overrides the usual nemeses of a workload if it promises less', () => {
		const usualOf = (more: object) => define(more).workloads[0]?.usualNemeses;
		expect([{}, { tolerates: ['crash'] }].map(usualOf)).toEqual([['crash'], ['crash']]);
		expect([{ nemeses: ['crash-one'] }, { tolerates: ['pause'] }].map(usualOf)).toEqual([undefined, undefined]);
	});

	it('is refused if it tolerates what is no kind of fault', () => {
		expect(() => define({ tolerates: ['crahs'] })).toThrow('Did you mean `crash`?');
		expect(() => define({ tolerates: ['crash-lost'] })).toThrow('belong in `nemeses`');
		expect(() => define({ tolerates: 'crash' })).toThrow('to be a list');
	});

	it('is refused if the arguments of a setting are no list', () => {
		expect(() => define({}, { settings: { tiny: { args: '--tiny' } } })).toThrow('to be a list');
	});
});
