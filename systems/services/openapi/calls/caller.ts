import { type Fields, isFields, type JsonValue } from '../../../../harness/model/index.ts';
import { type CallRecipe, needsOf, type Outputs, outputsOf, referencesIn, withoutReferences } from '../call.ts';
import { type ApiOperation, nameOf } from '../description/operations.ts';
import { type LearningSession, Numbers } from '../learn/objects.ts';
import { makeValue, type Recipe, type Recipes } from '../recipe.ts';
import { type ApiResponse, isOk, queryOf, textOf } from '../requests.ts';

/** The result of a call. */
export interface Called {
	readonly answer: ApiResponse;
	/** The operation that has got this answer: the called one, or one that it needs. */
	readonly operation: string;
	/** Absent if it has failed. */
	readonly outputs?: Outputs;
}

/** The objects of one or more calls: the results of the operations that they need. */
export class CallObjects {
	readonly results: Map<string, Called> = new Map();
	/** When a client began to call each operation that has no result yet, in milliseconds. */
	readonly began: Map<string, number> = new Map();
}

/** What a call needs from its client. */
export interface CallClient extends Pick<LearningSession, 'send' | 'sleep'> {
	now(): number;
}

/** Clients that share objects look for them at multiples of this time, in milliseconds. So their own requests start together. */
const pollMs = 5;
/** A client that has not created an object after this time may have crashed. */
const creationMsMax = 5000;

/** Calls the operations of an API, each after those that it needs. All clients of a run share one. */
export class Caller {
	readonly calls: Map<string, CallRecipe> = new Map();
	readonly #operations: ReadonlyMap<string, ApiOperation>;
	readonly #numbers = new Numbers();
	/** The successful results of the calls that work only once. */
	readonly #singletons = new Map<string, Called>();
	#shared: { readonly group: number; readonly objects: CallObjects } | undefined;
	#lastGroup = 0;

	constructor(operations: readonly ApiOperation[]) {
		this.#operations = new Map(operations.map((operation) => [nameOf(operation), operation]));
	}

	/**
	 * Returns the objects that consecutive calls of a group share. A call without a group gets its own, and so does one of an earlier
	 * group: a probe that repeats a `DELETE` must find its object.
	 */
	objectsOf(group: number | undefined): CallObjects {
		if (group !== undefined && group > this.#lastGroup) {
			this.#lastGroup = group;
			this.#shared = { group, objects: new CallObjects() };
		}
		if (this.#shared?.group !== group) this.#shared = undefined;
		return this.#shared?.objects ?? new CallObjects();
	}

	/** Never rejects. If an operation that the call needs fails, the result is that of this operation. */
	async call(call: CallRecipe, objects: CallObjects, client: CallClient): Promise<Called> {
		const needs = needsOf(call);
		for (const operation of needs) {
			const result = await this.#resultOf(operation, objects, client);
			if (result.outputs === undefined) return result;
		}
		const missing = referencesIn(call).find(
			({ operation, field }) => !objects.results.get(operation)?.outputs?.has(field),
		);
		if (missing !== undefined) {
			const { status } = objects.results.get(missing.operation)!.answer;
			return { operation: missing.operation, answer: { status, body: `the response has no ${missing.field}` } };
		}
		if (needs.length > 0 && objects === this.#shared?.objects) await client.sleep(pollMs - (client.now() % pollMs));
		const result = await this.#send(call, objects, client);
		if (result.outputs !== undefined && call.use === 'once') this.#singletons.set(call.operation, result);
		return result;
	}

	async #resultOf(operation: string, objects: CallObjects, client: CallClient): Promise<Called> {
		const { results, began } = objects;
		while (client.now() < (began.get(operation) ?? Number.NEGATIVE_INFINITY) + creationMsMax)
			await client.sleep(pollMs - (client.now() % pollMs));
		const known = results.get(operation);
		if (known !== undefined) return known;
		began.set(operation, client.now());
		const own = await this.call(this.calls.get(operation)!, objects, client);
		const result = own.outputs === undefined ? (this.#singletons.get(operation) ?? own) : own;
		began.delete(operation);
		if (result.outputs !== undefined) results.set(operation, result);
		return result;
	}

	/** Keeps the result of a call that turns out to work only once. */
	keep(result: Called): void {
		this.#singletons.set(result.operation, result);
	}

	async #send(call: CallRecipe, { results }: CallObjects, { send }: CallClient): Promise<Called> {
		const operation = this.#operations.get(call.operation);
		if (operation === undefined)
			return { operation: call.operation, answer: { status: 'refused', body: 'the description no longer has it' } };
		const n = this.#numbers.next();
		const make = (recipe: Recipe): JsonValue =>
			makeValue(
				withoutReferences(recipe, (one) => results.get(one.operation)!.outputs!.get(one.field)!),
				n,
			);
		const makeAll = (fields: Recipes): Fields => make({ kind: 'object', fields }) as Fields;
		const values = makeAll(call.path);
		const query = queryOf(makeAll(call.query));
		const body = call.body && make(call.body);
		const filled = operation.path.replace(/\{([^}]+)\}/g, (_, name) => encodeURIComponent(textOf(values[name] ?? '')));
		const path = query === '' ? filled : `${filled}?${query}`;
		const parameters = Object.entries(makeAll(call.headers)).map(([name, value]) => [name, textOf(value)]);
		const answer = await send({
			method: operation.method,
			path,
			body,
			operation,
			parameters: Object.fromEntries(parameters),
		});
		const isRedirect = operation.redirects === true && [301, 302, 303].includes(answer.status as number);
		const outputs = outputsOf({ path: values, request: body, response: answer.body, location: answer.location });
		return {
			operation: call.operation,
			answer,
			...(((isOk(answer) && !reportsFailure(answer.body)) || isRedirect) && { outputs }),
		};
	}
}

/** Some APIs refuse with status 200 and `{"ok": false}`. */
function reportsFailure(body: JsonValue): boolean {
	return isFields(body) && (body['ok'] === false || body['success'] === false);
}
