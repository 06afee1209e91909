import type { JsonValue } from '../../harness/model/index.ts';

/** Operations of the checker `etcd`. All fields of answers are optional: a missing one is not checked. */

/** `{ if: [{ key: 'a', mod: 3 }], do: [{ put: 'a', value: 'x' }], else: [{ range: 'a' }] }` */
export type Transaction = {
	/** All must hold. Default: none. */
	readonly if?: readonly Condition[];
	readonly do?: readonly EtcdStep[];
	/** The steps if a condition does not hold. */
	readonly else?: readonly EtcdStep[];
};

/** Compares one property of a key with a value. A key that does not exist has the numbers 0 and no value. */
export type Condition = {
	readonly key: string;
	/** The comparison. Default: `=`. */
	readonly is?: '=' | '!=' | '<' | '>';
	/** The revision of the last change. */
	readonly mod?: number;
	/** The revision of the creation. */
	readonly create?: number;
	/** The number of changes since the creation. */
	readonly version?: number;
	readonly value?: JsonValue;
};

export type EtcdStep = Put | Delete | KeyRange;

export type Put = {
	readonly put: string;
	readonly value: JsonValue;
	/** The key is deleted when this lease ends. */
	readonly lease?: string;
};

/** Deletes a key, or all keys in the range from it to `end` (exclusive). */
export type Delete = {
	readonly delete: string;
	readonly end?: string;
};

/** Reads a key, or all keys in the range from it to `end` (exclusive). */
export type KeyRange = {
	readonly range: string;
	readonly end?: string;
	/** The maximum number of returned entries. */
	readonly limit?: number;
	/** The answer has no values. */
	readonly keysOnly?: boolean;
};

/** The answer to a `txn`. */
export type TransactionAnswer = {
	readonly succeeded?: boolean;
	/** One for each step of the executed branch. */
	readonly results?: readonly (RangeAnswer & { readonly deleted?: number })[];
	readonly revision?: number;
};

export type RangeAnswer = {
	readonly entries?: readonly FoundEntry[];
	/** The number of keys in the range, even if `limit` is smaller. */
	readonly count?: number;
	readonly revision?: number;
};

export type FoundEntry = {
	readonly key: string;
	readonly value?: JsonValue;
	readonly mod?: number;
	readonly create?: number;
	readonly version?: number;
};

/** The changes of one revision, as a watch received them. */
export type Event = {
	readonly revision: number;
	readonly changes: readonly EtcdChange[];
};

export type EtcdChange =
	{ readonly put: string; readonly value?: JsonValue; readonly create?: boolean } | { readonly delete: string };

export function isWriting({ do: steps = [], else: others = [] }: Transaction): boolean {
	return [...steps, ...others].some((step) => !('range' in step));
}
