import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type {
	ClusterFault,
	CreateNode,
	JsonValue,
	Message,
	MessageBody,
	NodeContext,
	NodeProgram,
} from '../../model/index.ts';
import { createRandom } from '../../model/support/seeded-random.ts';
import type { Cluster } from '../cluster.ts';
import type { Deployment } from '../deployment.ts';
import { createSimulation } from '../index.ts';
import { EventStarvedError } from '../runtime-error.ts';
import type { SimulationOptions } from './engine/options.ts';
import type { SimulatedCluster } from './simulated-cluster.ts';

type Text = MessageBody & { readonly text?: JsonValue };

/** A node with an inline handler. */
function node(
	handle: (context: NodeContext, message: Message<Text>) => void,
	start?: (context: NodeContext) => void,
): CreateNode {
	return (context): NodeProgram => ({
		start: () => start?.(context),
		receive: (message) => handle(context, message as Message<Text>),
		inspect: () => ({}),
	});
}

async function deploy(
	create: CreateNode,
	options: Partial<SimulationOptions> = {},
	seed = '1',
	more: Partial<Deployment> = {},
): Promise<SimulatedCluster> {
	const deployment: Deployment = {
		runId: 'test',
		seed,
		nodes: ['n1', 'n2', 'n3'],
		program: { kind: 'node', createNode: create, system: 'test' },
		...more,
	};
	return createSimulation(options).deploy(deployment);
}

const pass = (cluster: Cluster, ms: number): Promise<void> =>
	cluster.drive((finish) => void cluster.clock.setTimer(ms * 1e6, finish));

const inject = (cluster: Cluster, fault: ClusterFault): (() => void) => {
	cluster.inject(fault, () => {});
	return () => cluster.heal(fault, () => {});
};

/** Gossip with random timers and storage: exercises every kind of event. */
const gossip: CreateNode = (context) => {
	let heard = context.storage.read('heard').length;
	const tick = (): void => {
		context.send(context.random.pick(context.peers), { type: 'gossip', text: context.random.integer(0, 9) } as Text);
		context.setTimer('tick', context.random.integer(1, 20), tick);
	};
	return {
		start: tick,
		receive: (message) => {
			heard++;
			context.storage.append('heard', (message.body as Text).text ?? null);
			context.storage.sync(() => context.log(`synced ${heard}`));
		},
		inspect: () => ({ heard }),
	};
};

async function gossipFor(seed: string, ms: number): Promise<{ hash: string | null; lines: string[] }> {
	const cluster = await deploy(gossip, {}, seed);
	const random = createRandom(seed, 'faults');
	for (let i = 0; i < 5; i++) {
		const nodes = [random.pick(cluster.nodes)];
		const links = [{ from: 'n1', to: 'n2' }];
		const fault = random.pick<ClusterFault>([
			{ kind: 'crash', nodes },
			{ kind: 'pause', nodes },
			{ kind: 'cut', links },
			{ kind: 'loss', links, probability: 0.5 },
			{ kind: 'duplicate', links, probability: 0.5 },
			{ kind: 'delay', links, delay: { kind: 'uniform', minMs: 1, maxMs: 50 } },
			{ kind: 'clock-drift', nodes, rate: 2 },
		]);
		const heal = inject(cluster, fault);
		await pass(cluster, ms / 5);
		heal();
	}
	return { hash: cluster.traceHash(), lines: [...cluster.trace()] };
}

