import { chmodSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { entryAt, makeFolder, tryFolder } from '../../../shared/host/access.ts';
import { statIn } from '../../../shared/host/paths-in-root.ts';
import { isWithin } from '../../../shared/host/user-code.ts';
import { MS_NODEV, MS_REC, MS_SLAVE } from '../../../shared/linux-abi/mount.ts';
import { call } from '../../../shared/linux-abi/syscall-numbers.ts';
import { mountDevices } from '../containment/devices.ts';
import type { SyscallInjector } from '../kernel/syscall-injector.ts';
import { emptyFolders, isVisible, mountHidden } from './hidden-folders.ts';
import { prepareLayers } from './layers.ts';
import { type Place, Places } from './places.ts';
import { preparePlaces } from './prepare-places.ts';

const kernelFolders = ['dev', 'proc', 'sys'] as const;

/** The mounted folders of each disk. The first disk has the system's files. */
export type Disks = readonly (readonly Place[])[];

export interface MachineUser {
	readonly uid: number;
	readonly gid: number;
}

/** The files of an image, and the folders of the host that are visible among them. */
export interface ImageFiles {
	readonly folder: string;
	/** By their path in the machine. */
	readonly binds: Readonly<Record<string, string>>;
	/** Folders that are there even if the image does not have them. */
	readonly folders: readonly string[];
	/** The user of its program. Default: root. */
	readonly user?: MachineUser | undefined;
}

export interface MountOptions {
	/** Contains `upper` and `work` for the overlay, and `root`, where it is mounted. */
	readonly folder: string;
	/** Default: the files of the host. */
	readonly image?: ImageFiles | undefined;
	/** Default: the paths of the host. */
	readonly places?: Places;
	/** Where the program starts. */
	readonly workingFolder: string;
	/** Folders of the host with commands, which the machine sees even where it would hide them. */
	readonly programFolders?: readonly string[];
}

/**
 * Mounts copy-on-write files of an image or of the host at `root` in the machine's folder. A program may have left links anywhere in
 * `upper`, so every mount point is made a real folder first.
 */
export function mountFiles(injector: SyscallInjector, options: MountOptions): Disks {
	const { folder, image } = options;
	// A private copy would keep each file system in use that the host unmounts, such as the volume of a container.
	injector.run('mount /', call.mount, 'none', '/', 0, MS_REC | MS_SLAVE, 0);
	return image === undefined ? mountHost(injector, options) : mountImage(injector, folder, image);
}

function mountImage(injector: SyscallInjector, folder: string, image: ImageFiles): Disks {
	const upper = join(folder, 'upper');
	const binds = Object.entries(image.binds);
	prepareMountPoints(upper, image.folder, kernelFolders);
	for (const path of ['/tmp', ...image.folders]) {
		// A folder in `upper` would hide the mode of the image's folder.
		if (statIn(image.folder, path) !== undefined || !tryFolder(upper, path)) continue;
		chmodSync(makeFolder(upper, path), path === '/tmp' ? 0o1777 : 0o755);
	}
	for (const [path] of binds) makeFolder(upper, path);
	injector.run('mount the image', call.mount, ...copyOf(injector, folder, '/', image.folder));
	for (const [path, source] of binds) {
		injector.run(`mount ${path}`, call.mount, ...copyOf(injector, folder, path, source));
	}
	mountMemory(injector, folder, ['dev/shm']);
	return [['/', ...binds.map(([path]) => path)].map(unmoved)];
}

function mountHost(injector: SyscallInjector, options: MountOptions): Disks {
	const { folder, workingFolder, programFolders = [], places = Places.unchanged } = options;
	const upper = join(folder, 'upper');
	const stays = places.project === undefined ? [process.cwd()] : [];
	const hidden = stays.filter((project) => !isVisible(project));
	prepareMountPoints(upper, '/', [...kernelFolders, 'tmp', 'run']);
	for (const project of hidden) makeFolder(upper, project);
	const moved = preparePlaces(upper, places);
	const mounts = mountRoot(injector, folder) ?? mountLayers(injector, folder, [...stays, workingFolder]);
	mountMemory(injector, folder, emptyFolders);
	for (const { onHost, inMachine } of moved)
		injector.run(`mount ${onHost}`, call.mount, ...copyOf(injector, folder, inMachine, onHost));
	for (const place of places.linked) linkInMemory(injector, folder, place);
	const builds = mountHidden(
		programFolders.filter((path) => !places.linked.some(({ onHost }) => isWithin(path, onHost))),
		process.cwd(),
		(path) => injector.attempt(call.mount, ...hiddenCopyOf(injector, folder, path)) >= 0,
	);
	for (const project of hidden)
		injector.run(`mount ${project}`, call.mount, ...hiddenCopyOf(injector, folder, project));
	return [
		mounts.map(unmoved),
		...moved.map((place) => [place]),
		...[...hidden, ...builds].map((path) => [unmoved(path)]),
	];
}

function unmoved(path: string): Place {
	return { onHost: path, inMachine: path };
}

/** A file system in memory hides the symlinks in `upper`. */
function linkInMemory(injector: SyscallInjector, folder: string, { onHost, inMachine }: Place): void {
	if (!emptyFolders.some((name) => onHost.startsWith(`/${name}/`))) return;
	makeFolderInMemory(injector, folder, dirname(onHost));
	injector.run(`link ${onHost}`, call.symlink, inMachine, join(folder, 'root', onHost));
}

/** Makes sure that the overlay of `upper` and `lower` has a real folder for each name. */
function prepareMountPoints(upper: string, lower: string, names: readonly string[]): void {
	for (const name of names) {
		const visible = entryAt(join(upper, name)) ?? entryAt(join(lower, name));
		if (!visible?.isDirectory()) makeFolder(upper, name);
	}
}

/** Mounts what is not on a disk. */
function mountMemory(injector: SyscallInjector, folder: string, emptyFolders: readonly string[]): void {
	const root = join(folder, 'root');
	mountDevices(injector, root);
	injector.run('mount /proc', call.mount, 'proc', `${root}/proc`, 'proc', 0, 0);
	for (const path of emptyFolders) {
		injector.run(`mount /${path}`, call.mount, 'tmpfs', `${root}/${path}`, 'tmpfs', 0, 'mode=1777');
	}
}

/** All files at once, except those of other file systems. The kernel refuses that to regular users if there are any. */
function mountRoot(injector: SyscallInjector, folder: string): readonly string[] | undefined {
	return injector.attempt(call.mount, ...copyOf(injector, folder, '/')) < 0 ? undefined : ['/'];
}

function mountLayers(injector: SyscallInjector, folder: string, writable: readonly string[]): readonly string[] {
	const layers = prepareLayers(join(folder, 'upper'), writable);
	makeFolder(folder, 'empty');
	injector.run('mount the files', call.mount, ...copyOf(injector, folder, '/', emptyFolderOf(folder)));
	for (const path of layers) mountCopy(injector, folder, path);
	return ['/', ...layers];
}

/** The place of `/` where a machine gets each of its folders. */
export function emptyFolderOf(folder: string): string {
	return join(folder, 'empty');
}

function mountCopy(injector: SyscallInjector, folder: string, path: string): void {
	injector.run(`mount ${path}`, call.mount, ...copyOf(injector, folder, path));
}

/**
 * The arguments of `mount` for private copies of the files in a folder. The changed files are where the simulated disk looks for them.
 *
 * @param path where the program sees them
 * @param files where they are
 */
function copyOf(
	injector: SyscallInjector,
	folder: string,
	path: string,
	files: string = path,
): readonly (string | number)[] {
	const upper = makeFolder(join(folder, 'upper'), path);
	const work = makeFolder(join(folder, 'work'), path.replaceAll('/', '-'));
	const options = [
		`lowerdir=${quoteLayer(files)}`,
		`upperdir=${quoteLayer(upper)}`,
		`workdir=${quoteLayer(work)}`,
		// Folders keep their inode numbers when the kernel drops them from its cache.
		'xino=on',
		// `redirect_dir` lets programs rename directories of the host. The kernel does not allow it in a user namespace.
		injector.hasUserNamespace ? 'userxattr' : 'redirect_dir=on',
	];
	// A device file among the lower files would give access to a device of the host.
	return ['overlay', join(folder, 'root', join('/', path)), 'overlay', MS_NODEV, options.join(',')];
}

/** A path as an option of an overlay. */
export function quoteLayer(path: string): string {
	return path.replaceAll(/[\\:,]/g, '\\$&');
}

/** Like `copyOf`, and also makes the mount point where that is in memory. */
function hiddenCopyOf(injector: SyscallInjector, folder: string, path: string): readonly (string | number)[] {
	const copy = copyOf(injector, folder, path);
	makeFolderInMemory(injector, folder, path);
	return copy;
}

function makeFolderInMemory(injector: SyscallInjector, folder: string, path: string): void {
	const names = path.split('/');
	for (const [i] of names.entries()) {
		// It may exist.
		injector.attempt(call.mkdir, join(folder, 'root', ...names.slice(0, i + 1)), 0o755);
	}
}
