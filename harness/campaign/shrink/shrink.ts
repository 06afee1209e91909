import type { RunEnvironment } from '../../controller/run-test.ts';
import { type Registry, type RunRecord, traitsOf } from '../../model/index.ts';
import { shrinkPrograms } from './shrink-programs.ts';
import { shrinkRepeated } from './shrink-repeated.ts';
import { shrinkSimulation } from './shrink-simulation.ts';
import type { ShrinkOptions, Shrunk } from './shrunk.ts';
import { hasSlowTrials } from './trials/trials.ts';

export type { ShrinkOptions, ShrinkProgress, Shrunk } from './shrunk.ts';

/**
 * Finds the smallest run that fails in the same way: fewest faults, operations, clients and nodes, in the shortest
 * time. The simulation runs each candidate once. The other runtimes run it several times, because each run may have a
 * different result.
 *
 * Throws a `UsageError` for a run that did not fail, or that does not fail again.
 */
export async function shrink(run: RunRecord, environment: RunEnvironment, options: ShrinkOptions): Promise<Shrunk> {
	if (!traitsOf(run.options.runtime).deterministic) return shrinkRepeated(run, environment, options);
	const shrinkInSimulation = hasSlowTrials(run.options, environment.registry) ? shrinkPrograms : shrinkSimulation;
	return shrinkInSimulation(run, environment, options);
}

/** The default time budget. */
export function defaultBudget({ options }: RunRecord, registry: Registry): string {
	return hasSlowTrials(options, registry) ? '5m' : '60s';
}