describe('determinism', () => {
	it('gives the same trace, line by line, for the same seed', async () => {
		for (const seed of ['1', '2', '18446744073709551615']) {
			const a = await gossipFor(seed, 500);
			const b = await gossipFor(seed, 500);
			expect(a.lines.length).toBeGreaterThan(300);
			expect(b).toEqual(a);
		}
	});

	it('gives another trace for another seed', async () => {
		const hashes = await Promise.all(Array.from({ length: 20 }, async (_, i) => (await gossipFor(`${i}`, 100)).hash));
		expect(new Set(hashes).size).toBe(20);
	});

	it('has the same hash whether or not the trace is kept', async () => {
		const kept = await deploy(gossip, { keepTrace: true });
		const hashed = await deploy(gossip, { keepTrace: false });
		await pass(kept, 300);
		await pass(hashed, 300);
		expect(hashed.traceHash()).toBe(kept.traceHash());
		expect([...hashed.trace()]).toEqual([]);
	});

	it('has the expected hash, also in later versions', async () => {
		expect((await gossipFor('7', 500)).hash).toMatchInlineSnapshot(`"507f8859b519a702"`);
	});
});

describe('network', () => {
	const heardBy = async (fault: ClusterFault | undefined, count: number): Promise<{ n2: number; n3: number }> => {
		const heard = { n1: 0, n2: 0, n3: 0 };
		const cluster = await deploy(
			node(
				(context) => void heard[context.id as 'n1']++,
				(context) => {
					if (context.id !== 'n1') return;
					context.setTimer('send', 5, () => {
						for (let i = 0; i < count; i++) for (const peer of context.peers) context.send(peer, { type: 'hello' });
					});
				},
			),
		);
		if (fault !== undefined) inject(cluster, fault);
		await pass(cluster, 1000);
		return { n2: heard.n2, n3: heard.n3 };
	};
	const links = [{ from: 'n1', to: 'n2' }];

	it('delivers everything exactly once without faults', async () => {
		expect(await heardBy(undefined, 1000)).toEqual({ n2: 1000, n3: 1000 });
	});
	it('cuts only one direction of one link', async () => {
		expect(await heardBy({ kind: 'cut', links }, 1000)).toEqual({ n2: 0, n3: 1000 });
		expect(await heardBy({ kind: 'cut', links: [{ from: 'n2', to: 'n1' }] }, 1000)).toEqual({ n2: 1000, n3: 1000 });
	});
	it('loses and duplicates at the given rate', async () => {
		const lossy = await heardBy({ kind: 'loss', links, probability: 0.3 }, 10_000);
		expect(lossy.n2 / 10_000).toBeCloseTo(0.7, 1);
		expect(lossy.n3).toBe(10_000);
		const doubled = await heardBy({ kind: 'duplicate', links, probability: 0.3 }, 10_000);
		expect(doubled.n2 / 10_000).toBeCloseTo(1.3, 1);
	});
	it('lets messages overtake each other, more often with a delay', async () => {
		const inversions = async (fault: ClusterFault | undefined): Promise<number> => {
			const order: number[] = [];
			const cluster = await deploy(
				node(
					(_, message) => void order.push(message.body.text as number),
					(context) => {
						if (context.id === 'n1')
							for (let i = 0; i < 200; i++)
								context.setTimer(`${i}`, 5 + i, () => context.send('n2', { type: 't', text: i } as Text));
					},
				),
			);
			if (fault !== undefined) inject(cluster, fault);
			await pass(cluster, 1000);
			expect(order.toSorted((a, b) => a - b)).toEqual(Array.from({ length: 200 }, (_, i) => i));
			return order.filter((value, i) => i > 0 && value < order[i - 1]!).length;
		};
		const calm = await inversions(undefined);
		expect(calm).toBeGreaterThan(0);
		expect(await inversions({ kind: 'delay', links, delay: { kind: 'uniform', minMs: 0, maxMs: 50 } })).toBeGreaterThan(
			2 * calm,
		);
	});
	it('refuses a body that is not JSON, and names the node', async () => {
		const cluster = await deploy(
			node(
				() => {},
				(context) => context.send('n2', { type: 'x', text: new Map() as never } as Text),
			),
		);
		await expect(pass(cluster, 10)).rejects.toThrow(
			/program of n1 threw.*Expected plain JSON data in `text`, got Map/s,
		);
	});
});

