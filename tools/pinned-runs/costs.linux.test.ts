/*
 * Guards the speed of the simulation by counts, because CPU time depends on the host. A count may vary a little with the build of a
 * server. If one has fallen for good, lower it here. If it has risen, find out why before you raise it.
 */
import { fileURLToPath } from 'node:url';
import { expect, it } from 'vitest';
import { type PartialTestOptions, resolveOptions } from '../../harness/controller/prepare/resolve-options.ts';
import { runTest } from '../../harness/controller/run-test.ts';
import { versions } from '../../harness/controller/store/versions.ts';
import { repeat } from '../../harness/generator/index.ts';
import { asyncClient, defineSystem, type System } from '../../harness/model/index.ts';
import type { Cluster } from '../../harness/runtimes/cluster.ts';
import { describeInSimulation } from '../../harness/runtimes/fixtures/installed-server.ts';
import { createSimulation } from '../../harness/runtimes/index.ts';
import { python } from '../../harness/runtimes/simulation/linux/fixtures/python.ts';
import { countStops } from '../../harness/runtimes/simulation/linux/kernel/tracee.ts';
import type { SimulatedCluster } from '../../harness/runtimes/simulation/simulated-cluster.ts';
import { traceKinds } from '../../harness/runtimes/simulation/trace/trace-label.ts';
import { registry } from '../../registry.ts';
import { etcd, redis } from '../../systems/index.ts';

const tolerance = 0.15;

const pythonService = defineSystem({
	name: 'python-service',
	program: {
		command: () => [
			python,
			'-m',
			'http.server',
			'--directory',
			fileURLToPath(new URL('fixtures', import.meta.url)),
			'8080',
		],
		executables: { [python]: 'python3' },
		port: 8080,
	},
	nodeCount: 1,
	createClient: asyncClient(({ home, http }) => ({
		invoke: async () => ({ type: 'ok', value: (await http(home, 'HEAD', '/servers.ts')).status }),
	})),
	operations: () => repeat({ f: 'read', value: null }),
	check: [{ checker: 'progress' }],
});

async function costsOf(system: System, given: Partial<PartialTestOptions>) {
	const own = { ...registry, systems: [system] };
	const fixed = { runtime: 'sim', seed: '1', nemeses: [], timeMs: 3_000, recoveryMs: 3_000, rate: 30 } as const;
	const schedule = 'at 1s crash n1 for 200ms; at 2s pause n1 for 200ms';
	const options = resolveOptions({ system: system.name, ...fixed, schedule, ...given }, own, () => '1');
	let stops = -countStops();
	let events = 0;
	let cluster: SimulatedCluster;
	await runTest(options, {
		registry: own,
		runtime: createSimulation({ keepTrace: false }),
		versions,
		checkers: [],
		onDeployed(deployed: Cluster) {
			cluster = deployed as SimulatedCluster;
		},
		onRemoved() {
			stops += countStops();
			events = traceKinds.reduce((sum, kind) => sum + cluster.count(kind), 0);
		},
	});
	return { stops, events };
}

const runs = [
	[redis, { nodeCount: 1 }, { stops: 1_849, events: 2_156 }],
	[etcd, { nodeCount: 3 }, { stops: 13_032, events: 14_110 }],
	[pythonService, {}, { stops: 3_599, events: 3_952 }],
] as const;

for (const [system, options, expected] of runs)
	describeInSimulation(system, () => {
		it('takes about as many ptrace stops and events as before', async () => {
			const costs = await costsOf(system, options);
			const changes = (['stops', 'events'] as const).map((name) => Math.abs(costs[name] / expected[name] - 1));
			expect(Math.max(...changes), JSON.stringify(costs)).toBeLessThan(tolerance);
		});
	});
