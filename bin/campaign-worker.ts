import { parentPort } from 'node:worker_threads';
import { showThread } from '../harness/campaign/run-limit.ts';
import { type ExecutedRun, runPlanned } from '../harness/campaign/run-planned.ts';
import type { MeasuredTask, WorkerTask } from '../harness/campaign/worker-pool.ts';
import { versions } from '../harness/controller/store/versions.ts';
import type { Registry } from '../harness/model/index.ts';
import { withConfig } from '../harness/options/config.ts';
import { type RepetitionResult, type RepetitionTask, runRepetition } from '../harness/robustness/run-repetition.ts';
import { createSimulation, simulation } from '../harness/runtimes/simulation/index.ts';
import { registry as builtIn } from '../registry.ts';

/** Executes one simulated run of a campaign in its own thread. */
export default async function work({ planned, out, configFile, thread }: WorkerTask): Promise<ExecutedRun> {
	showThread(thread);
	const registry = configFile === null ? builtIn : await registryOf(configFile);
	return runPlanned(planned, {
		...{ registry, runtime: simulation, versions },
		...(out !== null && { out }),
		onFound: (failure) => parentPort?.postMessage(failure),
	});
}

/** Executes one repetition of a benchmark in the same thread. */
export async function repeat({
	repetition,
	out,
	configFile,
	thread,
}: RepetitionTask & MeasuredTask): Promise<RepetitionResult> {
	showThread(thread);
	const registry = configFile === null ? builtIn : await registryOf(configFile);
	const runtime = createSimulation({ keepTrace: out !== null });
	return runRepetition(repetition, { registry, runtime, versions, ...(out !== null && { out }) });
}

/** A thread executes many runs of one campaign, which has one config. */
let withOwnParts: Promise<Registry> | undefined;

function registryOf(configFile: string): Promise<Registry> {
	withOwnParts ??= withConfig(builtIn, configFile).then(({ registry }) => registry);
	return withOwnParts;
}
