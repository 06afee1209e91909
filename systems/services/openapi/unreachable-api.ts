/** A service that answers every request with 404 or 401 cannot be tested, however long the test runs. */
import { UsageError } from '../../../harness/model/index.ts';
import type { Api } from './description/read-description.ts';
import type { ApiRequest, ApiResponse, SendApiRequest } from './requests.ts';

/** The number of reads that may show another status. */
const readsMax = 8;

/** Watches the statuses of the requests of learning. */
export class Statuses {
	readonly send: SendApiRequest;
	readonly #seen = new Set<ApiResponse['status']>();
	#first: ApiRequest | undefined;

	constructor(send: SendApiRequest) {
		this.send = async (request) => {
			const answer = await send(request);
			this.#first ??= request;
			this.#seen.add(answer.status);
			return answer;
		};
	}

	/**
	 * Throws a `UsageError` if all requests so far, and some reads, have got 404, or all have got 401.
	 *
	 * @param source names the description
	 * @param findOther returns the path of another description that the service serves
	 */
	async assertReachable(api: Api, source: string, findOther: () => Promise<string | undefined>): Promise<void> {
		for (const { path } of plainReadsOf(api).slice(0, readsMax)) {
			if (this.#seen.size > 0 && this.#onlyStatus === undefined) return;
			await this.send({ method: 'GET', path });
		}
		const status = this.#onlyStatus;
		if (status === undefined) return;
		const { method, path } = this.#first!;
		const symptom = `Expected the service to accept a request, but each got ${status}, beginning with \`${method} ${path}\`. Faultline used the description ${source}.`;
		throw new UsageError(`${symptom} ${status === 401 ? adviceOnLogin : adviceOnPaths(await findOther())}`);
	}

	get #onlyStatus(): 401 | 404 | undefined {
		const [status, other] = this.#seen;
		return other === undefined && (status === 401 || status === 404) ? status : undefined;
	}
}

/** The reads that need no value for their path. */
export function plainReadsOf({ operations }: Api): Api['operations'] {
	return operations.filter(({ method, path }) => method === 'GET' && !path.includes('{'));
}

const adviceOnLogin =
	"Add a hint such as `--hints 'header Authorization: Bearer $TOKEN'`, or show the login with `--learn-from`";

function adviceOnPaths(other: string | undefined): string {
	return other === undefined
		? 'If the API has a prefix such as `/api`, add it to `servers` in a copy of the description, and pass that file to `--openapi`'
		: `The service has another one with other paths. Try \`--openapi ${other}\``;
}
