import { isFields, isSameJson, type JsonValue, responseIn } from '../../harness/model/index.ts';
import { countOf } from '../../harness/model/support/words.ts';
import type { ObjectLifetime } from './lifetimes.ts';
import { type ObjectRequest, type RequestOf, writtenTo } from './object-requests.ts';
import { quote, quoteWithTime } from './quote.ts';
import {
	impossibleAnswers,
	isDoneBefore,
	lastDoneBefore,
	overlap,
	type RuleViolation,
	readsAfter,
} from './violation.ts';

/** A read of a field, and the requests around it. */
interface WrongRead {
	readonly field: string;
	readonly read: RequestOf<'read'>;
	readonly value: JsonValue;
	readonly requests: readonly ObjectRequest[];
	/** The requests that write the field or add to it. */
	readonly writes: readonly ObjectRequest[];
	/** The write that was acknowledged last before the read. */
	readonly write: ObjectRequest;
	/** The rejected requests before the read that would have written the field or added to it. */
	readonly rejected: readonly ObjectRequest[];
}

/**
 * Describes why a field cannot have had the values that the responses show.
 *
 * @param proof requests that no order explains
 */
export function fieldViolation(
	lifetime: ObjectLifetime,
	field: string,
	proof: readonly ObjectRequest[],
): RuleViolation {
	const wrong = wrongReadIn(lifetime, field, proof);
	const violation =
		wrong === undefined
			? oversold(lifetime, field, proof)
			: wrong.write.kind === 'add'
				? wrongSum(wrong)
				: wrongValue(wrong);
	return { ...(violation ?? impossibleAnswers(lifetime, proof, field)), field };
}

function wrongReadIn(lifetime: ObjectLifetime, field: string, proof: readonly ObjectRequest[]): WrongRead | undefined {
	const { requests } = lifetime;
	const read = proof.findLast((request) => request.kind === 'read');
	const isWrite = (one: ObjectRequest): boolean =>
		one.kind === 'add' ? one.field === field : writtenTo(one, field) !== undefined;
	const writes = requests.filter(isWrite);
	const write = read && lastDoneBefore(writes, read);
	if (!read?.fields || write === undefined) return undefined;
	const rejected = lifetime.rejected.filter((one) => isWrite(one) && one.operation.invoked < read.operation.completed);
	return { field, read, value: read.fields[field] ?? null, requests, writes, write, rejected };
}

function wrongValue(wrong: WrongRead): RuleViolation | undefined {
	const { field, read, value, requests, writes, write, rejected } = wrong;
	const expected = writtenTo(write, field);
	if (isSameJson(expected, value)) return undefined;
	const merged = mergedUpdate(wrong);
	if (merged !== undefined) return rejectedWrite(wrong) ?? merged;
	const hasExpected = (other: RequestOf<'read'>): boolean => isSameJson(other.fields?.[field], expected);
	const writer = writes.findLast(
		(other) => other.operation.invoked < read.operation.completed && isSameJson(writtenTo(other, field), value),
	);
	const later = readsAfter(read, requests, writes).find(hasExpected);
	const wasRead = readsSinceWrite(wrong).some(hasExpected);
	const isStale = writer !== undefined && (later !== undefined || (!wasRead && isCached(wrong)));
	const message = `${isStale ? 'Stale read' : 'Lost update'}: ${quoteWithTime(read)} returns ${field} ${JSON.stringify(value)}, although ${quote(write)} was acknowledged before.`;
	const proof = [writer, write, read, isStale ? later : undefined].filter((request) => request !== undefined);
	if (isStale) return { type: 'stale-read', message, proof };
	const mayBeAddition = rejected.some((one) => one.kind === 'add' && mayFollow(one, write));
	const isSpontaneous = (wasRead || writer === undefined) && !mayBeAddition;
	return rejectedWrite(wrong) ?? { type: 'lost-update', message, proof, isSpontaneous };
}

/** The read returns the value of a request that the service has rejected since the write. */
function rejectedWrite({ field, read, value, write, rejected }: WrongRead): RuleViolation | undefined {
	const writer = rejected.findLast((one) => mayFollow(one, write) && isSameJson(writtenTo(one, field), value));
	if (writer === undefined) return undefined;
	const message = `Lost update: ${quoteWithTime(read)} returns ${field} ${JSON.stringify(value)}, although ${quote(writer)} was rejected with status ${writer.operation.status}.`;
	return { type: 'lost-update', message, proof: [write, writer, read] };
}

function mayFollow(later: ObjectRequest, earlier: ObjectRequest): boolean {
	return later.operation.completed > earlier.operation.invoked;
}

