import type { OperationScript } from '../../../harness/generator/scripted.ts';
import type { GeneratorEvent, Invocation } from '../../../harness/model/index.ts';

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
export function* retried(request: () => Invocation, notBefore = 0): OperationScript<GeneratorEvent> {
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
