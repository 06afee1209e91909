import { type Anomaly, isAcceptedResult, truncate } from '../../harness/model/index.ts';
import type { ObjectRequest } from './object-requests.ts';
import { quoteWithTime } from './quote.ts';

/**
 * A run ends with a creation, and changes of the new object, one at a time. Returns the first of them that got a 4xx or an
 * unfamiliar body. A rate limit does not count, nor does a 404 for an object that may not be visible yet.
 */
export function finalRefusalIn(requests: readonly ObjectRequest[]): ObjectRequest | undefined {
	const last = requests.findLastIndex(({ kind }) => kind === 'create');
	const creation = requests[last];
	const overlapsIt = ({ operation }: ObjectRequest): boolean =>
		operation.type !== 'info' && operation.completed > (creation?.operation.invoked ?? 0);
	if (creation === undefined || requests.slice(0, last).some(overlapsIt)) return undefined;
	const changes = requests.slice(last + 1).filter(({ kind, id }) => kind === 'change' && id === creation.id);
	if (isRefused(creation)) return creation;
	const isSequential = changes.every(
		({ operation }, i) => (changes[i - 1]?.operation.completed ?? 0) < operation.invoked,
	);
	if (creation.outcome !== 'done' || !isSequential) return undefined;
	return changes.find((change) => isRefused(change) && change.operation.status !== 404);
}

function isRefused({ outcome, operation: { type, status, output } }: ObjectRequest): boolean {
	if (type === 'ok') return outcome === 'unknown' && !isAcceptedResult(output);
	return type === 'fail' && ![undefined, 429].includes(status);
}

/** The text for a final refusal. */
export function describeRefusal(request: ObjectRequest): string {
	const { error, output } = request.operation;
	return `such a request worked during learning, but ${quoteWithTime(request)} got ${error ?? truncate(JSON.stringify(output), 100)}`;
}

/** A final refusal never fails the run, but it needs a control run as an anomaly does. */
export function refusalAnomaly(request: ObjectRequest): Anomaly {
	return {
		type: 'final-refusal',
		message: `Refused at the end: ${describeRefusal(request)}.`,
		operations: [request.operation.invoked],
	};
}
