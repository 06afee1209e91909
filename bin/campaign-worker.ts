import { type Repetition, type RepetitionResult, runRepetition } from '../harness/campaign/benchmark/run-repetition.ts';
import { type ShrinkTask, shrinkOne } from '../harness/campaign/shrink-failures.ts';
import { type ShrinkMessage, toMessage } from '../harness/campaign/workers/executor.ts';
import { keepOptimizedCode } from '../harness/campaign/workers/keep-optimized-code.ts';
import { linkThread, withInterruption } from '../harness/campaign/workers/run-limit.ts';
import { type ExecutedRun, runPlanned } from '../harness/campaign/workers/run-planned.ts';
import type { WorkerTask } from '../harness/campaign/workers/worker-pool.ts';
import { RunCache } from '../harness/controller/execute/run-cache.ts';
import { versions } from '../harness/controller/store/versions.ts';
import type { Registry } from '../harness/model/index.ts';
import { withConfig } from '../harness/options/config.ts';
import { createSimulation, simulation } from '../harness/runtimes/index.ts';
import { registry as builtIn } from '../registry.ts';

keepOptimizedCode();
const cache = new RunCache();

/** Executes one simulated run of a campaign in its own thread. */
export default async function work(task: WorkerTask): Promise<ExecutedRun> {
	const environment = { ...(await environmentOf(task)), runtime: simulation, cache };
	if (!task.keepsUnfinished) return runPlanned(task.planned, environment);
	return withInterruption(task.thread, (signal) => runPlanned(task.planned, { ...environment, signal }, true));
}

/** Shrinks and explains a failure. */
export async function shrink(
	call: Omit<WorkerTask, 'planned'> & { readonly task: ShrinkTask },
): Promise<ShrinkMessage> {
	const environment = await environmentOf(call);
	return toMessage(await withInterruption(call.thread, (signal) => shrinkOne(call.task, { ...environment, signal })));
}

/** Executes one repetition of a benchmark. */
export async function repeat(
	call: Omit<WorkerTask, 'planned'> & { readonly task: Repetition },
): Promise<RepetitionResult> {
	const runtime = createSimulation({ keepTrace: call.out !== null });
	return runRepetition(call.task, { ...(await environmentOf(call)), runtime });
}

async function environmentOf({ out, configFile, thread }: Omit<WorkerTask, 'planned'>) {
	linkThread(thread);
	const registry = configFile === null ? builtIn : await registryOf(configFile);
	return { registry, versions, ...(out !== null && { out }) };
}

/** A thread executes many runs of one campaign, and they share one config. */
let withOwnParts: Promise<Registry> | undefined;

function registryOf(configFile: string): Promise<Registry> {
	withOwnParts ??= withConfig(builtIn, configFile).then(({ registry }) => registry);
	return withOwnParts;
}
