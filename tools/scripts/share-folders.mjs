import { createHash } from 'node:crypto';
import { existsSync, readdirSync } from 'node:fs';
import { mkdir, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { dirname, join, relative, resolve, sep } from 'node:path';
import { build } from 'esbuild';

/** The command line imports these folders from the library, so that a process with a user's definition loads them once. */
const sharedFolders = [
	...['reference', 'maelstrom', 'workloads', 'services'].map((name) => `systems/${name}`),
	// Each is a bundle of its own, because the simulation in the report includes only `servers/shared`.
	...readdirSync(new URL('../../systems/servers', import.meta.url), { withFileTypes: true })
		.filter((entry) => entry.isDirectory())
		.map(({ name }) => `systems/servers/${name}`),
	'nemeses',
	'reports',
	'harness/histories',
];

/** Stands for the library's folder in an import, until it is known which file contains the import. */
const library = 'faultline-library:';

/** Replaces the modules of each shared folder by a bundle, which loads faster. Returns a hash of the bundles. */
export async function bundleSharedFolders(dist) {
	const hash = createHash('sha256');
	for (const name of sharedFolders) {
		const folder = resolve(dist, name);
		const files = await bundleFolder(dist, folder);
		for (const module of await modulesIn(folder)) await rm(module);
		for (const { path, text } of files) {
			await mkdir(dirname(path), { recursive: true });
			await writeFile(path, text.replaceAll(library, `${pathFrom(dirname(path), dist)}/`));
			hash.update(text);
		}
	}
	return hash.digest('hex').slice(0, 16);
}

/** An esbuild plugin for the programs. Call `linkToLibrary` afterwards. */
export function sharedFoldersOfLibrary(root) {
	return {
		name: 'shared-folders-of-library',
		setup(bundler) {
			bundler.onResolve({ filter: /^\..*\.ts$/ }, ({ path, resolveDir }) => {
				const name = pathFrom(root, resolve(resolveDir, path)).replace(/\.ts$/, '.js');
				if (!sharedFolders.some((folder) => name.startsWith(`${folder}/`))) return undefined;
				if (existsSync(join(root, 'dist', name))) return { path: `${library}${name}`, external: true };
				return { errors: [{ text: `The library has no module ${name}. Import it through the index of its folder` }] };
			});
		},
	};
}

/** Completes the imports that `sharedFoldersOfLibrary` has left in the programs. */
export async function linkToLibrary(programs, dist) {
	for (const file of await modulesIn(programs)) {
		const text = await readFile(file, 'utf8');
		if (text.includes(library)) await writeFile(file, text.replaceAll(library, `${pathFrom(dirname(file), dist)}/`));
	}
}

async function bundleFolder(dist, folder) {
	const restOfLibrary = {
		name: 'rest-of-library',
		setup(bundler) {
			bundler.onResolve({ filter: /^\./ }, ({ path, resolveDir }) => {
				const file = resolve(resolveDir, path);
				return file.startsWith(folder + sep) ? undefined : { path: library + pathFrom(dist, file), external: true };
			});
		},
	};
	const { outputFiles } = await build({
		bundle: true,
		splitting: true,
		write: false,
		platform: 'node',
		format: 'esm',
		charset: 'utf8',
		entryPoints: await entriesOf(dist, folder),
		outdir: folder,
		outbase: folder,
		allowOverwrite: true,
		packages: 'external',
		plugins: [restOfLibrary],
		logLevel: 'warning',
	});
	return outputFiles;
}

/** The index of a folder, and its modules that the rest of the library imports. */
async function entriesOf(dist, folder) {
	const entries = new Set([join(folder, 'index.js')].filter((index) => existsSync(index)));
	for (const file of await modulesIn(dist)) {
		if (file.startsWith(folder + sep)) continue;
		for (const [, path] of (await readFile(file, 'utf8')).matchAll(/(?:from|import\(?)\s*["'](\.[^"']*)\.js["']/g)) {
			const imported = resolve(dirname(file), `${path}.js`);
			if (imported.startsWith(folder + sep) && existsSync(imported)) entries.add(imported);
		}
	}
	return [...entries].sort();
}

async function modulesIn(folder) {
	const names = await readdir(folder, { recursive: true });
	return names.filter((name) => name.endsWith('.js')).map((name) => resolve(folder, name));
}

function pathFrom(folder, path) {
	return relative(folder, path).replaceAll(sep, '/');
}
