import type { Anomaly } from '../../harness/model/index.ts';
import type { Case } from './case.ts';
import type { Meaning } from './meaning.ts';

type Creation = Extract<Meaning, { readonly kind: 'create' }>;

/** Two objects that had the same value of a unique field at the same time. */
export function judgeUnique(found: Case): readonly Anomaly[] {
	const { resource, meanings } = found;
	if (resource.promise === 'eventual') return [];
	const creations = meanings.filter((one): one is Creation => one.kind === 'create' && one.id !== undefined);
	return resource.unique.flatMap((field) => {
		const holders = new Map<string, Creation>();
		return creations.flatMap((second) => {
			const value = JSON.stringify(second.fields[field]);
			if (value === undefined || second.operation.type !== 'ok') return [];
			const first = holders.get(value);
			holders.set(value, second);
			if (first === undefined || first.id === second.id || mayHaveFreed(first, second, found)) return [];
			const { f, key } = second.operation;
			const message = `Duplicated value: two \`${f} ${key}\` created the objects ${first.id} and ${second.id}, both with ${field} ${value}. One after the other, the second request is refused.`;
			return { type: 'duplicated-value', message, operations: [first.operation.invoked, second.operation.invoked] };
		});
	});
}

/** Whether a change, a deletion or a crash may have freed the value before both creations had ended. */
function mayHaveFreed(first: Creation, second: Creation, { meanings, ends }: Case): boolean {
	const from = first.operation.invokedAt;
	const until = Math.max(first.operation.completedAt, second.operation.completedAt);
	const frees = ({ id, kind, operation }: Meaning): boolean =>
		(kind === 'change' || kind === 'delete') && (id === first.id || id === second.id) && operation.invokedAt <= until;
	return ends.some((end) => end >= from && end <= until) || meanings.some(frees);
}
