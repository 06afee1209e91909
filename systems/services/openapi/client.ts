import {
	acceptedResult,
	asJson,
	asyncClient,
	type ClientContext,
	type Completion,
	type CreateClient,
	type Invocation,
	learn,
} from '../../../harness/model/index.ts';
import type { ApiOperation } from './description/operations.ts';
import type { Api } from './description/read-description.ts';
import type { Hints } from './hints.ts';
import { wholeApi } from './invocations.ts';
import { lessons, resourcesMax } from './learn/lessons.ts';
import { Numbers } from './learn/objects.ts';
import { withSafeRetries } from './learn/retry.ts';
import type { LearnedLesson } from './learned.ts';
import { matchHints } from './match-hints.ts';
import { learnedLessonsIn } from './read-lessons.ts';
import { type Answer, describe, isAbsent, isOk, requestsOf, type Send } from './requests.ts';
import { Recall } from './scenario/recall.ts';
import { atServedBase, fetchDescription } from './served-description.ts';
import { User } from './user.ts';

export interface ApiClientOptions {
	/** The description; undefined if the service itself serves it at one of the `places`. */
	readonly api: () => Api | undefined;
	readonly places: readonly string[];
	readonly hints: () => Hints;
	readonly examine?: ((context: ClientContext) => Promise<void>) | undefined;
}

/**
 * The client of a described service. An operation is a request: `{ f: 'PUT', key: '/items/3', value: { name: 'x' } }`. `learn` is the
 * next step of learning, and returns null after the last one. With a lesson as its value, it recalls that lesson.
 */
export function apiClient({ api, places, hints: givenHints, examine }: ApiClientOptions): CreateClient {
	/** The client that learns sets both for all clients. */
	let operations: readonly ApiOperation[] = [];
	let user: User | undefined;
	const currentUser = (): User => (user ??= new User(givenHints().headers));

	/** Reads the description, and signs in. */
	async function meetService(context: ClientContext, once: Send) {
		const { sleep } = context;
		const send = withSafeRetries(once, sleep);
		user = undefined;
		await examine?.(context);
		const described = api() ?? (await fetchDescription(places, once, sleep));
		const { api: found, hints } = matchHints(givenHints(), await atServedBase(described, send), described.basePath);
		operations = found.operations;
		const signedIn = await currentUser().signIn(found.operations, send);
		return { found, hints, signedIn, session: { send, sleep, numbers: new Numbers() } };
	}

	async function* learnService(context: ClientContext, once: Send, limit: number): AsyncGenerator<LearnedLesson, void> {
		const { found, hints, signedIn, session } = await meetService(context, once);
		if (signedIn !== undefined) yield signedIn;
		yield* lessons(found, hints, session, context.random, limit);
	}

	return asyncClient((context) => {
		const once = requestsOf(
			context,
			() => currentUser().headers,
			() => operations,
		);
		const send: Send = (one) => currentUser().withRenewal(once, context.now)(one);
		let steps: AsyncGenerator<LearnedLesson, void> | undefined;
		let recall: Recall | undefined;
		return {
			async invoke(invocation) {
				if (invocation.f !== learn) return request(invocation, send);
				const [known] = learnedLessonsIn([{ ...invocation, type: 'ok', process: 0, time: 0 }]);
				if (known !== undefined) {
					recall ??= new Recall((await meetService(context, send)).session);
					return { type: 'ok', value: asJson(await recall.apply(known)) };
				}
				steps ??= learnService(context, send, invocation.key === wholeApi ? Number.POSITIVE_INFINITY : resourcesMax);
				const { value, done } = await steps.next();
				return { type: 'ok', value: done ? null : asJson(value) };
			},
		};
	});
}

async function request({ f, key, value }: Invocation, send: Send): Promise<Completion> {
	const answer = await send({ method: f, path: String(key), body: value ?? undefined });
	return f === 'GET' ? readingOf(answer) : outcomeOf(answer);
}

/** A read has no effect, so it never ends in `info`. Status 202 means that the object is not ready. */
function readingOf(answer: Answer): Completion {
	if (isAbsent(answer)) return { type: 'ok', value: null };
	return isOk(answer) && answer.status !== 202
		? { type: 'ok', value: answer.body }
		: { type: 'fail', error: describe(answer) };
}

/** A 4xx ends in `fail`, as users expect. The checker still allows it an effect. */
function outcomeOf(answer: Answer): Completion {
	if (isOk(answer)) return { type: 'ok', value: answer.status === 202 ? acceptedResult(answer.body) : answer.body };
	const isUnknown = answer.status === 'lost' || (typeof answer.status === 'number' && answer.status >= 500);
	return { type: isUnknown ? 'info' : 'fail', error: describe(answer) };
}
