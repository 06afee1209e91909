import { expect, it } from 'vitest';
import { defineSystem, run } from '../../../index.ts';
import { repeat } from '../../generator/index.ts';
import type { Message } from '../../model/index.ts';

/** Its nodes refuse to add a member until they have run for `addsAfterMs`. */
async function checkersOf(addsAfterMs: number) {
	const system = defineSystem({
		name: 'members',
		nemeses: [],
		membership: { remove: (node) => ({ f: 'remove', value: node }), add: (node) => ({ f: 'add', value: node }) },
		createNode(node) {
			let adds = false;
			node.setTimer('adds', addsAfterMs, () => {
				adds = true;
			});
			return (message: Message) => {
				const { type } = message.body;
				if (type === 'add' && !adds) node.reply(message, { type: 'error', code: 11, text: 'not now' });
				else node.reply(message, { type: `${type}_ok`, value: 0 });
			};
		},
		operations: () => repeat({ f: 'read', value: null }),
		check: [{ checker: 'linearizability', options: { model: 'register', initial: 0 } }],
	});
	const schedule = 'at 200ms member-remove for 100ms';
	const { checkers } = (await run({ system, schedule, time: '1s', recovery: '1s', seed: 1 })).verdict;
	expect(checkers['linearizability']?.valid).toBe(true);
	return checkers;
}

it('a member may return some seconds after the last operation', async () => {
	expect(Object.values(await checkersOf(8_000)).map(({ valid }) => valid)).toEqual([true]);
});

it('a member that returns late is to review', async () => {
	expect((await checkersOf(60_000))['actions']?.toReview).toMatchObject([{ anomaly: { type: 'late-work' } }]);
});

it('a member that has not returned at the deadline is invalid', async () => {
	expect((await checkersOf(3_600_000))['actions']?.anomalies).toMatchObject([{ type: 'member-not-added' }]);
});
