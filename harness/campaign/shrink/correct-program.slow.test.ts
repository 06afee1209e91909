import { describe, expect, it } from 'vitest';
import { registry as builtIn } from '../../../registry.ts';
import { resolveOptions } from '../../controller/prepare/resolve-options.ts';
import { runTest } from '../../controller/run-test.ts';
import { versions } from '../../controller/store/versions.ts';
import type { Registry, System } from '../../model/index.ts';
import { createSimulation } from '../../runtimes/index.ts';
import { allIsRead, lossyGossip, muteGossip, rightGossip } from './fixtures/gossip.ts';
import { optionsOf } from './repro/repro.ts';
import { shrink } from './shrink.ts';

const runtime = createSimulation({ keepTrace: false });

/** A mutant as a separate system. Shrinking then cannot find the correct program, as with a user's system. */
function strangerOf(systemName: string, mutantName: string): System {
	const system = builtIn.systems.find(({ name }) => name === systemName)!;
	const mutant = system.mutants.find(({ name }) => name === mutantName);
	if (mutant?.createNode === undefined) throw new Error(`${systemName} has no mutant ${mutantName}`);
	return { ...system, name: `wrong-${systemName}`, createNode: mutant.createNode, mutants: [] };
}

const correct = (name: string): System => builtIn.systems.find((system) => system.name === name)!;

const cut = 'at 1s cut n1 -> others for 1s';

describe('a shrunk scenario fails only because of the bug', () => {
	it.each([
		{ wrong: lossyGossip, right: rightGossip, workload: 'own-checker' },
		{ wrong: lossyGossip, right: rightGossip, workload: 'set-full' },
		{ wrong: lossyGossip, right: rightGossip, workload: 'mixed' },
		{ wrong: muteGossip, right: rightGossip, workload: 'mixed' },
		{
			wrong: strangerOf('raft', 'reply-before-commit'),
			right: correct('raft'),
			workload: 'kv',
			schedule: 'every 1s cut primary from others for 700ms',
		},
		{
			wrong: strangerOf('message-transactions', 'removed-at-delivery'),
			right: correct('message-transactions'),
			workload: 'bank',
		},
		{
			wrong: strangerOf('single-paxos', 'first-value-proposed'),
			right: correct('single-paxos'),
			workload: 'consensus',
			schedule: 'at 0s loss',
			failingSeed: '2',
		},
	])('$wrong.name, checked by $workload', async ({ wrong, right, workload, schedule = cut, failingSeed = '1' }) => {
		const registry: Registry = {
			...builtIn,
			systems: [wrong, right, ...builtIn.systems],
			checkers: [allIsRead, ...builtIn.checkers],
		};
		const environment = { registry, runtime, versions };
		const given = { system: wrong.name, workload, schedule, timeMs: 4000, recoveryMs: 2000 };
		const failed = await runTest(
			resolveOptions(given, registry, () => failingSeed),
			environment,
		);
		const { repro, after, before } = await shrink(failed, environment, { budgetMs: 10_000 });
		expect(after.operations).toBeLessThan(before.operations / 2);
		for (const seed of [repro.options.seed, '1', '2', '3', '4', '5']) {
			const options = { ...optionsOf(repro), system: right.name, seed };
			const { verdict } = await runTest(options, { ...environment, checkers: [repro.found.checker] });
			expect(verdict.valid, `seed ${seed}\n${repro.story.join('\n')}`).not.toBe(false);
		}
	});
});
