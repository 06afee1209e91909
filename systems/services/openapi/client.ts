import {
	acceptedResult,
	asJson,
	asyncClient,
	type ClientContext,
	type Completion,
	type CreateClient,
	type Invocation,
	learn,
	type OutcomeFields,
	outcomeOfStatus,
} from '../../../harness/model/index.ts';
import type { CallsTask } from './call.ts';
import { groupOf } from './calls/call-rounds.ts';
import { type CallClient, Caller } from './calls/caller.ts';
import { Health } from './calls/health.ts';
import { learnCalls } from './calls/learn-calls.ts';
import { portionOf } from './calls/portions.ts';
import { type ApiOperation, nameOf } from './description/operations.ts';
import type { Api } from './description/read-description.ts';
import type { Hints } from './hints.ts';
import { allCalls, wholeApi } from './invocations.ts';
import { lessons, resourcesMax } from './learn/lessons.ts';
import { Numbers } from './learn/objects.ts';
import { type Sleep, withSafeRetries } from './learn/retry.ts';
import type { LearnedLesson } from './learned.ts';
import { matchHints } from './match-hints.ts';
import { learnedLessonsIn, readCallsTask } from './read-lessons.ts';
import { type ApiResponse, describe, isAbsent, isOk, requestsOf, type SendApiRequest } from './requests.ts';
import { Recall } from './scenario/recall.ts';
import { Statuses } from './unreachable-api.ts';
import { ApiUser } from './user.ts';

interface DescribedApi {
	/** The description, with the paths at which the service answers. */
	readonly api: Api;
	/** The base path that it names. */
	readonly basePath: string;
	/** Its file, or the path at which it is served. */
	readonly place: string;
	/** Returns the path of a served description with another base path. */
	findOther(): Promise<string | undefined>;
}

export interface ApiClientOptions {
	readonly readApi: (send: SendApiRequest, sleep: Sleep) => Promise<DescribedApi>;
	readonly hints: () => Hints;
	readonly examine?: ((context: ClientContext) => Promise<void>) | undefined;
}

type Lessons = AsyncGenerator<LearnedLesson, void>;

/**
 * The client of a described service. An operation is a request: `{ f: 'PUT', key: '/items/3', value: { name: 'x' } }`, or in a run with
 * calls, a call: `{ f: 'POST', key: '/items/{id}/sell' }`. `learn` is the next step of learning, and returns null after the last one.
 * With a lesson as its value, it recalls that lesson.
 */
