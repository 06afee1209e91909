/** Finds the outputs of known calls that may be the value of a parameter or of a field. Learning tries them in turn. */
import type { ApiCall } from '../../../../harness/model/index.ts';
import { isWrite, methodOf, type Reference, type TriedCall, templateOf } from '../call.ts';
import { type ApiOperation, nameOf } from '../description/operations.ts';
import { endsWithParameter, parametersIn, parentOf, unnamed } from '../description/resources.ts';
import { flatten, isNumeric, type Schema } from '../description/schema.ts';
import { singular } from '../learn/words.ts';

/** A value that a request needs. */
export interface Wanted {
	readonly name: string;
	readonly schema: Schema;
	/** The path before a parameter: `/orders` for `/orders/{id}/cancel`. For a field called `id`, the path of its operation. */
	readonly collection?: string | undefined;
}

const producersMax = 3;
const fieldsMax = 3;
const idWords = [
	'id',
	'uuid',
	'uid',
	'slug',
	'key',
	'name',
	'username',
	'login',
	'number',
	'index',
	'code',
	'path',
	'title',
];
const idSuffix = /[_-]?(ids?|uuids?|names?|keys?|slugs?|number|pk)$/i;
const verbs = /^(create|new|add|insert|register|upload|list|all|search)$/i;

/** The sources of a value, the most likely one first. Those that create an object come before those that only find one. */
export function sourcesOf(wanted: Wanted, known: readonly TriedCall[]): readonly Reference[] {
	const ranked = known
		.map((call) => ({ call, rank: rankOf(call, wanted, hasNewId(call)) }))
		.filter(({ rank }) => rank < Number.POSITIVE_INFINITY)
		.sort((a, b) => a.rank - b.rank)
		.map(({ call }) => fieldsOf(call, wanted).map((field) => referenceTo(call, field)))
		.filter((references) => references.length > 0)
		.slice(0, producersMax);
	const [best = [], ...others] = ranked;
	return [...recordedSource(wanted, known), ...best.slice(0, fieldsMax), ...others.flatMap((all) => all.slice(0, 1))];
}

/** The source that a recording has shown. */
export function recordedSource({ schema }: Pick<Wanted, 'schema'>, known: readonly TriedCall[]): readonly Reference[] {
	const source = flatten(schema)['x-faultline-from'];
	if (source === undefined) return [];
	return known.flatMap((call) => {
		const field = source.slice(call.operation.length + 1);
		return source.startsWith(`${call.operation} `) && call.outputs?.[field] ? referenceTo(call, field) : [];
	});
}

/** Any output with the same name: `username`, `sha`. It is the last resort. */
export function namesakesOf({ name }: Wanted, known: readonly TriedCall[]): readonly Reference[] {
	if (['id', 'name'].includes(plain(name))) return [];
	const found = known.flatMap((call) => {
		const field = Object.keys(call.outputs ?? {}).find((one) => plain(lastOf(one)) === plain(name));
		return field === undefined || methodOf(call) === 'DELETE' ? [] : referenceTo(call, field);
	});
	return found.toSorted((a, b) => a.field.split('.').length - b.field.split('.').length).slice(0, 2);
}

/** The same object after an action: an order must be paid before it can be refunded. */
export function afterActions(itemPath: string, known: readonly TriedCall[]): readonly Reference[] {
	const actions = known.filter((call) => {
		const path = templateOf(call);
		return (
			isWrite(call) &&
			methodOf(call) !== 'DELETE' &&
			unnamed(parentOf(path)) === unnamed(itemPath) &&
			!endsWithParameter(path)
		);
	});
	return actions
		.map((call) => referenceTo(call, `path.${parametersIn(templateOf(call)).at(-1)}`))
		.slice(0, 2 * producersMax);
}

/** Whether the name of a field says that it has the id of another object. */
export function isIdField(name: string): boolean {
	return /^ids?$|[_-]ids?$|[a-z](Id|ID)s?$/.test(name);
}

