import { lstatSync, mkdirSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { deserialize, serialize } from 'node:v8';
import { gunzipSync, gzipSync } from 'node:zlib';
import { isWithin } from '../runtimes/user-code.ts';

/** A file or a symbolic link. Its path is relative to the folder that it is unpacked into. */
export type Entry = { readonly path: string } & (
	| { readonly content: Buffer; readonly mode: number }
	| { readonly target: string }
);

/** Only the same version of Node unpacks it. */
export function pack(entries: readonly Entry[]): Buffer {
	return gzipSync(serialize(entries), { level: 1 });
}

/** Throws for a path outside the folder. */
export function unpack(archive: Buffer, folder: string): void {
	for (const entry of deserialize(gunzipSync(archive)) as readonly Entry[]) {
		const path = join(folder, entry.path);
		if (!isWithin(path, folder)) throw new Error(`Expected a path inside the archive, got ${entry.path}`);
		mkdirSync(dirname(path), { recursive: true });
		if ('target' in entry) symlinkSync(entry.target, path);
		else writeFileSync(path, entry.content, { mode: entry.mode });
	}
}

/** Reads a regular file. */
export function entryOf(file: string, path: string): Entry & { readonly content: Buffer } {
	return { path, content: readFileSync(file), mode: lstatSync(file).mode & 0o777 };
}

/** The regular files in a folder and in its subfolders. */
export function filesBelow(folder: string, isSkipped: (name: string) => boolean = () => false): readonly string[] {
	return readdirSync(folder, { withFileTypes: true }).flatMap((entry) => {
		const path = join(folder, entry.name);
		if (isSkipped(entry.name)) return [];
		return entry.isDirectory() ? filesBelow(path, isSkipped) : entry.isFile() ? [path] : [];
	});
}
