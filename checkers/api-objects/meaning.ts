import {
	type ApiChange,
	type ApiEffect,
	type ApiResource,
	createdId,
	type Fields,
	idInPath,
	isFields,
	type JsonValue,
	type Operation,
	objectIn,
} from '../../harness/model/index.ts';

/** What a request means for one object. */
export type Meaning = {
	/** Undefined for a creation whose answer does not say which object it has created, if any. */
	readonly id: string | undefined;
	readonly operation: Operation;
} & (
	| { readonly kind: 'create'; readonly fields: Fields }
	| { readonly kind: 'read'; readonly fields: Fields | null }
	| { readonly kind: 'change'; readonly fields: Fields; readonly whenAbsent: ApiChange['whenAbsent'] }
	| { readonly kind: 'delete' }
	| { readonly kind: 'add'; readonly field: string; readonly amount: number; readonly bounded: boolean }
);

/** Finds the object of each request, and what the request does with it. Requests without a known meaning are left out. */
export function meaningsOf(
	operations: Iterable<Operation>,
	resource: ApiResource,
	effects: readonly ApiEffect[],
): readonly Meaning[] {
	const created = new Set<string>();
	return [...operations].flatMap((operation) => {
		if (typeof operation.key !== 'string') return [];
		const own = creationByPut(operation, resource, created) ?? meaningOf(operation, operation.key, resource);
		const added = effects.flatMap((effect) => effectOf(operation, operation.key as string, effect) ?? []);
		return own === undefined ? added : [own, ...added];
	});
}

/** Where clients choose the ids, the first `PUT` of an id creates its object. */
function creationByPut(operation: Operation, resource: ApiResource, created: Set<string>): Meaning | undefined {
	const id =
		resource.createdByPut && operation.f === 'PUT' ? idInPath(String(operation.key), resource.item) : undefined;
	if (id === undefined || created.has(id)) return undefined;
	created.add(id);
	return { id, operation, kind: 'create', fields: bodyOf(operation.input, resource.envelope) };
}

function meaningOf(operation: Operation, path: string, resource: ApiResource): Meaning | undefined {
	const { f, input, output, type } = operation;
	const sent = bodyOf(input, resource.envelope);
	if (f === 'POST' && path === resource.collection && !resource.createdByPut) {
		const id = type === 'ok' ? createdId(resource, output, sent) : undefined;
		return { id, operation, kind: 'create', fields: sent };
	}
	const id = idInPath(path, resource.item);
	if (f === 'GET' && id !== undefined) {
		const object = output === null ? null : objectIn(output);
		return type === 'ok' && (object === null || isFields(object))
			? { id, operation, kind: 'read', fields: object }
			: undefined;
	}
	if (f === 'DELETE' && id !== undefined) return { id, operation, kind: 'delete' };
	const change = f === 'PUT' ? resource.put : f === 'PATCH' ? resource.patch : undefined;
	if (change === undefined) return undefined;
	const fields = bodyOf(input, change.envelope);
	const changed = change.path.includes('{}')
		? idInPath(path, change.path)
		: path === change.path
			? idOf(fields[resource.idField])
			: undefined;
	return changed === undefined
		? undefined
		: { id: changed, operation, kind: 'change', fields, whenAbsent: change.whenAbsent };
}

function effectOf(operation: Operation, path: string, effect: ApiEffect): Meaning | undefined {
	if (operation.f !== effect.method) return undefined;
	const sent = isFields(operation.input) ? operation.input : {};
	const { reference } = effect;
	const id =
		reference === undefined ? idInPath(path, effect.path) : path === effect.path ? idOf(sent[reference]) : undefined;
	const much = effect.amount === undefined ? 1 : sent[effect.amount];
	if (id === undefined || typeof much !== 'number') return undefined;
	const { field, sign, bounded } = effect;
	return { id, operation, kind: 'add', field, amount: sign * much, bounded };
}

function idOf(value: JsonValue | undefined): string | undefined {
	return typeof value === 'string' || typeof value === 'number' ? String(value) : undefined;
}

function bodyOf(input: JsonValue, envelope: string | undefined): Fields {
	const body = envelope !== undefined && isFields(input) ? input[envelope] : input;
	return isFields(body) ? body : {};
}
