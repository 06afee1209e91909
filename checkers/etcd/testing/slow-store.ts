import type { JsonValue } from '../../../harness/model/index.ts';
import type { ServeRequest } from '../../testing/any-order.ts';
import type { Condition, EtcdStep, Transaction } from '../requests.ts';

interface SlowEntry {
	readonly value: JsonValue;
	readonly mod: number;
	readonly create: number;
	readonly version: number;
	readonly lease: string | undefined;
}

/** A naive reference model of etcd. Every request copies everything. */
export interface SlowStore {
	readonly revision: number;
	readonly keys: { readonly [key: string]: SlowEntry };
}

/** A new store. */
export const emptySlowStore: SlowStore = { revision: 1, keys: {} };

export const serve: ServeRequest<SlowStore> = (store, { f, input }) => {
	const revision = store.revision + 1;
	const keys = { ...store.keys };
	let isChanged = false;
	const run = (step: EtcdStep): JsonValue => {
		if ('range' in step) {
			const names = Object.keys(keys).sort();
			const found = names.filter((key) =>
				step.end === undefined ? key === step.range : key >= step.range && key < step.end,
			);
			const entries = found.slice(0, step.limit ?? found.length).map((key) => {
				const { lease: _, ...entry } = keys[key]!;
				return { key, ...entry };
			});
			return { entries, count: found.length };
		}
		if ('put' in step) {
			const old = keys[step.put];
			const counts = { mod: revision, create: old?.create ?? revision, version: (old?.version ?? 0) + 1 };
			keys[step.put] = { value: step.value, ...counts, lease: step.lease };
			isChanged = true;
			return null;
		}
		const deleted = keys[step.delete] === undefined ? 0 : 1;
		delete keys[step.delete];
		isChanged ||= deleted === 1;
		return { deleted };
	};
	const finish = (answer: object) => {
		const next = isChanged ? { revision, keys } : store;
		return { state: next, answer: { ...answer, revision: next.revision } as JsonValue };
	};
	if (f === 'range') return finish(run(input as EtcdStep) as object);
	if (f === 'lease-revoke') {
		for (const [key, { lease }] of Object.entries(keys)) if (lease === input) run({ delete: key });
		return finish({});
	}
	const { if: conditions = [], do: steps = [], else: others = [] } = input as Transaction;
	const succeeded = conditions.every((condition) => isTrue(keys[condition.key], condition));
	return finish({ succeeded, results: (succeeded ? steps : others).map(run) });
};

function isTrue(entry: SlowEntry | undefined, { mod, version, value }: Condition): boolean {
	if (mod !== undefined) return (entry?.mod ?? 0) === mod;
	return version === undefined ? entry?.value === value : (entry?.version ?? 0) === version;
}
