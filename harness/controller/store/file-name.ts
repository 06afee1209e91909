import { basename } from 'node:path';

/**
 * Converts the name of a system to a part of a file name. The name may be a command line: `./bin/node --fast` becomes
 * `node-fast`.
 */
export function fileNameOf(system: string): string {
	const words = system.split(/\s+/).map((word) => basename(word));
	return words
		.join('-')
		.replaceAll(/[^\w.-]+/g, '-')
		.replaceAll(/-{2,}/g, '-')
		.slice(0, 60);
}
