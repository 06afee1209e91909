import { fromFunction, limit, once, phases } from '../../../harness/generator/index.ts';
import type { Generator, Invocation, Random, Workload } from '../../../harness/model/index.ts';
import type { JobSpecification } from './jobs.ts';

/** The number of the first jobs that are read again at the end. */
const lastReads = 40;

/** For jobs of these kinds. `checker` judges their output. */
export function workloadsOf(kinds: readonly string[], checker: string): readonly Workload[] {
	return [small(kinds, checker), big(kinds, checker)];
}

/** Many small jobs, several at a time, with reads of the visible output of the latest ones. */
function small(kinds: readonly string[], checker: string): Workload {
	return {
		name: 'small',
		description: `Jobs over a few kilobytes (${kinds.join(', ')}), and reads of their visible output`,
		operations: () => smallJobs(kinds, 0),
		finalOperations: () => settleAndRead(lastReads),
		checkers: [
			{ checker },
			{ checker: 'progress', options: { boundMs: 10_000 } },
			// Generous: after healing, the cluster also finishes the jobs that piled up.
			{ checker: 'cost', options: { messagesPerOperationMax: 150, messagesPerSecondMax: 1000 } },
			{ checker: 'statistics' },
		],
	};
}

/** One job of each kind over a few megabytes. */
function big(kinds: readonly string[], checker: string): Workload {
	return {
		name: 'big',
		description: `One job of each kind (${kinds.join(', ')}) over about four megabytes`,
		operations: () => phases(...kinds.map((kind, number) => once(run(bigJob(kind, number))))),
		finalOperations: () => settleAndRead(kinds.length),
		checkers: [{ checker }, { checker: 'statistics' }],
	};
}

/** The number of submitted jobs. */
function smallJobs(kinds: readonly string[], submitted: number): Generator {
	const self: Generator = {
		next(context) {
			if (context.freeProcesses.length === 0) return { type: 'pending', rest: self };
			const { random, time } = context;
			const process = random.pick(context.freeProcesses);
			const isNew = submitted === 0 || random.chance(0.4);
			const invocation = isNew ? run(smallJob(kinds, submitted)) : read(submitted - 1 - skewed(random, submitted));
			return {
				type: 'operation',
				operation: { process, time, invocation },
				rest: smallJobs(kinds, isNew ? submitted + 1 : submitted),
			};
		},
		update: () => self,
	};
	return self;
}

/** Prefers the last few jobs, which are still running. */
function skewed(random: Random, count: number): number {
	return random.integer(0, Math.min(count, 4) - 1);
}

/** Deterministic, so every client can compute the specification from the number. */
function smallJob(kinds: readonly string[], number: number): JobSpecification {
	return {
		job: `j${number}`,
		kind: kinds[number % kinds.length]!,
		seed: number,
		lines: 15 + ((number * 7) % 40),
		splits: 4 + (number % 5),
		partitions: 2 + (number % 3),
	};
}

function bigJob(kind: string, number: number): JobSpecification {
	return { job: `j${number}`, kind, seed: number, lines: 100_000, splits: 20, partitions: 5 };
}

function settleAndRead(jobs: number): Generator {
	return phases(
		once({ f: 'settle', value: null }),
		limit(
			jobs,
			fromFunction((_, index) => read(index)),
		),
	);
}

function run(specification: JobSpecification): Invocation {
	return { f: 'run', value: specification };
}

function read(number: number): Invocation {
	return { f: 'read', value: { job: `j${number}` } };
}
