import { execFileSync } from 'node:child_process';
import { chmodSync, lstatSync, mkdirSync, readdirSync, rmSync, type Stats, statSync, writeFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { realPathOf } from './paths-in-root.ts';

/* The supervisor changes a program's files only with these functions and `restore`. None of them follows a link out of `root`. */

const isRoot = process.getuid?.() === 0;
const everyMode = 0o7777;

/** Runs `then` with access to a program's file or folder, whatever its mode. The path must not contain a link that the program controls. */
export function withAccess<Result>(path: string, then: () => Result): Result {
	const facts = isRoot ? undefined : statSync(path, { throwIfNoEntry: false });
	const needed = facts?.isDirectory() ? 0o700 : 0o600;
	if (facts === undefined || (facts.mode & needed) === needed) return then();
	chmodSync(path, (facts.mode & everyMode) | needed);
	try {
		return then();
	} finally {
		if (statSync(path, { throwIfNoEntry: false })?.ino === facts.ino) chmodSync(path, facts.mode & everyMode);
	}
}

/** Like `lstat`. Returns undefined if the file does not exist. */
export function entryAt(path: string): Stats | undefined {
	return lstatSync(path, { throwIfNoEntry: false });
}

/**
 * Creates a folder and its parents in `root`, and replaces links and files that are in the way. Returns its path on the
 * host.
 */
export function makeFolder(root: string, path: string): string {
	let folder = root;
	for (const name of namesIn(path)) {
		folder = join(folder, name);
		if (entryAt(folder)?.isDirectory()) continue;
		rmSync(folder, { force: true });
		mkdirSync(folder);
		// Every user on the simulated machine may enter it, regardless of this process's `umask`.
		chmodSync(folder, 0o755);
	}
	return folder;
}

/** Like `makeFolder`, but does nothing and returns false if a link or a file is in the way. */
export function tryFolder(root: string, path: string): boolean {
	let folder = root;
	for (const name of namesIn(path)) {
		folder = join(folder, name);
		if (entryAt(folder)?.isDirectory() === false) return false;
	}
	makeFolder(root, path);
	return true;
}

function namesIn(path: string): readonly string[] {
	return posix.join('/', path).split('/').filter(Boolean);
}

/** Writes a world-readable file in `root`, and creates its parent folders. An existing file keeps its mode. */
export function writeReadable(root: string, path: string, content: string | Uint8Array): void {
	const { dir, base } = posix.parse(posix.join('/', path));
	const file = join(makeFolder(root, realPathOf(root, dir)), base);
	const isNew = !keepIfRegular(file);
	writeFileSync(file, content);
	if (isNew) chmodSync(file, 0o644);
}

/** A faster `writeReadable` for a folder that no program has touched yet. The mode does not depend on the `umask`. */
export function writeNewFile(file: string, content: string, mode = 0o644): void {
	writeFileSync(file, content);
	chmodSync(file, mode);
}

/** Returns whether a regular file is at the path. Removes anything else: a write would follow a link, and block on a FIFO. */
export function keepIfRegular(path: string): boolean {
	const entry = entryAt(path);
	if (entry?.isFile() === false) removeFolder(path);
	return entry?.isFile() === true;
}

/** Removes a file, or a folder with everything that programs have left in it. */
export function removeFolder(path: string): void {
	try {
		if (!isRoot && entryAt(path)?.isDirectory()) openFolders(path);
		rmSync(path, { recursive: true, force: true });
	} catch {
		// Node.js fails on paths beyond PATH_MAX, and on names that are not UTF-8.
		execFileSync('sh', ['-c', 'chmod -fR u+rwx -- "$1"; rm -rf -- "$1"', 'sh', path]);
	}
}

function openFolders(path: string): void {
	chmodSync(path, 0o700);
	for (const entry of readdirSync(path, { withFileTypes: true })) {
		if (entry.isDirectory()) openFolders(join(path, entry.name));
	}
}
