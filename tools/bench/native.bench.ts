import { resolveDrawn } from '../../harness/controller/prepare/exploration/resolve-drawn.ts';
import { runTest } from '../../harness/controller/run-test.ts';
import { drawSeed, versions } from '../../harness/controller/store/versions.ts';
import { findByName, type ServerProgram } from '../../harness/model/index.ts';
import { singleTestOptions } from '../../harness/options/test-options.ts';
import { createRuntime } from '../../harness/runtimes/index.ts';
import { measureThread } from '../../harness/runtimes/shared/host/cpu-time.ts';
import { areInstalled } from '../../harness/runtimes/shared/host/installed-programs.ts';
import { whyNoLinuxSimulation } from '../../harness/runtimes/simulation/linux/index.ts';
import { measureProcessTree } from '../../known-bugs/measure/tree-cpu-time.ts';
import { registry } from '../../registry.ts';
import { servers } from '../../systems/index.ts';
import { type Measurement, median } from './measurement.ts';

const seedCount = Number(process.env['FAULTLINE_BENCH_SEEDS'] ?? 5);
const wanted = process.env['FAULTLINE_BENCH_SERVERS']?.split(',');
const virtualSeconds = 60;
const slowServers: readonly string[] = ['zookeeper', 'rabbitmq'];

const measured = [
	{ name: 'redis', system: 'redis', words: { nodes: '1', nemesis: 'crash,pause' } },
	{ name: 'redis-sentinel', system: 'redis', words: {} },
	...['etcd', 'postgresql', 'mariadb', 'nats', 'zookeeper', 'rabbitmq'].map((name) => ({
		name,
		system: name,
		words: {},
	})),
] as const;

type Server = (typeof measured)[number];

/**
 * Unmodified servers in the simulation with their default faults: the ratio of virtual to real time, on an idle host. `value`
 * counts from the start of the nodes to their removal. `withVerdict` adds the checks and the explanation of an anomaly, which may
 * repeat the run: Redis with Sentinel loses writes with most seeds. `ceiling` leaves out the CPU time of the simulation's thread:
 * what remains is that of the servers and of their stops. `perCpuSecond` divides by the CPU time of that thread and of the servers
 * instead of real time, and so depends less on the host's load. It is null without permission for `perf_event_open`.
 */
export async function* bench(): AsyncGenerator<Measurement> {
	const reason = whyNoLinuxSimulation();
	if (reason !== undefined) throw new Error(reason);
	for (const server of measured.filter(({ name }) => wanted?.includes(name) ?? true)) {
		if (!areInstalled(findByName(servers, server.system, 'system').program as ServerProgram).supported) {
			console.error(`native/${server.name} is skipped: the server is not installed`);
			continue;
		}
		// The first run loads the client library and makes the first files. Servers that take minutes need no warm simulation.
		await speedsOf(server, 0, slowServers.includes(server.name) ? '1s' : undefined);
		const runs = [];
		for (let seed = 1; seed <= seedCount; seed++) runs.push(await speedsOf(server, seed));
		const bySeed = runs.map(({ simulation }) => simulation);
		const withVerdict = median(runs.map((one) => one.withVerdict));
		const ceiling = median(runs.map((one) => one.ceiling));
		const byCpu = runs.flatMap((one) => one.perCpuSecond ?? []);
		const perCpuSecond = byCpu.length === 0 ? null : median(byCpu);
		const details = { withVerdict, ceiling, perCpuSecond, bySeed };
		yield { bench: `native/${server.name}`, value: median(bySeed), unit: '× real time', ...details };
	}
}

interface Speeds {
	readonly simulation: number;
	readonly withVerdict: number;
	readonly ceiling: number;
	readonly perCpuSecond: number | undefined;
}

const speedOf = (ms: number): number => Number(((virtualSeconds * 1_000) / ms).toPrecision(2));

function measureIfPermitted(): (() => number) | undefined {
	try {
		return measureProcessTree();
	} catch {
		return undefined;
	}
}

async function speedsOf({ system, words }: Server, seed: number, time = '50s'): Promise<Speeds> {
	const all = { ...words, runtime: 'sim', time, recovery: '10s', seed: String(seed) } as const;
	const runtime = createRuntime({ runtime: 'sim' });
	const given = singleTestOptions({ system }, all, registry);
	const { options } = resolveDrawn(given, { registry, runtimeOf: () => runtime, drawSeed });
	const start = performance.now();
	const ownCpuMs = measureThread();
	const allCpuMs = measureIfPermitted();
	const speed = (lessMs = 0): number => speedOf(performance.now() - start - lessMs);
	let perCpuSecond: number | undefined;
	let simulation = 0;
	let ceiling = 0;
	const onRemoved = (): void => {
		simulation = speed();
		ceiling = speed(ownCpuMs());
		perCpuSecond ??= allCpuMs && speedOf(allCpuMs());
	};
	await runTest(options, { registry, runtime, versions, onRemoved });
	return { simulation, withVerdict: speed(), ceiling, perCpuSecond };
}
