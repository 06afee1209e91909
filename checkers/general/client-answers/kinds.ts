import {
	appendListForms,
	kvForms,
	priorityQueueForms,
	queueForms,
	semaphoreForms,
	setForms,
	stackForms,
} from '../../forms/built-in-forms.ts';
import type { ModelForms } from '../../forms/model-forms.ts';
import { meaningOf } from '../../forms/names.ts';

/** What an operation changes, as far as its answer can contradict its request. */
export type ChangeKind =
	/** `cas [old, new]` */
	| 'pair'
	| 'transaction'
	/** The owner of a lock. */
	| 'holder'
	/** A value that later answers may contain. */
	| 'value'
	/** A part of a collection. Its answer may be the whole collection, or a sum. */
	| 'element';

/** The operations of the built-in models that change something. */
const changes: readonly (readonly [forms: ModelForms, f: string, kind: ChangeKind])[] = [
	[kvForms, 'cas', 'pair'],
	[kvForms, 'write', 'value'],
	[kvForms, 'put', 'value'],
	[semaphoreForms, 'acquire', 'holder'],
	[semaphoreForms, 'release', 'holder'],
	[setForms, 'add', 'element'],
	[appendListForms, 'append', 'element'],
	[queueForms, 'enqueue', 'value'],
	[priorityQueueForms, 'insert', 'value'],
	[stackForms, 'push', 'value'],
];

/** Caches the kinds by name, because `kindOf` is called for each operation. */
const kinds = new Map<string, ChangeKind | undefined>([
	['txn', 'transaction'],
	['send', 'transaction'],
]);

/** Returns undefined for an operation that only reads, or that no built-in model has. */
export function kindOf(name: string): ChangeKind | undefined {
	if (!kinds.has(name)) kinds.set(name, changes.find(([forms, f]) => meaningOf(forms, name)?.f === f)?.[2]);
	return kinds.get(name);
}
