/** Finds a request that succeeds for each operation of an API. It changes the service at will, so it needs a copy of its own. */

import { setLearningStep } from '../../../../harness/model/support/phases.ts';
import {
	type CallRecipe,
	type CallsTask,
	isWrite,
	methodOf,
	needsOf,
	shutdownMsMax,
	type TriedCall,
	templateOf,
} from '../call.ts';
import { type ApiOperation, nameOf } from '../description/operations.ts';
import { endsWithParameter, parametersIn, parentOf, unnamed, withoutSlash } from '../description/resources.ts';
import { flatten, unresolvedIn } from '../description/schema.ts';
import type { Hints } from '../hints.ts';
import { Skipped } from '../learn/skipped.ts';
import type { Recipes } from '../recipe.ts';
import { type ApiResponse, describe, textOf } from '../requests.ts';
import { type CallClient, type Called, type Caller, CallObjects } from './caller.ts';
import type { Health } from './health.ts';
import { pathsAfterActions, pathValuesOf } from './path-values.ts';
import { requestValuesOf, resourceNameOf } from './request-values.ts';

export interface CallLearning {
	readonly caller: Caller;
	readonly client: CallClient;
	readonly health: Health;
	readonly hints: Hints;
	/** Returns whether the user has signed in again. */
	signIn(): Promise<boolean>;
}

const passes = 3;
const attemptsMax = 24;
const retriesMax = 2;
const methodOrder = ['POST', 'PUT', 'GET', 'PATCH'];

/**
 * Yields what it finds out about each operation. An operation that has failed is tried again if others have become its sources. It
 * stops after an operation that ends the test, and returns whether it has tried all.
 */
export async function* learnCalls(
	operations: readonly ApiOperation[],
	{ earlier, suspects }: CallsTask,
	learning: CallLearning,
): AsyncGenerator<{ readonly calls: readonly [TriedCall] }, boolean> {
	const { caller, client } = learning;
	const learner = new Learner(learning);
	for (const call of earlier) learner.add(call);
	for (const call of suspects ?? []) {
		await caller.call(call, new CallObjects(), client);
		await client.sleep(shutdownMsMax);
		yield { calls: [call] };
	}
	let isComplete = suspects === undefined;
	const steps = isComplete ? inOrder(operations) : [];
	for (const [index, operation] of steps.entries()) {
		setLearningStep(`how to call ${operation.method} ${operation.path}, step ${index + 1} of ${steps.length}`);
		const result = await learner.learn(operation);
		if (result === undefined) continue;
		learner.add(result.call);
		yield { calls: [result.call] };
		isComplete = result.canContinue;
		if (!isComplete) break;
	}
	if (suspects === undefined) await client.sleep(shutdownMsMax);
	return isComplete;
}

/** Each operation comes several times, and deletions come last. */
function inOrder(operations: readonly ApiOperation[]): readonly ApiOperation[] {
	const isDeletion = ({ method }: ApiOperation): boolean => method === 'DELETE';
	const collections = new Set(
		operations.filter(({ path }) => endsWithParameter(path)).map(({ path }) => parentOf(path)),
	);
	// A creation that has worked shows which later action makes the service read-only.
	const isAction = ({ path }: ApiOperation): number => Number(!collections.has(withoutSlash(path)));
	const others = operations
		.filter((one) => !isDeletion(one))
		.sort(
			(a, b) => parametersIn(a.path).length - parametersIn(b.path).length || isAction(a) - isAction(b) || byNeeds(a, b),
		);
	const deletions = operations.filter(isDeletion).sort((a, b) => byNeeds(b, a));
	return [...Array.from({ length: passes }, () => others).flat(), ...deletions];
}

/** An operation comes after those that may create its objects. */
function byNeeds(a: ApiOperation, b: ApiOperation): number {
	const keysOf = ({ path, method }: ApiOperation) => [
		parametersIn(path).length,
		unnamed(path).split('/').length,
		methodOrder.indexOf(method),
	];
	const first = keysOf(a);
	const second = keysOf(b);
	return first.map((key, i) => key - second[i]!).find((difference) => difference !== 0) ?? 0;
}

interface Attempt extends Called {
	readonly call: CallRecipe;
}

class Learner {
	readonly #learning: CallLearning;
	readonly #tried = new Map<string, TriedCall>();
	/** The calls whose outputs others can use. */
	readonly #known: TriedCall[] = [];
	/** The path with which the last search of each operation has begun. Only that one gets all bodies. */
	readonly #firstPaths = new Map<ApiOperation, string>();
	/** Failed attempts and reads share their objects. */
	#objects = new CallObjects();

