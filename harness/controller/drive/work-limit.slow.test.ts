import { expect, it } from 'vitest';
import { defineSystem } from '../../../index.ts';
import { registryWith } from '../../../library/own-parts.ts';
import { counter } from '../../../systems/workloads/counter.ts';
import { repeat } from '../../generator/index.ts';
import type { Message, MessageBody, NodeContext, System } from '../../model/index.ts';
import { wordsOfSpec } from '../../model/run/replay-command.ts';
import { choiceOf, isOwnSystem } from '../../options/system-choice.ts';
import { singleTestOptions } from '../../options/test-options.ts';
import { createSimulation } from '../../runtimes/index.ts';
import { resolveDrawn } from '../prepare/exploration/resolve-drawn.ts';
import { type RunEnvironment, runTest } from '../run-test.ts';
import { drawSeed, versions } from '../store/versions.ts';

/** Sends the other node ten messages a millisecond. */
function gossip(node: Pick<NodeContext, 'send' | 'peers' | 'setTimer'>): { millis: number } {
	const clock = { millis: 0 };
	const tick = (): void => {
		clock.millis++;
		for (let i = 0; i < 10; i++) node.send(node.peers[0]!, { type: 'gossip' });
		node.setTimer('tick', 1, tick);
	};
	node.setTimer('tick', 1, tick);
	return clock;
}

/** Its nodes refuse all requests from the second second until `servesAgainMs`. */
function busy(servesAgainMs: number, more: Pick<System, 'finalChecks'> = {}): System {
	return defineSystem({
		name: 'busy',
		nodeCount: 2,
		nemeses: [],
		createNode(node) {
			const clock = gossip(node);
			return (message: Message) => {
				if (message.body.type === 'gossip') return;
				if (clock.millis < 1_000 || clock.millis >= servesAgainMs) node.reply(message, { type: 'read_ok', value: 0 });
				else node.reply(message, { type: 'error', code: 11, text: 'not ready' });
			};
		},
		operations: () => repeat({ f: 'read', value: null }),
		check: [{ checker: 'linearizability', options: { model: 'register', initial: 0 } }],
		...more,
	});
}

function run(
	system: System | string,
	words: Parameters<typeof singleTestOptions>[1],
	onDeployed?: RunEnvironment['onDeployed'],
) {
	const registry = registryWith({ systems: isOwnSystem(system) ? [system] : [], nemeses: [], checkers: [] });
	const runtime = createSimulation({ keepTrace: onDeployed !== undefined });
	const given = singleTestOptions(choiceOf(system), words, registry);
	const { options } = resolveDrawn(given, { registry, runtimeOf: () => runtime, drawSeed });
	return runTest(options, { registry, runtime, versions, ...(onDeployed && { onDeployed }) });
}

const settings = { seed: '1', time: '3s', recovery: '0s' };
const never = Number.POSITIVE_INFINITY;

it('a busy system that does not recover is to review, and its history is checked', async () => {
	const { verdict } = await run(busy(never), settings);
	expect(verdict).toMatchObject({ valid: 'unknown', checkers: { linearizability: { valid: true } } });
	const message = expect.stringMatching(/waited .* for `read` to work again.*too busy.*--recovery-limit/);
	expect(verdict.checkers['recovery']?.toReview).toMatchObject([
		{ behavior: 'possible livelock', anomaly: { message } },
	]);
});

it('its trace has only the beginning of the wait, and says so', async () => {
	let trace = (): Iterable<string> => [];
	await run(busy(never), settings, (cluster) => {
		trace = () => cluster.trace();
	});
	const lines = [...trace()];
	expect(lines.length).toBeLessThan(1_000_000);
	expect(JSON.parse(lines.at(-2)!).time).toBeGreaterThan(3e9);
	expect(JSON.parse(lines.at(-1)!)).toMatchObject({ kind: 'cut-off' });
});

it('allowing that does not make it valid', async () => {
	const { verdict } = await run(busy(never), { ...settings, allow: 'possible livelock' });
	expect(verdict.valid).toBe('unknown');
	expect(verdict.checkers['recovery']?.toReview).toBeUndefined();
});

it('it is invalid with a deadline of the user', async () => {
	const { verdict } = await run(busy(never), { ...settings, 'recovery-limit': '10s' });
	expect(verdict.checkers['recovery']?.anomalies).toMatchObject([{ type: 'no-progress' }]);
});

it('a deadline of the user is awaited, however much work that takes', async () => {
	const system = busy(0, { finalChecks: { drained: { eventually: async () => ['job 1'] } } });
	const { verdict } = await run(system, { ...settings, 'recovery-limit': '5m' });
	expect(verdict.checkers['final-checks']?.anomalies).toMatchObject([{ type: 'final-check-failed' }]);
});

it('a final check that is given up accuses nobody, and the other checks keep their verdict', async () => {
	const finalChecks = { drained: { eventually: async () => ['job 1'] }, once: { always: async () => ['job 2'] } };
	const { checkers } = (await run(busy(0, { finalChecks }), settings)).verdict;
	expect(checkers['linearizability']?.valid).toBe(true);
	expect(checkers['final-checks']?.anomalies).toMatchObject([{ type: 'safety-check-failed' }]);
	expect(checkers['background-work']?.toReview).toMatchObject([
		{ behavior: 'possible livelock', anomaly: { message: expect.stringContaining('the final checks to pass') } },
	]);
});

it('a final read that is given up has an unknown result, and loses nothing', async () => {
	const system = defineSystem({
		name: 'busy-counter',
		nodeCount: 2,
		nemeses: [],
		workloads: [counter],
		createNode(node) {
			gossip(node);
			let own = 0;
			return (message: Message) => {
				const { type, value } = message.body as MessageBody & { readonly value: number };
				if (type === 'read') node.reply(message, { type: 'read_ok', value: own });
				if (type !== 'add') return;
				own += value;
				node.reply(message, { type: 'add_ok' });
			};
		},
	});
	const { verdict } = await run(system, settings);
	expect(verdict.valid).toBe('unknown');
	expect(verdict.checkers['background-work']?.toReview).toMatchObject([{ behavior: 'possible livelock' }]);
	expect((await run(system, { ...settings, 'recovery-limit': '10s' })).verdict.valid).toBe(false);
});

it('a busy system that recovers after a minute is only to review', async () => {
	const { verdict } = await run(busy(60_000), settings);
	expect(verdict.valid).toBe('unknown');
	expect(verdict.checkers['recovery']?.toReview).toMatchObject([
		{ behavior: expect.stringMatching(/^recovery within/) },
	]);
});

it('the livelock of Ben-Or without its coin keeps the verdict of its history', async () => {
	const spec =
		'ePmKGsImg3kGHnC6GYk5ZanFGKGmm5uZB4r8SmjwFaXmF6WkFukkJeallGemlGTAQwkpTJNKi4pLIMFWnJNfDjU0MScHn9dNULxuhNPrxHrSqBiWfo1ziwGONleF';
	const { verdict } = await run('ben-or', {
		workload: 'bits',
		mutant: 'no-coin',
		seed: '1003',
		...Object.fromEntries(wordsOfSpec(spec)),
	});
	expect(verdict.checkers['consensus']?.anomalies[0]).toMatchObject({ type: 'no-termination' });
	expect(verdict.checkers['recovery']?.toReview?.map(({ behavior }) => behavior)).toContain('possible livelock');
});
