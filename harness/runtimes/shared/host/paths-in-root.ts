import { type BigIntStats, lstatSync, readlinkSync } from 'node:fs';
import { posix } from 'node:path';

/**
 * The kernel would resolve a program's symbolic links from the supervisor's root, and so escape from the simulated
 * machine. These functions resolve them from the program's root, like `RESOLVE_IN_ROOT` of openat2(2). There is no
 * race: no thread of a program runs while the supervisor does.
 */

/** As in Linux. */
const linksMax = 40;

/**
 * Resolves the symlinks in the directory part of a path. Its last component may still be a symlink, or be missing. The
 * result is relative to `root`.
 */
export function realFolderOf(root: string, path: string): string {
	return resolve(root, path, false);
}

/** Resolves all symlinks in a path. The result is relative to `root`, and is a symlink only if the symlinks form a loop. */
export function realPathOf(root: string, path: string): string {
	return resolve(root, path, true);
}

/** Like `stat`, inside of `root`. Returns undefined if the file does not exist. */
export function statIn(root: string, path: string): BigIntStats | undefined {
	return statOnHost(root + realPathOf(root, path));
}

/** Like `lstat`, inside of `root`. Returns undefined if the file does not exist. */
export function lstatIn(root: string, path: string): BigIntStats | undefined {
	return statOnHost(root + realFolderOf(root, path));
}

function statOnHost(path: string): BigIntStats | undefined {
	try {
		return lstatSync(path, { bigint: true, throwIfNoEntry: false });
	} catch {
		// A component of the path is not a directory.
		return undefined;
	}
}

function resolve(root: string, path: string, followsLast: boolean): string {
	let left = path.split('/');
	let real = '/';
	for (let links = 0; left.length > 0;) {
		const [name = '', ...rest] = left;
		left = rest;
		const next = posix.join(real, name);
		const target = next !== real && (followsLast || rest.length > 0) ? targetOf(root + next) : undefined;
		if (target === undefined) real = next;
		else if (++links > linksMax) return next;
		else {
			left = [...target.split('/'), ...rest];
			if (target.startsWith('/')) real = '/';
		}
	}
	return real;
}

/** Returns the target of a symbolic link, and undefined for other files. */
export function targetOf(path: string): string | undefined {
	try {
		// An exception is slower than a second syscall, and most folders are not links.
		return lstatSync(path, { throwIfNoEntry: false })?.isSymbolicLink() ? readlinkSync(path) : undefined;
	} catch {
		// A component of the path is not a directory.
		return undefined;
	}
}
