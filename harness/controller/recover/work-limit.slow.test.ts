import { expect, it } from 'vitest';
import { defineSystem } from '../../../index.ts';
import { registryWith } from '../../../library/own-parts.ts';
import { repeat } from '../../generator/index.ts';
import type { Message, System } from '../../model/index.ts';
import { wordsOfSpec } from '../../model/run/replay-command.ts';
import { choiceOf, isOwnSystem } from '../../options/system-choice.ts';
import { singleTestOptions } from '../../options/test-options.ts';
import { createSimulation } from '../../runtimes/index.ts';
import { resolveDrawn } from '../prepare/exploration/resolve-drawn.ts';
import { type RunEnvironment, runTest } from '../run-test.ts';
import { drawSeed, versions } from '../store/versions.ts';

/** Its nodes send each other a message ten times a millisecond. They refuse all requests from the second second until `servesAgainMs`. */
function busy(servesAgainMs: number, more: Pick<System, 'finalChecks'> = {}): System {
	return defineSystem({
		name: 'busy',
		nodeCount: 2,
		nemeses: [],
		createNode(node) {
			let millis = 0;
			const tick = (): void => {
				millis++;
				for (let i = 0; i < 10; i++) node.send(node.peers[0]!, { type: 'gossip' });
				node.setTimer('tick', 1, tick);
			};
			node.setTimer('tick', 1, tick);
			return (message: Message) => {
				if (message.body.type === 'gossip') return;
				if (millis < 1_000 || millis >= servesAgainMs) node.reply(message, { type: 'read_ok', value: 0 });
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
	await expect(run(system, settings)).rejects.toThrow(/the final check `drained` to pass.*too busy/);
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
