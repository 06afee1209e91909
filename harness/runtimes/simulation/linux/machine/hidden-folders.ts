import { existsSync, lstatSync, statSync } from 'node:fs';
import { dirname } from 'node:path';

/** These folders exist in memory only, so they are empty when a machine starts. */
export const emptyFolders = ['dev/shm', 'tmp', 'run'] as const;

/** Whether a machine has this path of the host without a mount of its own. Other file systems are hidden, and so are `emptyFolders`. */
export function isVisible(path: string): boolean {
	return statSync(path).dev === statSync('/').dev && !emptyFolders.some((name) => `${path}/`.startsWith(`/${name}/`));
}

/** Whether a machine has this existing file, folder or symlink of the host. It always has the project and the folders above it. */
export function showsHostFile(path: string): boolean {
	const project = process.cwd();
	if (`${project}/`.startsWith(`${path}/`) || emptyFolders.some((name) => path === `/${name}`)) return true;
	const file = lstatSync(path).isDirectory() ? path : dirname(path);
	return contains(project, file) || isVisible(file);
}

/**
 * Makes hidden folders with programs visible, and returns the mounts. It prefers the outermost hidden folder, because a program needs its
 * libraries too: `/tmp/build` for `/tmp/build/bin`, `/nix` for a package of Nix.
 *
 * @param project is mounted anyway
 * @param mount returns whether the kernel has accepted the folder
 */
export function mountHidden(
	folders: readonly string[],
	project: string,
	mount: (folder: string) => boolean,
): readonly string[] {
	const mounted: string[] = [];
	for (const folder of new Set(folders)) {
		if (!existsSync(`${folder}/`) || [project, ...mounted].some((outer) => contains(outer, folder))) continue;
		const outermost = hiddenAncestors(folder).find(mount);
		if (outermost !== undefined) mounted.push(outermost);
	}
	return mounted;
}

/** Whether both are on one file system: a mount does not show those below it. */
function contains(outer: string, folder: string): boolean {
	return `${folder}/`.startsWith(`${outer}/`) && statSync(outer).dev === statSync(folder).dev;
}

/** The outermost comes first. A machine keeps its own `/tmp`, `/dev` and so on. */
export function hiddenAncestors(folder: string): readonly string[] {
	const isOwn = /^\/(tmp|run|dev|dev\/shm|(proc|sys)(\/.*)?)?$/.test(folder);
	if (isOwn || isVisible(folder)) return [];
	return [...hiddenAncestors(dirname(folder)).filter((outer) => contains(outer, folder)), folder];
}
