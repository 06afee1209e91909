import type { Generator, GeneratorEvent, Invocation, Workload } from '../../../harness/model/index.ts';
import { controlRun } from './control-run/control-run.ts';
import { createdIn, idCreatedBy } from './created-objects.ts';
import { changeOf, changesOf, creation, get, learning, read, wholeApi } from './invocations.ts';
import type { LearnedResource } from './learned.ts';
import { learnedRulesIn } from './read-lessons.ts';
import { makeValues } from './recipe.ts';
import { rounds } from './rounds.ts';
import { recallingSome, scenarioObjects } from './scenario/index.ts';
import { isUnavailable, retried, type Script, scripted } from './script.ts';

/** Learns what a service does with one request at a time, and then expects the same under concurrency and faults. */
export const objectsWorkload: Workload = {
	name: 'objects',
	description: 'Creates, reads, changes and deletes the objects of an API, with rules learned from sequential requests',
	preparation: {
		operations: () => scripted(learning()),
		beforeCrashes: (_, earlier) => forEachResource(earlier, createSamples),
		afterCrash: (_, earlier) => forEachResource(earlier, (resource) => readAll(resource, createdIn(earlier, resource))),
		separate: {
			operations: () => scripted(learning(wholeApi)),
			recall: (learned, timeMs, random) => scripted(sendEach(recallingSome(learned, timeMs, random))),
		},
	},
	operations: (_, earlier = []) => rounds(learnedRulesIn(earlier)),
	finalOperations: (_, earlier = [], round = 0) =>
		forEachResource(earlier, (resource) => finalRequests(resource, createdIn(earlier, resource), round)),
	controlRun: (suspected) => scripted(controlRun(suspected)),
	objects: scenarioObjects,
	checkers: [{ checker: 'api-objects' }, { checker: 'statistics' }],
	// Many refusals are correct: sold out, deleted.
	successMin: 0.1,
};

/** The number of objects that show what survives a crash of the idle service. With more values of an enum, each value gets one. */
const samplesMin = 3;
const samplesMax = 8;
/** The final reads ask for the samples, and for this many of the newest objects. */
const finalReadsMax = 60;
/** Values are made from numbers. Learning uses lower ones, and the rounds higher ones. */
const firstSampleNumber = 800_000;
const firstFinalNumber = 900_000;
const numbersPerRound = 1000;

/** A script that returns false if the service has stayed unavailable. */
type Requests = Script<boolean>;

function forEachResource(
	events: readonly GeneratorEvent[],
	requests: (resource: LearnedResource) => Requests,
): Generator {
	function* all(): Script {
		for (const { resource } of learnedRulesIn(events)) if (!(yield* requests(resource))) return;
	}
	return scripted(all());
}

function* sendEach(invocations: readonly Invocation[]): Script {
	for (const invocation of invocations) yield { invocation };
}

function createSamples(resource: LearnedResource): Requests {
	const choices = Object.values(resource.fields).map((recipe) => (recipe.kind === 'choice' ? recipe.values.length : 0));
	return create(resource, Math.min(samplesMax, Math.max(samplesMin, ...choices)), firstSampleNumber);
}

/**
 * Reads the objects, and then shows that each kind of write still works. The second list has one more object, unless pagination
 * truncates it. That shows whether the first one was complete.
 */
function* finalRequests(resource: LearnedResource, ids: readonly string[], round: number): Requests {
	const lists = resource.list === undefined ? [] : [get(resource.list)];
	const chosen = [...new Set([...ids.slice(0, samplesMin), ...ids.slice(-finalReadsMax)])];
	if (!(yield* sendAll(lists)) || !(yield* readAll(resource, chosen))) return false;
	let n = firstFinalNumber + round * numbersPerRound;
	const created = yield* retried(() => creation(resource, ++n));
	if (isUnavailable(created)) return false;
	const sent = makeValues(resource.fields, n);
	const id = idCreatedBy(created, sent, resource);
	const changes =
		id === undefined ? [] : changesOf(resource).map((change) => changeOf(change, resource, { id, sent }, ++n));
	return yield* sendAll([...lists, ...changes]);
}

function* create(resource: LearnedResource, count: number, firstNumber: number): Requests {
	let n = firstNumber;
	for (let i = 0; i < count; i++) if (isUnavailable(yield* retried(() => creation(resource, n++)))) return false;
	return true;
}

function readAll(resource: LearnedResource, ids: readonly string[]): Requests {
	return sendAll(ids.map((id) => read(resource, { id })));
}

function* sendAll(requests: readonly Invocation[]): Requests {
	for (const request of requests) if (isUnavailable(yield* retried(() => request))) return false;
	return true;
}
