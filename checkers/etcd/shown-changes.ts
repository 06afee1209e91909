import type { JsonValue } from '../../harness/model/index.ts';
import type { SequentialOperation } from '../linearizability/model.ts';
import type { StatedRows } from '../linearizability/polynomial/revisions/stated-rows.ts';
import { same } from '../shared/canonical.ts';
import {
	type EtcdStep,
	type Event,
	type FoundEntry,
	isWriting,
	type Transaction,
	type TransactionAnswer,
} from './requests.ts';

/** A change that some answer shows: a put, or a deletion if it has no value. */
interface ShownChange {
	readonly key: string;
	readonly value?: JsonValue | undefined;
}

/** What all answers show about the revisions at which keys changed. */
export class ShownChanges {
	/** By revision: one of its changes. */
	readonly #changes = new Map<number, ShownChange>();
	/** By key and revision of a change: the last revision at which this was still the latest change of the key. */
	readonly #latest = new Map<string, Map<number, number>>();
	/** By key: the revisions of its known changes, ascending. */
	readonly #revisions = new Map<string, readonly number[]>();

	constructor(rows: StatedRows) {
		for (const [revision, stating] of rows.at) for (const row of stating) this.#note(rows.operation(row), revision);
		for (const [key, latest] of this.#latest)
			this.#revisions.set(
				key,
				[...latest.keys()].sort((a, b) => a - b),
			);
	}

	/** False if answers rule out that this request made this revision. */
	canHaveMade({ f, input }: SequentialOperation, revision: number): boolean {
		const shown = this.#changes.get(revision);
		if (f !== 'txn') return shown === undefined || shown.value === undefined;
		const { do: steps = [], else: others = [] } = input as Transaction;
		return [steps, others].some((branch) => this.#isPossible(branch, revision, shown));
	}

	#isPossible(steps: readonly EtcdStep[], revision: number, shown: ShownChange | undefined): boolean {
		if (shown !== undefined && !steps.some((step) => makes(step, shown))) return false;
		return steps.every((step) => !('put' in step) || !this.#isUnchangedAt(step.put, revision));
	}

	/** Whether an answer shows an earlier change of the key as the latest one at this revision or later. */
	#isUnchangedAt(key: string, revision: number): boolean {
		const before = lastBefore(this.#revisions.get(key) ?? [], revision);
		return before !== undefined && (this.#latest.get(key)?.get(before) ?? 0) >= revision;
	}

	#note({ f, input, output }: SequentialOperation, revision: number): void {
		if (f === 'event') {
			for (const change of (output as Event).changes) {
				if ('delete' in change) this.#changes.set(revision, { key: change.delete });
				else this.#noteEntry({ key: change.put, value: change.value ?? '', mod: revision }, revision);
			}
			return;
		}
		const { entries = [], results = [] } = (output ?? {}) as TransactionAnswer & {
			readonly entries?: readonly FoundEntry[];
		};
		const { keysOnly } = (input ?? {}) as { readonly keysOnly?: boolean };
		for (const { value, ...entry } of entries) {
			this.#noteEntry(keysOnly === true || value === undefined ? entry : { ...entry, value }, revision);
		}
		// A transaction may change a key after it has read it.
		const until = f === 'txn' && isWriting(input as Transaction) ? revision - 1 : revision;
		for (const result of results) for (const entry of result?.entries ?? []) this.#noteEntry(entry, until);
	}

	#noteEntry({ key, value, mod }: FoundEntry, revision: number): void {
		if (mod === undefined) return;
		if (value !== undefined) this.#changes.set(mod, { key, value });
		const latest = this.#latest.get(key) ?? new Map<number, number>();
		this.#latest.set(key, latest.set(mod, Math.max(revision, latest.get(mod) ?? 0)));
	}
}

function makes(step: EtcdStep, { key, value }: ShownChange): boolean {
	if (value === undefined) return 'delete' in step && (step.delete === key || step.end !== undefined);
	return 'put' in step && step.put === key && same(step.value, value);
}

function lastBefore(revisions: readonly number[], revision: number): number | undefined {
	let low = 0;
	let high = revisions.length;
	while (low < high) {
		const middle = (low + high) >> 1;
		if (revisions[middle]! < revision) low = middle + 1;
		else high = middle;
	}
	return revisions[low - 1];
}
