import type { FileSystemName } from '../../../../model/index.ts';
import { pageOf } from '../../os/files/inode.ts';
import { affects, changesLayout, groupBy, isKeptBy, recordOf, type UnsyncedChange, writtenBefore } from './change.ts';
import type { FileSystemRules } from './file-systems.ts';

/** Everything about a disk that decides what a power failure can leave. */
export interface Pending {
	/** In order. */
	readonly changes: readonly UnsyncedChange[];
	/** On each file system, the journal is committed at least up to the change with this number, exclusive. */
	readonly committed: Readonly<Record<FileSystemName, number>>;
	/** The writes that a sync in progress has already submitted to the disk. */
	readonly submitted: ReadonlySet<UnsyncedChange>;
	/** The number of bytes that the disk writes atomically. */
	readonly sectorSize: number;
}

/** A page survives as it was after its first `min` to `max` writes. */
export interface PageBounds {
	readonly file: string;
	readonly writes: readonly UnsyncedChange[];
	readonly min: number;
	readonly max: number;
}

/** What survives if the journal ends before the change with the number `commit`. */
export interface SurvivalBounds {
	readonly metadata: readonly UnsyncedChange[];
	readonly pages: readonly PageBounds[];
	/** The appends whose size survives even if their data does not. */
	readonly sizes: readonly UnsyncedChange[];
}

/** The points at which the journal can end, in ascending order. Others give no other image. */
export function commitPoints(pending: Pending, rules: FileSystemRules): readonly number[] {
	const isEntry = (change: UnsyncedChange): boolean =>
		change.data === undefined && !isKeptBy(change, rules) && !('born' in (recordOf(change) ?? {}));
	const points = [...pending.changes.filter(isEntry), ...journaledAppends(pending, rules)].map(({ number }) => number);
	return [...points.filter((number) => number >= pending.committed[rules.name]).sort((a, b) => a - b), Infinity];
}

export function boundsOf(pending: Pending, rules: FileSystemRules, commit: number): SurvivalBounds {
	const survives = (change: UnsyncedChange): boolean => change.number < commit || isKeptBy(change, rules);
	const pages = [...groupBy(pending.changes, ({ file }) => file)].flatMap(([file, changes]) => {
		const metadata = changes.filter(({ data }) => data === undefined);
		const required = new Set(metadata.filter(survives).flatMap((entry) => writtenBefore(entry, changes, rules)));
		const uncommitted = metadata.filter((entry) => !survives(entry));
		const isUnreachable = (write: UnsyncedChange): boolean =>
			!survives(write) &&
			(needsCommit(write, rules) ||
				uncommitted.some((entry) => entry.number < write.number && affects(entry, write.data!)));
		return pagesOf(changes).map((writes): PageBounds => {
			const min = writes.findLastIndex((write) => isKeptBy(write, rules) || required.has(write)) + 1;
			const unreachable = writes.findIndex(isUnreachable);
			return { file, writes, min, max: Math.max(min, unreachable === -1 ? writes.length : unreachable) };
		});
	});
	return {
		metadata: pending.changes.filter((change) => change.data === undefined && survives(change)),
		pages,
		sizes: journaledAppends(pending, rules).filter(survives),
	};
}

/** Whether a change can survive only with a journal commit that began after it. */
export function needsCommit(change: UnsyncedChange, rules: FileSystemRules): boolean {
	return change.data === undefined || changesLayout(change) || !rules.overwritesInPlace;
}

/** The appends whose size is an entry of the journal. A sync writes their data before it commits that entry. */
function journaledAppends(
	{ changes, committed, submitted }: Pending,
	rules: FileSystemRules,
): readonly UnsyncedChange[] {
	if (!rules.journalsAppends) return [];
	const unallocated = new Set<string>();
	return changes.filter((change) => {
		if (!changesLayout(change) || isKeptBy(change, rules)) return false;
		const page = `${change.file} ${pageOf(change.data!.at)}`;
		if (change.data!.allocates) unallocated.add(page);
		return !unallocated.has(page) && (change.number < committed[rules.name] || !submitted.has(change));
	});
}

function pagesOf(changes: readonly UnsyncedChange[]): readonly (readonly UnsyncedChange[])[] {
	const writes = changes.filter(({ data }) => data !== undefined);
	return [...groupBy(writes, ({ data }) => pageOf(data!.at)).values()];
}
