import {
	accessSync,
	constants,
	copyFileSync,
	lstatSync,
	readdirSync,
	readFileSync,
	readlinkSync,
	symlinkSync,
} from 'node:fs';
import { join } from 'node:path';
import { makeFolder } from '../disk/access.ts';

/** A machine begins without the files in them, or has its own. */
const ownFolders: ReadonlySet<string> = new Set(['/dev', '/proc', '/sys', '/run', '/tmp']);
/** Servers make folders there, and an ordinary user may not. */
const serverFolders = ['/etc', '/opt', '/srv', '/var', '/var/cache', '/var/lib', '/var/log'] as const;

/**
 * Prepares the files of a machine where the kernel does not let a program see `/` as a whole, because other file systems hide something
 * there. Returns the folders without such file systems, which it can see. Between them are links, and copies of files.
 *
 * @param changes the folder with the machine's own files
 */
export function prepareLayers(changes: string): readonly string[] {
	const mounts = mountPoints();
	const layers: string[] = [];
	const add = (folder: string): void => {
		for (const entry of readdirSync(folder, { withFileTypes: true })) {
			const path = join(folder, entry.name);
			const copy = join(changes, path);
			if (entry.isSymbolicLink()) {
				if (!isThere(copy)) symlinkSync(readlinkSync(path), copy);
			} else if (entry.isFile() && !mounts.has(path) && !isThere(copy) && isReadable(path)) copyFileSync(path, copy);
			else if (entry.isDirectory()) {
				makeFolder(copy);
				if (ownFolders.has(path) || mounts.has(path) || !isReadable(path)) continue;
				if ([...mounts].some((mount) => mount.startsWith(`${path}/`))) add(path);
				else layers.push(path);
			}
		}
	};
	add('/');
	for (const path of serverFolders) makeFolders(path, changes);
	return layers;
}

function mountPoints(): ReadonlySet<string> {
	const lines = readFileSync('/proc/self/mountinfo', 'utf8').trimEnd().split('\n');
	return new Set(lines.map((line) => withoutEscapes(line.split(' ')[4] as string)));
}

/** Spaces are `\040`. */
function withoutEscapes(path: string): string {
	return path.replaceAll(/\\(\d{3})/g, (_, code: string) => String.fromCharCode(Number.parseInt(code, 8)));
}

/** Also a link to nothing. */
function isThere(path: string): boolean {
	return lstatSync(path, { throwIfNoEntry: false }) !== undefined;
}

/** The machine's own folders belong to the user who runs it. Their content is still that of this computer. */
function makeFolders(path: string, changes: string): void {
	if (!isReadable(path)) return;
	makeFolder(join(changes, path));
	for (const entry of readdirSync(path, { withFileTypes: true })) {
		const inside = join(path, entry.name);
		if (entry.isDirectory() && isReadable(inside)) makeFolder(join(changes, inside));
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
