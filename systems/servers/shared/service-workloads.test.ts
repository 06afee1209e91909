import { describe, expect, it } from 'vitest';
import {
	defineSystem,
	type JsonValue,
	type Message,
	type NodeContext,
	reviewItemsOf,
	type System,
} from '../../../harness/model/index.ts';
import { run, type TestDefinition } from '../../../library/run.ts';
import { serviceWorkloads } from './service-workloads.ts';

type Balances = Record<string, number>;

/** One server with a counter, accounts or a stock. The bug: it loses every 40th change, or oversells. */
function till(workload: string, hasBug: boolean): System {
	return defineSystem({
		name: 'till',
		nodeCount: 1,
		workloads: serviceWorkloads.filter(({ name }) => name === workload),
		nemeses: [],
		createNode(node) {
			let count = 0;
			let changes = 0;
			const balances: Balances = workload === 'account' ? { a: 9, b: 9, c: 9, d: 9, e: 9 } : { stock: 200, sold: 0 };
			const move = (from: string, to: string, amount: number, isChecked: boolean): boolean => {
				if (isChecked && balances[from]! < amount) return false;
				balances[from] = balances[from]! - amount;
				if (!hasBug || workload === 'inventory' || changes++ % 40 !== 39) balances[to] = balances[to]! + amount;
				return true;
			};
			return (message: Message<{ type: string; value: JsonValue }>) => {
				const { type, value } = message.body;
				const answer = (isDone: boolean, result: JsonValue) =>
					node.reply(
						message,
						isDone ? { type: `${type}_ok`, value: result } : { type: 'error', code: 22, text: 'refused' },
					);
				if (type === 'read') answer(true, workload === 'counter' ? count : { ...balances });
				if (type === 'add') {
					if (!hasBug || changes++ % 40 !== 39) count += Number(value);
					answer(true, value);
				}
				if (type === 'buy') answer(move('stock', 'sold', Number(value), !hasBug), value);
				if (type === 'transfer') {
					const { from, to, amount } = value as { from: string; to: string; amount: number };
					answer(move(from, to, amount, true), value);
				}
			};
		},
	});
}

it.each([
	['counter', 'counter'],
	['account', 'bank'],
	['inventory', 'inventory'],
])('%s accepts a correct service, and finds the bug of another', async (workload, checker) => {
	const verdicts = await Promise.all(
		[false, true].map(async (hasBug) => {
			const { verdict } = await run({ system: till(workload, hasBug), time: '5s', recovery: '1s', seed: 1 });
			return verdict;
		}),
	);
	expect(
		verdicts.map(({ valid }) => valid),
		JSON.stringify(verdicts[0]?.checkers),
	).toEqual([true, false]);
	expect(verdicts[1]?.checkers[checker]?.valid).toBe(false);
});

describe('set, with replicas that gossip', () => {
	/** @param atTheEnd what n2 does for a few seconds when the final reads begin */
	const verdictOf = async (gossipMs: number, neverSent?: number, atTheEnd?: 'fails' | 'is silent') => {
		const system = defineSystem({
			name: 'gossip',
			nodeCount: 2,
			workloads: serviceWorkloads.filter(({ name }) => name === 'set'),
			nemeses: [],
			allow: ['stale-element'],
			createNode(node) {
				const elements = new Set<number>();
				const peer = node.id === 'n1' ? 'n2' : 'n1';
				const gossip = (): void =>
					node.setTimer('gossip', gossipMs, () => {
						node.send(peer, { type: 'gossip', value: [...elements].filter((one) => one !== neverSent) });
						gossip();
					});
				return {
					start: gossip,
					inspect: () => ({}),
					receive(message: Message) {
						const { type, value } = message.body as { type: string; value: number | number[] };
						const isDown = node.id === 'n2' && type === 'read' && node.monotonic() > 2_400 && node.monotonic() < 9_000;
						if (isDown && atTheEnd === 'fails') node.reply(message, { type: 'error', code: 11, text: 'not now' });
						if (isDown && atTheEnd !== undefined) return;
						if (type !== 'read') for (const element of [value].flat()) elements.add(element);
						if (type !== 'gossip')
							node.reply(message, { type: `${type}_ok`, value: type === 'read' ? [...elements] : value });
					},
				};
			},
		});
		return (await run({ system, time: '2s', recovery: '500ms', operationTimeout: '500ms', seed: 1 })).verdict;
	};

	it('waits for the last elements', async () => {
		expect((await verdictOf(2_000)).valid).toBe(true);
	});

	it('leaves a long delay to review', async () => {
		expect(reviewItemsOf(await verdictOf(60_000))).toMatchObject([
			{ behavior: expect.stringMatching(/^elements within/) },
		]);
	});

	it.each([3, 4, 5, 6])('finds the element %d, which one replica never gets', async (element) => {
		const { checkers } = await verdictOf(2_000, element);
		expect(checkers['set-full']?.anomalies).toMatchObject([{ type: 'lost-element', details: { value: element } }]);
	});

	it.each(['fails', 'is silent'] as const)('reads a replica again that %s at the end', async (atTheEnd) => {
		const { checkers } = await verdictOf(2_000, 3, atTheEnd);
		expect(checkers['set-full']?.anomalies).toMatchObject([{ type: 'lost-element', details: { value: 3 } }]);
		expect((await verdictOf(2_000, undefined, atTheEnd)).checkers['set-full']?.valid).toBe(true);
	});
});

