import { replayRepro } from '../harness/campaign/shrink/repro/replay-repro.ts';
import { replayRun } from '../harness/controller/replay/replay.ts';
import { loadRun } from '../harness/controller/store/load-run.ts';
import { versions } from '../harness/controller/store/versions.ts';
import { type RunRecord, showsFailure, signedAnomalies } from '../harness/model/index.ts';
import { simulation } from '../harness/runtimes/index.ts';
import { isFile } from '../harness/runtimes/shared/host/status-of.ts';
import { type OwnParts, registryWith } from './own-parts.ts';
import { registryOf, type TestRun, testRunOf } from './test-run.ts';

/** Custom systems, nemeses and checkers that the run refers to by name. Not needed for a run from this process. */
export interface ReplayOptions extends OwnParts {
	/** Aborts the run with an `AbortError`. */
	readonly signal?: AbortSignal;
}

/** The result of a replay. */
export interface Replayed {
	/** The new run. */
	readonly run: TestRun;
	/** Whether it failed in the same way. */
	readonly reproduced: boolean;
	/** Whether all events were the same. Otherwise Faultline, Node.js or the system has changed. */
	readonly identical: boolean;
}

/**
 * Replays a simulation: a run from this process, the folder of a run, or a `repro.json`. A repro of real nodes is
 * repeated until it fails, at most 30 times. Rejects with a `UsageError` if the run does not exist, or cannot be replayed from its
 * seed.
 *
 * ```ts
 * const { reproduced } = await replay('repros/stale-read.json', { systems: [register] });
 * ```
 */
export async function replay(source: RunRecord | string, options: ReplayOptions = {}): Promise<Replayed> {
	const { signal } = options;
	const registry = (typeof source === 'string' ? undefined : registryOf(source)) ?? registryWith(options);
	const environment = { registry, versions, ...(signal && { signal }) };
	if (typeof source === 'string' && isFile(source)) {
		const { run, reproduced, identical } = await replayRepro(source, environment);
		return { run: testRunOf(run, registry), reproduced, identical };
	}
	const recorded = typeof source === 'string' ? loadRun(source) : source;
	const { replayed, identical } = await replayRun(recorded, { ...environment, runtime: simulation });
	return { run: testRunOf(replayed, registry), reproduced: failsTheSameWay(recorded, replayed), identical };
}

function failsTheSameWay(recorded: RunRecord, replayed: RunRecord): boolean {
	const [first] = signedAnomalies(recorded);
	return first !== undefined && showsFailure(replayed, first.signature, 'operation');
}
