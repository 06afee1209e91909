import { expect, it } from 'vitest';
import { defineSystem, type Message, run } from '../../index.ts';
import { serviceWorkloads } from '../index.ts';

type Body = { type: string; value: number; live: number[]; dead: [number, number][] };

/** A set whose nodes gossip their elements and tombstones, and forget a tombstone after a grace period. */
function mesh(graceMs: number) {
	return defineSystem({
		name: 'mesh',
		nodeCount: 3,
		createNode(node) {
			const live = new Set<number>();
			const dead = new Map<number, number>();
			const gossip = (): void => {
				for (const [element, at] of dead) if (node.now() > at + graceMs) dead.delete(element);
				for (const peer of node.peers)
					node.send(peer, { type: 'gossip', live: [...live], dead: [...dead] } as Message['body']);
				node.setTimer('gossip', 500, gossip);
			};
			const merge = (body: Body): void => {
				for (const [element, at] of body.dead) dead.set(element, at);
				for (const element of body.live) live.add(element);
				for (const element of dead.keys()) live.delete(element);
			};
			const serve = ({ type, value }: Body) => {
				if (type === 'read') return [...live];
				if (type === 'add') live.add(value);
				else if (live.delete(value)) dead.set(value, node.now());
				else return null;
				return value;
			};
			return {
				start: gossip,
				receive(message) {
					const body = message.body as Body;
					if (body.type === 'gossip') merge(body);
					else node.reply(message, { type: 'answer', value: serve(body) } as Message['body']);
				},
				inspect: () => ({}),
			};
		},
		createClient({ home, send }) {
			let done: (value: number | null) => void = () => {};
			return {
				invoke({ f, value }, complete) {
					done = (result) =>
						complete(result === null ? { type: 'fail', error: 'absent' } : { type: 'ok', value: result });
					send(home, { type: f, value } as Message['body']);
				},
				receive: ({ body }) => done((body as Body).value),
			};
		},
		workloads: serviceWorkloads.filter(({ name }) => name === 'set-with-deletions'),
	});
}

it.each([
	[3_000, false, ['resurrected-element']],
	[Infinity, true, []],
])('judges a set whose tombstones last for %d ms', async (graceMs, valid, types) => {
	const schedule = 'at 3s cut n1 from others for 8s';
	const { verdict } = await run({ system: mesh(graceMs), seed: 1, time: '12s', rate: 20, schedule });
	expect([...new Set(verdict.checkers['set-full']?.anomalies.map(({ type }) => type))]).toEqual(types);
	expect(verdict.valid).toBe(valid);
});

it('deletes only elements whose addition was acknowledged', async () => {
	const schedule = 'at 1s pause n1 for 3s';
	const { history } = await run({ system: mesh(Infinity), seed: 1, time: '8s', operationTimeout: '200ms', schedule });
	const operations = [...history.operations()];
	const unacknowledged = operations.filter(({ f, type }) => f === 'add' && type !== 'ok').map(({ input }) => input);
	const deleted = operations.filter(({ f }) => f === 'delete').map(({ input }) => input);
	expect(unacknowledged.some((element) => Number(element) < Number(deleted.at(-1)))).toBe(true);
	expect(deleted.filter((element) => unacknowledged.includes(element))).toEqual([]);
});