describe('disk', () => {
	/** Runs `write` on n1, crashes it after `ms`, and returns the data that the restarted node reads. */
	const survivors = async (
		seed: string,
		write: (context: NodeContext) => void,
		ms: number,
	): Promise<Record<string, readonly JsonValue[]>> => {
		const found: Record<string, readonly JsonValue[]> = {};
		let incarnations = 0;
		const create = node(
			() => {},
			(context) => {
				if (context.id !== 'n1') return;
				if (++incarnations === 1) write(context);
				else for (const file of context.storage.list()) found[file] = [...context.storage.read(file)];
			},
		);
		const cluster = await deploy(create, {}, seed);
		await pass(cluster, ms);
		const heal = inject(cluster, { kind: 'crash', nodes: ['n1'] });
		heal();
		await pass(cluster, 1);
		expect(incarnations).toBe(2);
		return found;
	};

	it('keeps synced data and a prefix of the unsynced writes of each file', async () => {
		await fc.assert(
			fc.asyncProperty(fc.nat().map(String), fc.nat(10), fc.nat(10), async (seed, synced, unsynced) => {
				const found = await survivors(
					seed,
					({ storage, setTimer }) => {
						for (let i = 0; i < synced; i++) storage.append('a', i);
						storage.sync(() => {});
						setTimer('later', 50, () => storage.append('a', ...Array.from({ length: unsynced }, (_, i) => synced + i)));
					},
					100,
				);
				const survived = found['a'] ?? [];
				expect(survived.length).toBeGreaterThanOrEqual(synced);
				expect(survived).toEqual(Array.from({ length: survived.length }, (_, i) => i));
			}),
		);
	});

	it('loses, tears and reorders unsynced data, each in some run', async () => {
		const outcomes = new Set<string>();
		for (let seed = 0; seed < 200; seed++) {
			const found = await survivors(
				`${seed}`,
				({ storage }) => {
					storage.append('a', 1, 2);
					storage.append('b', 1);
				},
				0,
			);
			outcomes.add(`${found['a']?.length ?? 0}${found['b']?.length ?? 0}`);
		}
		// Nothing; all; a part of `a`; `b` without the earlier `a`.
		for (const outcome of ['00', '21', '10', '01']) expect(outcomes).toContain(outcome);
	});

	it('replaces a file completely or not at all', async () => {
		const outcomes = new Set<string>();
		for (let seed = 0; seed < 100; seed++) {
			const found = await survivors(
				`${seed}`,
				({ storage, setTimer }) => {
					storage.append('a', 1, 2, 3);
					storage.sync(() => {});
					setTimer('later', 50, () => storage.replace('a', [4, 5]));
				},
				60,
			);
			outcomes.add(String(found['a']));
		}
		expect([...outcomes].toSorted()).toEqual(['1,2,3', '4,5']);
	});

	it('calls syncs back in the order of their calls', async () => {
		const order: number[] = [];
		const cluster = await deploy(
			node(
				() => {},
				({ id, storage }) => {
					if (id === 'n1') for (let i = 0; i < 50; i++) storage.sync(() => order.push(i));
				},
			),
		);
		await pass(cluster, 100);
		expect(order).toEqual(Array.from({ length: 50 }, (_, i) => i));
	});
});

