/** A client that got no acknowledgement sends its request again after the recovery. */
import type { ClientContext } from '../../../harness/model/index.ts';

/** Each look must end within the operation timeout. */
const jobsPerLook = 10;

/**
 * A context for one submission. It tells whether the submission has sent nothing but the same HTTP request several times, which shows
 * that the request is meant to be repeatable.
 */
export function watchingRetries(context: ClientContext, hear: (isRetry: boolean) => void): ClientContext {
	const requests: string[] = [];
	const http: ClientContext['http'] = (node, ...request) => {
		requests.push(JSON.stringify(request));
		hear(requests.length > 1 && requests.every((one) => one === requests[0]));
		return context.http(node, ...request);
	};
	return { ...context, http };
}

/**
 * Submits the jobs until each is acknowledged or done. Returns the job that has missed the deadline, if any.
 *
 * @param attempt returns whether the job is now acknowledged or done
 */
export async function resubmit(
	context: ClientContext,
	ids: readonly string[],
	limitMs: number | undefined,
	attempt: (id: string) => Promise<boolean>,
): Promise<string | undefined> {
	const left = [...ids];
	const countLeft = async (): Promise<number> => {
		for (const id of left.slice(0, jobsPerLook)) {
			if (!(await attempt(id))) break;
			left.shift();
		}
		return left.length;
	};
	await new Promise<void>((done, reject) =>
		context.eventually({ subject: 'retries', limitMs, look: (report) => countLeft().then(report, reject) }, done),
	);
	return left[0];
}
