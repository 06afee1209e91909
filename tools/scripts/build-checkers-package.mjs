// Builds the package `@faultline/checkers` in `checkers/dist`. `npm pack` and `npm publish` run it.
import { execFileSync } from 'node:child_process';
import { readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { createRequire } from 'node:module';
import { dirname, join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { build } from 'esbuild';
import { buildKernel } from './build-kernel.mjs';
import { declarationsOf } from './slim-library.mjs';

process.chdir(join(dirname(fileURLToPath(import.meta.url)), '../..'));
const folder = 'checkers/dist';

await rm(folder, { recursive: true, force: true });
await buildKernel();
await build({
	entryPoints: {
		index: 'checkers/index.ts',
		histories: 'harness/histories/index.ts',
		'search-thread': 'checkers/linearizability/search/search-thread.ts',
	},
	outdir: folder,
	absWorkingDir: process.cwd(),
	bundle: true,
	splitting: true,
	chunkNames: 'chunks/[name]-[hash]',
	platform: 'node',
	format: 'esm',
	target: 'node20',
	minify: true,
	logLevel: 'warning',
});
await writeDeclarations();

/** The compiler writes those of all modules. Only those that the two entries refer to stay. */
async function writeDeclarations() {
	const compiler = createRequire(import.meta.url).resolve('@typescript/native/package.json');
	const tsc = join(dirname(compiler), 'bin', 'tsc');
	execFileSync(process.execPath, [tsc, '-p', 'checkers/tsconfig.package.json'], { stdio: ['ignore', 2, 2] });
	const types = join(folder, 'types');
	const entries = ['checkers/index.d.ts', 'harness/histories/index.d.ts'].map((entry) => resolve(types, entry));
	const needed = await declarationsOf(entries);
	for (const name of await readdir(types, { recursive: true })) {
		if (name.endsWith('.d.ts') && !needed.has(resolve(types, name))) await rm(join(types, name));
	}
	// The compiler indents with four spaces.
	for (const file of needed) await writeFile(file, (await readFile(file, 'utf8')).replaceAll('    ', '\t'));
}
