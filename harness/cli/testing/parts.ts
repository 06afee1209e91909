import { join } from 'node:path';
import { buildSync } from 'esbuild';

const contents = `
	export { asyncClient, defineSystem } from '../../model/index.ts';
	export { mix, repeat } from '../../generator/index.ts';`;

/** Writes `parts.mjs` for the definitions of a test. If they imported the sources, each command would bundle the whole model again. */
export function writeParts(folder: string): void {
	const stdin = { contents, resolveDir: import.meta.dirname };
	buildSync({ stdin, bundle: true, platform: 'node', format: 'esm', outfile: join(folder, 'parts.mjs') });
}
