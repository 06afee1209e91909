import type { TimetableEntry } from '../../generator/index.ts';
import type { FaultName, JsonValue, SuspectedRun, TestOptions } from '../../model/index.ts';
import type { RunChange } from '../../runtimes/run-change.ts';
import type { OpenLoop } from '../recover/open-loop.ts';
import type { RecordedCrash } from './recorded-crash.ts';

/** Everything that determines a run. In the simulation, equal specs give equal runs. */
export interface RunSpec {
	readonly options: TestOptions;
	/** Replaces the times that the nemeses draw from the seed. A benchmark uses it, and measures the recovery itself. */
	readonly timetable?: readonly TimetableEntry[];
	/** Replaces the operations and faults by the workload's `controlRun` for this run. */
	readonly controlOf?: SuspectedRun;
	/** Runs only the workload's preparation as a learning run, with these crashes of the idle system, by the names of their nemeses. */
	readonly learnsWith?: readonly string[];
	/** What that learning run is to learn: see `Learn`. */
	readonly learningTask?: JsonValue;
	/** Runs only the recovery from this crash of a run with `steps`. The history begins with that of the crashed run. */
	readonly from?: RecordedCrash;
	/** Leaves out these faults, and changes nothing before the first of them. A fault that restarts its node becomes a kill. */
	readonly without?: readonly FaultName[];
	/** Whether the final operations wait for the work that a wrong clock has postponed. In real time they always do. */
	readonly awaitsClocks?: true;
	/** Replaces each upgrade, downgrade and action by a plain restart of its nodes. */
	readonly restartsOnly?: true;
	/** When the last fault is healed, this load replaces the clients. The run then only tests whether it recovers under it. */
	readonly openLoop?: OpenLoop;
	/** How much longer a quiet run stays without requests, in milliseconds. */
	readonly furtherSilenceMs?: number;
	readonly change?: RunChange;
}
