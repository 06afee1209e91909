import { describeCounts } from '../../harness/model/checker/api-coverage.ts';
import {
	type CampaignSummary,
	countAssertions,
	countHitFaultPoints,
	countsOf,
	describeSkipped,
	describeUnsimulated,
	faultPointCoverageOf,
	mergeUnsimulated,
} from '../../harness/model/index.ts';
import { countOf } from '../../harness/model/support/words.ts';
import { formatCount } from '../text/format.ts';

/** The number of kinds of faults that the line names. */
const kindsMax = 4;

/** `Covered: 63 runs, 17,012 operations (16,900 succeeded), 412 faults of 7 kinds.` */
export function coverageLine({ runs, faultPointReports = [] }: CampaignSummary): string {
	const ok = sum(runs.map(({ operations }) => operations.ok));
	const all = ok + sum(runs.map(({ operations: { fail, info } }) => fail + info));
	const faults = runs.flatMap(({ tested }) => Object.entries(tested?.faults ?? {}));
	const kinds = [...new Set(faults.map(([kind]) => kind))].sort();
	const named = kinds.length > kindsMax ? `of ${kinds.length} kinds` : `(${kinds.join(', ')})`;
	const faultPoints = faultPointCoverageOf(faultPointReports).flatMap((test) => test.faultPoints);
	const tried = faultPoints.filter((faultPoint) => faultPoint.tried.length > 0).length;
	const assertions = countAssertions(runs);
	const hit = countHitFaultPoints(runs);
	const { size: found } = new Set(runs.flatMap(({ foundFaultPoints = [] }) => foundFaultPoints));
	const parts = [
		many(runs.length, 'run'),
		`${many(all, 'operation')} (${ok === all && all > 0 ? 'all' : formatCount(ok)} succeeded)`,
		kinds.length === 0 ? 'no random faults' : `${many(sum(faults.map(([, count]) => count)), 'fault')} ${named}`,
		hit > 0 &&
			`faults at ${formatCount(hit)} of the ${many(Math.max(hit, found), 'fault point')} that these runs reached`,
		faultPoints.length > 0 &&
			`single faults at ${tried} of ${many(faultPoints.length, 'fault point')} (syscalls of the program)`,
		assertions.length > 0 &&
			`${assertions.filter(({ reached }) => reached > 0).length} of ${many(assertions.length, 'assertion')} reached`,
	];
	const api = runs.some(({ tested }) => tested?.api) ? ` ${describeCounts(countsOf(runs))}.` : '';
	return `Covered: ${parts.filter(Boolean).join(', ')}.${api}`;
}

/** What a campaign has not tested, by topic. Each gap is a sentence, which further lines may follow. */
export function gapsOf({ runs, faultPointReports = [] }: CampaignSummary): readonly (readonly string[])[] {
	const tests = faultPointCoverageOf(faultPointReports);
	const unsimulated = describeUnsimulated(mergeUnsimulated(runs.flatMap((run) => run.unsimulated ?? [])));
	const unreached = countAssertions(runs).filter(({ reached }) => reached === 0);
	return [
		describeSkipped(runs),
		tests.flatMap(({ test, obstacle }) => (obstacle ? [`No fault point of ${test} was tried. ${obstacle}`] : [])),
		tests.flatMap(({ undecided }) =>
			undecided.map(
				({ reason, replay }) => `No verdict at a fault point: ${reason.split('\n', 1)[0]}\n  replay  ${replay}`,
			),
		),
		unreached.map(({ system, assertion }) => `No run of ${system} reached the assertion: ${assertion}`),
		unsimulated === undefined ? [] : [unsimulated],
	].filter((topic) => topic.length > 0);
}

function many(count: number, noun: string): string {
	return countOf(count, noun).replace(String(count), formatCount(count));
}

function sum(numbers: readonly number[]): number {
	return numbers.reduce((total, number) => total + number, 0);
}
