/** A fault may leave objects locked. Their writes are then refused, although neither their state nor another request explains it. */
import { isSameJson, type ReviewItem } from '../../harness/model/index.ts';
import { groupById } from './lifetimes.ts';
import { type ObjectRequest, writtenTo } from './object-requests.ts';
import { quoteWithTime } from './quote.ts';
import type { ResourceHistory } from './resource-history.ts';
import { overlap } from './violation.ts';

/**
 * One item for each kind of write that an object has refused after a fault, and has not accepted since.
 *
 * @param control the same resource in the control run, whose refusals are ordinary
 */
export function lastingRefusalsOf(
	history: ResourceHistory,
	control: ResourceHistory | undefined,
): readonly ReviewItem[] {
	const { requests, resource, durability } = history;
	const [faultAt = Number.POSITIVE_INFINITY] = history.faultTimes;
	// A write may need another object that a crash has removed.
	if (resource.requirements?.durable === false && durability.losses.length > 0) return [];
	const nameOf = ({ operation: { f, status } }: ObjectRequest): string =>
		`refusals of ${f} in ${resource.name}: status ${status}`;
	const ordinary = new Set(control && unexplainedRefusalsIn(control).map(nameOf));
	const hasWorkedSince = ({ id, operation: { f, key, invoked } }: ObjectRequest): boolean =>
		requests.some(
			({ id: other, operation }) =>
				other === id &&
				operation.type === 'ok' &&
				operation.f === f &&
				operation.key === key &&
				operation.invoked > invoked,
		);
	const lasting = unexplainedRefusalsIn(history).filter(
		(one) => one.operation.invokedAt >= faultAt && !ordinary.has(nameOf(one)) && !hasWorkedSince(one),
	);
	return [...new Set(lasting.map(nameOf))].map((behavior) => {
		const alike = lasting.filter((one) => nameOf(one) === behavior);
		const last = alike.at(-1)!;
		return {
			behavior,
			anomaly: {
				type: 'lasting-refusal',
				message: `${quoteWithTime(last)} got ${last.operation.error}. No other request explains that, and the object has accepted no such request since.`,
				operations: [last.operation.invoked],
			},
			reason: 'The service accepts such requests without faults, but a fault may lock an object for a while',
			count: alike.length,
		};
	});
}

function unexplainedRefusalsIn(history: ResourceHistory): readonly ObjectRequest[] {
	const byObject = groupById(history.requests);
	return history.requests.filter((one) => {
		if (one.outcome !== 'refused' || one.kind === 'create' || [404, 410].includes(one.operation.status!)) return false;
		return !isExplainedByObject(one, byObject.get(one.id!)!) && !takesUniqueValue(one, history);
	});
}

/** Whether it has met another write, or the next read finds no object or too little stock. */
function isExplainedByObject(refused: ObjectRequest, ofObject: readonly ObjectRequest[]): boolean {
	const read = ofObject.find(
		({ kind, operation }) => kind === 'read' && operation.invoked > refused.operation.completed,
	);
	if (read?.kind !== 'read' || read.fields === null) return true;
	const writes = ofObject.filter(({ kind, outcome }) => kind !== 'read' && outcome !== 'refused');
	if (writes.some((write) => overlap(write, refused))) return true;
	if (refused.kind !== 'add' || !refused.bounded) return false;
	const mayRefill = (write: ObjectRequest): boolean =>
		write.kind === 'add' ? write.amount > 0 : writtenTo(write, refused.field) !== undefined;
	const mayComeBetween = ({ outcome, operation }: ObjectRequest): boolean =>
		operation.invoked < read.operation.completed &&
		(outcome === 'unknown' || operation.completed > refused.operation.invoked);
	return Number(read.fields[refused.field] ?? 0) + refused.amount < 0 || writes.filter(mayRefill).some(mayComeBetween);
}

function takesUniqueValue(refused: ObjectRequest, { resource, requests }: ResourceHistory): boolean {
	return resource.unique.some((field) => {
		const value = writtenTo(refused, field);
		return (
			value !== undefined &&
			requests.some((other) => other.id !== refused.id && isSameJson(writtenTo(other, field), value))
		);
	});
}
