import type { RunSpec } from '../../harness/controller/plan/run-spec.ts';
import { resolveOptions } from '../../harness/controller/prepare/resolve-options.ts';
import { recordVisits } from '../../harness/controller/replay/record-visits.ts';
import { type RunEnvironment, runTest } from '../../harness/controller/run-test.ts';
import { versions } from '../../harness/controller/store/versions.ts';
import { findByName, type ServerProgram } from '../../harness/model/index.ts';
import { createRuntime } from '../../harness/runtimes/index.ts';
import { measureThread } from '../../harness/runtimes/shared/host/cpu-time.ts';
import { areInstalled } from '../../harness/runtimes/shared/host/installed-programs.ts';
import { whyNoLinuxSimulation } from '../../harness/runtimes/simulation/linux/index.ts';
import { measureProcessTree } from '../../known-bugs/measure/tree-cpu-time.ts';
import { registry } from '../../registry.ts';
import { servers } from '../../systems/index.ts';
import { type Measurement, timed } from './measurement.ts';

const systems = process.env['FAULTLINE_BENCH_SERVERS']?.split(',') ?? ['redis', 'nats'];
const workloads = process.env['FAULTLINE_BENCH_WORKLOADS']?.split(',') ?? ['set', 'store'];
const stepCounts = process.env['FAULTLINE_BENCH_STEPS']?.split(',').map(Number) ?? [60, 1200];
const warmUpCount = 20;
const measuredCount = 40;

/**
 * Crash states judged per CPU second on one node, including the CPU time of the servers. Each state gets two starts, reads,
 * writes and the workload's checkers. The states are spread evenly over a recording run.
 */
export async function* bench(): AsyncGenerator<Measurement> {
	const reason = whyNoLinuxSimulation();
	if (reason !== undefined) throw new Error(reason);
	const environment = { registry, runtime: createRuntime({ runtime: 'sim' }), versions };
	for (const system of systems) {
		if (!areInstalled(findByName(servers, system, 'system').program as ServerProgram).supported) {
			console.error(`fault-points/${system} is skipped: the server is not installed`);
			continue;
		}
		for (const workload of workloads) {
			for (const steps of stepCounts) {
				const crashes = await crashesOf(system, workload, steps, environment);
				for (const crash of spread(crashes, warmUpCount)) await runTest(crash, environment);
				const figures = await measure(spread(crashes, measuredCount), environment);
				yield { bench: `fault-points/${system}-${workload}-${steps}-steps`, unit: 'states per CPU second', ...figures };
			}
		}
	}
}

/** One crash for each distinct state, at its last moment. */
async function crashesOf(
	system: string,
	workload: string,
	steps: number,
	environment: RunEnvironment,
): Promise<readonly RunSpec[]> {
	const options = resolveOptions({ system, workload, steps, nodeCount: 1, concurrency: 1 }, registry, () => '1');
	const crashes = new Map<string, RunSpec>();
	await recordVisits(options, environment, (visit, moment) => {
		for (const effect of ['kill', ...visit.outcomes()] as const) {
			const state = visit.stateAfter(effect);
			crashes.set(state.hash, { options, from: { moment, effect, state } });
		}
	});
	return [...crashes.values()];
}

function spread<Item>(items: readonly Item[], count: number): readonly Item[] {
	return Array.from({ length: count }, (_, i) => items[Math.floor(((i + 0.5) * items.length) / count)]!);
}

async function measure(
	crashes: readonly RunSpec[],
	environment: RunEnvironment,
): Promise<{ value: number; harnessMs: number; programsMs: number; suspects: number }> {
	const treeMs = measureProcessTree();
	const threadMs = measureThread();
	let suspects = 0;
	const { cpuSeconds } = await timed(async () => {
		for (const crash of crashes) if ((await runTest(crash, environment)).verdict.valid !== true) suspects++;
	});
	const harnessMs = (cpuSeconds * 1000) / crashes.length;
	const programsMs = (treeMs() - threadMs()) / crashes.length;
	const value = Number((1000 / (harnessMs + programsMs)).toPrecision(3));
	return { value, harnessMs: Math.round(harnessMs), programsMs: Math.round(programsMs), suspects };
}
