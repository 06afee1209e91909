import type { Api } from './description/read-description.ts';
import { repeatSignIn } from './learn/repeat-sign-in.ts';
import { signIn } from './learn/sign-in.ts';
import type { LearnedLesson } from './learned.ts';
import type { SendApiRequest } from './requests.ts';

type Headers = Readonly<Record<string, string>>;

/** While one client signs in again, the others wait this long before they try. */
const signInIntervalMs = 1000;

/** The user that all clients of a run share. */
export class ApiUser {
	readonly #given: Headers;
	/** The headers of each request. */
	headers: Headers;
	/** The description, if the user has signed in by it. */
	#api: Pick<Api, 'operations' | 'signIn'> | undefined;
	#nextSignInMs = 0;
	/** The routes that have had status 403 in a new session too. */
	readonly #forbidden = new Set<string>();

	/** @param given the headers of the hints */
	constructor(given: Headers) {
		this.#given = given;
		this.headers = given;
	}

	/** Registers and signs in. Returns undefined if the service has no login, or if a hint has credentials. */
	async signIn(api: Pick<Api, 'operations' | 'signIn'>, send: SendApiRequest): Promise<LearnedLesson | undefined> {
		if (Object.keys(this.#given).some((name) => /^(authorization|cookie|x-api-key)$/i.test(name))) return undefined;
		const withGiven: SendApiRequest = (one) => send({ ...one, headers: { ...this.#given, ...one.headers } });
		const result = await (api.signIn ? repeatSignIn(api.signIn, withGiven) : signIn(api.operations, withGiven));
		if (result === undefined || 'skipped' in result) return result;
		this.headers = { ...this.#given, ...result.headers };
		this.#api = api;
		this.#nextSignInMs = 0;
		return { signedIn: result.operation };
	}

	/**
	 * Returns a `SendApiRequest` that signs in again after status 401, and retries once: sessions expire, or end with a restart. Some frameworks
	 * report that as 403.
	 */
	withRenewal(send: SendApiRequest, now: () => number): SendApiRequest {
		return async (request) => {
			const used = this.headers;
			const answer = await send(request);
			const route = `${request.method} ${request.operation?.path ?? request.path.replace(/[^/]*\d[^/]*/g, '')}`;
			const mayHaveEnded = answer.status === 401 || (answer.status === 403 && !this.#forbidden.has(route));
			if (!mayHaveEnded || this.#api === undefined) return answer;
			if (used === this.headers && now() >= this.#nextSignInMs) {
				this.#nextSignInMs = now() + signInIntervalMs;
				await this.signIn(this.#api, send);
			}
			if (used === this.headers) return answer;
			const second = await send(request);
			if (second.status === 403) this.#forbidden.add(route);
			return second;
		};
	}
}
