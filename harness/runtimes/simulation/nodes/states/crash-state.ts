import type { FileSystemName, JsonValue } from '../../../../model/index.ts';
import type { CrashState } from '../../../fault-point-observer.ts';
import type { ContentChange } from '../../os/files/changes.ts';
import { FileStore, hostNames, journal } from '../../os/files/file-store.ts';
import { FileSystem } from '../../os/files/file-system.ts';
import type { Directory, Inode } from '../../os/files/inode.ts';
import type { DiskRecords } from '../../os/files/snapshot.ts';
import { contentHashOf } from './content-hash.ts';
import { Digest } from './digest.ts';

/** The records of a stored file at one moment. All states with the same records share it. */
interface FileVersion {
	readonly records: readonly JsonValue[];
	hash?: string;
}

/** A file in a state of the disk. */
export interface StateEntry {
	/** Absolute. */
	readonly path: string;
	readonly kind: Inode['kind'];
	/** The inode number, which hard links share. */
	readonly id: number;
	/** The hash of a file's bytes, or the target of a symlink. Empty for a directory. */
	readonly content: string;
	/** The changes that produce a file's bytes. */
	readonly records: readonly ContentChange[];
}

/** The latest versions of each stored file, by its first record, the newest first. */
const recentVersions = new WeakMap<object, readonly FileVersion[]>();
const recentVersionsMax = 8;

/** Takes a snapshot of a disk's records. Unchanged files cost no memory and no hashing. */
export function crashStateOf(
	files: ReadonlyMap<string, readonly JsonValue[]>,
	fileSystems: readonly FileSystemName[],
	owners: CrashState['owners'],
): CrashState {
	const records = Object.fromEntries([...files].map(([file, list]) => [file, versionOf(list).records]));
	const ownerships = new Map(owners);
	const entries = entriesOf(records).map((entry) => ({ ...entry, ownership: ownerships.get(entry.id) }));
	return { hash: hashOfEntries(entries), fileSystems, records, owners };
}

/** The files that a machine with this disk sees, in the order of their paths. */
export function entriesOf(records: DiskRecords): readonly StateEntry[] {
	const stored = new Map(Object.entries(records).map(([name, list]) => [Number(name.split('#').at(-1)), list]));
	const contentOf = (inode: Inode): Pick<StateEntry, 'content' | 'records'> => {
		if (inode.kind !== 'file') return { content: inode.kind === 'symlink' ? inode.target : '', records: [] };
		const version = versionOf(stored.get(inode.id) ?? []);
		const changes = version.records as readonly ContentChange[];
		version.hash ??= contentHashOf(changes);
		return { content: version.hash, records: changes };
	};
	const list = (directory: Directory, parent: string): readonly StateEntry[] =>
		[...directory.entries.keys()].sort().flatMap((name) => {
			const inode = directory.entries.get(name)!;
			const entry: StateEntry = {
				path: `${parent}/${name}`,
				kind: inode.kind,
				id: inode.id,
				...contentOf(inode),
			};
			return inode.kind === 'directory' ? [entry, ...list(inode, entry.path)] : entry;
		});
	return list(namesIn(records), '');
}

/** Covers names, kinds, contents, modes, owners and which names are hard links of one file, but no inode numbers. */
export function hashOfEntries(
	entries: readonly (Omit<StateEntry, 'records'> & { readonly ownership?: object | undefined })[],
): string {
	const digest = new Digest();
	const firstNames = new Map<number, number>();
	for (const [i, { path, kind, id, content, ownership }] of entries.entries()) {
		if (!firstNames.has(id)) firstNames.set(id, i);
		digest.text(path).text(kind).text(content).word(firstNames.get(id)!);
		if (ownership !== undefined) digest.text(JSON.stringify(ownership));
	}
	return digest.toString();
}

/** Recovers the directories as a machine does. The first record of a file may restore its name. */
function namesIn(records: DiskRecords): Directory {
	const read = (file: string): readonly JsonValue[] => {
		const list = records[file] ?? [];
		return file === journal || file === hostNames ? list : list.slice(0, 'born' in Object(list[0]) ? 1 : 0);
	};
	const ignore = (): void => {};
	const storage = {
		list: () => Object.keys(records),
		read,
		append: ignore,
		replace: ignore,
		remove: ignore,
		sync: ignore,
	};
	return new FileSystem(new FileStore(storage)).root;
}

function versionOf(records: readonly JsonValue[]): FileVersion {
	const [first] = records;
	if (typeof first !== 'object' || first === null) return { records: [...records] };
	const recent = recentVersions.get(first) ?? [];
	const version = recent.find((one) => isSame(one.records, records)) ?? { records: [...records] };
	if (version !== recent[0])
		recentVersions.set(first, [version, ...recent.filter((one) => one !== version)].slice(0, recentVersionsMax));
	return version;
}

function isSame(a: readonly JsonValue[], b: readonly JsonValue[]): boolean {
	return a === b || (a.length === b.length && a.every((record, i) => record === b[i]));
}
