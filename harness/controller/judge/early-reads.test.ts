import { describe, expect, it } from 'vitest';
import { defineSystem, run } from '../../../index.ts';
import { serviceWorkloads } from '../../../systems/index.ts';
import { createRpcClient, type JsonValue, type Message } from '../../model/index.ts';

const publishedAtMs = 800_000;

interface Backlog {
	readonly workload: string;
	/** What a read returns after the publication. */
	read(added: readonly number[]): JsonValue;
	/** The violations of the final check, for the number of pending jobs. */
	violations(pending: number): readonly unknown[];
}

/** The node works off a backlog for longer than the deadline. Reads show nothing until it has finished. */
async function verdictOf({ workload, read, violations }: Backlog, allow: readonly string[] = []) {
	const system = defineSystem({
		name: 'backlog',
		nodeCount: 1,
		nemeses: [],
		createClient: createRpcClient,
		createNode(node) {
			const added: number[] = [];
			let isPublished = false;
			node.setTimer('publish', publishedAtMs, () => {
				isPublished = true;
			});
			return (message: Message) => {
				const { type, value } = message.body as { type: string; value?: number };
				if (type === 'add') added.push(value!);
				node.reply(message, { type: `${type}_ok`, value: type === 'add' ? value : read(isPublished ? added : []) });
			};
		},
		workloads: serviceWorkloads.filter(({ name }) => name === workload),
		finalChecks: {
			done: { eventually: async ({ now }) => violations(Math.max(0, Math.ceil((publishedAtMs - now()) / 8000))) },
		},
	});
	return (await run({ system, time: '1s', recovery: '0s', seed: 1, allow })).verdict;
}

const sum = (added: readonly number[]): number => added.reduce((a, b) => a + b, 0);
const ids = (pending: number) => Array.from({ length: pending }, (_, id) => id);

describe.each([
	{ workload: 'counter', checker: 'counter', read: sum },
	{ workload: 'set', checker: 'set-full', read: (added: readonly number[]) => [...added] },
])('the final reads of $workload give up while a final check makes progress', ({ workload, checker, read }) => {
	it('is to review if their repetition shows everything', async () => {
		const { valid, checkers } = await verdictOf({ workload, read, violations: ids });
		expect(valid).toBe('unknown');
		expect(checkers[checker]?.toReview?.[0]?.behavior).toMatch(/during unfinished work$/);
	});

	it('is invalid if their repetition still misses an addition', async () => {
		const { checkers } = await verdictOf({ workload, read: (added) => read(added.slice(0, -1)), violations: ids });
		expect(checkers[checker]?.valid).toBe(false);
	});

	it('is to review if the check never settles', async () => {
		let round = 0;
		const { valid, checkers } = await verdictOf({ workload, read, violations: () => [round++] });
		expect(valid).toBe('unknown');
		expect(checkers[checker]?.toReview?.[0]?.behavior).toMatch(/during unfinished work$/);
	});
});

it('stays unknown after an acceptance if the history cannot be checked without the early final reads', async () => {
	let round = 0;
	const backlog = { workload: 'set', read: (added: readonly number[]) => [...added], violations: () => [round++] };
	const { checkers } = await verdictOf(backlog);
	const allow = Object.values(checkers).flatMap(({ toReview = [] }) => toReview.map(({ behavior }) => behavior));
	expect((await verdictOf(backlog, allow)).checkers['set-full']).toMatchObject({
		valid: 'unknown',
		reason: expect.stringContaining('could not be checked without its early final reads'),
	});
});
