import {
	type Checker,
	defineChecker,
	type FaultEvent,
	type History,
	learn,
	learnedResources,
	lessonsIn,
} from '../../harness/model/index.ts';
import { countOf } from '../../harness/model/support/words.ts';
import { Findings } from '../findings.ts';
import { refuseOptions } from '../refuse-options.ts';
import { verdictOf } from '../verdict.ts';
import type { Case } from './case.ts';
import { judgeLists } from './lists.ts';
import { meaningsOf } from './meaning.ts';
import { judgeMissed } from './missed.ts';
import { judgeObjects } from './objects.ts';
import { summaryOf } from './summary.ts';
import { type Ending, endingOf, endsOf } from './survival.ts';
import { judgeUnique } from './unique.ts';

/**
 * The checker `api-objects`: the objects of an API behave under concurrency and faults as quiet requests have shown it before. What these
 * did not show is not expected.
 */
export const apiObjects: Checker = defineChecker({
	name: 'api-objects',
	description: 'the objects of an API behave as with one request at a time',
	prepare(options) {
		refuseOptions('api-objects', options);
		return ({ history, faults }, timeoutMs) => judge(history, faults, performance.now() + timeoutMs);
	},
});

function judge(history: History, faults: readonly FaultEvent[], deadline: number) {
	const lessons = lessonsIn(history.events());
	const resources = learnedResources(lessons);
	const allEffects = lessons.flatMap((lesson) => ('effect' in lesson ? lesson.effect : []));
	const missed = lessons.flatMap((lesson) => ('missed' in lesson ? lesson.missed : []));
	const findings = new Findings();
	const forgetful = new Map<string, Ending>();
	let undecided = 0;
	for (const resource of resources) {
		const effects = allEffects.filter(({ resource: name }) => name === resource.name);
		const meanings = meaningsOf(history.operations(), resource, effects);
		const ending = endingOf(resource, meanings, faults);
		if (ending !== 'nothing') forgetful.set(resource.name, ending);
		const ends = endsOf(ending, faults);
		const found: Case = { resource, effects, meanings, ends, faults };
		const objects = judgeObjects(found, deadline);
		undecided += objects.undecided;
		const others = [...judgeUnique(found), ...judgeLists(found, history), ...judgeMissed(found, missed)];
		for (const anomaly of [...objects.anomalies, ...others]) findings.add(anomaly.type, () => anomaly);
	}
	const nothing = resources.length === 0 ? 'nothing was tested: no object could be created and read' : undefined;
	const late = undecided > 0 ? `the time was too short to judge ${countOf(undecided, 'field')} of objects` : undefined;
	return {
		...verdictOf(findings, nothing ?? late),
		...(lessons.length > 0 && { remark: summaryOf(lessons, forgetful, hasLearnedAll(history)) }),
		statistics: { resources: resources.length, undecided },
	};
}

function hasLearnedAll(history: History): boolean {
	return [...history.operations()].some(({ f, type, output }) => f === learn && type === 'ok' && output === null);
}
