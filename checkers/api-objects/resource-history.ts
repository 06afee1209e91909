import { type FaultEvent, familyOf, type Operation, type ResourceRules } from '../../harness/model/index.ts';
import { crashesIn, type Durability, durabilityOf, healingOf, type ServiceCrash } from './durability.ts';
import { type ObjectRequest, objectRequestsOf } from './object-requests.ts';

/** The rules of a resource, and the part of a run that concerns its objects. */
export interface ResourceHistory extends ResourceRules {
	/** The requests that may have had an effect, and the successful reads. */
	readonly requests: readonly ObjectRequest[];
	/** The requests that the service has rejected with a status. They must have had no effect. */
	readonly rejected: readonly ObjectRequest[];
	/** The last creation, even if it was rejected. */
	readonly lastCreation: ObjectRequest | undefined;
	/** The successful requests for its list. */
	readonly lists: readonly Operation[];
	/** The successful `GET` requests that are not among `requests`. */
	readonly otherReads: readonly Operation[];
	readonly crashes: readonly ServiceCrash[];
	readonly durability: Durability;
	readonly hasFaults: boolean;
	/** The periods in which a clock was wrong, in nanoseconds. */
	readonly wrongClocks: readonly { readonly from: number; readonly to: number }[];
}

export function resourceHistoryOf(
	rules: ResourceRules,
	operations: readonly Operation[],
	faults: readonly FaultEvent[],
): ResourceHistory {
	const { resource } = rules;
	const all = objectRequestsOf(operations, rules);
	const requests = all.filter(({ outcome }) => outcome !== 'rejected');
	const lists = operations.filter(({ f, key, type }) => f === 'GET' && key === resource.list && type === 'ok');
	const understood = new Set(all.map(({ operation }) => operation));
	const otherReads = operations.filter((one) => one.f === 'GET' && one.type === 'ok' && !understood.has(one));
	const wrongClocks = faults
		.filter(({ type, fault }) => type === 'inject' && familyOf(fault.kind) === 'clock')
		.map((inject) => ({ from: inject.time, to: healingOf(inject, faults) }));
	return {
		...rules,
		requests,
		rejected: all.filter(({ outcome, operation }) => outcome === 'rejected' && operation.status !== undefined),
		lastCreation: all.findLast(({ kind }) => kind === 'create'),
		lists,
		otherReads,
		crashes: crashesIn(faults),
		durability: durabilityOf(resource, requests, faults),
		hasFaults: faults.length > 0,
		wrongClocks,
	};
}
