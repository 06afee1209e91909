import type { ObjectRequest, RequestOf } from './object-requests.ts';
import { quote } from './quote.ts';
import type { ResourceHistory } from './resource-history.ts';
import type { RuleViolation } from './violation.ts';

/** Finds two objects that had the same value of a unique field at the same time. */
export function judgeUnique(history: ResourceHistory): readonly RuleViolation[] {
	const { resource, requests } = history;
	if (resource.requirements?.eventual) return [];
	const creations = requests
		.filter((request) => request.kind === 'create')
		.filter(({ id, outcome }) => id !== undefined && outcome === 'done');
	return resource.unique.flatMap((field) => {
		const holders = new Map<string, RequestOf<'create'>>();
		return creations.flatMap((second): RuleViolation[] => {
			const value = JSON.stringify(second.fields[field]);
			if (value === undefined) return [];
			const first = holders.get(value);
			holders.set(value, second);
			if (first === undefined || first.id === second.id || mayHaveFreed(first, second, history)) return [];
			const message = `Duplicated value: ${quote(first)} and ${quote(second)} created the objects ${first.id} and ${second.id}, both with ${field} ${value}. During learning, the service refused such a second request.`;
			return [{ type: 'duplicated-value', field, message, proof: [first, second] }];
		});
	});
}

/** Whether a change, a deletion or a crash may have freed the value before both creations had ended. */
function mayHaveFreed(first: ObjectRequest, second: ObjectRequest, { requests, durability }: ResourceHistory): boolean {
	const begin = first.operation.invokedAt;
	const end = Math.max(first.operation.completedAt, second.operation.completedAt);
	const frees = ({ id, kind, operation }: ObjectRequest): boolean =>
		(kind === 'change' || kind === 'delete') && (id === first.id || id === second.id) && operation.invokedAt <= end;
	return durability.losses.some(({ from, to }) => to >= begin && from <= end) || requests.some(frees);
}