/** Nodes that share nothing. Each answers with the result of its own `execute`, or refuses if that is undefined. */
async function checkersOf(
	workload: string,
	nodeCount: number,
	create: (node: NodeContext) => (f: string, value: number) => JsonValue | undefined,
	settings: Partial<TestDefinition> = {},
) {
	const system = defineSystem({
		name: 'separate',
		nodeCount,
		workloads: serviceWorkloads.filter(({ name }) => name === workload),
		nemeses: [],
		createNode(node) {
			const execute = create(node);
			return (message: Message<{ type: string; value: number }>) => {
				const { type } = message.body;
				const value = execute(type, message.body.value);
				const refusal = { type: 'error', code: 22, text: 'refused' };
				node.reply(message, value === undefined ? refusal : { type: `${type}_ok`, value });
			};
		},
	});
	const { verdict } = await run({ system, time: '2s', recovery: '500ms', seed: 1, ...settings });
	const types = Object.values(verdict.checkers).flatMap(({ anomalies }) => anomalies.map(({ type }) => type));
	return [verdict.valid, ...new Set(types)];
}

it.each([
	[1, 30, [true]],
	[2, 30, [false, 'oversold']],
	[2, 100_000, [false, 'lost-sale']],
])('inventory, with %d nodes that each sell the same %d', async (nodeCount, total, expected) => {
	const shop = () => {
		let sold = 0;
		return (f: string, amount: number) => {
			if (f === 'read') return { stock: total - sold, sold };
			if (sold + amount > total) return undefined;
			sold += amount;
			return amount;
		};
	};
	expect(await checkersOf('inventory', nodeCount, shop)).toEqual(expected);
});

it.each([
	[2_000, [true]],
	[undefined, [false, 'unexpected-sale']],
])('inventory, with declined payments whose reservations end after %s ms', async (cancelsMs, expected) => {
	const shop = (node: NodeContext) => {
		let sold = 0;
		let count = 0;
		return (f: string, amount: number) => {
			if (f === 'read') return { stock: 100_000 - sold, sold };
			sold += amount;
			if (++count % 5 !== 0) return amount;
			const cancel = (): void => {
				sold -= amount;
			};
			if (cancelsMs !== undefined) node.setTimer(`cancel ${count}`, cancelsMs, cancel);
			return undefined;
		};
	};
	expect(await checkersOf('inventory', 1, shop)).toEqual(expected);
});

it.each([
	[2_000, [], ['unknown']],
	[2_000, ['reads of unfinished purchases'], [true]],
	[undefined, ['reads of unfinished purchases'], [false, 'wrong-total']],
])(
	'inventory, with reservations that count as neither stock nor sales and end after %s ms: %j',
	async (cancelsMs, allow, expected) => {
		const shop = (node: NodeContext) => {
			let stock = 100_000;
			let sold = 0;
			let count = 0;
			return (f: string, amount: number) => {
				if (f === 'read') return { stock, sold };
				stock -= amount;
				if (++count % 5 !== 0) {
					sold += amount;
					return amount;
				}
				const cancel = (): void => {
					stock += amount;
				};
				if (cancelsMs !== undefined) node.setTimer(`cancel ${count}`, cancelsMs, cancel);
				return undefined;
			};
		};
		expect(await checkersOf('inventory', 1, shop, { allow })).toEqual(expected);
	},
);

describe.each([
	['its only node', 1],
	['one of two nodes', 2],
])('inventory, after a crash of %s', (_, nodeCount) => {
	it.each([
		[0, true],
		[Infinity, 'unknown'],
	])('that claims for %d ms to be sold out', async (refusesMs, valid) => {
		let sold = 0;
		const shop = (node: NodeContext) => {
			const refusesUntil = node.monotonic() > 100 ? node.monotonic() + refusesMs : 0;
			if (node.monotonic() < 100) sold = 0;
			return (f: string, amount: number) => {
				if (f === 'read') return { stock: 200 - sold, sold };
				if (sold + amount > 200 || node.monotonic() < refusesUntil) return undefined;
				sold += amount;
				return amount;
			};
		};
		const settings = { schedule: 'at 500ms crash n1 for 10ms', time: '1s', recovery: '6s' };
		expect(await checkersOf('inventory', nodeCount, shop, settings)).toEqual([valid]);
	});
});

