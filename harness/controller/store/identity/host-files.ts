import { constants, existsSync, realpathSync } from 'node:fs';
import { basename, dirname, join, relative, resolve } from 'node:path';
import type { FolderHashes, Hashes, ProgramIdentity } from '../../../model/index.ts';
import { enterPhase } from '../../../model/support/phases.ts';
import { countOf } from '../../../model/support/words.ts';
import { hashOf } from '../../../runtimes/shared/host/hashes.ts';
import { mayAccess } from '../../../runtimes/shared/host/search-path.ts';
import { isWithin, repositoryOf } from '../../../runtimes/shared/host/user-code.ts';
import { hasCurrentBytecode, isInstalledSource } from '../../../runtimes/simulation/linux/machine/python-bytecode.ts';

/** Short, but long enough to tell two files apart. */
const digits = 16;
/** Follows the hash of an installed Python module that has current bytecode. Without it, an import makes other syscalls. */
const compiled = '+pyc';

/** Adds the host files that a run used, except those that the build already has. */
export async function withHostFiles(build: ProgramIdentity, paths: Iterable<string>): Promise<ProgramIdentity> {
	const known = new Set([build.program, build.definition].flatMap((hashes) => Object.keys(hashes)).map(placeOf));
	const files = new Set([...paths].map(sourceOf).filter(isReadable).map(placeOf));
	using _ = enterPhase({ describe: () => `hashing the ${countOf(files.size, 'file')} that the program has read` });
	const computer: Record<string, Record<string, string>> = {};
	for (const path of [...files].filter((file) => !known.has(file)).sort()) {
		const name = nameOfHostFile(path);
		computer[dirname(name)] = { ...computer[dirname(name)], [basename(name)]: await shortHash(path) };
	}
	return Object.keys(computer).length === 0 ? build : { ...build, computer };
}

/** The files of the project and of its repository have relative names, because they move with it. */
export function nameOfHostFile(path: string): string {
	const project = process.cwd();
	return isWithin(path, repositoryOf(project) ?? project) ? relative(project, path) || '.' : path;
}

/** The current hashes of these files. Files that are missing, or that the user may not read, are omitted. */
export async function presentFiles(before: FolderHashes): Promise<FolderHashes> {
	using _ = enterPhase({ describe: () => 'comparing the files that the program has read' });
	const now: Record<string, Hashes> = {};
	for (const [folder, hashes] of Object.entries(before)) {
		const files = Object.keys(hashes).filter((name) => isReadable(join(folder, name)));
		now[folder] = Object.fromEntries(
			await Promise.all(files.map(async (name) => [name, await shortHash(join(folder, name))] as const)),
		);
	}
	return now;
}

/** Flattens the hashes into one map by path. */
export function flatten(folders: FolderHashes = {}): Hashes {
	const files = Object.entries(folders).flatMap(([folder, hashes]) =>
		Object.entries(hashes).map(([name, hash]) => [join(folder, name), hash] as const),
	);
	return Object.fromEntries(files);
}

/** Whether two hashes of a host file stand for the same content. */
export function isSameContent(before: string, now: string | undefined): boolean {
	return before.slice(0, digits) === now?.slice(0, digits);
}

async function shortHash(name: string): Promise<string> {
	const path = resolve(name);
	const hash = (await hashOf(path)).slice(0, digits);
	return isInstalledSource(path) && hasCurrentBytecode(path) ? hash + compiled : hash;
}

function isReadable(path: string): boolean {
	return mayAccess(path, constants.R_OK);
}

/** Python recompiles modules on each host, so only the source file is stable. */
function sourceOf(path: string): string {
	const [, folder = '', module = ''] = /^(.*)\/__pycache__\/([^/.]+)\.[^/]*\.pyc$/.exec(path) ?? [];
	const source = `${folder}/${module}.py`;
	return module !== '' && existsSync(source) ? source : path;
}

/** `/lib` is often a symlink to `/usr/lib`. */
function placeOf(path: string): string {
	const folder = resolve(dirname(path));
	return existsSync(folder) ? join(realpathSync(folder), basename(path)) : resolve(path);
}
