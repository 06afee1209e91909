import { mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { TestProject } from 'vitest/node';
import { buildKernel } from './build-kernel.mjs';
import { buildReportPage } from './build-report-page.mjs';
import { bundlePrograms } from './bundle-programs.mjs';
import { optimizeLate } from './node-options.ts';

declare module 'vitest' {
	export interface ProvidedContext {
		/** The folder with `faultline.js`, bundled like that of the package, and with `shims/npx`, which starts it. */
		programs: string;
		/** A folder outside the checkout that all test files share. It is removed after the last one. */
		scratch: string;
	}
}

/** Tests run from the sources. Only the linearizability kernel, the report page and the command line must be built first. */
export default async function setup(project: TestProject): Promise<(() => void) | undefined> {
	// Each project inherits this setup, and gets what the root provides.
	if (!project.isRootProject()) return undefined;
	await Promise.all([buildKernel(), buildReportPage()]);
	const coverage = process.env['NODE_V8_COVERAGE'];
	// In node_modules the bundle finds its external dependencies. `coverage.mjs` reads and removes its own copy.
	const cache = fileURLToPath(new URL(`../../node_modules/.cache/faultline-cli-${process.pid}`, import.meta.url));
	const programs = coverage === undefined ? cache : join(coverage, 'programs');
	await bundlePrograms(programs, { forCoverage: coverage !== undefined });
	writeNpx(join(programs, 'shims'), join(programs, 'faultline.js'));
	project.provide('programs', programs);
	// A simulated machine has its own `/tmp`, so its programs would not find the packages of a project there.
	const parent = process.platform === 'linux' ? '/var/tmp' : tmpdir();
	const scratch = realpathSync(mkdtempSync(join(parent, 'faultline-tests-')));
	project.provide('scratch', scratch);
	return () => {
		for (const folder of [cache, scratch]) rmSync(folder, { recursive: true, force: true });
	};
}

function writeNpx(folder: string, program: string): void {
	mkdirSync(folder, { recursive: true });
	const npx = `#!/bin/sh\n[ "$1" = faultline ] || exit 127\nshift\nexec '${process.execPath}' ${optimizeLate.join(' ')} '${program}' "$@"\n`;
	writeFileSync(join(folder, 'npx'), npx, { mode: 0o755 });
}
