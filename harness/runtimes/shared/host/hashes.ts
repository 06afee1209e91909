import { createHash } from 'node:crypto';
import { createReadStream, type Stats, statSync } from 'node:fs';
import { relative, resolve, sep } from 'node:path';
import { pipeline } from 'node:stream/promises';
import type { Hashes } from '../../../model/index.ts';
import { statusOf } from './status-of.ts';

interface Hashed {
	readonly version: string;
	readonly hash: Promise<string>;
}

const known = new Map<string, Hashed>();
const imagePrefix = 'image ';

/**
 * Hashes files, with a cache per file version. Skips anything that is not a file. Files are named by their path
 * relative to the working directory, so that names are the same on other hosts; installed programs keep their absolute
 * path.
 */
export async function hashFiles(paths: Iterable<string>): Promise<Hashes> {
	const hashes: Record<string, string> = {};
	for (const path of new Set([...paths].map((one) => resolve(one)))) {
		const status = statusOf(path);
		if (status?.isFile() === true) hashes[nameOf(path)] = await hashOf(path, status);
	}
	return hashes;
}

/** The hashes of images: `image redis:7`. */
export function hashesOfImages(images: ReadonlyMap<string, string>): Hashes {
	return Object.fromEntries([...images].map(([name, id]) => [`${imagePrefix}${name}`, id]));
}

/**
 * The names whose content differs, and the files that only one side has. An image that only one side has is not a
 * difference, because the engine may not have answered.
 */
export function changedNames(before: Hashes, now: Hashes): readonly string[] {
	const names = new Set([...Object.keys(before), ...Object.keys(now)]);
	const isUnknown = (name: string): boolean =>
		name.startsWith(imagePrefix) && (before[name] === undefined || now[name] === undefined);
	return [...names].filter((name) => before[name] !== now[name] && !isUnknown(name)).sort();
}

/** Changes whenever the file does, without reading it. */
export function versionOf(path: string, status: Stats | undefined = statusOf(path)): string {
	return status === undefined ? 'missing' : `${status.ino} ${status.size} ${status.mtimeMs}`;
}

/** Hashes a file, with a cache per file version. */
export function hashOf(path: string, status: Stats = statSync(path)): Promise<string> {
	const version = versionOf(path, status);
	const before = known.get(path);
	if (before?.version === version) return before.hash;
	const hash = read(path);
	known.set(path, { version, hash });
	return hash;
}

/** Reads in chunks, so that other work can continue. */
async function read(path: string): Promise<string> {
	const hash = createHash('sha256');
	await pipeline(createReadStream(path, { highWaterMark: 1 << 20 }), hash);
	return hash.digest('hex');
}

/** System programs have the same path everywhere. */
const installed = /^\/(usr|opt|bin|sbin|lib\w*)\//;

function nameOf(path: string): string {
	if (installed.test(path) && (process.cwd() === '/' || !path.startsWith(`${process.cwd()}/`))) return path;
	return relative(process.cwd(), path).replaceAll(sep, '/');
}