	constructor(learning: CallLearning) {
		this.#learning = learning;
	}

	add(call: TriedCall): void {
		this.#tried.set(call.operation, call);
		this.#learning.caller.calls.set(call.operation, call);
		const hasSources = needsOf(call).every((needed) => this.#known.some(({ operation }) => operation === needed));
		if (call.failure === undefined && call.ends === undefined && hasSources) this.#known.push(call);
	}

	/** Undefined if there is nothing new to try. */
	async learn(
		operation: ApiOperation,
	): Promise<{ readonly call: TriedCall; readonly canContinue: boolean } | undefined> {
		const before = this.#tried.get(nameOf(operation));
		if (before !== undefined && (before.failure === undefined || before.ends !== undefined)) return undefined;
		const paths = pathValuesOf(operation, this.#known, this.#learning.hints);
		const sources = this.#countSources(operation, paths);
		if (sources <= (before?.sources ?? -1) && !this.#hasBetterPath(operation, paths[0]!)) return undefined;
		this.#firstPaths.set(operation, JSON.stringify(paths[0]));
		// Reads have created further objects that refer to these, which may prevent a deletion.
		if (operation.method === 'DELETE') this.#objects = new CallObjects();
		const attempt = await this.#search(operation, paths);
		const { call, outputs, answer } = attempt;
		const types =
			outputs && Object.fromEntries([...outputs].map(([field, value]) => [field, typeof value as 'string']));
		const tried = types
			? { ...call, outputs: types }
			: { ...call, sources, failure: describeFailure(operation, attempt, this.#failedCreationFor(call)) };
		const wasRefused = outputs === undefined && typeof answer.status === 'number' && answer.status < 500;
		return wasRefused ? { call: tried, canContinue: true } : this.#withEnding(tried);
	}

	#hasBetterPath(operation: ApiOperation, path: Recipes): boolean {
		const earlier = this.#firstPaths.get(operation);
		return earlier !== undefined && earlier !== JSON.stringify(path);
	}

	/** The creation of an object that the path of an operation names, if it has never succeeded. */
	#failedCreationFor(failed: CallRecipe): string | undefined {
		const path = templateOf(failed);
		if (Object.values(failed.path).every((value) => value.kind === 'reference' && isWrite(value))) return undefined;
		const isCreation = (call: TriedCall): boolean =>
			methodOf(call) === 'POST' && unnamed(path).startsWith(`${unnamed(templateOf(call))}/{}`);
		return [...this.#tried.values()].find((call) => call.failure !== undefined && isCreation(call))?.operation;
	}

	#countSources(operation: ApiOperation, paths: readonly Recipes[]): number {
		const { value } = this.#valuesOf(operation, paths[0]!).next();
		const all = [paths, pathsAfterActions(operation, paths[0]!, this.#known), value];
		return JSON.stringify(all).split('"reference"').length - 1;
	}

	#valuesOf(operation: ApiOperation, path: Recipes) {
		return requestValuesOf({ operation, path, known: this.#known, hints: this.#learning.hints });
	}

	/** Returns a call that can be repeated, or else one that has succeeded once, or else the most telling failure. */
	async #search(operation: ApiOperation, given: readonly Recipes[]): Promise<Attempt> {
		const attempts: Attempt[] = [];
		const paths = [...given];
		let hasFoundObject = false;
		for (let path = paths.shift(); path !== undefined && attempts.length < attemptsMax; path = paths.shift()) {
			const values = this.#valuesOf(operation, path);
			for (let next = values.next(); !next.done && attempts.length < attemptsMax;) {
				const attempt = await this.#attempt({ operation: nameOf(operation), use: 'repeated', path, ...next.value });
				const { answer } = attempt;
				if (endsSearch(attempt)) return attempt;
				attempts.push(attempt);
				if (hasFoundObject || (isAboutPath(answer) && !isAboutBody(attempt, attempts))) break;
				next = values.next(textOf(answer.body));
			}
			if (hasFoundObject || isAboutPath(attempts.at(-1)!.answer)) continue;
			// The path is probably right, but the object may be in the wrong state.
			hasFoundObject = true;
			paths.unshift(...pathsAfterActions(operation, path, this.#known));
		}
		// The most likely request may have failed by chance, as a payment does. A repeated deletion might hit another object.
		for (let retry = 0; retry < retriesMax && operation.method !== 'DELETE'; retry++) {
			const attempt = await this.#attempt({ ...attempts[0]!.call, use: 'repeated' });
			if (endsSearch(attempt)) return attempt;
			attempts.push(attempt);
		}
		const rank = ({ outputs, answer, operation: failed }: Attempt): number =>
			outputs !== undefined ? 0 : failed !== nameOf(operation) ? 3 : isAboutPath(answer) ? 2 : 1;
		return attempts.toSorted((a, b) => rank(a) - rank(b))[0]!;
	}

	/** A write that gets no new object each time is sent twice, to see whether it can be repeated. */
	async #attempt(given: CallRecipe): Promise<Attempt> {
		const { caller, client, health } = this.#learning;
		const call = { ...given, ...this.#creationBefore(given) };
		const began = client.now();
		const result = await caller.call(call, this.#objects, client);
		if (result.outputs === undefined || !isWrite(call)) return { ...result, call };
		const millis = client.now() - began;
		this.#objects = new CallObjects();
		const inPath = Object.values(call.path).filter((recipe) => recipe.kind === 'reference');
		const hasNewObjects = inPath.some((one) => isWrite(one) && this.#tried.get(one.operation)?.use === 'repeated');
		// The next object that a list returns may be any, such as the user.
		const deletesFound = methodOf(call) === 'DELETE' && inPath.length > 0 && !isWrite(inPath.at(-1)!);
		if (
			deletesFound ||
			(!hasNewObjects && (await caller.call(call, new CallObjects(), client)).outputs === undefined)
		) {
			caller.keep(result);
			return { ...result, call: { ...call, use: 'once' } };
		}
		this.#candidate = () => health.consider(call, result.answer, millis);
		return { ...result, call };
	}

	/** Offers the last successful write as a health check. It is called only when that write has not ended the test. */
	#candidate: (() => void) | undefined;

	/** A list is read after a creation, so that it has an object. */
	#creationBefore(call: CallRecipe): Pick<CallRecipe, 'after'> {
		const isCreation = (other: CallRecipe): boolean =>
			methodOf(other) === 'POST' && templateOf(other) === templateOf(call);
		const creation = isWrite(call) ? undefined : this.#known.find(isCreation);
		return creation === undefined ? {} : { after: creation.operation };
	}

	/** A session may expire at any time. So if signing in helps, the call is to blame only if it has the same effect again. */
	async #withEnding(call: TriedCall): Promise<{ readonly call: TriedCall; readonly canContinue: boolean }> {
		const { health, caller, client, signIn } = this.#learning;
		const offer = this.#candidate;
		this.#candidate = undefined;
		const recovers = async (): Promise<boolean> => (await signIn()) && (await health.endingAfter(call)) === undefined;
		const ends = await health.endingAfter(call);
		if (ends === undefined) offer?.();
		if (ends === undefined) return { call, canContinue: true };
		if (!(await recovers())) return { call: { ...call, ends }, canContinue: false };
		await caller.call(call, new CallObjects(), client);
		if ((await health.endingAfter(call)) === undefined) return { call, canContinue: true };
		return { call: { ...call, ends }, canContinue: await recovers() };
	}
}

function endsSearch({ answer, outputs, call }: Attempt): boolean {
	return isFinal(answer) || (outputs !== undefined && call.use === 'repeated');
}

/** Other values would not help, or would only hide what this request has done. */
function isFinal({ status }: ApiResponse): boolean {
	return status === 'lost' || status === 401;
}

function isAboutPath({ status }: ApiResponse): boolean {
	return [403, 404, 405, 410, 'refused'].includes(status);
}

/** A 404 may also be about an object that the body names. One further body tests that. */
function isAboutBody({ call, answer }: Attempt, attempts: readonly Attempt[]): boolean {
	const onFirstPath = attempts.every((one) => one.call.path === call.path);
	return answer.status !== 405 && call.body !== undefined && onFirstPath && attempts.length < 4;
}

function describeFailure(
	operation: ApiOperation,
	{ answer, operation: failed }: Attempt,
	creation: string | undefined,
): string {
	if (creation !== undefined && isAboutPath(answer)) return `it needs ${creation}, which has never succeeded`;
	if (failed !== nameOf(operation)) return `it needs ${failed}, which got ${describe(answer)}`;
	const unresolved = operation.unresolved ?? unresolvedIn(operation.body);
	if (unresolved !== undefined)
		return `its \`$ref\` ${unresolved} cannot be resolved, and a guess got ${describe(answer)}`;
	const parameter = answer.status === 404 ? parametersIn(operation.path).at(-1) : undefined;
	const fields = [...Object.keys(flatten(operation.body).properties ?? {}), ...operation.query.map(({ name }) => name)];
	return new Skipped(describe(answer), { status: answer.status, parameter }).describe(
		resourceNameOf(operation),
		fields,
	);
}
