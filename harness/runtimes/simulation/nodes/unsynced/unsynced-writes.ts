import type { FileSystemName, FlushReason, JsonValue, PowerOutcome, SyncOptions } from '../../../../model/index.ts';

export type DiskWrite =
	| { readonly kind: 'append'; readonly file: string; readonly record: JsonValue }
	| { readonly kind: 'replace'; readonly file: string; readonly records: readonly JsonValue[] }
	| { readonly kind: 'remove'; readonly file: string };

export interface Sync extends Pick<SyncOptions, 'files' | 'scope' | 'retried'> {
	/** It covers the writes with lower numbers. */
	readonly upTo: number;
}

/** What a power failure did. */
export interface PowerFailure {
	/** The lost writes of each file. Each is named by its age: 0 is the file's last write, 1 the one before. */
	readonly lost: ReadonlyMap<string, readonly number[]>;
	/** The file systems that can leave this state. Absent if the disk does not model one. */
	readonly fileSystems?: readonly FileSystemName[];
}

/** The writes of a disk that are not durable yet. An implementation is a crash model: it decides which of them survive. */
export interface UnsyncedWrites {
	/** The number of the next write. */
	readonly next: number;
	add(write: DiskWrite): void;
	/** See `Storage.flush`. */
	flush(file: string, reason: FlushReason): void;
	/** Whether the sync has anything to write, and can therefore fail. */
	hasWorkFor(sync: Sync): boolean;
	/** Makes the writes of a successful sync durable. */
	complete(sync: Sync): void;
	/** Drops the writes of a failed sync. A later sync does not restore them. Returns those to pages: see `StalePages`. */
	fail(sync: Sync): readonly DiskWrite[];
	/** Makes the writes durable that the kernel has written back by itself by now. */
	writeBack(): void;
	/**
	 * Makes some writes durable and drops the others.
	 *
	 * @param losesAll says for each call whether as much as possible is lost
	 * @param syncs the syncs in progress
	 * @param named the outcome, in place of random choices. Only `PageCache` has such outcomes.
	 */
	crash(losesAll: () => boolean, syncs: readonly Sync[], named?: PowerOutcome): PowerFailure;
}
