import { expect, it } from 'vitest';
import { defineSystem, type Message, run, UsageError } from '../../../index.ts';
import { repeat } from '../../generator/index.ts';

const pings = { operations: () => repeat({ f: 'ping', value: null }), check: [{ checker: 'statistics' }] };

/** Throws after a restart, because unsynced data is missing. */
const fragile = defineSystem({
	...pings,
	name: 'fragile',
	nemeses: ['crash'],
	createNode: (node) => ({
		start() {
			const [last] = node.storage.read('log').slice(-1) as unknown as { readonly id: number }[];
			if (node.storage.list().length > 0) node.log(`${last!.id}`);
		},
		receive(message: Message) {
			node.storage.replace('log', []);
			node.storage.sync(() => node.reply(message, { type: 'ping_ok' }));
		},
		inspect: () => ({}),
	}),
});

/** Nodes that thank each other forever: each duplicated message adds an endless exchange. */
const polite = defineSystem({
	...pings,
	name: 'polite',
	nemeses: ['duplicate'],
	createNode: (node) => ({
		start() {
			for (const peer of node.peers) node.send(peer, { type: 'thanks' });
		},
		receive(message: Message) {
			if (message.body.type === 'thanks') node.send(message.src, { type: 'thanks' });
			else node.reply(message, { type: 'ping_ok' });
		},
		inspect: () => ({}),
	}),
});

/** Throws before its first success. */
const broken = defineSystem({
	...pings,
	name: 'broken',
	nemeses: ['crash'],
	createNode: () => {
		throw new Error('no such file');
	},
});

it.each([
	[fragile, 'node-crashed', /TypeError: .*\(reading 'id'\)\n.*misbehaving-programs\.test\.ts:\d+.*`crash` \(inject\)/s],
	[polite, 'event-storm', /`send n\d n\d`.*`thanks`.*misbehaving-programs\.test\.ts:\d+.*`duplicate` \(inject\)/s],
])('reports a program that fails under a fault as an anomaly: $0.name', async (system, type, message) => {
	const test = { system, seed: '1', forbid: ['exit'] };
	const first = await run(test);
	const second = await run(test);
	expect(first.verdict.valid).toBe(false);
	expect(first.verdict.checkers['programs']?.anomalies).toEqual([
		expect.objectContaining({ type, message: expect.stringMatching(message) }),
	]);
	expect(second.verdict.traceHash).toBe(first.verdict.traceHash);
});

it('leaves an exception that needs a fault to review', async () => {
	expect((await run({ system: fragile, seed: '1' })).verdict).toMatchObject({
		valid: 'unknown',
		checkers: { programs: { toReview: [{ behavior: expect.stringMatching(/^exit of a node: TypeError: .*'id'/) }] } },
	});
});

it('reports an exception after a fault as an anomaly if it needs none', async () => {
	const system = defineSystem({
		...pings,
		name: 'tired',
		nemeses: [],
		createNode: (node) => (message) => {
			if (node.monotonic() > 1_000) throw new Error('tired');
			node.reply(message, { type: 'ping_ok' });
		},
	});
	const { verdict } = await run({ system, seed: '1', schedule: 'at 100ms pause n1 for 10ms' });
	expect(verdict).toMatchObject({ valid: false, checkers: { programs: { anomalies: [{ type: 'node-crashed' }] } } });
});

it('reports a program that never worked as an error', async () => {
	await expect(run({ system: broken, seed: '1' })).rejects.toThrow(
		/The program of n1 threw: Error: no such file\n.*misbehaving-programs\.test\.ts/,
	);
});

it('ends the run if a client reports that it does not work', async () => {
	const system = defineSystem({
		...pings,
		name: 'no-library',
		nemeses: [],
		createNode: () => () => {},
		createClient: ({ stopRun }) => ({
			invoke: () => stopRun(new UsageError('Install the package `pg`')),
			receive() {},
		}),
	});
	await expect(run({ system, seed: '1' })).rejects.toThrow('Install the package `pg`');
});
