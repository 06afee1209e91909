import {
	type AsyncClient,
	type ClientContext,
	type Completion,
	type HttpResponse,
	type Invocation,
	type JsonValue,
	UsageError,
} from '../../../harness/model/index.ts';
import { resubmit, watchingRetries } from './resubmit.ts';
import {
	type Effects,
	type EffectsResult,
	type ReadEffect,
	readEffects,
	readSettled,
	type SettleTimes,
} from './settle.ts';

/** How to submit a job, and where its effects show. */
export interface JobsOptions {
	/**
	 * Submits the job with this id, which is a number that no other job has. A status 2xx or `true` is an
	 * acknowledgement. After anything else the job may still run.
	 */
	submit(context: ClientContext, id: number): Promise<HttpResponse | boolean>;
	/** For each effect of a job, by its name: returns the ids of all jobs that had it, as often as they had it. */
	readonly effects: Readonly<Record<string, ReadEffect>>;
	/**
	 * True if a second submission of an id has no second effect. Each job without an acknowledgement is then submitted again after the
	 * recovery, and must be accepted or be done. By default that happens only to a job without any effect whose `submit` has retried.
	 */
	readonly repeatable?: boolean;
	/** A limit for the jobs alone: an effect is missing if no job has had one for this long, in milliseconds. Default: the deadline of the run. */
	readonly settleMs?: number;
	/** How long to watch for a second effect after all jobs are done, in milliseconds. Default: 3,000. */
	readonly quietMs?: number;
}

const submitTimeoutMs = 3_000;

/**
 * What all clients know about a job. `retried`: its `submit` has repeated its request. `probed`: it was submitted again although the
 * definition does not promise that this is safe, so its effects are not judged.
 */
type JobState = 'submitted' | 'retried' | 'acknowledged' | 'probed';

export class JobsClient implements AsyncClient {
	readonly #context: ClientContext;
	readonly #options: JobsOptions;
	readonly #times: SettleTimes;

	constructor(context: ClientContext, options: JobsOptions, times: SettleTimes) {
		this.#context = context;
		this.#options = options;
		this.#times = times;
	}

	async invoke({ f, value }: Invocation): Promise<Completion> {
		if (f !== 'submit') return { type: 'ok', value: await this.#finalEffects() };
		const id = String(value);
		this.#set(id, 'submitted');
		const watched = watchingRetries(this.#context, (isRetry) => this.#set(id, isRetry ? 'retried' : 'submitted'));
		const completion = await this.#submit(id, watched);
		if (completion.type === 'ok') this.#set(id, 'acknowledged');
		return completion;
	}

	async #finalEffects(): Promise<JsonValue> {
		const { repeatable } = this.#options;
		const first = await this.#read();
		const unacknowledged = repeatable
			? this.#jobs('submitted', 'retried')
			: this.#jobs('retried').filter((id) => !first.effects[id]);
		if (!first.settled || unacknowledged.length === 0) return first;
		const refused = await resubmit(this.#context, unacknowledged, this.#times.settleMs, (id) => this.#retry(id));
		const stuck = refused === undefined ? [] : [refused];
		if (!repeatable) return { ...first, stuck };
		const last = await this.#read();
		const lost = unacknowledged.filter((id) => this.#context.notes.get(id) === 'acknowledged' && !last.effects[id]);
		return { ...last, stuck: [...stuck, ...lost] };
	}

	/** Returns whether the job is acknowledged, or has begun. */
	async #retry(id: string): Promise<boolean> {
		const { repeatable, effects } = this.#options;
		if (!repeatable) this.#set(id, 'probed');
		const completion = await unlessFailed(this.#submit(id, this.#context));
		if (completion?.type === 'ok' && repeatable) this.#set(id, 'acknowledged');
		return completion?.type === 'ok' || (await unlessFailed(readEffects(this.#context, effects)))?.[id] !== undefined;
	}

	async #read(): Promise<EffectsResult> {
		const { notes } = this.#context;
		const jobs = { submitted: [...notes.keys()], acknowledged: this.#jobs('acknowledged') };
		const result = await readSettled(this.#context, this.#options.effects, jobs, this.#times);
		const effects: Effects = Object.fromEntries(
			Object.entries(result.effects).filter(([id]) => notes.get(id) !== 'probed'),
		);
		return { ...result, effects };
	}

	#submit(id: string, context: ClientContext): Promise<Completion> {
		const send = async (): Promise<Completion> =>
			completionOf(await this.#options.submit(context, Number(id)), Number(id));
		const timeout: Completion = {
			type: 'info',
			outcome: 'unavailable',
			error: `no answer within ${submitTimeoutMs} ms`,
		};
		return Promise.race([send(), context.sleep(submitTimeoutMs).then(() => timeout)]);
	}

	#jobs(...states: readonly JobState[]): readonly string[] {
		return [...this.#context.notes].filter(([, state]) => states.some((one) => one === state)).map(([id]) => id);
	}

	#set(id: string, state: JobState): void {
		this.#context.notes.set(id, state);
	}
}

function completionOf(answer: HttpResponse | boolean, id: number): Completion {
	if (typeof answer !== 'boolean' && typeof answer?.status !== 'number')
		throw new UsageError(`Expected \`submit\` to return an HTTP response or a boolean, got ${typeof answer}`);
	if (answer === false) return { type: 'info', error: 'not acknowledged' };
	if (answer === true || Math.floor(answer.status / 100) === 2) return { type: 'ok', value: id };
	return { type: 'info', status: answer.status, error: `status ${answer.status}` };
}

async function unlessFailed<Result>(request: Promise<Result>): Promise<Result | undefined> {
	try {
		return await request;
	} catch (error) {
		if (error instanceof UsageError) throw error;
		return undefined;
	}
}
