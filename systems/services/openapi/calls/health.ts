import { type CallRecipe, type Ending, isWrite, needsOf } from '../call.ts';
import { type ApiOperation, nameOf } from '../description/operations.ts';
import { isPassword } from '../recipe.ts';
import { type ApiResponse, describe, isOk, type SendApiRequest } from '../requests.ts';
import type { ApiUser } from '../user.ts';
import { type CallClient, type Caller, CallObjects } from './caller.ts';

/** A service often answers a request to shut down before it does so. */
const effectMs = 2000;
const restartMsMax = 60_000;
const retriesAfterError = 3;
const readsMax = 12;

/** Checks whether a service still works for the user, with a read and a creation that have worked before. */
export class Health {
	readonly #caller: Caller;
	/** It does not sign in again. */
	readonly #client: CallClient;
	#read: CallRecipe | undefined;
	#write: { readonly call: CallRecipe; readonly cost: number } | undefined;

	constructor(caller: Caller, client: CallClient) {
		this.#caller = caller;
		this.#client = client;
	}

	/** Chooses a read without parameters, if possible one that needs the user's credentials. */
	async chooseRead(
		operations: readonly ApiOperation[],
		user: Pick<ApiUser, 'headers'>,
		send: SendApiRequest,
	): Promise<void> {
		const reads = operations.filter(({ method, path }) => method === 'GET' && !/\{|log-?out|sign-?out/i.test(path));
		for (const operation of reads.toSorted((a, b) => a.path.length - b.path.length).slice(0, readsMax)) {
			const { method, path } = operation;
			if (!isOk(await send({ method, path }))) continue;
			const call = { operation: nameOf(operation), use: 'repeated', path: {}, query: {}, headers: {} } as const;
			this.#read ??= call;
			if (Object.keys(user.headers).length === 0) return;
			if (isOk(await send({ method, path, headers: {} }))) continue;
			this.#read = call;
			return;
		}
	}

	/** Keeps the fastest call that creates an object and needs no other one. A registration would work without credentials. */
	consider(call: CallRecipe, { status }: ApiResponse, millis: number): void {
		if (!call.operation.startsWith('POST') || call.use === 'once' || needsOf(call).length > 0) return;
		if (call.body?.kind === 'object' && Object.keys(call.body.fields).some(isPassword)) return;
		const cost = millis + (status === 201 ? 0 : restartMsMax);
		if (cost < (this.#write?.cost ?? Number.POSITIVE_INFINITY)) this.#write = { call, cost };
	}

	/** Returns how the service has stopped working after a call, if it has. It waits for a restart. */
	async endingAfter(call: CallRecipe): Promise<Ending | undefined> {
		if (isWrite(call)) await this.#client.sleep(effectMs);
		for (const check of [this.#read, isWrite(call) ? this.#write?.call : undefined]) {
			const answer = check && (await this.#lastingFailure(check));
			if (answer === undefined) continue;
			const isRefusal = typeof answer.status === 'number' && (answer.status < 500 || answer.status === 503);
			const kind = isRefusal || answer.status === 'refused' ? 'refuses' : 'fails';
			return { kind, symptom: `${check!.operation} got ${describe(answer)}` };
		}
		return undefined;
	}

	async #lastingFailure(check: CallRecipe): Promise<ApiResponse | undefined> {
		const { now, sleep } = this.#client;
		const deadline = now() + restartMsMax;
		for (let attempt = 0; ; attempt++) {
			const { answer, outputs } = await this.#caller.call(check, new CallObjects(), this.#client);
			if (outputs !== undefined) return undefined;
			const isDown = typeof answer.status !== 'number' || answer.status > 501;
			if (isDown ? now() > deadline : attempt >= retriesAfterError) return answer;
			await sleep(isDown ? Math.min(250 * (attempt + 1), 5000) : 100);
		}
	}
}