it.each([
	[undefined, [true]],
	[22, [false, 'lost-element']],
])('queue, with shards that deliver after a second and drop the message %s', async (dropped, expected) => {
	const shard = (node: NodeContext) => {
		const ready: number[] = [];
		return (f: string, message: number) => {
			if (f === 'drain') return ready.splice(0);
			if (f === 'dequeue') return ready.shift() ?? null;
			if (message !== dropped) node.setTimer(`deliver ${message}`, 1_000, () => ready.push(message));
			return message;
		};
	};
	expect(await checkersOf('queue', 5, shard)).toEqual(expected);
});

it.each([
	['first', [true]],
	['last', [true]],
	['never', ['unknown']],
])('queue, which delivers the messages from before a crash %s', async (order, expected) => {
	let waiting: number[] = [];
	const broker = (node: NodeContext) => {
		const old = node.monotonic() > 100 ? waiting : [];
		const recent: number[] = [];
		waiting = recent;
		return (f: string, message: number) => {
			if (f === 'drain') return [...old.splice(0), ...recent.splice(0)];
			if (f === 'enqueue') return recent.push(message) && message;
			if (order === 'first') return old.shift() ?? recent.shift() ?? null;
			return recent.shift() ?? (order === 'last' ? old.shift() : undefined) ?? null;
		};
	};
	const settings = { schedule: 'at 1500ms crash n1 for 10ms', recovery: '6s' };
	expect(await checkersOf('queue', 1, broker, settings)).toEqual(expected);
});

it('queue ends although the service repeats a message for ever', async () => {
	const broker = () => {
		const waiting: number[] = [];
		return (f: string, message: number) => {
			if (f === 'enqueue') return waiting.push(message) && message;
			return f === 'drain' ? waiting.splice(0) : (waiting[0] ?? null);
		};
	};
	expect(await checkersOf('queue', 1, broker)).toEqual(['unknown']);
});

describe.each([
	['counter', 'wrong-sum'],
	['inventory', 'lost-sale'],
])('%s, with three workers of which one misses the first change', (workload, type) => {
	it.each([
		[4_000, [true]],
		[Infinity, [false, type]],
	])('for %d ms', async (repairedAtMs, expected) => {
		const workers = (node: NodeContext) => {
			let total = 0;
			let first: number | undefined;
			let reads = 0;
			return (f: string, amount: number) => {
				if (f !== 'read') {
					first ??= amount;
					total += amount;
					return amount;
				}
				const isBehind = reads++ % 3 === 2 && node.monotonic() < repairedAtMs;
				const seen = total - (isBehind ? (first ?? 0) : 0);
				return workload === 'counter' ? seen : { stock: 100_000 - seen, sold: seen };
			};
		};
		expect(await checkersOf(workload, 1, workers)).toEqual(expected);
	});
});

it('account finds money that the first transfer loses', async () => {
	const bank = () => {
		let a = 10;
		return (f: string, transfer: number) => {
			if (f === 'read') return { a, b: 10 };
			a = 9;
			return transfer;
		};
	};
	for (const seed of [1, 2, 3]) expect(await checkersOf('account', 1, bank, { seed })).toEqual([false, 'wrong-total']);
});

it('lock waits for a replica that lags', async () => {
	const list: { readonly element: number; readonly atMs: number }[] = [];
	const replica = (node: NodeContext) => (f: string, element: number) => {
		if (f === 'read') return list.filter(({ atMs }) => atMs < node.monotonic() - 1_000).map((one) => one.element);
		list.push({ element, atMs: node.monotonic() });
		return element;
	};
	expect(await checkersOf('lock', 1, replica, { allow: ['stale-element'] })).toEqual([true]);
});

it.each([
	[false, [true]],
	[true, ['unknown']],
])('lock, with writes that are lost until a repair: %s', async (losesWrites, expected) => {
	const list = (node: NodeContext) => {
		const elements: number[] = [];
		return (f: string, element: number) => {
			if (f === 'read') return [...elements];
			if (losesWrites && element % 10 === 3) node.setTimer(`repair ${element}`, 1_000, () => elements.push(element));
			else elements.push(element);
			return element;
		};
	};
	expect(await checkersOf('lock', 1, list)).toEqual(expected);
});

it.each([
	[500, [true]],
	[Infinity, ['unknown']],
])('set-with-deletions, whose old elements cannot be deleted for %d ms after a crash', async (refusesMs, expected) => {
	const elements = new Set<number>();
	const set = (node: NodeContext) => {
		const startedAt = node.monotonic();
		if (startedAt < 100) elements.clear();
		const old = new Set(elements);
		return (f: string, element: number) => {
			if (f === 'read') return [...elements];
			if (f === 'add') elements.add(element);
			else if (old.has(element) && node.monotonic() < startedAt + refusesMs) return undefined;
			else elements.delete(element);
			return element;
		};
	};
	const settings = { schedule: 'at 500ms crash n1 for 10ms', time: '1s', recovery: '6s' };
	expect(await checkersOf('set-with-deletions', 1, set, settings)).toEqual(expected);
});