describe('timers and clocks', () => {
	const firings = async (
		start: (context: NodeContext, at: (label: string) => void) => void,
		fault?: ClusterFault,
	): Promise<string[]> => {
		const fired: string[] = [];
		const cluster = await deploy(
			node(
				() => {},
				(context) => {
					if (context.id === 'n1') start(context, (label) => fired.push(`${label}@${cluster.clock.now() / 1e6}`));
				},
			),
		);
		if (fault !== undefined) inject(cluster, fault);
		await pass(cluster, 1000);
		return fired;
	};

	it('runs a timer once, replaces it by name, and cancels it', async () => {
		const fired = await firings((context, at) => {
			context.setTimer('a', 10, () => at('a'));
			context.setTimer('b', 10, () => at('first b'));
			context.setTimer('b', 30, () => at('second b'));
			context.setTimer('c', 30, () => at('first c'));
			context.setTimer('c', 5, () => at('second c'));
			context.setTimer('d', 10, () => at('d'));
			context.cancelTimer('d');
			context.setTimer('e', 10, () => at('first e'));
			context.cancelTimer('e');
			context.setTimer('e', 20, () => at('second e'));
		});
		expect(fired).toEqual(['second c@5', 'a@10', 'second e@20', 'second b@30']);
	});

	it('uses the node’s own clock: drift changes timers, a step does not', async () => {
		const start = (context: NodeContext, at: (label: string) => void): void => {
			context.setTimer('begin', 0, () => context.setTimer('a', 100, () => at(`a reads ${Math.round(context.now())}`)));
		};
		const nodes = ['n1'];
		expect(await firings(start)).toEqual(['a reads 100@100']);
		expect(await firings(start, { kind: 'clock-drift', nodes, rate: 2 })).toEqual(['a reads 100@50']);
		expect(await firings(start, { kind: 'clock-step', nodes, offsetMs: -500 })).toEqual(['a reads -400@100']);
	});

	it('delays timers and messages while a node is paused', async () => {
		const events: string[] = [];
		const cluster = await deploy(
			node(
				(context, message) =>
					void events.push(`${context.id} ${message.body.type}@${Math.round(cluster.clock.now() / 1e6)}`),
				(context) => {
					if (context.id === 'n1') context.setTimer('send', 10, () => context.send('n2', { type: 'hello' }));
					if (context.id === 'n2')
						context.setTimer('own', 5, () => events.push(`n2 timer@${Math.round(cluster.clock.now() / 1e6)}`));
				},
			),
		);
		await pass(cluster, 1);
		const resume = inject(cluster, { kind: 'pause', nodes: ['n2'] });
		await pass(cluster, 99);
		expect(events).toEqual([]);
		resume();
		expect(events).toEqual(['n2 timer@100', 'n2 hello@100']);
	});

	it('kills a paused node without running its waiting events', async () => {
		const events: string[] = [];
		const cluster = await deploy(
			node(
				(context, message) => void events.push(`${context.id} ${message.body.type}`),
				(context) => {
					events.push(`${context.id} starts`);
					if (context.id === 'n1') context.setTimer('send', 10, () => context.send('n2', { type: 'hello' }));
				},
			),
		);
		await pass(cluster, 1);
		inject(cluster, { kind: 'pause', nodes: ['n2'] });
		await pass(cluster, 99);
		const restart = inject(cluster, { kind: 'crash', nodes: ['n2'] });
		await pass(cluster, 100);
		restart();
		await pass(cluster, 100);
		expect(events).toEqual(['n1 starts', 'n2 starts', 'n3 starts', 'n2 starts']);
		expect([...cluster.trace()].filter((line) => line.includes('"resume"'))).toEqual([]);
	});

	it('ends a storm of messages, and names the line that sends', async () => {
		const answerTwice = node(
			({ send }, { src }) => {
				send(src, { type: 'thanks' });
				send(src, { type: 'thanks' });
			},
			({ send }) => send('n2', { type: 'thanks' }),
		);
		const cluster = await deploy(answerTwice, { eventsPerSecondMax: 20_000 });
		const error = await pass(cluster, 10_000).catch((thrown) => thrown);
		expect(error).toMatchObject({ name: 'RuntimeError', reason: 'event-storm', node: expect.stringMatching(/^n\d$/) });
		expect(error.message).toMatch(/`send n\d n\d`.*The last message was a `thanks`.*simulation\.test\.ts:\d+:\d+/s);
	});

	it.each([
		['is no storm', { n1: 0, n2: 1 }, undefined],
		['does not hide a storm', { n1: 2, n2: 2 }, 'event-storm'],
	])('the backlog of a long pause %s', async (_, answers, reason) => {
		const repeat = (context: NodeContext): void => {
			context.send('n2', { type: 'again' });
			context.setTimer('repeat', 10, () => repeat(context));
		};
		const answer = ({ id, send }: NodeContext, { src }: Message<Text>): void => {
			for (let i = 0; i < answers[id as 'n1' | 'n2']; i++) send(src, { type: 'thanks' });
		};
		const cluster = await deploy(
			node(answer, (context) => context.id === 'n1' && repeat(context)),
			{ eventsPerSecondMax: 1_000 },
		);
		const resume = inject(cluster, { kind: 'pause', nodes: ['n2'] });
		await pass(cluster, 30_000);
		resume();
		expect(await pass(cluster, 1_000).catch((error) => error.reason)).toBe(reason);
	});

	it('does not report busy clients as a storm', async () => {
		const cluster = await deploy(
			node(({ reply }, message) => reply(message, { type: 'ok' })),
			{
				eventsPerSecondMax: 1_000,
			},
		);
		const client = cluster.connect('c0', () => client.send('n1', { type: 'ask' }));
		for (let i = 0; i < 100; i++) client.send('n1', { type: 'ask' });
		await pass(cluster, 500);
		expect(cluster.count('deliver')).toBeGreaterThan(10_000);
	});

	it('ends a program with an endless loop, and names the event and the function', async () => {
		const endless = node(
			() => {
				for (;;);
			},
			({ id, send }) => id === 'n1' && send('n2', { type: 'hello' }),
		);
		// A busy host needs more real time for the same CPU time.
		let eventRealMs = 500;
		let error: unknown;
		do {
			const cluster = await deploy(endless, { eventTimeoutMs: 400 }, '1', { simulation: { eventRealMs } });
			error = await pass(cluster, 100).catch((thrown) => thrown);
			eventRealMs *= 2;
		} while (error instanceof EventStarvedError);
		expect(error).toMatchObject({
			reason: 'endless-loop',
			node: 'n2',
			message: expect.stringMatching(/`deliver hello from n1`.*\n +at receive .*simulation\.test\.ts:\d+\)$/s),
		});
	});

	it('names a node that loops without time advancing', async () => {
		const spin = (context: NodeContext): void => context.setTimer('spin', 0, () => spin(context));
		const cluster = await deploy(node(() => {}, spin));
		await expect(pass(cluster, 10)).rejects.toThrow(/a timer restarts itself immediately.*`timer n\d spin`/);
	});
});

