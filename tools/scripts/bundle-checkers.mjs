import { createHash } from 'node:crypto';
import { mkdir, readdir, rm, writeFile } from 'node:fs/promises';
import { dirname, join, relative, resolve, sep } from 'node:path';
import { build } from 'esbuild';

/**
 * Replaces the compiled checkers by a bundle that the library and the command line share, so that a process loads them once.
 * The bundle imports `harness/model` from the library. Returns a hash of the bundle.
 */
export async function bundleCheckers(dist) {
	const folder = resolve(dist, 'checkers');
	const modelOfLibrary = {
		name: 'model-of-library',
		setup(bundler) {
			bundler.onResolve({ filter: /\/harness\// }, ({ path, resolveDir }) => ({
				path: relative(folder, resolve(resolveDir, path)).replaceAll(sep, '/'),
				external: true,
			}));
		},
	};
	const { outputFiles } = await build({
		bundle: true,
		splitting: true,
		write: false,
		platform: 'node',
		format: 'esm',
		charset: 'utf8',
		entryPoints: [
			{ in: join(folder, 'index.js'), out: 'index' },
			{ in: join(folder, 'linearizability/search/search-thread.js'), out: 'search-thread' },
		],
		outdir: folder,
		allowOverwrite: true,
		packages: 'external',
		plugins: [modelOfLibrary],
		logLevel: 'warning',
	});
	for (const name of await readdir(folder, { recursive: true })) if (name.endsWith('.js')) await rm(join(folder, name));
	const hash = createHash('sha256');
	for (const { path, contents } of outputFiles) {
		await mkdir(dirname(path), { recursive: true });
		await writeFile(path, contents);
		hash.update(contents);
	}
	return hash.digest('hex').slice(0, 16);
}
