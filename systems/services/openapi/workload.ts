import { type OperationScript, scripted } from '../../../harness/generator/scripted.ts';
import {
	type Generator,
	type GeneratorEvent,
	type Invocation,
	UsageError,
	type Workload,
} from '../../../harness/model/index.ts';
import { callRounds, invocationOf, repeatable } from './calls/call-rounds.ts';
import { controlRun } from './control-run/control-run.ts';
import { createdIn, idCreatedBy } from './created-objects.ts';
import { changeOf, changesOf, creation, get, learning, read } from './invocations.ts';
import { Numbers } from './learn/objects.ts';
import type { LearnedResource } from './learned.ts';
import { learnedCallsIn, learnedRulesIn } from './read-lessons.ts';
import { makeValues } from './recipe.ts';
import { rounds } from './rounds.ts';
import { scenarioObjects } from './scenario/index.ts';
import { isUnavailable, retried } from './script.ts';
import { separateLearning } from './separate-learning.ts';

/**
 * Learns what a service does with one request at a time, and then expects the same under concurrency and faults. Some runs call all
 * operations instead. No object is judged in them, because a call may change any.
 */
export const objectsWorkload: Workload = {
	name: 'objects',
	description: 'Creates, reads, changes and deletes the objects of an API, with rules learned from sequential requests',
	preparation: {
		operations: () => scripted(learning()),
		beforeCrashes(_, earlier) {
			const numbers = new Numbers(firstSampleNumber);
			return forEachResource(earlier, (resource) => createSamples(resource, numbers));
		},
		afterCrash: (_, earlier) => forEachResource(earlier, (resource) => readAll(resource, createdIn(earlier, resource))),
		separate: separateLearning(),
	},
	operations(_, earlier = []) {
		const calls = learnedCallsIn(earlier);
		return calls === undefined ? rounds(learnedRulesIn(earlier)) : callRounds(calls);
	},
	finalOperations(_, earlier = [], round = 0) {
		const calls = learnedCallsIn(earlier);
		if (calls !== undefined) return scripted(sendAll(repeatable(calls).map((call) => invocationOf(call))));
		const numbers = new Numbers(firstFinalNumber + round * numbersPerRound);
		return forEachResource(earlier, (resource) => finalRequests(resource, createdIn(earlier, resource), numbers));
	},
	options: [
		{
			name: 'calls',
			description: 'true: call every operation, and judge no object. Default: in every third seed of a campaign',
			apply(workload, value) {
				if (typeof value !== 'boolean')
					throw new UsageError(`Expected true or false as \`calls\`, got ${JSON.stringify(value)}`);
				return { ...workload, preparation: { ...workload.preparation!, separate: separateLearning(value) } };
			},
		},
	],
	controlRun: (suspected) => scripted(controlRun(suspected)),
	objects: scenarioObjects,
	checkers: [{ checker: 'api-objects' }, { checker: 'statistics' }],
	// Many refusals are correct: sold out, deleted.
	successMin: 0.1,
};

/** The number of objects that show what survives a crash of the idle service. With more values of an enum, each value gets one. */
const samplesMin = 3;
const samplesMax = 8;
/**
 * Values are made from numbers. Learning uses lower ones, and the rounds higher ones. No two resources get the same number, because
 * they may share a namespace, as users and organizations do.
 */
const firstSampleNumber = 800_000;
const firstFinalNumber = 900_001;
const numbersPerRound = 1000;

/** A script that returns false if the service has stayed unavailable. */
type Requests = OperationScript<boolean>;

function forEachResource(
	events: readonly GeneratorEvent[],
	requests: (resource: LearnedResource) => Requests,
): Generator {
	function* all(): OperationScript {
		for (const { resource } of learnedRulesIn(events)) if (!(yield* requests(resource))) return;
	}
	return scripted(all());
}

function* createSamples(resource: LearnedResource, numbers: Numbers): Requests {
	const choices = Object.values(resource.fields).map((recipe) => (recipe.kind === 'choice' ? recipe.values.length : 0));
	const count = Math.min(samplesMax, Math.max(samplesMin, ...choices));
	for (let i = 0; i < count; i++)
		if (isUnavailable(yield* retried(() => creation(resource, numbers.next())))) return false;
	return true;
}

/**
 * Reads the objects, and then shows that each kind of write still works. The second list has one more object, unless pagination
 * truncates it. That shows whether the first one was complete.
 */
function* finalRequests(resource: LearnedResource, ids: readonly string[], numbers: Numbers): Requests {
	const lists = resource.list === undefined ? [] : [get(resource.list)];
	if (!(yield* sendAll(lists)) || !(yield* readAll(resource, [...new Set(ids)]))) return false;
	let n = 0;
	const created = yield* retried(() => {
		n = numbers.next();
		return creation(resource, n);
	});
	if (isUnavailable(created)) return false;
	const sent = makeValues(resource.fields, n);
	const id = idCreatedBy(created, sent, resource);
	const changes =
		id === undefined
			? []
			: changesOf(resource).map((change) => changeOf(change, resource, { id, sent }, numbers.next()));
	return yield* sendAll([...lists, ...changes]);
}

function readAll(resource: LearnedResource, ids: readonly string[]): Requests {
	return sendAll(ids.map((id) => read(resource, { id })));
}

function* sendAll(requests: readonly Invocation[]): Requests {
	for (const request of requests) if (isUnavailable(yield* retried(() => request))) return false;
	return true;
}
