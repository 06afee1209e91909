import { spawnSync } from 'node:child_process';
import { accessSync, constants, existsSync, readdirSync, readFileSync, realpathSync } from 'node:fs';
import { basename, delimiter, dirname, join, resolve } from 'node:path';
import { versionOf } from './hashes.ts';
import { isFile, statusOf } from './status-of.ts';

/** The default PATH of Debian and of Docker. */
export const standardFolders: readonly string[] = [
	'/usr/local/sbin',
	'/usr/local/bin',
	'/usr/sbin',
	'/usr/bin',
	'/sbin',
	'/bin',
];

/**
 * The file that the user's shell would run for a command name. All runtimes and build records use this function, so
 * that they agree.
 */
export function findInPath(name: string, folders: readonly string[] = searchFolders()): string | undefined {
	const file = firstIn(folders, name);
	if (file === undefined || standardFolders.includes(dirname(file))) return file;
	const standard = firstIn(standardFolders, name);
	return standard !== undefined && isLoneCopy(file, standard) ? standard : file;
}

function firstIn(folders: readonly string[], name: string): string | undefined {
	return folders.map((folder) => join(folder, name)).find((file) => mayAccess(file, constants.X_OK));
}

/** Whether a binary is the same build as another: it has the same bytes, and no libraries or virtual environment of its own. */
function isLoneCopy(file: string, original: string): boolean {
	if (statusOf(file)?.size !== statusOf(original)?.size) return false;
	if (['../lib', '../pyvenv.cfg'].some((own) => existsSync(join(dirname(file), own)))) return false;
	if (![file, original].every((one) => mayAccess(one, constants.R_OK))) return false;
	const key = `${versionOf(file)} ${versionOf(original)}`;
	if (!copies.has(key)) {
		const bytes = readFileSync(file);
		copies.set(key, !bytes.subarray(0, 2).equals(Buffer.from('#!')) && bytes.equals(readFileSync(original)));
	}
	return copies.get(key)!;
}

const copies = new Map<string, boolean>();

/**
 * The existing folders of a PATH as absolute paths, followed by the standard ones, which an ordinary user's PATH may
 * lack. The shims of pyenv and similar tools are replaced by the version that they currently select.
 */
export function searchFolders(path: string = process.env['PATH'] ?? ''): readonly string[] {
	const named = path === '' ? [] : path.split(delimiter).map((folder) => resolve(folder));
	const folders = [...named.flatMap(behindShims), ...standardFolders];
	return [...new Set(folders)].filter((folder) => existsSync(`${folder}/`));
}

/** Whether PATH selects a different build of a command than the standard folders do. */
export function isOtherBuild(file: string, folders: readonly string[] = standardFolders): boolean {
	const standard = findInPath(basename(file), folders);
	// Only the folders are resolved: the `python` of a virtual environment is a symlink to the standard one, but has
	// other packages.
	return standard === undefined || realpathSync(join(standard, '..')) !== realpathSync(join(file, '..'));
}

/** Whether the path is a regular file that this process may read (`R_OK`) or execute (`X_OK`). */
export function mayAccess(file: string, mode: number): boolean {
	try {
		accessSync(file, mode);
		return isFile(file);
	} catch {
		return false;
	}
}

/** The names in a folder; none if it cannot be read. */
export function namesIn(folder: string): readonly string[] {
	try {
		return readdirSync(folder);
	} catch {
		return [];
	}
}

const selected = new Map<string, readonly string[]>();

/**
 * A shim selects a version from the shell's variables and files, which a program under test does not have. Its hash
 * does not identify the build either.
 */
function behindShims(folder: string): readonly string[] {
	if (basename(folder) !== 'shims') return [folder];
	const key = `${folder}\0${process.cwd()}`;
	const folders = selected.get(key) ?? askVersionManager(folder) ?? [folder];
	selected.set(key, folders);
	return folders;
}

/** pyenv, rbenv, nodenv, goenv and jenv write the same shims, and print the selected installations with `prefix`. */
function askVersionManager(shims: string): readonly string[] | undefined {
	const shim = namesIn(shims)
		.map((name) => join(shims, name))
		.find((file) => mayAccess(file, constants.R_OK) && (statusOf(file)?.size ?? 0) < 4096);
	const [, manager] = /^exec "([^"]+env)" exec "\$program"/m.exec(shim ? readFileSync(shim, 'utf8') : '') ?? [];
	if (manager === undefined) return undefined;
	const root = { [`${basename(manager).toUpperCase()}_ROOT`]: join(shims, '..') };
	const { status, stdout } = spawnSync(manager, ['prefix'], { encoding: 'utf8', env: { ...process.env, ...root } });
	if (status !== 0) return undefined;
	const folders = stdout
		.trim()
		.split(delimiter)
		.map((prefix) => join(prefix, 'bin'));
	// The version `system` means the rest of PATH.
	return folders.filter((folder) => !standardFolders.includes(folder));
}
