import { vi } from 'vitest';
import type { PlannedRun } from '../../model/index.ts';
import type { JobExecutor } from '../workers/executor.ts';
import type { ExecutedRun } from '../workers/run-planned.ts';
import { endedRun } from './runs.ts';

/** Executes nothing. Each run is valid, and takes one second of Vitest's fake clock, which the test must have installed. */
export class FakeExecutor implements JobExecutor {
	/** The seeds of its runs, without repetitions. */
	readonly seeds: string[] = [];

	async run({ options, project, mix, repeats }: PlannedRun): Promise<ExecutedRun> {
		const { system, workload, nemeses, seed } = options;
		if (repeats === undefined) this.seeds.push(seed);
		const millis = 1_000;
		vi.advanceTimersByTime(millis);
		return endedRun(Number(seed), { options, project, mix, system, workload, nemeses, millis, cpuMs: millis });
	}

	async call(): Promise<never> {
		throw new Error('Expected only the runs of a campaign');
	}

	async shrink(): Promise<never> {
		throw new Error('Expected no valid run to be shrunk');
	}

	async close(): Promise<void> {}
}
