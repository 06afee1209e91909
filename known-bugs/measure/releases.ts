import { existsSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import type { ReleasedProgram } from '../program.ts';

/** It keeps the releases and the runs. The simulation hides `/tmp`. */
export const cacheFolder: string = resolve(
	process.env['FAULTLINE_BENCH_PROGRAMS'] ?? 'node_modules/.cache/faultline/known-bugs',
);

/** Returns the folder of a release, and installs it unless it is complete. */
export async function releaseOf(program: ReleasedProgram, version: string): Promise<string> {
	const folder = join(cacheFolder, `${program.name}-${version}`);
	const marker = `${folder}.installed`;
	if (existsSync(marker)) return folder;
	rmSync(folder, { recursive: true, force: true });
	mkdirSync(folder, { recursive: true });
	await program.install(version, folder);
	writeFileSync(marker, '');
	return folder;
}
