import type { Verdict } from '../checker/verdict.ts';
import type { Generator, GeneratorEvent } from '../generator.ts';
import type { History } from '../history/history.ts';
import type { Random } from '../random.ts';
import type { RunOptionFields } from '../run/run-options.ts';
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
	/** Lets runs with `--learning separate` share one preparation. */
	readonly separate?: SeparateLearning;
}

/** A learning run has only the preparation, with the crashes of the idle system. Other runs recall what it has shown. */
export interface SeparateLearning {
	/** Replaces the preparation's `operations` in the learning run. Must be finite. */
	operations(): Generator;
	/**
	 * Replaces them in each other run, which has a fresh copy of the system. Must be finite.
	 *
	 * @param timeMs the time of that run
	 */
	recall(learned: LearningRun, timeMs: number, random: Random): Generator;
}

/** A learning run that has found no problem. Secrets in its history are not masked. */
export interface LearningRun {
	readonly history: History;
	readonly checkers: Verdict['checkers'];
}

/** The time after which none of a preparation's `operations` starts, in milliseconds. */
export function preparationLimitMs({ learning, timeMs }: Pick<RunOptionFields, 'learning' | 'timeMs'>): number {
	return learning === undefined ? timeMs / 2 : Number.POSITIVE_INFINITY;
}
