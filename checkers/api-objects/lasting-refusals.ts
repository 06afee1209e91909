/** A fault or a race may leave objects locked. Writes are then refused, although neither the state nor another request explains it. */
import { isAcceptedResult, isSameJson, type ReviewItem, truncate } from '../../harness/model/index.ts';
import { type LastingRefusal, refusalItemsOf } from '../shared/refusal-items.ts';
import { groupById } from './lifetimes.ts';
import { type ObjectRequest, writtenTo } from './object-requests.ts';
import { quoteWithTime } from './quote.ts';
import type { ResourceHistory } from './resource-history.ts';
import { isDoneBefore, mayComeBetween, overlap } from './violation.ts';

/**
 * One item for each kind of write that an object or the collection has refused, and has not accepted since.
 *
 * @param control the same resource in the control run, whose refusals are ordinary
 */
export function lastingRefusalsOf(
	history: ResourceHistory,
	control: ResourceHistory | undefined,
): readonly ReviewItem[] {
	const { requests, resource } = history;
	const hasWorkedSince = ({ id, operation: { f, key, invoked } }: ObjectRequest): boolean =>
		requests.some(
			({ id: other, outcome, operation }) =>
				other === id && outcome === 'done' && operation.f === f && operation.key === key && operation.invoked > invoked,
		);
	const describe = (request: ObjectRequest): LastingRefusal => {
		const { operation } = request;
		const answer = operation.type === 'ok' ? 'unfamiliar response' : `status ${operation.status}`;
		const what = request.kind === 'create' ? 'creations' : operation.f;
		return {
			subject: `${what} in ${resource.name}: ${answer}`,
			operation,
			message: `${quoteRefusal(request)}. No other request explains that, and no such request has worked since.`,
		};
	};
	const lasting = unexplainedRefusalsIn(history).filter((one) => !hasWorkedSince(one));
	return refusalItemsOf(lasting.map(describe), control && unexplainedRefusalsIn(control).map(describe));
}

/** A run ends with a creation that meets no other request. Returns it if it was refused. */
export function refusedCreationIn({ requests, lastCreation }: ResourceHistory): ObjectRequest | undefined {
	if (lastCreation === undefined || !isRefused(lastCreation)) return undefined;
	const { invoked } = lastCreation.operation;
	const isPending = ({ operation }: ObjectRequest): boolean =>
		operation.type !== 'info' && operation.invoked < invoked && operation.completed > invoked;
	return requests.some(isPending) ? undefined : lastCreation;
}

/** The request and its response. */
export function quoteRefusal(request: ObjectRequest): string {
	const { error, output } = request.operation;
	return `${quoteWithTime(request)} got ${error ?? truncate(JSON.stringify(output), 100)}`;
}

/** Whether it got a 4xx or an unfamiliar body. A rate limit does not count. */
function isRefused({ outcome, operation: { type, status, output } }: ObjectRequest): boolean {
	if (type === 'ok') return outcome === 'unknown' && !isAcceptedResult(output);
	return type === 'fail' && ![undefined, 429].includes(status);
}

function unexplainedRefusalsIn(history: ResourceHistory): readonly ObjectRequest[] {
	const { requests } = history;
	const refusedCreation = refusedCreationIn(history);
	const byObject = groupById(requests);
	const ofObjects = requests.filter((one) => {
		if (!isRefused(one) || one.kind === 'create') return false;
		return !isExplainedByObject(one, byObject.get(one.id!)!) && !takesUniqueValue(one, history);
	});
	return refusedCreation === undefined ? ofObjects : [...ofObjects, refusedCreation];
}

/** Whether it has met another write, or the next read finds no object or too little stock. */
function isExplainedByObject(refused: ObjectRequest, ofObject: readonly ObjectRequest[]): boolean {
	const read = ofObject.find(
		({ kind, operation }) => kind === 'read' && operation.invoked > refused.operation.completed,
	);
	if (read?.kind !== 'read' || read.fields === null) return true;
	if ([404, 410].includes(refused.operation.status!))
		return ofObject.some((one) => mayExplainAbsence(one, refused, read));
	// A write that fails in another way may have held the object or its stock for a while.
	const isAlike = (one: ObjectRequest): boolean => isRefused(one) && one.operation.status === refused.operation.status;
	const writes = ofObject.filter((one) => one.kind !== 'read' && !isAlike(one));
	// One with an unknown result overlaps all later requests. It does not explain a refusal that is repeated after a read.
	const lastRead = ofObject.findLast((one) => one.kind === 'read' && isDoneBefore(one, refused));
	const earlier = ofObject.filter(
		(one) => isAlike(one) && one.operation.completed < (lastRead?.operation.invoked ?? 0),
	);
	const isOutlasted = ({ operation }: ObjectRequest): boolean =>
		operation.type === 'info' && earlier.some((one) => one.operation.invoked > operation.invoked);
	if (writes.some((write) => overlap(write, refused) && !isOutlasted(write))) return true;
	if (refused.kind !== 'add' || !refused.bounded) return false;
	const mayRefill = (write: ObjectRequest): boolean =>
		write.kind === 'add' ? write.amount > 0 : writtenTo(write, refused.field) !== undefined;
	const isRefilled = writes.some((write) => mayRefill(write) && mayComeBetween(write, refused, read));
	return Number(read.fields[refused.field] ?? 0) + refused.amount < 0 || isRefilled;
}

/** Whether a write may have deleted the object before a request missed it, or created it again before the next read found it. */
function mayExplainAbsence(write: ObjectRequest, refused: ObjectRequest, read: ObjectRequest): boolean {
	if (write.outcome === 'refused') return false;
	if (write.kind === 'delete') return write.operation.invoked < refused.operation.completed;
	const mayCreate = write.kind === 'create' || (write.kind === 'change' && write.whenAbsent === 'creates');
	return mayCreate && mayComeBetween(write, refused, read);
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
