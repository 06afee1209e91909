import { createHash } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { Readable } from 'node:stream';
import { execa } from 'execa';
import { RuntimeError } from '../runtime-error.ts';
import { type Engine, hasImage, hasStatus, labelFilter } from '../shared/docker-engine/engine.ts';
import { installCommand, type LocalProgram, localPrograms, locateProgram } from '../shared/host/local-programs.ts';
import { type TarEntry, tar } from './tar.ts';

const repository = 'faultline-base';

/**
 * Creates the image for pods, if it does not exist. It contains Node.js, `nft`, the available programs of
 * `localPrograms`, and their shared libraries. All of them come from the host, so no registry is needed. The tag
 * depends on the content, so a new image is built only if one of them changes. `removeOldBaseImages` removes the
 * previous ones.
 */
export async function ensureBaseImage(engine: Engine): Promise<string> {
	if (knownImage !== undefined && (await hasImage(engine, knownImage))) return knownImage;
	const entries = await collect();
	const image = `${repository}:${contentHash(entries)}`;
	if (!(await hasImage(engine, image))) await importImage(engine, entries, image);
	knownImage = image;
	return image;
}

/** Cached for this process, because reading the host's programs takes a third of a second. */
let knownImage: string | undefined;

async function collect(): Promise<readonly TarEntry[]> {
	if (process.platform !== 'linux') {
		throw new RuntimeError(
			'image',
			`Expected Linux, because containers use the programs of the host, got ${process.platform}. Use \`--runtime process\` here.`,
		);
	}
	const located = localPrograms.flatMap((program) => locate(program) ?? []);
	const libraries = new Set((await Promise.all(located.map(({ path }) => librariesOf(path)))).flat());
	const files = [
		...located.map(({ name, path }) => ({ source: path, path: `bin/${name}` })),
		...[...placeLibraries([...libraries].sort())].map(([path, source]) => ({ source, path: path.slice(1) })),
	];
	return Promise.all(files.map(async ({ source, path }) => ({ path, content: await readFile(source), mode: 0o755 })));
}

function locate({ name, packageName, isRequired }: LocalProgram): { name: string; path: string } | undefined {
	const path = locateProgram(name);
	if (path !== undefined) return { name, path };
	if (!isRequired) return undefined;
	throw new RuntimeError(
		'image',
		`Expected \`${name}\` on the host, to build the container image. Install it: \`${installCommand([packageName])}\``,
	);
}

/**
 * Absolute paths of the shared libraries that a program needs, including its loader. Empty for a statically linked
 * program.
 */
async function librariesOf(program: string): Promise<readonly string[]> {
	const { stdout, exitCode } = await execa('ldd', [program], { reject: false });
	if (exitCode !== 0) return [];
	const missing = /^\s*(\S+) => not found/m.exec(stdout);
	if (missing !== null) throw new RuntimeError('image', `${program} needs ${missing[1]}, which is missing on the host`);
	return [...stdout.matchAll(/(?:=> |^\s*)(\/\S+) \(0x/gm)].map((match) => match[1]!);
}

/**
 * Maps paths in the image to the libraries of the host. The image has no `ld.so.cache`, so libraries go into the folder
 * of the C library, where the loader always looks. The loader keeps its path, and so does a library whose name is taken.
 */
export function placeLibraries(libraries: readonly string[]): ReadonlyMap<string, string> {
	const libc = libraries.find((path) => basename(path) === 'libc.so.6');
	const placed = new Map<string, string>();
	for (const library of libraries) {
		const beside = libc === undefined ? library : join(dirname(libc), basename(library));
		const keepsPath = basename(library).startsWith('ld-') || libraries.includes(beside) || placed.has(beside);
		placed.set(keepsPath ? library : beside, library);
	}
	return placed;
}

function contentHash(entries: readonly TarEntry[]): string {
	const hash = createHash('sha256');
	for (const { path, content, mode } of entries) hash.update(`${path}\0${content.length}\0${mode}\0`).update(content);
	return hash.digest('hex').slice(0, 16);
}

async function importImage(engine: Engine, entries: readonly TarEntry[], image: string): Promise<void> {
	const [repo, tag] = image.split(':') as [string, string];
	try {
		const progress = await engine.importImage(Readable.from([await tar(entries)]), { repo, tag });
		await new Promise<void>((resolve, reject) => {
			engine.modem.followProgress(progress, (error) => (error === null ? resolve() : reject(error)));
		});
	} catch (cause) {
		const message = `The image ${image} could not be built: ${(cause as Error).message}`;
		throw new RuntimeError('image', message, { cause });
	}
}

/**
 * Removes all base images except the newest, if no run is active on this engine. Recent images stay too: another run
 * may have just started, perhaps with another version of Faultline, and have no container yet.
 */
export async function removeOldBaseImages(engine: Engine): Promise<void> {
	const containers = await engine.listContainers({ all: true, ...labelFilter() });
	if (containers.length > 0) return;
	const images = await engine.listImages({ filters: { reference: [repository] } });
	for (const tag of outdatedTags(images, Date.now() / 1_000)) await removeImage(engine, tag);
}

const imageAgeSecondsMin = 600;

/**
 * The tags of all images except the newest and other recent ones.
 *
 * @param now in seconds since 1970, like the times of images
 */
export function outdatedTags(
	images: readonly { readonly Created: number; readonly RepoTags?: readonly string[] | null | undefined }[],
	now: number,
): readonly string[] {
	const [, ...older] = [...images].sort((a, b) => b.Created - a.Created);
	const outdated = older.filter(({ Created }) => now - Created >= imageAgeSecondsMin);
	return outdated.flatMap(({ RepoTags }) => RepoTags ?? []);
}

async function removeImage(engine: Engine, tag: string): Promise<void> {
	try {
		await engine.getImage(tag).remove();
	} catch (error) {
		// Another process removed it, or has a container with this image.
		if (!hasStatus(error, 404, 409)) throw error;
	}
}
