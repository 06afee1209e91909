/** No model judges the answers in a run with calls. These rules keep such a run from being valid for the wrong reason. */
import {
	type ApiCoverage,
	type CheckerInput,
	type History,
	type Judgement,
	learn,
	lessonsIn,
	type Operation,
	type ReviewItem,
} from '../../harness/model/index.ts';
import { groupOperations } from '../shared/group-operations.ts';
import { type LastingRefusal, refusalItemsOf } from '../shared/refusal-items.ts';

/** The judge's own rules cover the refusals after a fault. */
export function judgeCalls(
	{ history, faults, controlRun }: CheckerInput,
	coverage: ApiCoverage | undefined,
): Judgement {
	const refusals = refusalItemsOf(
		faults.length === 0 ? lastingRefusalsIn(history) : [],
		controlRun && lastingRefusalsIn(controlRun),
	);
	const reason = whyCallsTestNothing(coverage);
	const toReview = [...refusals, ...unrepeatedFailuresIn(history, faults[0]?.time), ...missingModelIn(history)];
	return {
		anomalies: [],
		...(reason === undefined ? { valid: true } : { valid: 'unknown', reason }),
		...(toReview.length > 0 && { toReview }),
		...(controlRun === undefined && refusals.length > 0 && { unconfirmed: refusals.map(({ anomaly }) => anomaly) }),
	};
}

/** Calls alone show crashes and outages, but no wrong answer. */
function missingModelIn(history: History): readonly ReviewItem[] {
	const skipped = lessonsIn(history.events()).find((lesson) => 'withoutModel' in lesson)?.withoutModel;
	if (skipped === undefined) return [];
	const reasons = skipped.map(({ subject, reason }) => `Skipped ${subject}: ${reason}`);
	const lines = reasons.length > 0 ? reasons : ['The API has no resource whose objects can be created and then read.'];
	const message = [
		'No operation was checked against a model, so lost and wrong data would go unnoticed.',
		...lines,
	].join('\n');
	return [
		{
			behavior: 'no operation checked against a model',
			anomaly: { type: 'nothing-checked', message, operations: [] },
			reason: 'The calls still find crashes and outages, which may be all that you need',
			count: 1,
		},
	];
}

/** Reads alone, such as that of a health check, do not test a service that has other operations. */
export function whyCallsTestNothing({ called, failed = [] }: Partial<ApiCoverage> = {}): string | undefined {
	const isWrite = (operation: string): boolean => !operation.startsWith('GET ');
	if (called === undefined || called.some(isWrite)) return undefined;
	if (called.length === 0) return 'nothing was tested: no operation succeeded';
	return failed.some(({ subject }) => isWrite(subject))
		? 'nothing was tested: no operation that changes data succeeded'
		: undefined;
}

/**
 * The failures of the service during learning, if this run has had no server error that the judge could report instead.
 *
 * @param faultAt the time of the first fault, in nanoseconds. It may explain any later error
 */
export function unrepeatedFailuresIn(
	history: History,
	faultAt: number = Number.POSITIVE_INFINITY,
): readonly ReviewItem[] {
	const failures = lessonsIn(history.events()).filter((lesson) => 'harmful' in lesson);
	return failures.flatMap(({ harmful, symptom }) => {
		const operations = [...history.operations()].filter(({ completedAt }) => completedAt < faultAt);
		const first = operations.findIndex(({ f, key }) => `${f} ${key}` === harmful);
		const isRepeated =
			first !== -1 && operations.slice(first).some(({ type, status = 500 }) => type !== 'ok' && status >= 500);
		if (isRepeated) return [];
		return {
			behavior: `failure after ${harmful}`,
			anomaly: {
				type: 'failure-in-learning',
				message: `After \`${harmful}\` during learning, ${symptom}.`,
				operations: [],
			},
			reason: 'This run has not repeated the failure, so it may depend on earlier requests',
			count: 1,
		};
	});
}

/** A working operation is not refused this often in a row on objects of its own. */
const refusalsMin = 4;

/** The calls that had worked, and were only refused at the end. Each is its last attempt. */
function lastingRefusalsIn(history: History): readonly LastingRefusal[] {
	const calls = [...history.operations()].filter(({ f, input }) => f !== learn && input === null);
	const isRefused = ({ status = 500 }: Operation): boolean => status < 500 && status !== 429;
	return groupOperations(calls, nameOf).flatMap((all) => {
		const hasWorked = all.slice(0, -refusalsMin).some(({ type }) => type === 'ok');
		if (!hasWorked || !all.slice(-refusalsMin).every(isRefused)) return [];
		const operation = all.at(-1)!;
		const subject = nameOf(operation);
		const message = `\`${subject}\` had worked, but its last ${refusalsMin} calls were refused: ${operation.error}`;
		return { subject, operation, message };
	});
}

function nameOf({ f, key }: Operation): string {
	return `${f} ${key}`;
}
