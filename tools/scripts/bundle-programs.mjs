import { chmod, readFile } from 'node:fs/promises';
import { basename, dirname, join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { build } from 'esbuild';

const root = join(dirname(fileURLToPath(import.meta.url)), '../..');

/**
 * Bundles the command line, its worker threads and the exports of the package, because a bundle starts faster than a thousand modules.
 * They share their chunks, so a command with a user's definition loads Faultline once.
 * `forCoverage` keeps every statement, and writes source maps.
 */
export async function bundlePrograms(outdir, { forCoverage = false } = {}) {
	const { peerDependencies, exports } = JSON.parse(await readFile(join(root, 'package.json'), 'utf8'));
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
		entryPoints: [
			{ in: 'bin/faultline.ts', out: 'faultline' },
			{ in: 'bin/campaign-worker.ts', out: 'campaign-worker' },
			{ in: 'bin/queue-runner.ts', out: 'queue-runner' },
			{ in: 'checkers/linearizability/search/search-thread.ts', out: 'search-thread' },
			...Object.values(exports).map(entryOfExport),
		],
		splitting: true,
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
	await chmod(resolve(root, outdir, 'faultline.js'), 0o755);
}

function entryOfExport({ module, default: bundle }) {
	return { in: module.replace(/^\.\/dist\/(.*)\.js$/, '$1.ts'), out: `library/${basename(bundle, '.js')}` };
}
