import { chmod, readFile } from 'node:fs/promises';
import { dirname, join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { build } from 'esbuild';
import { linkToLibrary, sharedFoldersOfLibrary } from './share-folders.mjs';

const root = join(dirname(fileURLToPath(import.meta.url)), '../..');

/** The library and the programs share the checkers. Several programs use them, so the import ends up in `dist/bin/chunks`. */
const checkersOfLibrary = {
	name: 'checkers-of-library',
	setup(bundler) {
		bundler.onResolve({ filter: /\/checkers\/index\.ts$/ }, () => ({
			path: '../../checkers/index.js',
			external: true,
		}));
	},
};

/**
 * Bundles the command line and its worker threads, because a bundle starts faster than the library.
 * With `libraryHash`, it uses the library's bundles of the checkers and the shared folders. The hash then changes the names of the chunks, which identify a build.
 * `forCoverage` keeps every statement, and writes source maps.
 */
export async function bundlePrograms(outdir, { forCoverage = false, libraryHash } = {}) {
	const { peerDependencies } = JSON.parse(await readFile(join(root, 'package.json'), 'utf8'));
	const clientLibraries = Object.keys(peerDependencies);
	await build({
		bundle: true,
		platform: 'node',
		format: 'esm',
		target: 'node20',
		outdir,
		absWorkingDir: root,
		logLevel: 'warning',
		...(forCoverage && { treeShaking: false, sourcemap: 'external' }),
		// Some dependencies are CommonJS and call `require`.
		banner: {
			js: "import { createRequire as createRequireOfBundle } from 'node:module'; const require = createRequireOfBundle(import.meta.url);",
		},
		...(libraryHash && { footer: { js: `// library ${libraryHash}` } }),
		entryPoints: [
			{ in: 'bin/faultline.ts', out: 'faultline' },
			{ in: 'bin/campaign-worker.ts', out: 'campaign-worker' },
			{ in: 'bin/queue-runner.ts', out: 'queue-runner' },
			...(libraryHash ? [] : [{ in: 'checkers/linearizability/search/search-thread.ts', out: 'search-thread' }]),
		],
		splitting: true,
		plugins: libraryHash ? [checkersOfLibrary, sharedFoldersOfLibrary(root)] : [],
		chunkNames: 'chunks/[name]-[hash]',
		// Packages with native parts, packages that load files next to them, and those that users install are not bundled.
		external: [
			'@babel/parser',
			'dockerode',
			'tar-stream',
			'minisearch',
			'koffi',
			'esbuild',
			'tsx',
			'tsx/*',
			'piscina',
			'playwright-core',
			...clientLibraries,
		],
	});
	if (libraryHash) await linkToLibrary(resolve(root, outdir), join(root, 'dist'));
	await chmod(resolve(root, outdir, 'faultline.js'), 0o755);
}
