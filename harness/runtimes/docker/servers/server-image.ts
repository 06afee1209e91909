import { type ServerProgram, type Servers, serversOf } from '../../../model/index.ts';
import type { ServerImage } from '../../cluster.ts';
import { RuntimeError } from '../../runtime-error.ts';
import { type Engine, hasStatus } from '../../shared/docker-engine/engine.ts';
import { buildDebianImage, debianImageName, packagesLabel } from './debian-image.ts';

/**
 * Finds or creates the image of each server.
 *
 * @param chosen the image of `--image`. Of several roles, only those without an image use it
 */
export async function ensureServerImages(
	engine: Engine,
	program: Servers,
	chosen: string | undefined,
): Promise<ReadonlyMap<ServerProgram, ServerImage>> {
	const images = new Map<ServerProgram, ServerImage>();
	for (const server of serversOf(program)) {
		const keepsOwn = program.kind === 'roles' && server.image !== undefined;
		images.set(server, await ensureServerImage(engine, server, keepsOwn ? undefined : chosen));
	}
	return images;
}

/**
 * Finds or creates the image of a server. A selected image must exist. Otherwise it is the official one, from the
 * engine or its registry, or one that is built from Debian packages.
 */
export async function ensureServerImage(
	engine: Engine,
	{ image, packages, debianRelease }: Pick<ServerProgram, 'image' | 'packages' | 'debianRelease'>,
	chosen: string | undefined,
): Promise<ServerImage> {
	const wanted =
		packages === undefined ? undefined : { packages, ...(debianRelease !== undefined && { debianRelease }) };
	const built = wanted === undefined ? undefined : debianImageName(wanted);
	const found = await firstFound(engine, chosen === undefined ? [image, built] : [chosen]);
	if (found !== undefined) return found;
	const name = chosen ?? image!;
	const refusal = await pull(engine, name);
	if (refusal === undefined) return inspect(engine, name);
	if (chosen !== undefined || wanted === undefined || built === undefined) throw noImage(name, refusal);
	try {
		await buildDebianImage(engine, wanted);
	} catch (cause) {
		throw noImage(name, new Error(`${refusal.message}; and ${(cause as Error).message}`, { cause }));
	}
	return inspect(engine, built);
}

async function firstFound(engine: Engine, names: readonly (string | undefined)[]): Promise<ServerImage | undefined> {
	for (const name of names) {
		try {
			if (name !== undefined) return await inspect(engine, name);
		} catch (error) {
			if (!hasStatus(error, 404)) throw error;
		}
	}
	return undefined;
}

async function inspect(engine: Engine, name: string): Promise<ServerImage> {
	const { Id: id, Config: config } = await engine.getImage(name).inspect();
	const versions = config?.Labels?.[packagesLabel];
	return { name, id, ...(versions !== undefined && { packages: versionsIn(versions) }) };
}

function versionsIn(text: string): Readonly<Record<string, string>> {
	return Object.fromEntries(text.split(' ').map((entry) => entry.split('=', 2) as [string, string]));
}

/** Pulls an image. Resolves with the error, or with undefined if it succeeded. */
async function pull(engine: Engine, name: string): Promise<Error | undefined> {
	try {
		const progress = await engine.pull(name);
		await new Promise<void>((resolve, reject) => {
			engine.modem.followProgress(progress, (error) => (error === null ? resolve() : reject(error)));
		});
		return undefined;
	} catch (error) {
		return error as Error;
	}
}

function noImage(name: string, cause: Error): RuntimeError {
	const message = `The image \`${name}\` is not in the Docker engine, and could not be pulled: ${cause.message}`;
	return new RuntimeError('image', message, { cause });
}
