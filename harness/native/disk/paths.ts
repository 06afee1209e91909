import { lstatSync, readlinkSync } from 'node:fs';
import { posix } from 'node:path';

/** As in Linux. */
const linksMax = 40;

/** The path without symbolic links in its folders. Its last part may be one, or be missing. */
export function realFolderOf(root: string, path: string): string {
	let left = path.split('/');
	let real = '/';
	for (let links = 0; left.length > 0; ) {
		const [name = '', ...rest] = left;
		left = rest;
		const next = posix.join(real, name);
		const target = rest.length > 0 && links < linksMax ? targetOf(root + next) : undefined;
		if (target === undefined) real = next;
		else {
			links++;
			left = [...target.split('/'), ...rest];
			if (target.startsWith('/')) real = '/';
		}
	}
	return real;
}

/** Where a symbolic link leads; nothing for other files. */
export function targetOf(path: string): string | undefined {
	try {
		// An error takes longer than a second question, and most folders are no links.
		return lstatSync(path, { throwIfNoEntry: false })?.isSymbolicLink() ? readlinkSync(path) : undefined;
	} catch {
		// A part of the path is no folder.
		return undefined;
	}
}
