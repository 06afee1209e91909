import type { Atom, Groups } from './history/columns.ts';
import type { RecordedTransactions } from './history/recorded.ts';
import type { IsolationLevel } from './levels.ts';

export type DatatypeKind = 'list' | 'register' | 'set';

/** Special versions: the initial state of a key, and a read that matches several writes. */
export const INITIAL = -1;
export const CHOICE = -2;

/**
 * Values of `committed`: not committed or without an effect; committed; or committed if and only if it explains some
 * read.
 */
export const ABSENT = 0;
export const COMMITTED = 1;
export const OPTIONAL = 2;

/**
 * The abstract form of a history: which transaction wrote each key, and which write each read returned. Levels are
 * checked only on this. It contains only reads of other transactions' writes, and only the last write of a
 * transaction to a key.
 */
export interface IsolationProblem {
	readonly kind: DatatypeKind;
	readonly recorded: RecordedTransactions;
	readonly committed: Uint8Array;
	readonly keys: readonly Atom[];
	/**
	 * The writers of each key. A version is a position in `items`. The first `ordered[key]` are in their known order.
	 * If `restIsLater`, all others come after these.
	 */
	readonly writers: Groups;
	readonly ordered: Int32Array;
	readonly restIsLater: boolean;
	readonly reads: ReadColumns;
	/** Anomalies that a single read proves. */
	readonly readAnomalies: readonly ReadAnomaly[];
}

/** Reads in columns, transaction by transaction, in the order of their steps. */
export interface ReadColumns {
	readonly count: number;
	/** The reads of transaction `t` are `start[t]` up to `start[t + 1]`. */
	readonly start: Int32Array;
	readonly transaction: Int32Array;
	readonly key: Int32Array;
	/** A version, `INITIAL` or `CHOICE`. */
	readonly version: Int32Array;
	/** For each `CHOICE`: its possible versions, including `INITIAL`; at least two. */
	readonly choices: ReadonlyMap<number, readonly number[]>;
}

/** A violation that a single read proves, independently of other transactions. */
export interface ReadAnomaly {
	/** Its common name: `G1a`, `internal`, … */
	readonly type: string;
	/** The weakest level that forbids it. */
	readonly forbiddenBy: IsolationLevel;
	readonly transactions: readonly number[];
	readonly key: Atom;
	readonly message: string;
}
