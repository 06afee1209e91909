/** Decides whether a run tests objects or calls operations, and what it recalls for that from the learning runs. */

import { type OperationScript, scripted } from '../../../harness/generator/scripted.ts';
import {
	asJson,
	type History,
	type Invocation,
	type Learn,
	type LearningRun,
	learn,
	type SeparateLearning,
} from '../../../harness/model/index.ts';
import { lessonsOfCalls } from './calls/recall-calls.ts';
import { learning, learningCalls, wholeApi } from './invocations.ts';
import type { LearnedLesson } from './learned.ts';
import { learnedLessonsIn, learnedRulesIn } from './read-lessons.ts';
import { recallingSome } from './scenario/index.ts';

/** @param calls whether a run calls operations. By default its seed decides, unless the model has all operations or none */
export function separateLearning(calls?: boolean): SeparateLearning {
	return {
		isRequired: calls === true,
		isNeededAfter: (history) => calls === undefined && hasNoModel(history),
		operations: (task) =>
			scripted(task === undefined ? learning(wholeApi) : task === null ? learning(wholeApi, 2) : learningCalls(task)),
		async recall(learnOnCopy, options, random) {
			const learned = calls === true ? undefined : await learnOnCopy();
			if (calls ?? isForCalls(options.seed, learned)) {
				const operations = await countOperations(learned, learnOnCopy);
				const lessons = [...whyNoModel(learned), ...(await lessonsOfCalls(learnOnCopy, options, operations, random))];
				return () => scripted(sendEach(lessons.map((lesson) => ({ f: learn, value: asJson(lesson) }))));
			}
			const invocations = learned && recallingSome(learned, options.timeMs, random);
			return invocations && (() => scripted(sendEach(invocations)));
		},
	};
}

/** The description may be served by the service. The task null only signs in and reads it. */
async function countOperations(learned: LearningRun | undefined, learnOnCopy: Learn): Promise<number> {
	const { history } = learned ?? (await learnOnCopy(null)) ?? {};
	return learnedLessonsIn(history?.events() ?? []).find((one) => 'operations' in one)?.operations ?? 0;
}

/** 3 has no common factor with the periods of the other things that seeds choose. */
function isForCalls(seed: string, learned: LearningRun | undefined): boolean {
	if (learned !== undefined && hasNoModel(learned.history)) return true;
	return BigInt(seed) % 3n === 2n && (learned === undefined || hasFurtherOperations(learned.history));
}

/** Whether the description was read, and no resource could be learned. */
function hasNoModel(history: History): boolean {
	const lessons = learnedLessonsIn(history.events());
	return lessons.some((one) => 'operations' in one) && !lessons.some((one) => 'resource' in one || 'called' in one);
}

function whyNoModel(learned: LearningRun | undefined): readonly LearnedLesson[] {
	if (learned === undefined || !hasNoModel(learned.history)) return [];
	const skipped = learnedLessonsIn(learned.history.events()).filter((one) => 'skipped' in one);
	return [{ withoutModel: skipped.map(({ skipped: subject, reason }) => ({ subject, reason })) }];
}

function hasFurtherOperations(history: History): boolean {
	const lessons = learnedLessonsIn(history.events());
	const modelled = learnedRulesIn(history.events()).flatMap(({ resource, effects }) => {
		const { put, patch, removes, list, createdByPut } = resource;
		const actions = new Set(effects.filter(({ reference }) => reference === undefined).map(({ path }) => path));
		return ['create', 'read', !createdByPut && put, patch, removes, list, ...actions].filter(Boolean);
	});
	const logins = lessons.filter((one) => 'signedIn' in one);
	return lessons.some((one) => 'operations' in one && one.operations > modelled.length + logins.length);
}

function* sendEach(invocations: readonly Invocation[]): OperationScript {
	for (const invocation of invocations) yield { invocation };
}
