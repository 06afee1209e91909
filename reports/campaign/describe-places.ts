import {
	describeCoverage,
	describeFaultAtPlace,
	type PlaceCoverage,
	type PlaceFailure,
} from '../../harness/model/index.ts';
import { countOf } from '../../harness/model/support/words.ts';

/** The number of other faults and of undecided trials that are named. */
const namedMax = 3;

/** What a campaign has tried at the places of a test, and what failed, as lines of plain text. */
export function describePlaceCoverage(coverage: PlaceCoverage): readonly string[] {
	const { test, obstacle, failures, undecided } = coverage;
	if (obstacle !== undefined) return `Places of ${test}: none tried. ${obstacle}`.split('\n');
	const more = undecided.length - namedMax;
	const tried = coverage.places.length === 0 && coverage.hasOnlyConnections ? 'no trials' : describeCoverage(coverage);
	return [
		`Places of ${test}: ${tried}. ${whatIsLeft(coverage)}`.trim(),
		...describeRequests(coverage),
		...failures.flatMap(describeFailure),
		...undecided
			.slice(0, namedMax)
			.flatMap(({ reason, replay }) => [`  ? No verdict: ${reason.split('\n', 1)[0]}`, `    replay  ${replay}`]),
		...(more > 0 ? [`  ? ${countOf(more, 'more trial')} had no verdict.`] : []),
	];
}

/** `lost-write after kill at serving rename state.json` */
export function titleOfFailure({ type, fault, toReview }: PlaceFailure): string {
	return `${toReview === undefined ? type : `to review: ${toReview.join(', ')}`} after ${fault === undefined ? 'an ordinary restart' : describeFaultAtPlace(fault)}`;
}

function describeRequests({ places }: PlaceCoverage): readonly string[] {
	const requests = places.filter(({ sender }) => sender !== undefined);
	if (requests.length === 0) return [];
	const [all, tried] = [requests.flatMap(({ effects }) => effects), requests.flatMap((place) => place.tried)];
	return [
		`  Faults of connections: ${tried.length} of ${all.length} tried, at ${countOf(requests.length, 'distinct request')}.`,
	];
}

function whatIsLeft({ isComplete, isInShard, mode, hasOnlyConnections }: PlaceCoverage): string {
	if (hasOnlyConnections)
		return 'In a cluster, crashes and errors at places are left to the random runs: `--places all` tries each one.';
	if (isInShard) return 'Other shards have other trials.';
	if (isComplete) return 'No trial is left.';
	return mode === 'all' ? '' : 'More trials are left: `--places all` runs them.';
}

function describeFailure(failure: PlaceFailure): readonly string[] {
	const { others } = failure;
	const more = others.length > namedMax ? `, and ${others.length - namedMax} more` : '';
	const also = others.length === 0 ? [] : [`    also after ${others.slice(0, namedMax).join(', ')}${more}`];
	return [`  ${failure.toReview === undefined ? '✗' : '?'} ${titleOfFailure(failure)}`, ...also];
}
