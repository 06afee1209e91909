import { existsSync, readFileSync } from 'node:fs';
import { dirname, join, relative, resolve, sep } from 'node:path';
import { UsageError } from '../../model/index.ts';

/** The location of the current folder in its repository, and how CI installs its packages. */
export interface Repository {
	/** An absolute path. The current folder if it is not in a git repository. */
	readonly root: string;
	/** The folder with the lockfile, relative to the root; `.` for the root itself. */
	readonly packages: string;
	readonly manager: PackageManager;
}

/** The commands of a package manager. */
export interface PackageManager {
	readonly lockFile: string;
	/** Installs the dependencies from the lockfile. */
	readonly install: string;
	/** Adds a development dependency. */
	readonly add: string;
}

const npm: PackageManager = { lockFile: 'package-lock.json', install: 'npm ci', add: 'npm install --save-dev' };
const managers: readonly PackageManager[] = [
	npm,
	{ lockFile: 'pnpm-lock.yaml', install: 'corepack enable && pnpm install --frozen-lockfile', add: 'pnpm add -D' },
	{ lockFile: 'yarn.lock', install: 'corepack enable && yarn install --frozen-lockfile', add: 'yarn add -D' },
];

/** Inspects the current folder and its parents. */
export function findRepository(): Repository {
	const root = upwards('.').find((folder) => existsSync(join(folder, '.git'))) ?? resolve('.');
	for (const folder of upwards('.', root)) {
		const manager = managerIn(folder);
		if (manager !== undefined) return { root, packages: pathFrom(root, folder), manager };
	}
	return { root, packages: pathFrom(root, '.'), manager: npm };
}

/** The package manager whose lockfile is in a folder. */
export function managerIn(folder: string): PackageManager | undefined {
	return managers.find(({ lockFile }) => existsSync(join(folder, lockFile)));
}

/** A relative path with `/`; `.` for the folder itself. */
export function pathFrom(folder: string, path: string): string {
	return relative(folder, path).replaceAll(sep, '/') || '.';
}

/** Whether a package.json between the current folder and the root depends on a package. */
export function dependsOn(name: string, { root }: Repository): boolean {
	return upwards('.', root).some((folder) => {
		const { name: own, dependencies, devDependencies } = manifestIn(folder);
		return own === name || name in { ...dependencies, ...devDependencies };
	});
}

/** The fields of a package.json that `init` reads. */
export interface Manifest {
	readonly name?: string;
	readonly type?: string;
	readonly scripts?: { readonly test?: string; readonly build?: string };
	readonly dependencies?: object;
	readonly devDependencies?: object;
}

/** Empty if the folder has no package.json. Throws a `UsageError` if it is malformed. */
export function manifestIn(folder: string): Manifest {
	const file = join(folder, 'package.json');
	try {
		return existsSync(file) ? JSON.parse(readFileSync(file, 'utf8')) : {};
	} catch (cause) {
		throw new UsageError(`Expected JSON in ${file}: ${(cause as Error).message}`, { cause });
	}
}

/** The folder and its parents, up to `last`. */
function upwards(from: string, last?: string): readonly string[] {
	const folder = resolve(from);
	return folder === last || dirname(folder) === folder ? [folder] : [folder, ...upwards(dirname(folder), last)];
}
