import { chmodSync } from 'node:fs';
import { join } from 'node:path';
import { entryAt, makeFolder, tryFolder } from '../../../shared/host/access.ts';
import { statIn } from '../../../shared/host/paths-in-root.ts';
import { MS_NODEV, MS_PRIVATE, MS_REC } from '../../../shared/linux-abi/mount.ts';
import { call } from '../../../shared/linux-abi/syscall-numbers.ts';
import { mountDevices } from '../containment/devices.ts';
import type { SyscallInjector } from '../kernel/syscall-injector.ts';
import { emptyFolders, isVisible, mountHidden } from './hidden-folders.ts';
import { prepareLayers } from './layers.ts';

const kernelFolders = ['dev', 'proc', 'sys'] as const;

/** The mounted folders of each disk. */
export type Disks = readonly (readonly string[])[];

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
	injector.run('mount /', call.mount, 'none', '/', 0, MS_REC | MS_PRIVATE, 0);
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
	return [['/', ...binds.map(([path]) => path)]];
}

function mountHost(injector: SyscallInjector, { folder, workingFolder, programFolders = [] }: MountOptions): Disks {
	const project = process.cwd();
	const upper = join(folder, 'upper');
	prepareMountPoints(upper, '/', [...kernelFolders, 'tmp', 'run']);
	if (!isVisible(project)) makeFolder(upper, project);
	const mounts = mountRoot(injector, folder) ?? mountLayers(injector, folder, [project, workingFolder]);
	mountMemory(injector, folder, emptyFolders);
	const builds = mountHidden(
		programFolders,
		project,
		(path) => injector.attempt(call.mount, ...hiddenCopyOf(injector, folder, path)) >= 0,
	);
	if (!isVisible(project)) injector.run(`mount ${project}`, call.mount, ...hiddenCopyOf(injector, folder, project));
	return [mounts, ...(isVisible(project) ? builds : [project, ...builds]).map((path) => [path])];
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
	const names = path.split('/');
	for (const [i] of names.entries()) {
		// It may exist.
		injector.attempt(call.mkdir, join(folder, 'root', ...names.slice(0, i + 1)), 0o755);
	}
	return copy;
}
