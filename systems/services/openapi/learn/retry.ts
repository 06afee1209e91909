import type { ApiResponse, SendApiRequest } from '../requests.ts';

export type Sleep = (ms: number) => Promise<void>;

/** The backoff delays after a 5xx, in milliseconds. */
const serverErrorWaitsMs = [10, 40, 160, 640];
/** The same for status 429. A `Retry-After` replaces the later ones. */
const rateLimitWaitsMs = [25, 50, 100, 200, 400, 800, 1600, 3200, 6400];

/** Returns a `SendApiRequest` that retries the requests that cannot have had an effect: reads, and requests that a rate limit has rejected. */
export function withSafeRetries(send: SendApiRequest, sleep: Sleep): SendApiRequest {
	const underLimit: SendApiRequest = async (request) => {
		let answer = await send(request);
		for (const [attempt, waitMs] of rateLimitWaitsMs.entries()) {
			if (answer.status !== 429) break;
			await sleep(attempt < 3 ? waitMs : Math.min(answer.retryAfterMs ?? waitMs, 10_000));
			answer = { ...(await send(request)), rejections: attempt + 1 };
		}
		return answer;
	};
	return (request) =>
		request.method === 'GET' ? retryServerErrors(() => underLimit(request), sleep) : underLimit(request);
}

/** Retries a request while it gets a 5xx. Status 500 often means an invalid body, so it is retried without backoff. */
export async function retryServerErrors(attempt: () => Promise<ApiResponse>, sleep: Sleep): Promise<ApiResponse> {
	let answer = await attempt();
	for (const waitMs of serverErrorWaitsMs) {
		if (!isServerError(answer)) break;
		if (answer.status !== 500) await sleep(waitMs);
		answer = await attempt();
	}
	return answer;
}

export function isServerError({ status }: ApiResponse): boolean {
	return typeof status === 'number' && status >= 500;
}
