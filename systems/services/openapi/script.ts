import type { Generator, GeneratorEvent, Invocation } from '../../../harness/model/index.ts';

/** An operation of a script. It starts when the previous one has ended, and not before `notBefore` (nanoseconds). */
export interface ApiStep {
	readonly invocation: Invocation;
	readonly notBefore?: number;
}

/** Sequential operations, written as a JavaScript generator function. Each `yield` returns the completion of its operation. */
export type ApiScript<Result = void> = globalThis.Generator<ApiStep, Result, GeneratorEvent>;

/** Runs a script on the first client. Unlike other generators, the result serves only one run. */
export function scripted(script: ApiScript<unknown>, completion?: GeneratorEvent): Generator {
	const { done, value: step } = completion === undefined ? script.next() : script.next(completion);
	const running: Generator = {
		next: () => ({ type: 'pending', rest: running }),
		update: (_, event) => (event.type === 'invoke' ? running : scripted(script, event)),
	};
	const ready: Generator = {
		next({ processes: [process], freeProcesses, time: now }) {
			if (done) return { type: 'exhausted' };
			if (process === undefined || !freeProcesses.includes(process)) return { type: 'pending', rest: ready };
			const time = Math.max(now, step.notBefore ?? 0);
			return { type: 'operation', operation: { process, time, invocation: step.invocation }, rest: running };
		},
		update: () => ready,
	};
	return ready;
}

/** How long `retried` keeps trying. A service may need this long to start. */
const retryNanos = 30e9;
const backoffNanosMin = 10e6;
const backoffNanosMax = 500e6;
/** Status 500 is often the answer to a request that can never succeed. */
const internalErrorsMax = 4;

/**
 * Sends a request until it gets a definite response, with exponential backoff. Returns the last completion.
 *
 * @param request returns the request of each attempt
 */
export function* retried(request: () => Invocation, notBefore = 0): ApiScript<GeneratorEvent> {
	let event = yield { invocation: request(), notBefore };
	const deadline = event.time + retryNanos;
	for (let attempt = 1; isUnavailable(event) || (event.status === 500 && attempt < internalErrorsMax); attempt++) {
		if (event.time > deadline) break;
		const backoff = Math.min(backoffNanosMin * (1 << Math.min(attempt - 1, 10)), backoffNanosMax);
		event = yield { invocation: request(), notBefore: event.time + backoff };
	}
	return event;
}

/** Whether a request got no response, or one that asks the client to retry later. */
export function isUnavailable({ type, status }: GeneratorEvent): boolean {
	return type !== 'ok' && (status === undefined || status === 202 || status === 429 || status > 501);
}
