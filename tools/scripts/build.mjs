// Builds `dist/` from a checkout: the checker kernel, the report page, the library, and the bundles.
// `npm ci` runs it through `prepare`.
import { execFile } from 'node:child_process';
import { rm, symlink } from 'node:fs/promises';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { buildKernel } from './build-kernel.mjs';
import { buildReportPage } from './build-report-page.mjs';
import { bundlePrograms } from './bundle-programs.mjs';

const root = join(dirname(fileURLToPath(import.meta.url)), '../..');
process.chdir(root);

await rm('dist', { recursive: true, force: true });
await Promise.all([buildKernel(), buildReportPage()]);
await compileLibrary();
await bundlePrograms('dist/bin');
await linkProgram();

/** One JavaScript file for each source file, with declarations. Bundlers use these files, because they can leave out the unused ones. `npm test` checks the types. */
async function compileLibrary() {
	const require = createRequire(import.meta.url);
	const tsc = join(dirname(require.resolve('@typescript/native/package.json')), 'bin', 'tsc');
	try {
		await promisify(execFile)(process.execPath, [tsc, '-p', 'tsconfig.build.json']);
	} catch (error) {
		throw new Error(`The library does not compile:\n${error.stdout}`);
	}
}

/** Makes `npx faultline` start immediately inside the checkout. Otherwise npx would build the package first each time. */
async function linkProgram() {
	const link = join('node_modules', '.bin', 'faultline');
	await rm(link, { force: true });
	await symlink(join('..', '..', 'dist', 'bin', 'faultline.js'), link).catch((error) => {
		// Only administrators may create links on Windows. npx finds the program without it.
		if (error.code !== 'EPERM') throw error;
	});
}
