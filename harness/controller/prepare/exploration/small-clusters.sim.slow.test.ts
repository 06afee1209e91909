import { describe, expect, it } from 'vitest';
import { run } from '../../../../library/run.ts';
import { registry as builtIn } from '../../../../registry.ts';
import { planTests } from '../../../campaign/plan/plan.ts';
import { repeat } from '../../../generator/index.ts';
import { defineSystem } from '../../../model/index.ts';
import { createSimulation } from '../../../runtimes/index.ts';
import { runTest } from '../../run-test.ts';
import { versions } from '../../store/versions.ts';
import { findsTarget } from './finds-target.ts';

/**
 * Each node generates unique ids independently: correct in clusters of every size, under every fault, and without a
 * leader.
 */
const ids = defineSystem({
	name: 'ids',
	nodeCount: 7,
	createNode(node) {
		let next = Number(node.storage.read('next')[0] ?? 0);
		return {
			start() {},
			receive(message) {
				const value = `${node.id}-${next++}`;
				node.storage.replace('next', [next]);
				node.storage.sync(() => node.reply(message, { type: 'generate_ok', value }));
			},
			inspect: () => ({}),
		};
	},
	operations: () => repeat({ f: 'generate', value: null }),
	check: [{ checker: 'linearizability', options: { model: 'unique-ids' } }],
});

const registry = { ...builtIn, systems: [ids, ...builtIn.systems] };
const runtime = createSimulation({ keepTrace: false });
const plan = (nodeCount: number, seeds: bigint) =>
	planTests(
		{
			systems: ['ids'],
			workloads: [null],
			nemeses: [null],
			mutants: [null],
			seeds: [{ first: 1n, last: seeds }],
			// A lost request blocks its client for 5 s. A shorter recovery would leave some nodes untested.
			common: { nodeCount, timeMs: 2000, recoveryMs: 6000 },
		},
		registry,
		runtime,
	);

describe.each([1, 2, 3, 4, 5, 6, 7])(
	'a swarm over %i nodes of a system that does not declare whether it has a leader',
	(nodeCount) => {
		it('always finds a target, and ends with a verdict', async () => {
			for (const options of plan(nodeCount, 12n)) {
				const { verdict, faults } = await runTest(options, { registry, runtime, versions });
				expect([options.seed, verdict.valid]).toEqual([options.seed, true]);
				expect([options.seed, options.nemeses, faults.length > 0]).toEqual([options.seed, options.nemeses, true]);
			}
		});
	},
);

it('a swarm omits exactly the faults that a cluster of this size cannot have', () => {
	const impossible = (nodeCount: number) =>
		builtIn.nemeses.filter((nemesis) => !findsTarget(nemesis, nodeCount)).map(({ name }) => name);
	expect(impossible(1)).toEqual(
		expect.arrayContaining(['partition', 'coup-partition', 'loss', 'crash-loop', 'member']),
	);
	expect(impossible(1)).not.toContain('crash');
	expect(impossible(2)).toEqual(expect.arrayContaining(['partition-bridge', 'crash-loop']));
	expect(impossible(2)).not.toContain('partition');
	for (const nodeCount of [3, 4, 5, 6, 7]) expect(impossible(nodeCount)).toEqual([]);
});

it('`run` and a campaign run the same test for the same seed', async () => {
	const [planned] = plan(3, 1n);
	const { options } = await run({ system: ids, nodes: 3, time: '2s', recovery: '6s', seed: '1' });
	expect(options).toEqual(planned);
	const drawn = run({ system: 'raft', nemesis: ['swarm'], time: '1s', recovery: '1s', seed: '1' });
	expect((await drawn).options.nemeses.length).toBeGreaterThan(0);
	await expect(run({ system: ids, nemesis: ['swarm', 'crash'] })).rejects.toThrow('Expected `swarm` alone');
});