/** The operations that `sourcesOf` would choose if all had been learned. */
export function likelyProducers(wanted: Wanted, operations: readonly ApiOperation[]): readonly ApiOperation[] {
	const recorded = operations.filter((one) => wanted.schema['x-faultline-from']?.startsWith(`${nameOf(one)} `));
	const ranked = operations
		.map((one) => ({ one, rank: rankOf({ operation: nameOf(one) }, wanted, one.method === 'PUT') }))
		.filter(({ rank }) => rank < Number.POSITIVE_INFINITY)
		.sort((a, b) => a.rank - b.rank);
	return [...recorded, ...ranked.slice(0, 2).map(({ one }) => one)];
}

/**
 * Lower is better, and `Infinity` means that the call has nothing to do with the value.
 *
 * @param choosesId whether it creates the object that its path names
 */
function rankOf(call: ApiCall, { name, collection }: Wanted, choosesId: boolean): number {
	const method = methodOf(call);
	const path = templateOf(call);
	const namesObject = endsWithParameter(path);
	const isCreation = namesObject ? choosesId : method === 'POST' || method === 'PUT';
	if (!isCreation && (method !== 'GET' || namesObject)) return Number.POSITIVE_INFINITY;
	const base = isCreation ? 0 : 20;
	if (collection !== undefined && unnamed(namesObject ? parentOf(path) : path) === unnamed(collection)) return base;
	const nouns = [singular(name.replace(idSuffix, '')), collection === undefined ? '' : nounOf(collection)];
	const index = nouns.findIndex((noun) => noun !== '' && noun === nounOf(path));
	return index === -1 ? Number.POSITIVE_INFINITY : base + 1 + index + parametersIn(path).length + path.length / 1000;
}

/** `PUT /buckets/{id}` with an id that the client chooses. */
function hasNewId(call: TriedCall): boolean {
	const recipe = call.path[parametersIn(templateOf(call)).at(-1) ?? ''];
	return ['PUT', 'POST'].includes(methodOf(call)) && recipe?.kind !== 'reference';
}

/** `order` for `/shops/{shop}/orders/create`. */
export function nounOf(path: string): string {
	return singular(path.split('/').findLast((part) => part !== '' && !part.includes('{') && !verbs.test(part)) ?? '');
}

/** The outputs of a call that may identify its object, the most likely one first. */
function fieldsOf(call: TriedCall, { name, schema }: Wanted): readonly string[] {
	const path = templateOf(call);
	if (endsWithParameter(path)) return [`path.${parametersIn(path).at(-1)}`];
	const suffix = plain(idSuffix.exec(name)?.[1]?.replace(/s$/, '') ?? '');
	const words = [plain(name), suffix, `${nounOf(path)}id`, ...idWords, 'location', 'response'];
	const wantsNumber = isNumeric(schema);
	const rank = (field: string, type: 'string' | 'number'): number => {
		const parts = field.split('.').filter((part) => part !== '0');
		const index = words.indexOf(plain(parts.at(-1) ?? 'response'));
		if (index === -1 || parts[0] === 'path' || (wantsNumber && type === 'string' && parts[0] !== 'location'))
			return Number.POSITIVE_INFINITY;
		// `{owner}` is `owner.login`, but the id of a repository is not `owner.id`.
		const depth = plain(parts.at(-2) ?? '') === plain(name) ? -1 : parts.length - 1;
		const isOfOtherType = type === 'number' && flatten(schema).type === 'string';
		return depth * 100 + (parts[0] === 'request' ? 50 : 0) + (isOfOtherType ? 20 : 0) + index;
	};
	return Object.entries(call.outputs ?? {})
		.map(([field, type]) => ({ field, rank: rank(field, type) }))
		.filter(({ rank }) => rank < Number.POSITIVE_INFINITY)
		.sort((a, b) => a.rank - b.rank)
		.map(({ field }) => field);
}

function referenceTo({ operation }: TriedCall, field: string): Reference {
	return { kind: 'reference', operation, field };
}

const lastOf = (field: string): string => field.slice(field.lastIndexOf('.') + 1);
const plain = (name: string): string => name.toLowerCase().replace(/[^a-z\d]/g, '');
