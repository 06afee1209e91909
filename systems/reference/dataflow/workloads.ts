import type { Workload } from '../../../harness/model/index.ts';
import { workloadsOf } from '../mapreduce/workloads.ts';
import { kinds } from './jobs.ts';

const [small] = workloadsOf(kinds, 'dataflow') as readonly [Workload];

export const jobs: Workload = {
	...small,
	name: 'jobs',
	// A job takes longer than the time between two faults, so few end before the healing.
	successMin: 0.1,
	checkers: [
		{ checker: 'dataflow' },
		{ checker: 'progress', options: { boundMs: 10_000 } },
		// Each job writes its input first, and reads its output in the end.
		{ checker: 'cost', options: { messagesPerOperationMax: 250, messagesPerSecondMax: 1000 } },
		{ checker: 'statistics' },
	],
};
