import type { JsonValue } from '../../harness/model/index.ts';
import { declare } from '../linearizability/declared.ts';
import { inconsistent, type Model, type SequentialOperation, unknownOperation } from '../linearizability/model.ts';
import { revisionMonitor } from '../linearizability/polynomial/revisions/revision-monitor.ts';
import type { StatedRows } from '../linearizability/polynomial/revisions/stated-rows.ts';
import { describeEntry, describeRequest } from './describe.ts';
import { explain } from './explain.ts';
import { Identities } from './identities.ts';
import {
	type Event,
	isWriting,
	type KeyRange,
	type RangeAnswer,
	type Transaction,
	type TransactionAnswer,
} from './requests.ts';
import { ShownChanges } from './shown-changes.ts';
import { agrees, type EtcdStore, emptyStore, execute, find, revoke } from './store.ts';

const functions = ['txn', 'range', 'lease-revoke', 'revision', 'event', 'watch'];

/** etcd as a sequential specification. The revisions in its answers show the order of operations. */
export function storeModel(initial: EtcdStore = emptyStore): Model<EtcdStore> {
	const model = specificationOf(initial);
	return declare(model, {
		monitor: revisionMonitor({ model, hasChanged, possibleMakers, explain, describe: describeRequest }),
	});
}

function specificationOf(initial: EtcdStore): Model<EtcdStore> {
	const identities = new Identities();
	return {
		name: 'etcd',
		description: 'the key-value store etcd',
		initial,
		partitionable: false,
		step,
		identify: (store) => identities.of(store),
		describe: describeStore,
		isReadOnly: ({ f, input }) => f !== 'lease-revoke' && !(f === 'txn' && isWriting(input as Transaction)),
		revisions: { of: ({ revision }) => revision, stated: ({ output }) => revisionIn(output) },
	};
}

function possibleMakers(rows: StatedRows): (row: number, revision: number) => boolean {
	const changes = new ShownChanges(rows);
	return (row, revision) => changes.canHaveMade(rows.operation(row), revision);
}

/** Whether the answer shows that an operation changed the store. */
function hasChanged({ f, input, output }: SequentialOperation): boolean | undefined {
	if (f === 'lease-revoke') return undefined;
	if (f !== 'txn') return false;
	const { do: steps = [], else: others = [] } = input as Transaction;
	const { succeeded, results = [] } = (output ?? {}) as TransactionAnswer;
	if (succeeded === undefined) return isWriting(input as Transaction) ? undefined : false;
	const effects = (succeeded ? steps : others).map((step, i) => {
		if ('put' in step) return true;
		return 'range' in step ? false : results[i]?.deleted === undefined ? undefined : results[i].deleted > 0;
	});
	return effects.includes(true) ? true : effects.includes(undefined) ? undefined : false;
}

function revisionIn(answer: JsonValue | undefined): number | undefined {
	return (answer as { readonly revision?: number } | null | undefined)?.revision;
}

function step(store: EtcdStore, operation: SequentialOperation): EtcdStore | typeof inconsistent {
	const next = apply(store, operation);
	if (next === inconsistent) return inconsistent;
	return (revisionIn(operation.output) ?? next.revision) === next.revision ? next : inconsistent;
}

function apply(store: EtcdStore, operation: SequentialOperation): EtcdStore | typeof inconsistent {
	const { f, input, output } = operation;
	const answer = output ?? {};
	switch (f) {
		case 'txn':
			return transact(store, input as Transaction, answer as TransactionAnswer);
		case 'range':
			return agrees(find(store.entries, input as KeyRange), input as KeyRange, answer as RangeAnswer)
				? store
				: inconsistent;
		case 'lease-revoke':
			return revoke(store, String(input));
		case 'revision':
			return store;
		case 'event':
			return output === undefined || hasHappened(store, output as Event) ? store : inconsistent;
		default:
			throw unknownOperation('etcd', functions, operation);
	}
}

function transact(store: EtcdStore, request: Transaction, answer: TransactionAnswer): EtcdStore | typeof inconsistent {
	const { store: next, succeeded, results } = execute(store, request);
	if (answer.succeeded !== undefined && answer.succeeded !== succeeded) return inconsistent;
	const steps = (succeeded ? request.do : request.else) ?? [];
	const areSame = (answer.results ?? []).every((result, i) => {
		const { found, deleted } = results[i] ?? {};
		if (result === null) return true;
		if (found !== undefined) return agrees(found, steps[i] as KeyRange, result);
		return result.deleted === undefined || result.deleted === deleted;
	});
	return areSame ? next : inconsistent;
}

/** Whether the last change of the store was this one. */
function hasHappened({ revision, entries }: EtcdStore, event: Event): boolean {
	return event.changes.every((change) => {
		if ('delete' in change) return entries.get(change.delete) === undefined;
		const entry = entries.get(change.put);
		if (entry === undefined || entry.mod !== revision) return false;
		const isCreated = change.create === undefined || change.create === (entry.version === 1);
		return isCreated && agrees({ entries: [[change.put, entry]], count: 1 }, { range: change.put }, entryOf(change));
	});
}

function entryOf({ put: key, value }: { readonly put: string; readonly value?: JsonValue }): RangeAnswer {
	return { entries: [{ key, ...(value !== undefined && { value }) }] };
}

/** `revision 3: a = "x" (mod 3, version 2)` */
function describeStore({ revision, entries }: EtcdStore): string {
	const shown = [...entries.range('')].map(([key, entry]) => describeEntry({ key, ...entry }));
	return `revision ${revision}: ${shown.length === 0 ? 'empty' : shown.join(', ')}`;
}
