import { chmodSync, existsSync, mkdirSync, readdirSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

const isRoot = process.getuid?.() === 0;
const everyMode = 0o7777;

/** Runs `then` with access to a file or a folder of a program, whatever its mode: that applies to this process too, unless it is root's. */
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

/** Makes a folder and its missing parents. Each user of a machine may enter them, whatever the `umask` of this process. */
export function makeFolder(path: string): void {
	if (existsSync(path)) return;
	makeFolder(dirname(path));
	mkdirSync(path);
	chmodSync(path, 0o755);
}

/** Writes a file that each user of a machine may read, and makes its folders. A file that exists keeps its mode. */
export function writeReadable(path: string, content: string | Uint8Array): void {
	const isNew = !existsSync(path);
	makeFolder(dirname(path));
	writeFileSync(path, content);
	if (isNew) chmodSync(path, 0o644);
}

/** Removes a folder with all files of programs in it. */
export function removeFolder(path: string): void {
	if (!isRoot) openFolders(path);
	rmSync(path, { recursive: true, force: true });
}

function openFolders(path: string): void {
	if (statSync(path, { throwIfNoEntry: false }) === undefined) return;
	chmodSync(path, 0o700);
	for (const entry of readdirSync(path, { withFileTypes: true })) {
		if (entry.isDirectory()) openFolders(join(path, entry.name));
	}
}
