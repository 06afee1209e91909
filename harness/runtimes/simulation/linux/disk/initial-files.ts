import { join } from 'node:path';
import { entryAt } from '../../../shared/host/access.ts';
import type { Directory } from '../../os/files/inode.ts';
import { type DiskRecords, recordsOf } from '../../os/files/snapshot.ts';
import { type Ownership, ownershipOf } from './ownership.ts';

/** The files with which a machine begins. */
export interface InitialFiles {
	readonly records: DiskRecords;
	/** By the numbers that the files have on the simulated disk. */
	readonly owners: readonly (readonly [number, Ownership])[];
}

/**
 * The files that a machine has now, for others to begin with.
 *
 * @param folder where the machine's own files are
 */
export function initialFilesOf(folder: string, root: Directory): InitialFiles {
	return { records: recordsOf(root), owners: [...ownersIn(folder, root)] };
}

/** The owners and modes of the files below a directory, by their numbers on the simulated disk. */
export function* ownersIn(folder: string, directory: Directory): Iterable<readonly [number, Ownership]> {
	for (const [name, inode] of directory.entries) {
		const path = join(folder, name);
		const ownership = ownershipOf(path);
		if (ownership !== undefined) yield [inode.id, ownership];
		if (inode.kind === 'directory' && entryAt(path)?.isDirectory()) yield* ownersIn(path, inode);
	}
}
