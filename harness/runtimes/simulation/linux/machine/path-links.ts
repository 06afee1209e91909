/**
 * A program in the simulation finds the same builds as the user's shell, but does not get the shell's PATH: its length and every failed
 * lookup would change the run, so a seed would mean something else under `npx` or in CI. The program's PATH is constant instead, and its first
 * folder has an entry for each command that the user's PATH finds elsewhere than in the other folders.
 */
import { existsSync, realpathSync, symlinkSync } from 'node:fs';
import { homedir } from 'node:os';
import { basename, dirname, join } from 'node:path';
import { quoted } from '../../../../model/support/command-line.ts';
import { makeFolder, writeNewFile } from '../../../shared/host/access.ts';
import { isScript } from '../../../shared/host/executable.ts';
import { findInPath, isOtherBuild, namesIn, searchFolders, standardFolders } from '../../../shared/host/search-path.ts';
import { statusOf } from '../../../shared/host/status-of.ts';
import { isVisible } from './hidden-folders.ts';
import { isInVirtualEnvironment } from './installations.ts';
import type { Places } from './places.ts';

export const linkFolder = '/.faultline/bin';
/** `linkFolder` takes the place of `/usr/local/sbin`, and has its commands too. */
const otherFolders = standardFolders.slice(1);
/** The PATH of a program among the files of the host. */
export const simulatedPath: readonly string[] = [linkFolder, ...otherFolders];

/** WSL appends thousands of Windows files to PATH, on a slow file system. */
const windowsFolder = /^\/mnt\/[a-z]\/(windows|program|users\/[^/]+\/appdata)/i;

/** An entry of `linkFolder`. */
export interface PathLink {
	/** The file of the host that runs. The entry has its name. */
	readonly target: string;
	/** Whether it finds its files by the path under which it was started, so that a symlink would mislead it. */
	readonly needsOwnPath: boolean;
	/** Variables that it needs, as a shell sets them before a command. */
	readonly variables: string;
}

let cached: { readonly key: string; readonly links: readonly PathLink[] } | undefined;

/** The entries for the PATH of this process. */
export function pathLinks(): readonly PathLink[] {
	const folders = searchFolders().filter((folder) => !windowsFolder.test(folder));
	const key = JSON.stringify(folders.map((folder) => [folder, statusOf(folder)?.mtimeMs]));
	if (cached?.key !== key) cached = { key, links: linksFor(folders) };
	return cached.links;
}

const knownFolders = new WeakMap<readonly PathLink[], readonly string[]>();

/** The folders of the host that contain the targets. */
export function foldersOfLinks(links: readonly PathLink[]): readonly string[] {
	const known = knownFolders.get(links);
	if (known !== undefined) return known;
	const files = links.flatMap(({ target }) => (existsSync(target) ? [target, realpathSync(target)] : []));
	const folders = [...new Set(files.map((file) => dirname(file)))];
	knownFolders.set(links, folders);
	return folders;
}

/** @param changes the folder with the files of a new machine, which no program has touched yet */
export function writePathLinks(changes: string, links: readonly PathLink[], places: Places): void {
	const folder = makeFolder(changes, linkFolder);
	for (const { target, needsOwnPath, variables } of links) {
		const entry = join(folder, basename(target));
		const command = places.command(target);
		// If a hidden folder cannot be mounted, a wrapper fails, whereas a shell would skip a broken link and run another build.
		const mayBeMissing = command[0] === target && ![target, realpathSync(target)].every(isVisible);
		if (needsOwnPath || mayBeMissing)
			writeNewFile(entry, `#!/bin/sh\n${variables}exec ${command.map(quoted).join(' ')} "$@"\n`, 0o755);
		else symlinkSync(command[0], entry);
	}
}

function linksFor(folders: readonly string[]): readonly PathLink[] {
	const real = [...new Set(folders.map((folder) => realpathSync(folder)))];
	return [...ambiguousNames(real)].sort().flatMap((name) => {
		const target = findInPath(name, real);
		return target !== undefined && isOtherBuild(target, otherFolders) ? [linkTo(target, folders)] : [];
	});
}

/** Leaves out the thousands of commands that exist only once, in a folder that the program searches anyway. */
function ambiguousNames(folders: readonly string[]): ReadonlySet<string> {
	const seen = new Set<string>();
	const doubtful = new Set<string>();
	for (const folder of folders) {
		for (const name of namesIn(folder)) (seen.has(name) || !otherFolders.includes(folder) ? doubtful : seen).add(name);
	}
	return doubtful;
}

function linkTo(target: string, folders: readonly string[]): PathLink {
	// The shims of asdf and mise look up the real program in HOME and PATH.
	const isShim = basename(dirname(target)) === 'shims';
	const variables = isShim ? `HOME=${quoted(homedir())} PATH=${quoted(folders.join(':'))} ` : '';
	return { target, needsOwnPath: isShim || isScript(target) || isInVirtualEnvironment(target), variables };
}
