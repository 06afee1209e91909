import { lstatSync, mkdirSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join, relative, resolve } from 'node:path';
import { deserialize, serialize } from 'node:v8';
import { gunzipSync, gzipSync } from 'node:zlib';
import { isWithin } from '../../runtimes/shared/host/user-code.ts';

/** A file or a symbolic link. Its path is relative to the folder that it is unpacked into. */
export type ArchiveEntry = { readonly path: string } & (
	| { readonly content: Buffer; readonly mode: number }
	| { readonly target: string }
);

/** Only the same Node version can unpack it. */
export function pack(entries: readonly ArchiveEntry[]): Buffer {
	return gzipSync(serialize(entries), { level: 1 });
}

/**
 * Unpacks an archive from another host. It never follows a link and never replaces a file, so it writes only inside the
 * folder. Throws for an entry that escapes the folder, and for any link unless `allowsLinks` is set.
 */
export function unpack(
	archive: Buffer,
	folder: string,
	{ allowsLinks }: { readonly allowsLinks?: boolean } = {},
): void {
	const root = resolve(folder);
	for (const entry of deserialize(gunzipSync(archive)) as readonly ArchiveEntry[]) {
		const path = join(root, entry.path);
		if (path === root || !isWithin(path, root))
			throw new Error(`Expected a path inside the archive, got ${entry.path}`);
		makeFolders(root, dirname(path));
		if (!('target' in entry)) writeFileSync(path, entry.content, { mode: entry.mode & 0o777, flag: 'wx' });
		else if (!allowsLinks) throw new Error(`Expected only regular files in the archive, got the link ${entry.path}`);
		else if (staysInside(entry.target, dirname(path), root)) symlinkSync(entry.target, path);
		else throw new Error(`Expected a link to a path inside the archive, got ${entry.path} -> ${entry.target}`);
	}
}

/** Creates a folder and its parents below the root. Throws if one of them is a link. */
function makeFolders(root: string, folder: string): void {
	if (folder === root) return void mkdirSync(root, { recursive: true });
	makeFolders(root, dirname(folder));
	const status = lstatSync(folder, { throwIfNoEntry: false });
	if (status === undefined) mkdirSync(folder);
	else if (!status.isDirectory())
		throw new Error(`Expected a path inside the archive, got one through the link or file ${relative(root, folder)}`);
}

/** The target must be the shortest relative path: `a/..` leaves the folder if `a` is a link to the folder itself. */
function staysInside(target: string, from: string, root: string): boolean {
	const end = resolve(from, target);
	return isWithin(end, root) && target === relative(from, end);
}

/** Reads a regular file. */
export function entryOf(file: string, path: string): ArchiveEntry & { readonly content: Buffer } {
	return { path, content: readFileSync(file), mode: lstatSync(file).mode & 0o777 };
}

/** The regular files in a folder and in its subfolders. */
export function filesBelow(folder: string, isSkipped: (name: string) => boolean = () => false): readonly string[] {
	return readdirSync(folder, { withFileTypes: true }).flatMap((entry) => {
		const path = join(folder, entry.name);
		if (isSkipped(entry.name)) return [];
		return entry.isDirectory() ? filesBelow(path, isSkipped) : entry.isFile() ? [path] : [];
	});
}
