import type { JsonValue } from '../../harness/model/index.ts';
import { same } from '../shared/canonical.ts';
import type { Condition, Delete, EtcdStep, FoundEntry, KeyRange, Put, RangeAnswer, Transaction } from './requests.ts';
import { SortedMap } from './sorted-map.ts';

/** The value of a key, with etcd's revision metadata. */
export interface EtcdEntry {
	readonly value: JsonValue;
	readonly mod: number;
	readonly create: number;
	readonly version: number;
	readonly lease?: string;
}

/** The content of a store. Each change increments the revision. */
export interface EtcdStore {
	readonly revision: number;
	readonly entries: SortedMap<EtcdEntry>;
}

/** A new etcd starts at revision 1. */
export const emptyStore: EtcdStore = { revision: 1, entries: new SortedMap() };

export interface Executed {
	readonly store: EtcdStore;
	readonly succeeded: boolean;
	readonly results: readonly { readonly found?: FoundEntries; readonly deleted?: number }[];
}

export interface FoundEntries {
	readonly entries: readonly (readonly [key: string, entry: EtcdEntry])[];
	readonly count: number;
}

/** Executes a transaction atomically. All its changes have the same revision. */
export function execute(
	store: EtcdStore,
	{ if: conditions = [], do: steps = [], else: others = [] }: Transaction,
): Executed {
	const succeeded = conditions.every((condition) => holds(store, condition));
	const next = store.revision + 1;
	let { entries } = store;
	const results = (succeeded ? steps : others).map((step: EtcdStep) => {
		if ('range' in step) return { found: find(entries, step) };
		if ('put' in step) {
			entries = put(entries, step, next);
			return {};
		}
		const keys = keysOf(entries, step);
		for (const key of keys) entries = entries.without(key);
		return { deleted: keys.length };
	});
	return { store: entries === store.entries ? store : { revision: next, entries }, succeeded, results };
}

/** Revokes a lease, which deletes its keys. */
export function revoke(store: EtcdStore, lease: string): EtcdStore {
	const keys = [...store.entries.range('')].filter(([, entry]) => entry.lease === lease).map(([key]) => key);
	if (keys.length === 0) return store;
	return { revision: store.revision + 1, entries: keys.reduce((left, key) => left.without(key), store.entries) };
}

export function find(entries: SortedMap<EtcdEntry>, { range, end, limit = 0 }: KeyRange): FoundEntries {
	if (end === undefined) {
		const entry = entries.get(range);
		return entry === undefined ? { entries: [], count: 0 } : { entries: [[range, entry]], count: 1 };
	}
	const found = [...entries.range(range, untilOf(end))];
	return { entries: limit > 0 ? found.slice(0, limit) : found, count: found.length };
}

/** Whether an answer can be the result of a range. */
export function agrees(found: FoundEntries, { keysOnly = false }: KeyRange, { entries, count }: RangeAnswer): boolean {
	if (count !== undefined && count !== found.count) return false;
	if (entries === undefined) return true;
	return (
		entries.length === found.entries.length &&
		entries.every((answer, i) => isEntry(found.entries[i]!, answer, keysOnly))
	);
}

function isEntry([key, entry]: FoundEntries['entries'][number], answer: FoundEntry, keysOnly: boolean): boolean {
	const { value, mod = entry.mod, create = entry.create, version = entry.version } = answer;
	const isSame = key === answer.key && mod === entry.mod && create === entry.create && version === entry.version;
	return isSame && (keysOnly || value === undefined || same(value, entry.value));
}

function put(entries: SortedMap<EtcdEntry>, { put: key, value, lease }: Put, revision: number): SortedMap<EtcdEntry> {
	const { create = revision, version = 0 } = entries.get(key) ?? {};
	return entries.with(key, {
		value,
		mod: revision,
		create,
		version: version + 1,
		...(lease !== undefined && { lease }),
	});
}

function keysOf(entries: SortedMap<EtcdEntry>, { delete: key, end }: Delete): readonly string[] {
	if (end === undefined) return entries.get(key) === undefined ? [] : [key];
	return [...entries.range(key, untilOf(end))].map(([one]) => one);
}

/** etcd marks an unbounded range with a single zero byte as its end. */
function untilOf(end: string): string | undefined {
	return end === '\0' ? undefined : end;
}

const absent = { mod: 0, create: 0, version: 0, value: undefined };

/** Whether a condition is true of this store. */
export function holds({ entries }: EtcdStore, condition: Condition): boolean {
	const entry = entries.get(condition.key) ?? absent;
	return (['mod', 'create', 'version', 'value'] as const).every((name) => {
		const expected = condition[name];
		return expected === undefined || compare(entry[name], expected, condition.is ?? '=');
	});
}

function compare(found: JsonValue | undefined, expected: JsonValue, is: NonNullable<Condition['is']>): boolean {
	if (is === '=') return same(found, expected);
	// Nothing can be said about the value of a key that does not exist.
	if (found === undefined) return false;
	if (is === '!=') return !same(found, expected);
	const a = found as number;
	const b = expected as number;
	return is === '<' ? a < b : a > b;
}
