import type { Completion, Invocation, OutcomeFields } from '../history/operation.ts';
import { textOfError } from '../support/error-text.ts';
import { UsageError } from '../support/errors.ts';
import type { JsonValue } from '../support/json.ts';
import type { ClientContext, CreateClient } from './client.ts';
import { ConnectionError, type SendRequest } from './connection.ts';
import { isConnectionFailure } from './outcomes.ts';

/** A client that uses promises, as client libraries do. It gets one operation at a time. */
export interface AsyncClient {
	/**
	 * Executes one operation. Resolve with `fail` only if it is certain that the operation had no effect and never
	 * will. A rejection means `info`: the operation may have taken effect, or may still do so. It means `fail` if the
	 * operation began with its only call of `http`, and the server refused that connection. A rejection with a
	 * `UsageError` ends the run: the client cannot work, for example because its library is missing.
	 *
	 * @param signal aborts when the client is closed, for example after a timeout
	 */
	invoke(invocation: Invocation, signal: AbortSignal): Promise<Completion>;
	/**
	 * Called once: after a timeout, a crash of the client or an `info`, or at the end of the run. Must close every
	 * connection, even during an operation.
	 */
	close?(): Promise<void> | void;
}

/**
 * Creates a client for a server, whose methods return promises. It may use `fetch`, timers and client libraries: in the simulation they run in virtual time. `open` is called before the first operation of each process.
 *
 * Turn off every retry, queue and reconnect of the client library: a hidden second attempt falsifies the history.
 *
 * ```ts
 * createClient: asyncClient(({ home, http }) => ({
 * 	async invoke({ value }) {
 * 		const { status } = await http(home, 'POST', `/add/${value}`);
 * 		return status === 200 ? { type: 'ok', value } : { type: 'info', error: `status ${status}` };
 * 	},
 * }))
 * ```
 */
export function asyncClient(open: (context: ClientContext) => AsyncClient): CreateClient {
	const create: CreateClient = (context) => {
		const requests = new Requests(context);
		const { withPromises = (task) => task() } = context;
		const client = withPromises(() => open({ ...context, http: requests.http, connect: requests.connect }));
		const closing = new AbortController();
		return {
			invoke(invocation, complete) {
				void settle(() => client.invoke(invocation, closing.signal), invocation, context, requests).then(complete);
			},
			receive() {},
			close() {
				closing.abort();
				// The run does not depend on the result of closing the connection.
				Promise.resolve(client.close?.()).catch(() => {});
			},
		};
	};
	return Object.assign(create, {
		needsRealTime: 'its client opens connections, and the program of the system has none',
	});
}

async function settle(
	invoke: () => Promise<Completion>,
	invocation: Invocation,
	context: Pick<ClientContext, 'stopRun'>,
	requests: Requests,
): Promise<Completion> {
	try {
		const completion = withText(checkType(await requests.watch(invoke), invocation));
		const wrong =
			'value' in completion ? findUnrepresentable([completion.value, completion.version ?? null]) : undefined;
		if (wrong === undefined) return requests.withOutcome(completion);
		throw new UsageError(`Expected the client to return JSON data for \`${invocation.f}\`, got ${wrong}`);
	} catch (error) {
		if (error instanceof UsageError) context.stopRun(error);
		return requests.withOutcome({
			type: requests.sentNothing(error) ? 'fail' : 'info',
			error: textOfError(error),
			...(isConnectionFailure(error) && { outcome: 'unavailable' }),
		});
	}
}

/** Client code is not type-checked, so the completion is validated at run time. */
function checkType(completion: Completion, { f }: Invocation): Completion {
	if (completion?.type === 'ok' && !Object.hasOwn(completion, 'value'))
		throw new UsageError(
			`Expected the client to return a \`value\` with the \`type\` ok for \`${f}\`: the result, or else the value of the operation`,
		);
	if (['ok', 'fail', 'info'].includes(completion?.type)) return completion;
	throw new UsageError(
		`Expected the client to return the \`type\` ok, fail or info for \`${f}\`, got ${JSON.stringify(completion)}`,
	);
}

/** JavaScript clients may return the caught error object instead of a string. */
function withText(completion: Completion): Completion {
	if (!('error' in completion) || typeof completion.error === 'string') return completion;
	return { ...completion, error: textOfError(completion.error) };
}

/** Finds a number that JSON cannot represent, such as `NaN`. The history would show it as `null`. */
function findUnrepresentable(value: JsonValue | undefined): number | undefined {
	if (typeof value === 'number') return Number.isFinite(value) ? undefined : value;
	if (typeof value !== 'object' || value === null) return undefined;
	for (const part of Object.values(value)) {
		const found = findUnrepresentable(part);
		if (found !== undefined) return found;
	}
	return undefined;
}

/** Watches the requests of a client, to tell how each of its operations has ended. */
class Requests {
	readonly http: SendRequest;
	readonly connect: ClientContext['connect'];
	#count = 0;
	/** After its first `await`, an operation may have used other connections. */
	#beganWithRequest = false;
	#refusal: unknown;
	/** How the last request of the operation has ended. */
	#last: OutcomeFields = {};

	constructor({ http, connect }: Pick<ClientContext, 'http' | 'connect'>) {
		this.http = (...request) => {
			this.#count++;
			const response = http(...request);
			response.catch((error) => {
				if (error instanceof ConnectionError && error.code === 'ECONNREFUSED') this.#refusal = error;
			});
			return this.#follow(response, ({ status }) => (status < 300 ? {} : { status }));
		};
		this.connect = (...address) => this.#follow(connect(...address), () => ({}));
	}

	/** Starts an operation, and counts its requests. */
	watch<Result>(invoke: () => Result): Result {
		this.#count = 0;
		this.#refusal = undefined;
		this.#last = {};
		this.#beganWithRequest = false;
		const result = invoke();
		this.#beganWithRequest = this.#count === 1;
		return result;
	}

	/** Whether this error proves that the operation had no effect. As `info`, it would double the orders that a checker must try. */
	sentNothing(error: unknown): boolean {
		return this.#beganWithRequest && this.#count === 1 && error !== undefined && error === this.#refusal;
	}

	/** What the client says itself comes first. */
	withOutcome(completion: Completion): Completion {
		const isKnown = completion.type === 'ok' || (completion.outcome ?? completion.status) !== undefined;
		return isKnown ? completion : { ...completion, ...this.#last };
	}

	#follow<Result>(request: Promise<Result>, fieldsOf: (result: Result) => OutcomeFields): Promise<Result> {
		request.then(
			(result) => {
				this.#last = fieldsOf(result);
			},
			(error) => {
				this.#last = isConnectionFailure(error) ? { outcome: 'unavailable' } : {};
			},
		);
		return request;
	}
}
