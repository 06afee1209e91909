import {
	accessSync,
	constants,
	copyFileSync,
	readdirSync,
	readFileSync,
	readlinkSync,
	statSync,
	symlinkSync,
	utimesSync,
} from 'node:fs';
import { dirname, join } from 'node:path';
import { entryAt, makeFolder, tryFolder } from '../../../shared/host/access.ts';

/** A machine has its own files in these folders, or none. */
const ownFolders: ReadonlySet<string> = new Set(['/dev', '/proc', '/sys', '/run', '/tmp']);
/** Servers make folders here, which a regular user may not do on the host. */
const serverFolders = ['/etc', '/opt', '/srv', '/var', '/var/cache', '/var/lib', '/var/log'] as const;

/**
 * Prepares a machine's files when the kernel refuses an overlay of `/`, which would reveal what other mounts cover. Returns the folders
 * without mounts below them: each gets an overlay of its own. Links and files between them are copied.
 *
 * @param changes the folder with the machine's own files
 * @param writable folders of the host in which the program is expected to write
 */
export function prepareLayers(changes: string, writable: readonly string[]): readonly string[] {
	const mounts = mountPoints();
	const layers: string[] = [];
	const add = (folder: string): void => {
		for (const entry of readdirSync(folder, { withFileTypes: true })) {
			const path = join(folder, entry.name);
			const copy = join(changes, path);
			if (entry.isSymbolicLink()) {
				if (entryAt(copy) === undefined) symlinkSync(readlinkSync(path), copy);
			} else if (entry.isFile()) {
				if (!mounts.has(path) && entryAt(copy) === undefined && isReadable(path)) copyFileSync(path, copy);
			} else if (entry.isDirectory() && !entryAt(copy)?.isSymbolicLink()) {
				makeFolder(changes, path);
				if (ownFolders.has(path) || mounts.has(path) || !isReadable(path)) continue;
				if ([...mounts].some((mount) => mount.startsWith(`${path}/`))) add(path);
				else layers.push(path);
			}
		}
	};
	add('/');
	for (const path of serverFolders) ownChildren(changes, path);
	for (const path of writable) ownWithParents(changes, path);
	return layers;
}

/** Whether a folder can be mounted elsewhere with all its files. An overlay lacks the mounts below it. */
export function mayMove(folder: string): boolean {
	return isReadable(folder) && ![...mountPoints()].some((mount) => mount.startsWith(join(folder, '/')));
}

function mountPoints(): ReadonlySet<string> {
	const lines = readFileSync('/proc/self/mountinfo', 'utf8').trimEnd().split('\n');
	return new Set(lines.map((line) => withoutEscapes(line.split(' ')[4]!)));
}

/** Spaces are `\040`. */
function withoutEscapes(path: string): string {
	return path.replaceAll(/\\(\d{3})/g, (_, code: string) => String.fromCharCode(Number.parseInt(code, 8)));
}

/** Gives the user a folder and its subfolders. Their content is still that of the host. */
function ownChildren(changes: string, path: string): void {
	if (!isReadable(path) || !tryFolder(changes, path)) return;
	for (const entry of readdirSync(path, { withFileTypes: true })) {
		const inside = join(path, entry.name);
		if (entry.isDirectory() && isReadable(inside)) tryFolder(changes, inside);
	}
}

/**
 * Gives the user a folder and all its parents. Before the first write, overlayfs copies every parent, and fails with `EOVERFLOW` on one
 * whose owner or group is not mapped in the user namespace.
 */
function ownWithParents(changes: string, folder: string): void {
	const missing: string[] = [];
	for (let path = folder; path !== '/'; path = dirname(path)) {
		if (!isRealFolder(path)) return;
		if (!isRealFolder(join(changes, path))) missing.push(path);
	}
	if (!tryFolder(changes, folder)) return;
	for (const path of missing) {
		const { atime, mtime } = statSync(path);
		utimesSync(join(changes, path), atime, mtime);
	}
}

function isRealFolder(path: string): boolean {
	try {
		return entryAt(path)?.isDirectory() === true;
	} catch {
		return false;
	}
}

function isReadable(path: string): boolean {
	try {
		accessSync(path, constants.R_OK);
		return true;
	} catch {
		return false;
	}
}