export function apiClient({ readApi, hints: givenHints, examine }: ApiClientOptions): CreateClient {
	/** The client that learns sets these for all clients. */
	let operations: readonly ApiOperation[] = [];
	let user: ApiUser | undefined;
	let caller: Caller | undefined;
	const currentUser = (): ApiUser => (user ??= new ApiUser(givenHints().headers));

	/** Reads the description, and signs in. */
	async function meetService(context: ClientContext, once: SendApiRequest) {
		const { sleep } = context;
		const send = withSafeRetries(once, sleep);
		user = undefined;
		caller = undefined;
		await examine?.(context);
		const described = await readApi(once, sleep);
		const { api, hints } = matchHints(givenHints(), described.api, described.basePath);
		operations = api.operations;
		const signedIn = await currentUser().signIn(api, send);
		const notes: readonly LearnedLesson[] = [
			...(signedIn === undefined ? [] : [signedIn]),
			{ operations: operations.filter((one) => hints.includes(one.path)).length },
			...(api.unresolvedPaths ?? []).map((skipped) => ({ skipped, reason: 'its `$ref` cannot be resolved' })),
		];
		return { api, described, hints, notes, session: { send, sleep, numbers: new Numbers() } };
	}

	async function* learnResources(context: ClientContext, send: SendApiRequest, limit: number): Lessons {
		const { api, described, hints, notes, session } = await meetService(context, send);
		const statuses = new Statuses(session.send);
		yield* notes;
		yield* lessons(api, hints, { ...session, send: statuses.send }, context.random, limit);
		await statuses.assertReachable(api, described.place, described.findOther);
	}

	/** The last lesson is `called`, unless an operation has ended the test. */
	async function* learnEachCall(
		context: ClientContext,
		send: SendApiRequest,
		once: SendApiRequest,
		task: CallsTask,
	): Lessons {
		const { api, hints, notes, session } = await meetService(context, send);
		const { now, sleep } = context;
		const learner = new Caller(operations);
		const plain = withSafeRetries(once, sleep);
		const health = new Health(learner, { send: plain, sleep, now });
		const included = operations.filter((one) => hints.includes(one.path));
		await health.chooseRead(included, currentUser(), plain);
		// From here on, an exit of the service belongs to the operation of its step.
		yield* notes;
		const signIn = async (): Promise<boolean> => 'signedIn' in ((await currentUser().signIn(api, plain)) ?? {});
		// Further logins with wrong passwords could lock the account.
		const open = portionOf(included, task.portion).filter(
			(one) => !notes.some((note) => 'signedIn' in note && note.signedIn === nameOf(one)),
		);
		const learning = { caller: learner, client: { ...session, now }, health, hints, signIn };
		if (yield* learnCalls(open, task, learning)) yield { called: [] };
	}

	/** A step of learning and a call consist of many requests. A step that learns a call may also have to wait for a restart. */
	function timeoutFactorOf({ f, key }: Invocation): number {
		if (f === learn && key === allCalls) return 120;
		return f === learn || caller !== undefined ? 6 : 1;
	}

	const create = asyncClient((context) => {
		const headers = () => currentUser().headers;
		const once = requestsOf(context, headers, () => operations, context.operationTimeoutMs);
		const withRenewal =
			(plain: SendApiRequest): SendApiRequest =>
			(one) =>
				currentUser().withRenewal(plain, context.now)(one);
		const send = withRenewal(once);
		// The controller times a single request, so that it can leave it open during a fault.
		const sendSingle = withRenewal(requestsOf(context, headers, () => operations));
		let steps: Lessons | undefined;
		let recall: Recall | undefined;

		async function nextLesson(invocation: Invocation): Promise<LearnedLesson | null> {
			const { key, value } = invocation;
			if (key === allCalls) steps ??= learnEachCall(context, send, once, readCallsTask(value));
			else if (value === null)
				steps ??= learnResources(context, send, key === wholeApi ? Number.POSITIVE_INFINITY : resourcesMax);
			else return recallLesson(learnedLessonsIn([{ ...invocation, type: 'ok', process: 0, time: 0 }])[0]!);
			return (await steps.next()).value ?? null;
		}

		async function recallLesson(lesson: LearnedLesson): Promise<LearnedLesson> {
			recall ??= new Recall((await meetService(context, send)).session);
			if (!('calls' in lesson)) return recall.apply(lesson);
			caller = new Caller(operations);
			for (const call of lesson.calls) caller.calls.set(call.operation, call);
			return lesson;
		}

		return {
			async invoke(invocation) {
				if (invocation.f === learn) return { type: 'ok', value: asJson(await nextLesson(invocation)) };
				const client = { send, sleep: context.sleep, now: context.now };
				return caller === undefined ? request(invocation, sendSingle) : call(invocation, caller, client);
			},
		};
	});
	return Object.assign(create, { timeoutFactorOf });
}

/** A call has no result: nothing checks the response, and it may have new credentials. */
async function call(invocation: Invocation, caller: Caller, client: CallClient): Promise<Completion> {
	const name = `${invocation.f} ${invocation.key}`;
	const objects = caller.objectsOf(groupOf(invocation));
	const { answer, operation, outputs } = await caller.call(caller.calls.get(name)!, objects, client);
	if (outputs !== undefined) return { type: 'ok', value: null };
	const error = operation === name ? describe(answer) : `${describe(answer)} (in ${operation})`;
	return {
		type: isUnknown(answer) && !operation.startsWith('GET') ? 'info' : 'fail',
		error,
		...outcomeFieldsOf(answer),
	};
}

async function request({ f, key, value }: Invocation, send: SendApiRequest): Promise<Completion> {
	const answer = await send({ method: f, path: String(key), body: value ?? undefined });
	return f === 'GET' ? readingOf(answer) : completionOf(answer);
}

/** A read has no effect, so it never ends in `info`. Status 202 means that the object is not ready. */
function readingOf(answer: ApiResponse): Completion {
	if (isAbsent(answer)) return { type: 'ok', value: null };
	return isOk(answer) && answer.status !== 202
		? { type: 'ok', value: answer.body }
		: { type: 'fail', error: describe(answer), ...outcomeFieldsOf(answer) };
}

function completionOf(answer: ApiResponse): Completion {
	if (isOk(answer)) return { type: 'ok', value: answer.status === 202 ? acceptedResult(answer.body) : answer.body };
	return { type: isUnknown(answer) ? 'info' : 'fail', error: describe(answer), ...outcomeFieldsOf(answer) };
}

function isUnknown({ status }: ApiResponse): boolean {
	return status === 'lost' || (typeof status === 'number' && status >= 500);
}

function outcomeFieldsOf({ status }: ApiResponse): OutcomeFields {
	return typeof status === 'number'
		? { status, outcome: status < 300 ? 'refused' : outcomeOfStatus(status) }
		: { outcome: 'unavailable' };
}
