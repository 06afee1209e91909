import type { Program, TestOptions } from '../../model/index.ts';
import { connectEngine, type Engine } from '../shared/docker-engine/engine.ts';
import { imagesOfProject } from './attached/compose-project.ts';
import { ensureServerImages } from './servers/server-image.ts';

/**
 * The ids of the images that a program runs in, by name. Pulls or builds the image of a server, as the run would. Empty
 * without an engine or an image: the run reports the reason.
 */
export async function imagesOf(
	program: Program,
	options: Pick<TestOptions, 'image' | 'compose'>,
	engine: Engine = connectEngine(),
): Promise<ReadonlyMap<string, string>> {
	try {
		return await find(program, options, engine);
	} catch {
		return new Map();
	}
}

async function find(
	program: Program,
	{ image, compose }: Pick<TestOptions, 'image' | 'compose'>,
	engine: Engine,
): Promise<ReadonlyMap<string, string>> {
	switch (program.kind) {
		case 'compose': {
			const file = compose ?? program.compose;
			return file === undefined ? new Map() : imagesOfProject(engine, file);
		}
		case 'server':
		case 'roles': {
			const images = await ensureServerImages(engine, program, image);
			return new Map([...images.values()].map(({ name, id }) => [name, id]));
		}
		case 'node':
		case 'executable':
		case 'wasi':
			return image === undefined ? new Map() : new Map([[image, (await engine.getImage(image).inspect()).Id]]);
	}
}
