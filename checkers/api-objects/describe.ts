import { type Anomaly, isSameJson, type JsonValue } from '../../harness/model/index.ts';
import { countOf, formatSeconds } from '../../harness/model/support/words.ts';
import type { Case } from './case.ts';
import type { Meaning } from './meaning.ts';

type Read = Extract<Meaning, { readonly kind: 'read' }>;
type Addition = Extract<Meaning, { readonly kind: 'add' }>;

/** An anomaly, and the requests that prove it. */
interface Finding extends Pick<Anomaly, 'type' | 'message'> {
	readonly proof: readonly (Meaning | undefined)[];
}

/**
 * Names what went wrong with a field, in the terms of the API.
 *
 * @param proof requests that fit into no order
 */
export function describeAnomaly(
	whole: readonly Meaning[],
	proof: readonly Meaning[],
	field: string,
	found: Case,
): Anomaly {
	const life = sinceCreation(whole, proof);
	const object = found.resource.item.replace('{}', whole[0]?.id ?? '');
	const read = proof.findLast((meaning): meaning is Read => meaning.kind === 'read');
	const finding =
		read !== undefined
			? wrongRead(object, field, life, read, proof)
			: (doubledId(object, whole, proof) ??
				changedAfterDelete(
					object,
					proof.filter((meaning) => life.includes(meaning)),
				) ??
				wrongOrder(object, field, life, proof));
	const operations = finding.proof.flatMap((meaning) => meaning?.operation.invoked ?? []);
	const { type, message } = finding;
	return { type, message, operations: [...new Set(operations)].sort((a, b) => a - b) };
}

function wrongRead(
	object: string,
	field: string,
	life: readonly Meaning[],
	read: Read,
	proof: readonly Meaning[],
): Finding {
	const before = life.filter((meaning) => touches(meaning, field) && isAcknowledgedBefore(read, meaning));
	const change = before.toSorted((a, b) => a.operation.completed - b.operation.completed).at(-1);
	const answer = `\`GET ${object}\` at ${seconds(read)}`;
	if (read.fields === null) {
		const message = `Lost object: ${answer} finds nothing, although ${requestOf(change)} was acknowledged before. No request has deleted the object.`;
		return { type: 'lost-object', message, proof: [change, read] };
	}
	if (change?.kind === 'delete') {
		const message = `Deleted object: ${answer} finds it again, although ${requestOf(change)} was acknowledged before.`;
		return { type: 'deleted-object', message, proof: [change, read] };
	}
	const value = read.fields[field] ?? null;
	const sums = before.filter((meaning): meaning is Addition => meaning.kind === 'add');
	if (sums.length > 0) return wrongSum(answer, field, value, before, sums, read);
	if (isSameJson(writtenTo(change, field), value)) return impossible(proof);
	const writer = life.find((meaning) => isSameJson(writtenTo(meaning, field), value));
	const isLater = life.some(
		(meaning) =>
			meaning.kind === 'read' &&
			meaning.operation.invoked > read.operation.completed &&
			isSameJson(meaning.fields?.[field], writtenTo(change, field)),
	);
	const [type, name] = isLater ? (['stale-read', 'Stale read'] as const) : (['lost-update', 'Lost update'] as const);
	const message = `${name}: ${answer} has ${field} ${JSON.stringify(value)}, although ${requestOf(change)} was acknowledged before.`;
	return { type, message, proof: [writer, change, read] };
}

function wrongSum(
	answer: string,
	field: string,
	value: JsonValue,
	before: readonly Meaning[],
	sums: readonly Addition[],
	read: Read,
): Finding {
	const start = before.find(({ kind }) => kind === 'create');
	const first = writtenTo(start, field);
	const total = Math.abs(sums.reduce((sum, { amount }) => sum + amount, 0));
	const did = (sums[0]?.amount ?? 0) < 0 ? 'taken' : 'added';
	const requests = sums.length === 1 ? requestOf(sums[0]) : `${countOf(sums.length, 'acknowledged request')}`;
	const was = first === undefined ? '' : ` It was ${JSON.stringify(first)}, and`;
	const isBelow = typeof value === 'number' && value < 0;
	return {
		type: isBelow ? 'oversold' : 'lost-update',
		message: `${isBelow ? 'Oversold' : 'Lost update'}: ${answer} has ${field} ${JSON.stringify(value)}.${was} ${requests} ${sums.length === 1 ? 'has' : 'have'} ${did} ${total}.`,
		proof: [start, ...sums, read],
	};
}

