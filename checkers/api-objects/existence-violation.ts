import type { ObjectLifetime } from './lifetimes.ts';
import type { ObjectRequest, RequestOf } from './object-requests.ts';
import { quote, quoteWithTime } from './quote.ts';
import {
	impossibleAnswers,
	lastDoneBefore,
	mayDeleteBetween,
	overlap,
	type RuleViolation,
	readsAfter,
} from './violation.ts';

/**
 * Describes why an object cannot have existed, or not existed, as the responses say.
 *
 * @param proof requests that no order explains
 */
export function existenceViolation(lifetime: ObjectLifetime, proof: readonly ObjectRequest[]): RuleViolation {
	const read = proof.findLast((request) => request.kind === 'read');
	return (
		duplicatedId(lifetime) ??
		(read && wrongRead(lifetime, read)) ??
		changeAfterDelete(lifetime, proof) ??
		impossibleAnswers(lifetime, proof, undefined)
	);
}

function duplicatedId({ id, requests }: ObjectLifetime): RuleViolation | undefined {
	const creations = requests.filter(({ kind, outcome }) => kind === 'create' && outcome === 'done');
	for (const [index, second] of creations.entries()) {
		const first = creations[index - 1];
		if (first === undefined || requests.some((other) => mayDeleteBetween(other, first, second))) continue;
		const message = `Duplicated id: ${quote(first)} and ${quote(second)} both got the id ${id}. No request deleted the object in between.`;
		return { type: 'duplicated-id', message, proof: [first, second] };
	}
	return undefined;
}

function wrongRead({ requests }: ObjectLifetime, read: RequestOf<'read'>): RuleViolation | undefined {
	const writes = requests.filter(({ kind }) => kind === 'create' || kind === 'delete');
	const write = lastDoneBefore(writes, read);
	const isFound = read.fields !== null;
	if (write === undefined || isFound === (write.kind === 'create')) return undefined;
	if (!isFound && requests.some((other) => mayDeleteBetween(other, write, read))) return undefined;
	const what = `${quoteWithTime(read)} finds ${isFound ? 'the object' : 'nothing'}, although ${quote(write)} was acknowledged before.`;
	const later = readsAfter(read, requests, writes).find(({ fields }) => (fields !== null) !== isFound);
	if (later !== undefined) return { type: 'stale-read', message: `Stale read: ${what}`, proof: [write, read, later] };
	if (!isFound) {
		return { type: 'lost-object', message: `Lost object: ${what} No request deleted it.`, proof: [write, read] };
	}
	const overlapping = requests.filter((other) => other.kind === 'change' && overlap(other, write));
	return { type: 'deleted-object', message: `Deleted object: ${what}`, proof: [write, ...overlapping, read] };
}

function changeAfterDelete({ requests }: ObjectLifetime, proof: readonly ObjectRequest[]): RuleViolation | undefined {
	const writes = requests.filter(({ kind }) => kind === 'create' || kind === 'delete');
	for (const change of proof.filter(({ kind, outcome }) => kind === 'change' && outcome === 'done')) {
		const removal = lastDoneBefore(writes, change);
		if (removal?.kind !== 'delete') continue;
		const message = `Deleted object: ${quoteWithTime(change)} succeeded after ${quote(removal)}. During learning, the service refused such a request.`;
		return { type: 'deleted-object', message, proof: [removal, change] };
	}
	return undefined;
}