describe('a kill of a program whose machine goes on', () => {
	const kill: ClusterFault = { kind: 'crash', nodes: ['n1'] };
	const powerFailure: ClusterFault = { ...kill, unsynced: 'lost' };

	/** What the node has after the faults. It has written two records, and begun to sync the first. */
	async function leftAfter(...faults: readonly ClusterFault[]): Promise<readonly JsonValue[]> {
		let left: readonly JsonValue[] = [];
		let isFirst = true;
		const create: CreateNode = ({ storage }) => ({
			start() {
				left = storage.read('log');
				if (!isFirst) return;
				isFirst = false;
				storage.append('log', 'in the sync');
				storage.sync(() => storage.append('log', 'answered'));
				storage.append('log', 'after it');
			},
			receive() {},
			inspect: () => ({}),
			killed: () => undefined,
		});
		const cluster = await deploy(create, { syncLatency: { kind: 'constant', ms: 50 } }, '1', { nodes: ['n1'] });
		await pass(cluster, 10);
		for (const fault of faults) {
			const heal = inject(cluster, fault);
			await pass(cluster, 1);
			heal();
			await pass(cluster, 100);
		}
		await cluster.shutdown();
		return left;
	}

	it('does not cancel a sync in progress', async () => {
		expect(await leftAfter(kill)).toEqual(['in the sync', 'after it']);
		expect(await leftAfter(kill, powerFailure)).toEqual(['in the sync']);
	});

	it('does not save what a power failure during the sync has taken', async () => {
		expect(await leftAfter(powerFailure, kill)).toEqual([]);
	});
});
