import { diagnose as diagnoseRun } from '../harness/campaign/diagnose/diagnose.ts';
import { storeDiagnosis } from '../harness/campaign/diagnose/store-diagnosis.ts';
import { loadRun } from '../harness/controller/store/load-run.ts';
import { versions } from '../harness/controller/store/versions.ts';
import type { RunRecord } from '../harness/model/index.ts';
import { type OwnParts, registryWith } from './own-parts.ts';
import { registryOf, type TestRun, testRunOf } from './test-run.ts';

/** The parts that the run refers to by name. They are not needed for a run from this process. */
export interface DiagnoseOptions extends OwnParts {
	/** Stops the diagnosis. The result has what was found so far. */
	readonly signal?: AbortSignal;
}

/**
 * Repeats a failed run of Linux programs in the simulation to find its cause, and returns the run with its `diagnosis`.
 * Any other run is returned as it is. Takes a run from this process, or the folder of a run.
 *
 * ```ts
 * assertValid(await diagnose(await run({ system: shop, seed: 1 })));
 * ```
 */
export async function diagnose(source: RunRecord | string, options: DiagnoseOptions = {}): Promise<TestRun> {
	const { signal } = options;
	const run = typeof source === 'string' ? loadRun(source) : source;
	const registry = registryOf(run) ?? registryWith(options);
	const diagnosis = await diagnoseRun(run, { registry, versions, ...(signal && { signal }) });
	return testRunOf(await storeDiagnosis(run, diagnosis, registry), registry);
}