function changedAfterDelete(object: string, proof: readonly Meaning[]): Finding | undefined {
	const removal = proof.find(({ kind }) => kind === 'delete');
	const change = proof.find(
		({ operation }) => operation.invoked > (removal?.operation.completed ?? Number.POSITIVE_INFINITY),
	);
	if (removal === undefined || change === undefined) return undefined;
	const message = `Deleted object: ${requestOf(change)} was acknowledged after \`DELETE ${object}\`. One after the other, such a request is refused.`;
	return { type: 'deleted-object', message, proof: [removal, change] };
}

/** Acknowledged changes that cannot all have happened. */
function wrongOrder(object: string, field: string, life: readonly Meaning[], proof: readonly Meaning[]): Finding {
	const start = life.find(({ kind }) => kind === 'create');
	const first = writtenTo(start, field);
	const taken = life.filter((meaning): meaning is Addition => {
		return meaning.kind === 'add' && meaning.field === field && meaning.operation.type === 'ok';
	});
	const total = -taken.reduce((sum, { amount }) => sum + amount, 0);
	if (typeof first === 'number' && total > first) {
		const message = `Oversold: ${countOf(taken.length, 'acknowledged request')} took ${total} in total from ${field} of \`${object}\`, which was ${first}. One after the other, such a request is refused.`;
		return { type: 'oversold', message, proof: [start, ...taken] };
	}
	return impossible(proof);
}

function impossible(proof: readonly Meaning[]): Finding {
	const requests = proof.map(requestOf).join(', ');
	const message = `Impossible answers: those to ${requests} fit into no order of these requests.`;
	return { type: 'impossible-answers', message, proof };
}

/** A proof may leave out the deletion between two creations, so the whole life decides. */
function doubledId(object: string, whole: readonly Meaning[], proof: readonly Meaning[]): Finding | undefined {
	const [first, second] = proof.filter(({ kind }) => kind === 'create');
	if (first === undefined || second === undefined) return undefined;
	const isBetween = ({ kind, operation: { type, invoked, completed } }: Meaning): boolean =>
		kind === 'delete' && type !== 'fail' && completed > first.operation.invoked && invoked < second.operation.completed;
	if (whole.some(isBetween)) return undefined;
	const message = `Doubled id: ${requestOf(first)} and ${requestOf(second)} both created \`${object}\`. No request deleted it in between.`;
	return { type: 'duplicated-id', message, proof: [first, second] };
}

/** A service may give the id of a deleted object to a new one. */
function sinceCreation(life: readonly Meaning[], proof: readonly Meaning[]): readonly Meaning[] {
	const end = Math.max(...proof.map(({ operation }) => operation.invoked));
	const creation = life.findLast(({ kind, operation }) => kind === 'create' && operation.invoked < end);
	if (creation === undefined) return life;
	const next = life.find(
		({ kind, operation }) => kind === 'create' && operation.type === 'ok' && operation.invoked > end,
	);
	const until = next?.operation.invoked ?? Number.POSITIVE_INFINITY;
	return life.filter(({ operation }) => operation.completed >= creation.operation.invoked && operation.invoked < until);
}

function isAcknowledgedBefore({ operation }: Read, { operation: other }: Meaning): boolean {
	return other.type === 'ok' && other.completed < operation.invoked;
}

function touches(meaning: Meaning, field: string): boolean {
	if (meaning.kind === 'add') return meaning.field === field;
	return meaning.kind === 'delete' || writtenTo(meaning, field) !== undefined;
}

function writtenTo(meaning: Meaning | undefined, field: string): JsonValue | undefined {
	return meaning?.kind === 'create' || meaning?.kind === 'change' ? meaning.fields[field] : undefined;
}

/** `PATCH /items/3 {"name":"x"}` */
function requestOf(meaning: Meaning | undefined): string {
	if (meaning === undefined) return 'a change';
	const { f, key, input } = meaning.operation;
	const body = input === null ? '' : ` ${JSON.stringify(input)}`;
	return `\`${f} ${key}${body.length > 80 ? `${body.slice(0, 79)}…` : body}\``;
}

function seconds({ operation }: Meaning): string {
	return formatSeconds(operation.invokedAt);
}
