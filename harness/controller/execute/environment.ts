import type { FaultEvent, History, Registry, RunRecord, TestOptions } from '../../model/index.ts';
import type { Cluster } from '../../runtimes/cluster.ts';
import type { DiskObserver } from '../../runtimes/disk-observer.ts';
import type { FaultPointObserver } from '../../runtimes/fault-point-observer.ts';
import type { Runtime } from '../../runtimes/runtime.ts';
import type { RunSpec } from '../plan/run-spec.ts';
import type { Patience } from '../plan/steps/step.ts';
import type { TestPlan } from '../plan/test-plan.ts';
import type { Versions } from '../store/run-folder.ts';
import type { RunCache } from './run-cache.ts';

/** Where a run is executed, and how much of it the caller wants to know. */
export interface RunEnvironment extends RunObservers {
	readonly registry: Registry;
	readonly runtime: Runtime;
	readonly versions: Versions;
	/** The parent folder of run folders. By default nothing is written. */
	readonly out?: string;
	/** Decides after the verdict whether a simulation gets its folder. By default it has one from its start. */
	storesIf?(run: RunRecord): boolean;
	/** The names of the checkers to run. Default: all. */
	readonly checkers?: readonly string[];
	/** Shortens the waits for a system that is down. A verdict other than valid is then only a suspected failure. */
	readonly patience?: Patience | undefined;
	/** Returns earlier results instead of executing a run again. */
	readonly cache?: RunCache | undefined;
	/** Cancels the run. The promise rejects with an `AbortedError` after all nodes were removed. */
	readonly signal?: AbortSignal;
	/** Returns the library call that replays a run, if the command line cannot name its parts. */
	readonly callOf?: ((options: TestOptions) => string) | undefined;
}

/** The observers of a run. They do not see the further runs that its verdict needs. */
export interface RunObservers {
	/** Sees the fault points that the programs reach. Simulation only. */
	readonly faultPointObserver?: FaultPointObserver;
	/** Sees the disks of Linux programs. Simulation only. @internal */
	readonly diskObserver?: Omit<DiskObserver, 'postponesCrash'>;
	/** Called before the nodes are deployed. @internal */
	onPlanned?(plan: TestPlan): void;
	/** Called when every node is up, before the first operation. */
	onDeployed?(cluster: Cluster, recording: RecordedEvents): void;
	/** Called when the nodes are removed and the recording is stored. The checks follow. */
	onRemoved?(): void;
	/** Called with the path of the run's folder when it exists. */
	onFolder?(path: string): void;
}

/** The events of a run so far. */
export interface RecordedEvents {
	readonly history: History;
	readonly faults: readonly FaultEvent[];
}

/** The same environment without a folder and without observers. */
export function unobserved(environment: RunEnvironment): RunEnvironment {
	const { registry, runtime, versions, checkers, patience, cache, signal, callOf } = environment;
	return {
		registry,
		runtime,
		versions,
		patience,
		cache,
		callOf,
		...(checkers && { checkers }),
		...(signal && { signal }),
	};
}

/** Whether a run has a folder or an observer, so that its result is not all that the caller gets. */
function isObserved(environment: RunEnvironment): boolean {
	const { out, faultPointObserver, diskObserver, onPlanned, onDeployed, onRemoved } = environment;
	return [out, faultPointObserver, diskObserver, onPlanned, onDeployed, onRemoved].some(Boolean);
}

/** Whether the caller wants the result of this checker. */
export function isWanted(
	{ checkers }: { readonly checkers?: readonly string[] | undefined },
	checker: string,
): boolean {
	return checkers?.includes(checker) ?? true;
}

/**
 * Calls `run`, unless the environment's cache has its result. Runs in real time and observed runs are never cached.
 *
 * @param sizeOf the number of events in a result
 */
export function cached<Spec extends RunSpec, Result>(
	run: (spec: Spec, environment: RunEnvironment) => Promise<Result>,
	spec: Spec,
	environment: RunEnvironment,
	sizeOf: (result: Result) => number,
): Promise<Result> {
	const { cache, registry, runtime, callOf, checkers, patience, signal } = environment;
	if (cache === undefined || !runtime.traits.deterministic || isObserved(environment) || signal?.aborted)
		return run(spec, environment);
	const context = { identities: [run, registry, runtime, callOf], settings: { checkers, patience }, signal };
	return cache.once(spec, context, () => run(spec, environment), sizeOf);
}
