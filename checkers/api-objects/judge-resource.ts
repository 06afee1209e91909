import { type FaultEvent, type History, lessonsIn, rulesIn } from '../../harness/model/index.ts';
import { type JudgedList, judgeLists } from './lists.ts';
import { type JudgedObjects, judgeObjects } from './objects.ts';
import { type ResourceHistory, resourceHistoryOf } from './resource-history.ts';
import { judgeUnique } from './unique.ts';

/** A resource after all its rules have been checked against one run. */
export interface JudgedResource extends ResourceHistory, JudgedObjects {
	readonly listExtent: JudgedList['extent'];
	readonly listLength: JudgedList['length'];
}

/**
 * Checks a run against the rules that its `learn` operations have returned.
 *
 * @param deadline a time of `performance.now()`
 */
export function judgeResources(
	history: History,
	faults: readonly FaultEvent[],
	deadline: number,
): readonly JudgedResource[] {
	const operations = [...history.operations()];
	return rulesIn(lessonsIn(history.events())).map((rules) => {
		const found = resourceHistoryOf(rules, operations, faults);
		const objects = judgeObjects(found, deadline);
		const lists = judgeLists(found);
		const violations = [...objects.violations, ...judgeUnique(found), ...lists.violations];
		return { ...found, ...objects, violations, listExtent: lists.extent, listLength: lists.length };
	});
}
