import { fromFunction, limit, repeat } from '../../../harness/generator/index.ts';
import { asyncClient, UsageError, type Workload } from '../../../harness/model/index.ts';
import { JobsClient, type JobsOptions } from './client.ts';

export type { JobsOptions };

/**
 * The workload `jobs`, for queues and payments: each acknowledged request has each of its effects exactly once. A
 * request that was not acknowledged has all of them once, or none. Throws a `UsageError` for invalid options.
 *
 * ```ts
 * jobsWorkload({
 * 	submit: ({ http, home }, id) => http(home, 'POST', `/orders/${id}`),
 * 	effects: { charge: async ({ http }) => (await http('payments', 'GET', '/charges')).json() },
 * })
 * ```
 */
export function jobsWorkload(options: JobsOptions): Workload {
	const { submit, effects = {}, settleMs, quietMs = 3_000, repeatable = false } = options;
	const names = Object.keys(effects);
	if (names.length === 0 || [submit, ...Object.values(effects)].some((one) => typeof one !== 'function'))
		throw new UsageError('Expected `jobsWorkload` to have a function `submit`, and at least one function in `effects`');
	if (!(quietMs > 0 && (settleMs ?? quietMs) >= quietMs))
		throw new UsageError(`Expected \`jobsWorkload\` to have 0 < quietMs ≤ settleMs, got ${quietMs} and ${settleMs}`);
	return {
		name: 'jobs',
		description: 'Submits jobs. Each acknowledged one must have its effects exactly once',
		operations: () => fromFunction((_, id) => ({ f: 'submit', value: id })),
		finalOperations: () => limit(1, repeat({ f: 'final-effects', value: null })),
		createClient: asyncClient((context) => new JobsClient(context, options, { settleMs, quietMs })),
		checkers: [
			{
				checker: 'exactly-once',
				// The read has waited itself. It is unsettled only if the effects could not be read at the end.
				options: {
					operation: 'submit',
					read: 'final-effects',
					outcomes: [names],
					repeatable,
					settleMs: Number.MAX_SAFE_INTEGER,
				},
			},
		],
		// Only a read of the effects needs this timeout. A submission has a shorter one.
		defaults: { timeMs: 6_000, recoveryMs: 4_000, rate: 20, concurrency: 5, operationTimeoutMs: 60_000 + quietMs },
	};
}
