import { expect, test } from 'vitest';
import { type PlaceReport, type PlaceSlice, placeCoverageOf } from '../../model/index.ts';
import { endedRun } from '../testing/runs.ts';
import { PlaceSearch } from './place-search.ts';

const options = { ...endedRun(1).options, nodeCount: 1 };

/** Six slices have trials. The recoveries of two of them offer second crashes. */
function reportOf(slice: PlaceSlice): PlaceReport {
	const secondCrashes = { 1: ['a', 'b'], 2: ['b', 'c'] }[slice.index] ?? [];
	const nothing = { places: [], states: [], runs: 0, failures: [], undecided: [] };
	return { ...slice, ...nothing, options, project: null, isLast: slice.index >= 6, secondCrashes };
}

function search(earlier: readonly PlaceReport[] = []): readonly PlaceReport[] {
	const places = new PlaceSearch({ options, project: null, kinds: ['kill'], mode: 'all' }, null);
	const reports: PlaceReport[] = [];
	while (!places.isExhausted) {
		const slice = places.nextSlice().slice!;
		reports.push(earlier.find(({ index }) => index === slice.index) ?? reportOf(slice));
		places.ended(slice.index, reports.at(-1));
	}
	return reports;
}

const secondsOf = (reports: readonly PlaceReport[]): readonly string[] =>
	reports.flatMap(({ second }) => (second === undefined ? [] : `${second.id} after ${second.after}`));

test('each second crash runs once, and the coverage is complete only after the last one', () => {
	const reports = search();
	expect(secondsOf(reports)).toEqual(['a after 1', 'b after 1', 'c after 2']);
	const [before, after] = [reports.slice(0, -1), reports].map((some) => placeCoverageOf(some)[0]!.isComplete);
	expect([before, after]).toEqual([false, true]);
});

test('a resumed search neither loses nor repeats a second crash', () => {
	const earlier = reportOf({ index: 3, kinds: ['kill'], mode: 'all', second: { after: 2, id: 'c' } });
	expect(secondsOf(search([earlier])).toSorted()).toEqual(['a after 1', 'b after 1', 'c after 2']);
});
