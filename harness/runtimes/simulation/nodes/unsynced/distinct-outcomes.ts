import { type PowerOutcome, powerOutcomes } from '../../../../model/index.ts';
import { lengthOf } from '../../os/files/changes.ts';
import { journal } from '../../os/files/file-store.ts';
import { pageOf } from '../../os/files/inode.ts';
import { changesLayout, changesMetadata, type UnsyncedChange } from './change.ts';
import type { DirtyChanges } from './dirty-changes.ts';
import type { FileSystemRules } from './file-systems.ts';

/** The number of changes or files to look at. Beyond it, the answer is "the outcome may differ". */
const lookBackMax = 64;

export interface DiskTraits {
	readonly candidates: readonly FileSystemRules[];
	readonly sectorSize: number;
}

/**
 * The outcomes that may differ from a kill and from each other. It takes constant time whatever the backlog, so it can
 * list an outcome whose state equals another one.
 *
 * @param file the file that was changed last: see `DirtyChanges.lastWritten`
 */
export function distinctOutcomes(
	dirty: DirtyChanges,
	file: string | undefined,
	{ candidates, sectorSize }: DiskTraits,
): readonly PowerOutcome[] {
	const metadata = dirty.journal.slice(-lookBackMax).findLast(changesMetadata);
	const hasMetadata = metadata !== undefined || dirty.journal.length > lookBackMax;
	if (file === undefined) return hasMetadata ? ['lost'] : [];

	const changes = dirty.of(file);
	const isLong = changes.length > lookBackMax;
	const writes = changes.slice(-lookBackMax).filter(({ data }) => data !== undefined);
	const pages = isLong ? Infinity : new Set(writes.map(({ data }) => pageOf(data!.at))).size;
	const last = writes.at(-1);
	const tears = pages > 1 || (last !== undefined && crossesSector(last, sectorSize));
	const hasOtherData = hasDataOutside(dirty, file);
	const lastLayout = writes.findLast(changesLayout)?.number ?? -1;
	const leavesZeros = candidates.some(({ journalsAppends }) => journalsAppends) && (isLong || appendsInPlace(writes));
	const differs: Record<PowerOutcome, boolean> = {
		lost: true,
		names: hasMetadata,
		'last-page': tears,
		'first-page': tears,
		'middle-page': pages > 2,
		zeros: hasOtherData || leavesZeros,
		'one-file': hasOtherData || (hasMetadata && (metadata?.number ?? Infinity) > lastLayout),
		// A marker of a clean shutdown may survive without the index that it vouches for.
		appends: (isLong || lastLayout >= 0) && hasDataOutside(dirty, file, isOverwrite),
	};
	return powerOutcomes.filter((name) => differs[name]);
}

function crossesSector({ data }: UnsyncedChange, sectorSize: number): boolean {
	return (data!.at % sectorSize) + lengthOf(data!) > sectorSize;
}

/** Whether a write makes the file longer within a block that it already has. */
function appendsInPlace(writes: readonly UnsyncedChange[]): boolean {
	const allocated = new Set(writes.filter(({ data }) => data!.allocates).map(({ data }) => pageOf(data!.at)));
	return writes.some(({ data }) => data!.grows && !allocated.has(pageOf(data!.at)));
}

function isOverwrite(change: UnsyncedChange): boolean {
	return change.data !== undefined && !changesLayout(change);
}

function hasDataOutside(
	dirty: DirtyChanges,
	file: string,
	counts = ({ data }: UnsyncedChange) => data !== undefined,
): boolean {
	let seen = 0;
	for (const other of dirty.files) {
		if (other === file || other === journal) continue;
		const changes = dirty.of(other);
		if (++seen > lookBackMax || changes.length > lookBackMax || changes.some(counts)) return true;
	}
	return false;
}
