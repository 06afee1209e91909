import { expect, it } from 'vitest';
import { run } from '../../../../library/run.ts';
import { limit, repeat } from '../../../generator/index.ts';
import { defineSystem, type Generator, type Message, type NodeId } from '../../../model/index.ts';

/** The node that a client asks answers with its own name. */
const namesBy = (operations: () => Generator) =>
	defineSystem({
		name: 'names',
		nodeCount: 3,
		createNode: (node) => (message: Message<{ type: string }>) =>
			node.reply(message, { type: `${message.body.type}_ok`, value: node.id }),
		operations,
		finalOperations: () => limit(1, repeat({ f: 'read', value: null })),
		check: [{ checker: 'statistics' }],
	});

it('gives the process that replaces another one the same home', async () => {
	const system = namesBy(() => repeat({ f: 'read', value: null }));
	const { history } = await run({
		system,
		nemesis: 'pause',
		concurrency: 4,
		operationTimeout: '200ms',
		time: '10s',
		seed: 1,
	});
	const homes = new Map<number, Set<NodeId>>();
	for (const { process, output, type } of history.operations()) {
		if (type !== 'ok') continue;
		const thread = process % 4;
		homes.set(thread, (homes.get(thread) ?? new Set()).add(output as NodeId));
	}
	expect(Math.max(...[...history.operations()].map(({ process }) => process))).toBeGreaterThan(10);
	expect([...homes].sort()).toEqual([0, 1, 2, 3].map((thread) => [thread, new Set([`n${(thread % 3) + 1}`])]));
});

it('waits for the time of recovery, also if the operations have ended', async () => {
	const system = namesBy(() => limit(5, repeat({ f: 'read', value: null })));
	const { history } = await run({ system, nemesis: 'partition', time: '5s', recovery: '5s', seed: 1 });
	const times = [...history.operations()].map(({ invokedAt }) => invokedAt / 1e9);
	expect(times).toHaveLength(6);
	expect(times.at(-2)).toBeLessThan(1);
	expect(times.at(-1)).toBeGreaterThanOrEqual(10);
});
