import { fromFunction, limit, repeat } from '../../../harness/generator/index.ts';
import {
	type AsyncClient,
	asyncClient,
	type ClientContext,
	type Completion,
	type HttpResponse,
	UsageError,
	type Workload,
} from '../../../harness/model/index.ts';
import { type ReadEffect, readSettled, type SettleTimes } from './settle.ts';

/** How to submit a job, and where its effects show. */
export interface JobsOptions {
	/**
	 * Submits the job with this id, which is a number that no other job has. A status 2xx or `true` is an
	 * acknowledgement. After anything else the job may still run.
	 */
	submit(context: ClientContext, id: number): Promise<HttpResponse | boolean>;
	/** For each effect of a job, by its name: returns the ids of all jobs that had it, as often as they had it. */
	readonly effects: Readonly<Record<string, ReadEffect>>;
	/** A limit for the jobs alone: an effect is missing if no job has had one for this long, in milliseconds. Default: the deadline of the run. */
	readonly settleMs?: number;
	/** How long to watch for a second effect after all jobs are done, in milliseconds. Default: 3,000. */
	readonly quietMs?: number;
}

const submitTimeoutMs = 3_000;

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
	const { submit, effects = {}, settleMs, quietMs = 3_000 } = options;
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
		createClient: asyncClient((context) => jobsClient(context, options, { settleMs, quietMs })),
		checkers: [
			{
				checker: 'exactly-once',
				// The read has waited itself. It is unsettled only if the effects could not be read at the end.
				options: { operation: 'submit', read: 'final-effects', outcomes: [names], settleMs: Number.MAX_SAFE_INTEGER },
			},
		],
		// Only a read of the effects needs this timeout. A submission has a shorter one.
		defaults: { timeMs: 6_000, recoveryMs: 4_000, rate: 20, concurrency: 5, operationTimeoutMs: 60_000 + quietMs },
	};
}

function jobsClient(context: ClientContext, { submit, effects }: JobsOptions, times: SettleTimes): AsyncClient {
	const { notes, sleep } = context;
	const submitJob = async (id: number): Promise<Completion> => {
		notes.set(String(id), 'submitted');
		const answer = await submit(context, id);
		if (typeof answer !== 'boolean' && typeof answer?.status !== 'number')
			throw new UsageError(`Expected \`submit\` to return an HTTP response or a boolean, got ${typeof answer}`);
		if (answer === false) return { type: 'info', error: 'not acknowledged' };
		if (answer !== true && Math.floor(answer.status / 100) !== 2)
			return { type: 'info', status: answer.status, error: `status ${answer.status}` };
		notes.set(String(id), 'acknowledged');
		return { type: 'ok', value: id };
	};
	const timeout = (): Promise<Completion> =>
		sleep(submitTimeoutMs).then(() => ({
			type: 'info',
			outcome: 'unavailable',
			error: `no answer within ${submitTimeoutMs} ms`,
		}));
	return {
		async invoke({ f, value }) {
			if (f === 'submit') return Promise.race([submitJob(value as number), timeout()]);
			const submitted = [...notes.keys()];
			const acknowledged = submitted.filter((id) => notes.get(id) === 'acknowledged');
			return { type: 'ok', value: await readSettled(context, effects, { submitted, acknowledged }, times) };
		},
	};
}
