import { ConnectionError, type SendRequest } from './connection.ts';

/**
 * Recognises operations that sent nothing, because their server was down. As `info`, each of them would double the orders that a checker
 * must try.
 */
export class RefusedRequests {
	readonly http: SendRequest;
	#count = 0;
	/** After its first `await`, an operation may have used other connections. */
	#beganWithRequest = false;
	#refusal: unknown;

	constructor(send: SendRequest) {
		this.http = (...request) => {
			this.#count++;
			const response = send(...request);
			response.catch((error) => {
				if (error instanceof ConnectionError && error.code === 'ECONNREFUSED') this.#refusal = error;
			});
			return response;
		};
	}

	/** Starts an operation, and counts its requests. */
	watch<Result>(invoke: () => Result): Result {
		this.#count = 0;
		this.#refusal = undefined;
		this.#beganWithRequest = false;
		const result = invoke();
		this.#beganWithRequest = this.#count === 1;
		return result;
	}

	/** Whether this error of the operation proves that it had no effect. */
	sentNothing(error: unknown): boolean {
		return this.#beganWithRequest && this.#count === 1 && error !== undefined && error === this.#refusal;
	}
}
