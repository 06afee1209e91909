import {
	type ApiChange,
	type ApiEffect,
	type ApiResource,
	bodyIn,
	createdId,
	type Fields,
	fieldsIn,
	formOf,
	idInPath,
	isAcceptedResult,
	isFields,
	type JsonValue,
	type Operation,
	objectIn,
	type ResourceRules,
	responseIn,
} from '../../harness/model/index.ts';

/**
 * What is known about the effect of a request.
 *
 * - `done`: it took effect before its response.
 * - `unknown`: it may take effect at any later time, or never. It got no response, a 5xx, a 202, or a 2xx with an unfamiliar body.
 * - `refused`: it got a 4xx. It should have had no effect, but a `PUT` may write, then find its object deleted, and return 404.
 * - `rejected`: it had no effect. It was never sent, or got a 401 or a 429.
 */
export type RequestOutcome = 'done' | 'unknown' | 'refused' | 'rejected';

type Action = {
	/** Undefined for a creation whose response does not identify an object. */
	readonly id: string | undefined;
} & (
	| { readonly kind: 'create'; readonly fields: Fields }
	| { readonly kind: 'read'; readonly fields: Fields | null }
	| { readonly kind: 'change'; readonly fields: Fields; readonly whenAbsent: ApiChange['whenAbsent'] }
	| { readonly kind: 'delete' }
	| {
			readonly kind: 'add';
			readonly field: string;
			readonly amount: number;
			readonly bounded: boolean;
			/** The new value of the field, if the response has it. */
			readonly result: JsonValue | undefined;
	  }
);

/** What a request does with one object. */
export type ObjectRequest = Action & {
	readonly operation: Operation;
	readonly outcome: RequestOutcome;
	/** The fields for which `fields` has a default of the service. */
	readonly replaced?: readonly string[];
};

/** The requests of one kind. */
export type RequestOf<Kind extends Action['kind']> = Extract<ObjectRequest, { readonly kind: Kind }>;

/** The requests for the objects of a resource, in order of invocation. Failed reads are left out. */
export function objectRequestsOf(
	operations: Iterable<Operation>,
	{ resource, effects }: ResourceRules,
): readonly ObjectRequest[] {
	const created = new Set<string>();
	const requests = [...operations].flatMap((operation) => {
		const { key: path } = operation;
		const outcome = outcomeOf(operation, resource);
		if (typeof path !== 'string' || outcome === undefined) return [];
		const own = creationByPut(operation, path, resource, created) ?? actionOf(operation, path, resource);
		const actions = [own, ...effects.map((effect) => effectOf(operation, path, effect))];
		return actions.flatMap((action) => (action === undefined ? [] : { ...action, operation, outcome }));
	});
	return withStoredDefaults(requests);
}

/**
 * Many services take 0 or an empty string for "not set", and store a default instead. If no response ever has such a value in a
 * field, a request that sends it has written what its response shows.
 */
function withStoredDefaults(requests: readonly ObjectRequest[]): readonly ObjectRequest[] {
	const isZero = (value: JsonValue | undefined): boolean => value === 0 || value === '';
	const zeroFieldsIn = (fields: Fields): string[] => Object.keys(fields).filter((name) => isZero(fields[name]));
	const stored = new Set(requests.flatMap((request) => zeroFieldsIn(responseIn(request.operation.output))));
	return requests.map((request) => {
		if ((request.kind !== 'create' && request.kind !== 'change') || request.outcome !== 'done') return request;
		const response = responseIn(request.operation.output);
		const replaced = zeroFieldsIn(request.fields).filter((name) => !stored.has(name) && response[name] !== undefined);
		if (replaced.length === 0) return request;
		return {
			...request,
			replaced,
			fields: { ...request.fields, ...Object.fromEntries(replaced.map((name) => [name, response[name]!])) },
		};
	});
}

/** The value that a request writes to a field; undefined if it does not write the field. */
export function writtenTo(request: ObjectRequest | undefined, field: string): JsonValue | undefined {
	return request?.kind === 'create' || request?.kind === 'change' ? request.fields[field] : undefined;
}

/** Undefined for a failed read. */
function outcomeOf(
	{ f, type, output, outcome, status }: Operation,
	{ responseForms, objectFields }: ApiResource,
): RequestOutcome | undefined {
	if (f === 'GET') return type === 'ok' ? 'done' : undefined;
	const isFamiliar = (): boolean => output === null || responseForms.includes(formOf(output, objectFields));
	if (type === 'ok') return !isAcceptedResult(output) && isFamiliar() ? 'done' : 'unknown';
	if (type === 'info') return 'unknown';
	return outcome === 'unavailable' || status === 401 || status === 429 ? 'rejected' : 'refused';
}

/** Where clients choose the ids, each `PUT` of an id is a creation until one has succeeded. */
function creationByPut(
	{ f, type, input }: Operation,
	path: string,
	resource: ApiResource,
	created: Set<string>,
): Action | undefined {
	const id = resource.createdByPut && f === 'PUT' ? idInPath(path, resource.item) : undefined;
	if (id === undefined || created.has(id)) return undefined;
	if (type === 'ok') created.add(id);
	return { id, kind: 'create', fields: fieldsIn(input, resource.envelope) };
}

function actionOf(operation: Operation, path: string, resource: ApiResource): Action | undefined {
	const { f, input, output, type } = operation;
	if (f === 'POST' && path === resource.collection && !resource.createdByPut) {
		const fields = fieldsIn(input, resource.envelope);
		return { id: type === 'ok' ? createdId(resource, bodyIn(output), fields) : undefined, kind: 'create', fields };
	}
	const id = idInPath(path, resource.item);
	if (f === 'GET' && id !== undefined) {
		const object = objectIn(output);
		const isObject = isFields(object) && resource.objectFields.some((name) => name in object);
		return object === null || isObject ? { id, kind: 'read', fields: object } : undefined;
	}
	if (f === 'DELETE' && id !== undefined) return { id, kind: 'delete' };
	const change = f === 'PUT' ? resource.put : f === 'PATCH' ? resource.patch : undefined;
	return change && changeOf(input, path, change, resource);
}

function changeOf(input: JsonValue, path: string, change: ApiChange, { idField }: ApiResource): Action | undefined {
	const fields = fieldsIn(input, change.envelope);
	const id = path === change.path ? idOf(fields[idField]) : idInPath(path, change.path);
	return id === undefined ? undefined : { id, kind: 'change', fields, whenAbsent: change.whenAbsent };
}

function effectOf({ f, input, output }: Operation, path: string, effect: ApiEffect): Action | undefined {
	if (f !== effect.method) return undefined;
	const { reference, field, sign, bounded } = effect;
	const sent = fieldsIn(input, effect.envelope);
	const id = reference !== undefined && path === effect.path ? idOf(sent[reference]) : idInPath(path, effect.path);
	const amount = effect.amount === undefined ? 1 : sent[effect.amount];
	if (id === undefined || typeof amount !== 'number') return undefined;
	const result = effect.result === undefined ? undefined : responseIn(output)[effect.result];
	return { id, kind: 'add', field, amount: sign * amount, bounded, result };
}

function idOf(value: JsonValue | undefined): string | undefined {
	return typeof value === 'string' || typeof value === 'number' ? String(value) : undefined;
}
