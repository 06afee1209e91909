import { closeSync, openSync, readSync } from 'node:fs';

const chunk = Buffer.allocUnsafe(16_384);

/** Reads a file in `/proc` as Latin-1. `readFileSync` would allocate 64 KiB for each read of such a file, whose size is unknown. */
export function readProcFile(path: string): string {
	const fd = openSync(path, 'r');
	try {
		let text = '';
		for (let size = readSync(fd, chunk); size > 0; size = readSync(fd, chunk))
			text += chunk.toString('latin1', 0, size);
		return text;
	} finally {
		closeSync(fd);
	}
}
