import type { Verdict } from '../checker/verdict.ts';
import type { Generator, GeneratorEvent } from '../generator.ts';
import type { History } from '../history/history.ts';
import type { Random } from '../random.ts';
import type { TestOptions } from '../run/run.ts';
import type { RunOptionFields } from '../run/run-options.ts';
import type { JsonValue } from '../support/json.ts';
import type { WorkloadOptions } from './run-properties.ts';

/**
 * Sequential operations that show how the system behaves without faults. If the run has crashes, each kind of them first hits the idle
 * system: `afterCrash` then shows what survives.
 */
export interface Preparation {
	/** Must be finite. By default, no further operation starts at half of the run's time. */
	operations(options: WorkloadOptions): Generator;
	/** Writes the data that `afterCrash` reads. It also runs in a test without crashes. Must be finite. */
	beforeCrashes?(options: WorkloadOptions, earlier: readonly GeneratorEvent[]): Generator;
	/** Must be finite. Without it, no crash hits the idle system. */
	afterCrash?(options: WorkloadOptions, earlier: readonly GeneratorEvent[]): Generator;
	/** Lets runs with `learning: 'separate'` share one preparation. */
	readonly separate?: SeparateLearning;
}

/** A learning run has only a preparation. Other runs recall what it has shown, on a fresh copy of the system. */
export interface SeparateLearning {
	/** Whether every run learns separately, whatever its options say. */
	readonly isRequired: boolean;
	/** Whether a run that has learned by itself has found nothing to test. It is then repeated with separate learning. */
	isNeededAfter(history: History): boolean;
	/** Replaces the preparation's `operations` in a learning run. Must be finite. */
	operations(task: JsonValue | undefined): Generator;
	/** Returns what replaces them in a run with these options; undefined if that run must learn by itself. */
	recall(learn: Learn, options: TestOptions, random: Random): Promise<Preparation['operations'] | undefined>;
}

/**
 * Executes a learning run, or returns its earlier result. Without a task, it has the crashes of the idle system, and the result is undefined
 * if it has found a problem. With a task it has no faults and no verdict, because it may ruin the system.
 */
export type Learn = (task?: JsonValue) => Promise<LearningRun | undefined>;

/** Secrets in its history are not masked. */
export interface LearningRun {
	readonly history: History;
	readonly checkers: Verdict['checkers'];
	/** The exits of servers that no fault has ordered, and the crashes of their children. Times are in nanoseconds. */
	readonly exits: readonly { readonly time: number; readonly isClean: boolean }[];
}

/** The time after which none of a preparation's `operations` starts, in milliseconds. */
export function preparationLimitMs({ learning, timeMs }: Pick<RunOptionFields, 'learning' | 'timeMs'>): number {
	return learning === undefined ? timeMs / 2 : Number.POSITIVE_INFINITY;
}
