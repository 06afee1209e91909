import { type ApiOperation, hasPlainBody } from './operations.ts';
import type { Schema } from './schema.ts';

/** The operations on one kind of object: `POST /items`, `GET /items/{id}` and so on. */
export interface Resource {
	/** `items` */
	readonly name: string;
	/** `/items`, or `/items/` if the description says so: many frameworks redirect the other form. */
	readonly collection: string;
	/** `/items/{id}` */
	readonly item: string;
	/** The parameter of `item` that names the object: `id`. */
	readonly idParameter: string;
	/** For `/lists/{list}/items`, the lists. */
	readonly parent?: Resource;
	/** `POST /items`, or else `PUT /items/{id}`. */
	readonly create: ApiOperation;
	readonly read: ApiOperation;
	readonly put?: ApiOperation;
	readonly patch?: ApiOperation;
	readonly remove?: ApiOperation;
	readonly list?: ApiOperation;
	/** `POST /items/{id}/buy` */
	readonly actions: readonly ApiOperation[];
	/** The schema of an object. Other operations refer to it by identity. */
	readonly schema?: Schema;
}

/** Finds the resources of an API: everything that can be created and then read. Parents come before their children. */
export function resourcesOf(all: readonly ApiOperation[]): readonly Resource[] {
	const operations = all.filter((operation) => !operation.isDeprecated && hasPlainBody(operation));
	const paths = new Paths(operations);
	const resources: Resource[] = [];
	const creations = operations.filter((operation) => mayCreate(operation, paths));
	for (const create of creations.sort((a, b) => a.path.length - b.path.length)) {
		const resource = resourceOf(create, paths, resources);
		if (resource !== undefined) resources.push(resource);
	}
	return resources;
}

function mayCreate({ method, path, body }: ApiOperation, paths: Paths): boolean {
	if (body === undefined) return false;
	if (method !== 'PUT') return method === 'POST';
	return endsWithParameter(path) && paths.find('POST', parentOf(path)) === undefined;
}

/** The operations by path: an API may have thousands. */
class Paths {
	readonly #byPath: ReadonlyMap<string, readonly ApiOperation[]>;
	readonly #byParent: ReadonlyMap<string, readonly ApiOperation[]>;

	constructor(operations: readonly ApiOperation[]) {
		this.#byPath = groupBy(operations, ({ path }) => unnamed(path));
		this.#byParent = groupBy(operations, ({ path }) => unnamed(parentOf(path)));
	}

	find(method: string, path: string): ApiOperation | undefined {
		return this.#byPath.get(unnamed(path))?.find((operation) => operation.method === method);
	}

	/** The operations on `/items/{id}` and `/items/count`, for `/items`. */
	below(path: string): readonly ApiOperation[] {
		return this.#byParent.get(unnamed(path)) ?? [];
	}
}

function groupBy(
	operations: readonly ApiOperation[],
	nameOf: (operation: ApiOperation) => string,
): ReadonlyMap<string, readonly ApiOperation[]> {
	const groups = new Map<string, ApiOperation[]>();
	for (const operation of operations) {
		const name = nameOf(operation);
		const group = groups.get(name);
		if (group === undefined) groups.set(name, [operation]);
		else group.push(operation);
	}
	return groups;
}

function resourceOf(create: ApiOperation, paths: Paths, earlier: readonly Resource[]): Resource | undefined {
	const collection = create.method === 'PUT' ? parentOf(create.path) : create.path;
	const read = paths.below(collection).find(({ method, path }) => method === 'GET' && endsWithParameter(path));
	if (read === undefined) return undefined;
	const item = read.path;
	const find = (method: string, path: string): ApiOperation | undefined => paths.find(method, path);
	const put = find('PUT', item) ?? find('PUT', collection);
	const patch = find('PATCH', item);
	const remove = find('DELETE', item);
	const list = find('GET', collection);
	const parent = earlier.findLast((resource) => unnamed(collection).startsWith(`${unnamed(resource.item)}/`));
	return {
		name: collection.split('/').findLast((part) => part !== '' && !part.startsWith('{')) ?? collection,
		collection,
		item,
		idParameter: parametersIn(item).at(-1) ?? 'id',
		create,
		read,
		actions: paths.below(item).filter((operation) => isAction(operation, paths)),
		...(parent && { parent }),
		...(put && { put }),
		...(patch && { patch }),
		...(remove && { remove }),
		...(list && { list }),
		...(read.answer && { schema: read.answer }),
	};
}

/** `POST /items/{id}/buy`, but not `POST /items/{id}/parts`, which creates a separate object. */
function isAction({ method, path }: ApiOperation, paths: Paths): boolean {
	const isVerb = ['POST', 'PUT', 'PATCH'].includes(method) && !endsWithParameter(path);
	return isVerb && !paths.below(path).some((other) => other.method === 'GET');
}

export function parametersIn(path: string): readonly string[] {
	return [...path.matchAll(/\{([^}]+)\}/g)].map(([, name]) => name!);
}

/** `/items/{}/parts`: the same parameter may have a different name in another path. */
export function unnamed(path: string): string {
	return withoutSlash(path).replace(/\{[^}]+\}/g, '{}');
}

export function endsWithParameter(path: string): boolean {
	return /\/\{[^}/]+\}\/?$/.test(path);
}

export function parentOf(path: string): string {
	return withoutSlash(path).replace(/\/[^/]*$/, '');
}

export function withoutSlash(path: string): string {
	return path.replace(/\/$/, '');
}