/** The read returns a list or a map that no request wrote, and that consists of parts of overlapping writes. */
function mergedUpdate({ field, read, value, writes }: WrongRead): RuleViolation | undefined {
	const begun = writes.filter(({ operation }) => operation.invoked < read.operation.completed);
	if (typeof value !== 'object' || begun.some((write) => isSameJson(writtenTo(write, field), value))) return undefined;
	const parts = partsOf(value);
	const partsBy = (write: ObjectRequest): readonly string[] => partsOf(writtenTo(write, field) ?? null);
	if (!parts.every((part) => begun.some((write) => partsBy(write).includes(part)))) return undefined;
	const concurrent = begun.filter((write) => begun.some((other) => other !== write && overlap(write, other)));
	const last = concurrent.at(-1);
	if (last === undefined || parts.length === 0) return undefined;
	const proof = concurrent.filter((write) => overlap(write, last));
	const message = `Merged update: ${quoteWithTime(read)} returns ${field} ${JSON.stringify(value)}, which no request sent. ${countOf(proof.length, 'request')} had changed the field at the same time.`;
	return { type: 'merged-update', message, proof: [...proof, read] };
}

/** The elements of a list, or the entries of a map, as JSON. */
function partsOf(value: JsonValue): readonly string[] {
	const parts = Array.isArray(value) ? value : isFields(value) ? Object.entries(value) : [];
	return parts.map((part) => JSON.stringify(part));
}

/** Whether the response to the write had the new value, while the read repeats the whole response of an earlier read. */
function isCached({ field, read, requests, write }: WrongRead): boolean {
	if (!isSameJson(responseIn(write.operation.output)[field], writtenTo(write, field))) return false;
	const earlier = lastDoneBefore(
		requests.filter(({ kind }) => kind === 'read'),
		write,
	);
	return earlier?.kind === 'read' && isSameJson(earlier.fields, read.fields);
}

function readsSinceWrite({ read, requests, write }: WrongRead): readonly RequestOf<'read'>[] {
	return requests
		.filter((request) => request.kind === 'read')
		.filter((other) => isDoneBefore(write, other) && isDoneBefore(other, read));
}

function wrongSum(wrong: WrongRead): RuleViolation | undefined {
	const { field, read, value, requests, writes, rejected } = wrong;
	const start = lastDoneBefore(
		writes.filter(({ kind }) => kind !== 'add'),
		read,
	);
	if (start === undefined) return undefined;
	const additions = additionsAfter(start, writes, field).filter((addition) => isDoneBefore(addition, read));
	const total = sumOf(additions);
	const differs = (other: RequestOf<'read'>): boolean => (other.fields?.[field] ?? value) !== value;
	const isStale = readsAfter(read, requests, writes).some(differs);
	const isBelowZero = typeof value === 'number' && value < 0 && additions.some(({ bounded }) => bounded);
	const [type, title] = isBelowZero
		? (['oversold', 'Oversold'] as const)
		: isStale
			? (['stale-read', 'Stale read'] as const)
			: (['lost-update', 'Lost update'] as const);
	return {
		type,
		message: `${title}: ${quoteWithTime(read)} returns ${field} ${JSON.stringify(value)}. It was ${JSON.stringify(writtenTo(start, field))}, and ${countOf(additions.length, 'acknowledged request')} ${total < 0 ? 'took' : 'added'} ${Math.abs(total)}.`,
		proof: [start, ...additions, read],
		isSpontaneous: !isStale && readsSinceWrite(wrong).some(differs) && !rejected.some((one) => mayFollow(one, start)),
	};
}

/** Acknowledged requests have taken more than a write or a read had shown before them. */
function oversold(
	{ id, requests }: ObjectLifetime,
	field: string,
	proof: readonly ObjectRequest[],
): RuleViolation | undefined {
	const last = proof.findLast(({ kind }) => kind === 'add');
	if (last === undefined) return undefined;
	const writes = requests.filter((request) => writtenTo(request, field) !== undefined);
	const start = lastDoneBefore(writes, last);
	if (start === undefined) return undefined;
	const end = writes.find((write) => isDoneBefore(last, write))?.operation.invoked ?? Number.POSITIVE_INFINITY;
	const between = requests.filter((request) => isDoneBefore(start, request) && request.operation.invoked < end);
	for (const base of [start, ...between.filter(({ kind }) => kind === 'read')]) {
		const stock = 'fields' in base ? base.fields?.[field] : undefined;
		const additions = additionsAfter(start, between, field).filter((addition) => isDoneBefore(base, addition));
		const taken = -sumOf(additions);
		if (typeof stock !== 'number' || taken <= stock) continue;
		const message = `Oversold: ${countOf(additions.length, 'acknowledged request')} took ${taken} from ${field} of the object ${id}, which was ${stock}. During learning, the service refused to go below 0.`;
		return { type: 'oversold', message, proof: [base, ...additions] };
	}
	return undefined;
}

function additionsAfter(
	start: ObjectRequest,
	requests: readonly ObjectRequest[],
	field: string,
): readonly RequestOf<'add'>[] {
	return requests
		.filter((request) => request.kind === 'add')
		.filter(
			(one) => one.field === field && one.outcome === 'done' && one.operation.completed > start.operation.invoked,
		);
}

function sumOf(additions: readonly RequestOf<'add'>[]): number {
	return additions.reduce((sum, { amount }) => sum + amount, 0);
}
