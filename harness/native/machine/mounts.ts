import { chmodSync, existsSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { call } from '../call-numbers.ts';
import { makeFolder } from '../disk/access.ts';
import { prepareLayers } from './layers.ts';

const flags = { private: 0x44000, bind: 0x5000 } as const;
/** They exist in memory only, so a machine begins without their files. */
export const emptyFolders = ['dev/shm', 'tmp', 'run'] as const;

/** Lets the first process of a machine execute a system call. */
export interface Caller {
	/** Whether it is in a namespace for users of its own. */
	readonly isOrdinary: boolean;
	/** An error ends the run, with the words that name the call. */
	run(what: string, number: number, ...args: readonly (number | string)[]): number;
	/** Returns a negative error number if the kernel refuses it. */
	attempt(number: number, ...args: readonly (number | string)[]): number;
}

/** The mounted folders of each disk. */
export type Disks = readonly (readonly string[])[];

export interface User {
	readonly uid: number;
	readonly gid: number;
}

/** The files of an image, and the folders of this computer that are visible among them. */
export interface ImageFiles {
	readonly folder: string;
	/** By their path in the machine. */
	readonly binds: Readonly<Record<string, string>>;
	/** Folders that are there even if the image does not have them. */
	readonly folders: readonly string[];
	/** The user of its program. Default: root. */
	readonly user?: User | undefined;
}

/**
 * Gives a machine its files, of which it changes only copies: those of an image, or of this computer. Its first process has them as its
 * root folder.
 */
export function mountFiles(caller: Caller, folder: string, image?: ImageFiles): Disks {
	caller.run('mount /', call.mount, 'none', '/', 0, flags.private, 0);
	if (image === undefined) return mountComputer(caller, folder);
	const binds = Object.entries(image.binds);
	const modes = { dev: 0o755, proc: 0o755, sys: 0o755, tmp: 0o1777 };
	const folders = [...Object.entries(modes), ...image.folders.map((path) => [path, 0o755] as const)];
	for (const [name, mode] of folders) {
		// A folder here would have its mode in the place of the image's.
		if (existsSync(join(image.folder, name))) continue;
		makeFolder(join(folder, 'upper', name));
		chmodSync(join(folder, 'upper', name), mode);
	}
	caller.run('mount the image', call.mount, ...copyOf(caller, folder, '/', image.folder));
	for (const [path, source] of binds) {
		caller.run(`mount ${path}`, call.mount, ...copyOf(caller, folder, path, source));
	}
	mountMemory(caller, folder, ['dev/shm']);
	enterRoot(caller, folder);
	return [['/', ...binds.map(([path]) => path)]];
}

function mountComputer(caller: Caller, folder: string): Disks {
	const project = process.cwd();
	const mounts = mountRoot(caller, folder) ?? mountLayers(caller, folder);
	mountMemory(caller, folder, emptyFolders);
	if (!isVisible(project)) mountProject(caller, folder, project);
	enterRoot(caller, folder);
	return isVisible(project) ? [mounts] : [mounts, [project]];
}

/** What is not on a disk. */
function mountMemory(caller: Caller, folder: string, emptyFolders: readonly string[]): void {
	const root = join(folder, 'root');
	caller.run('mount /dev', call.mount, '/dev', `${root}/dev`, 0, flags.bind, 0);
	caller.run('mount /proc', call.mount, 'proc', `${root}/proc`, 'proc', 0, 0);
	for (const path of emptyFolders) {
		caller.run(`mount /${path}`, call.mount, 'tmpfs', `${root}/${path}`, 'tmpfs', 0, 'mode=1777');
	}
}

function enterRoot(caller: Caller, folder: string): void {
	caller.run('chroot', call.chroot, join(folder, 'root'));
	caller.run('chdir', call.chdir, '/');
}

/** Other file systems are not visible, nor what is only in memory. The user's own programs may be there. */
function isVisible(path: string): boolean {
	return statSync(path).dev === statSync('/').dev && !emptyFolders.some((name) => path.startsWith(`/${name}/`));
}

/** All files at once, except those of other file systems. The kernel refuses that to ordinary users if there are any. */
function mountRoot(caller: Caller, folder: string): readonly string[] | undefined {
	return caller.attempt(call.mount, ...copyOf(caller, folder, '/')) < 0 ? undefined : ['/'];
}

function mountLayers(caller: Caller, folder: string): readonly string[] {
	const layers = prepareLayers(join(folder, 'upper'));
	makeFolder(emptyFolderOf(folder));
	caller.run('mount the files', call.mount, ...copyOf(caller, folder, '/', emptyFolderOf(folder)));
	for (const path of layers) mountCopy(caller, folder, path);
	return ['/', ...layers];
}

/** The place of `/` where a machine gets each of its folders. */
export function emptyFolderOf(folder: string): string {
	return join(folder, 'empty');
}

function mountCopy(caller: Caller, folder: string, path: string): void {
	caller.run(`mount ${path}`, call.mount, ...copyOf(caller, folder, path));
}

/**
 * The arguments of `mount` for private copies of the files in a folder. The changed files are where the simulated disk looks for them.
 *
 * @param path where the program sees them
 * @param files where they are
 */
function copyOf(caller: Caller, folder: string, path: string, files: string = path): readonly (string | number)[] {
	const upper = join(folder, 'upper', path);
	const work = join(folder, 'work', path.replaceAll('/', '-'));
	for (const needed of [upper, work]) makeFolder(needed);
	const options = [
		`lowerdir=${quoteLayer(files)}`,
		`upperdir=${quoteLayer(upper)}`,
		`workdir=${quoteLayer(work)}`,
		// Folders keep their inode numbers when the kernel drops them from its cache.
		'xino=on',
		...(caller.isOrdinary ? ['userxattr'] : []),
	];
	return ['overlay', join(folder, 'root', path), 'overlay', 0, options.join(',')];
}

/** A path as an option of an overlay. */
export function quoteLayer(path: string): string {
	return path.replaceAll(/[\\:,]/g, '\\$&');
}

function mountProject(caller: Caller, folder: string, project: string): void {
	const names = project.split('/');
	for (const [i] of names.entries()) {
		// It may exist.
		caller.attempt(call.mkdir, join(folder, 'root', ...names.slice(0, i + 1)), 0o755);
	}
	mountCopy(caller, folder, project);
}
