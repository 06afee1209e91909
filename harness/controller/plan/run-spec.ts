import type { TimetableEntry } from '../../generator/index.ts';
import type { ActionFault, FaultName, JsonValue, SuspectedRun, TestOptions } from '../../model/index.ts';
import type { RunChange } from '../../runtimes/run-change.ts';
import type { RecordedCrash } from './recorded-crash.ts';
import type { ReplayStep } from './replay-script.ts';

/** Everything that determines a run. In the simulation, equal specs give equal runs. */
export interface RunSpec {
	readonly options: TestOptions;
	/** Replaces the times that the nemeses draw from the seed. A benchmark uses it, and measures the recovery itself. */
	readonly timetable?: readonly TimetableEntry[];
	/** Replaces the operations and faults by the workload's `controlRun` for this run. */
	readonly controlOf?: SuspectedRun;
	/** Replaces the operations and faults by these steps. */
	readonly replay?: readonly ReplayStep[];
	/** Runs only the workload's preparation as a learning run, with these crashes of the idle system, by the names of their nemeses. */
	readonly learnsWith?: readonly string[];
	/** What that learning run is to learn: see `Learn`. */
	readonly learningTask?: JsonValue;
	/** Runs only the recovery from this crash of a run with `steps`. The history begins with that of the crashed run. */
	readonly from?: RecordedCrash;
	/** Leaves out these faults, and changes nothing before the first of them. A fault that restarts its node becomes a kill. */
	readonly without?: readonly FaultName[];
	/** The wait for a recovery then includes these nodes, although the run itself does not show that they must serve. */
	readonly standby?: StandbyCodes;
	/** That wait then also includes the failures that look ordinary: see `errorsLikeStart`. */
	readonly probesAllErrors?: true;
	/** Runs these actions after the recovery, instead of those that have failed. */
	readonly finalActions?: readonly ActionFault[];
	/** Replaces each upgrade, downgrade and action by a plain restart of its nodes. */
	readonly restartsOnly?: true;
	/** When the last fault is healed, this load replaces the clients. The run then only tests whether it recovers under it. */
	readonly openLoop?: OpenLoop;
	/** How much longer a quiet run stays without requests, in milliseconds. */
	readonly furtherSilenceMs?: number;
	/** How much longer the clients go on, in milliseconds. Unlike a longer `recoveryMs`, it does not change the pace. */
	readonly furtherLoadMs?: number;
	/** The clients of a run with a `pace` keep their full rate during the recovery time. */
	readonly keepsRate?: true;
	/** In a run without faults, the recovery time begins at this time, in nanoseconds: see `Verdict.faultsEndedAt`. */
	readonly faultsEndAt?: number;
	readonly change?: RunChange;
}

/** A load whose rate does not fall when answers are slow. */
export interface OpenLoop {
	/** Operations per second. */
	readonly rate: number;
	readonly forMs: number;
}

/** For each `kindAtNode` that must work again: the codes with which a standby may fail. None if every node serves that kind. */
export type StandbyCodes = Readonly<Record<string, readonly string[]>>;
