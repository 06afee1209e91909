import { type ApiCall, type Fields, isFields, type JsonValue } from '../../../harness/model/index.ts';
import { constant, type Recipe, type Recipes } from './recipe.ts';

/** How to call an operation. Its references name the operations that must be called first. */
export interface CallRecipe extends ApiCall {
	/** `once`: it fails when it is repeated, so it is only called for the operations that need it. */
	readonly use: 'repeated' | 'once';
	/** The values of the path's parameters. */
	readonly path: Recipes;
	readonly query: Recipes;
	readonly headers: Recipes;
	readonly body?: Recipe;
	/** An operation that must be called first although no value comes from it: a creation before its list. */
	readonly after?: string;
}

/** What a learning run has found out about an operation. */
export interface TriedCall extends CallRecipe {
	/** Why it has never succeeded. The call is then the last attempt. */
	readonly failure?: string;
	/** The number of sources that it has had. A failed operation is tried again when it has more. */
	readonly sources?: number;
	/** The types of its outputs. */
	readonly outputs?: Readonly<Record<string, 'string' | 'number'>>;
	/** Set if other operations stopped working after it. */
	readonly ends?: Ending;
}

/** What a learning run of calls is to do. */
export interface CallsTask {
	/** See `portionOf`. */
	readonly portion: number;
	/** What was found on earlier copies of the service. */
	readonly earlier: readonly TriedCall[];
	/** If set, it only makes these calls, and waits for a shutdown after each. */
	readonly suspects?: readonly TriedCall[];
}

/** Kubernetes ends a graceful shutdown after 30 s. */
export const shutdownMsMax = 35_000;

export interface Ending {
	/** `refuses`: the service turns clients away, as after a logout. `fails`: it has internal errors, or does not answer. */
	readonly kind: 'refuses' | 'fails';
	/** `GET /me got status 401` */
	readonly symptom: string;
}

/** The values that later requests can use, by field. */
export type Outputs = ReadonlyMap<string, string | number>;

export interface ApiExchange {
	readonly path?: Fields;
	readonly request?: JsonValue | undefined;
	readonly response: JsonValue;
	readonly location?: string | undefined;
}

const depthMax = 4;
const outputsMax = 300;

/**
 * The scalars of a request and its response. A field of the response is named by its path, such as `data.id` or `items.0.id`, and a
 * whole response is `response`. The others are `location`, `request.name` and `path.id`. Only the first element of a list counts.
 */
export function outputsOf({ path = {}, request = null, response, location }: ApiExchange): Outputs {
	const outputs = new Map<string, string | number>();
	const id = location
		?.replace(/[?#].*/, '')
		.split('/')
		.findLast(Boolean);
	// The queue makes the search breadth-first, so that the limit drops the deepest fields.
	const queue: (readonly [readonly string[], JsonValue])[] = [
		[[], typeof response === 'string' && response.includes('<input') ? inputsIn(response) : response],
		[['location'], id === undefined ? null : decodeSegment(id)],
		[['path'], path],
		[['request'], request],
	];
	for (const [names, value] of queue) {
		const name = names.join('.') || 'response';
		if (typeof value === 'number' || (typeof value === 'string' && value !== '')) {
			if (outputs.size < outputsMax && !outputs.has(name)) outputs.set(name, value);
		} else if (names.length < depthMax) {
			const fields = Array.isArray(value) ? { 0: value[0] ?? null } : isFields(value) ? value : {};
			for (const [field, inner] of Object.entries(fields).slice(0, outputsMax)) queue.push([[...names, field], inner]);
		}
	}
	return outputs;
}

/** The values in the forms of an HTML page, such as a CSRF token. */
function inputsIn(html: string): Fields {
	const attribute = (input: string, name: string) => new RegExp(`\\s${name}=["']([^"']*)`).exec(input)?.[1] ?? '';
	const inputs = html.match(/<input\b[^>]{0,2000}>/g) ?? [];
	return Object.fromEntries(inputs.map((input) => [attribute(input, 'name'), attribute(input, 'value')]));
}

/** Decodes a segment of a path, unless its escapes are invalid. */
export function decodeSegment(segment: string): string {
	try {
		return decodeURIComponent(segment);
	} catch {
		return segment;
	}
}

export type Reference = Extract<Recipe, { readonly kind: 'reference' }>;

export function referencesIn({ path, query, headers, body }: CallRecipe): readonly Reference[] {
	const within = (recipe: Recipe | undefined): readonly Reference[] => {
		if (recipe?.kind === 'list') return within(recipe.item);
		if (recipe?.kind === 'object') return Object.values(recipe.fields).flatMap(within);
		return recipe?.kind === 'reference' ? [recipe] : [];
	};
	return [...[path, query, headers].flatMap((recipes) => Object.values(recipes)), body].flatMap(within);
}

/** The operations that must be called before a call, without those that they need in turn. */
export function needsOf(call: CallRecipe): readonly string[] {
	return [...new Set([...referencesIn(call).map(({ operation }) => operation), ...(call.after ? [call.after] : [])])];
}

export function withoutReferences(recipe: Recipe, resolve: (reference: Reference) => JsonValue): Recipe {
	if (recipe.kind === 'reference') return constant(resolve(recipe));
	if (recipe.kind === 'list') return { ...recipe, item: withoutReferences(recipe.item, resolve) };
	if (recipe.kind !== 'object') return recipe;
	const fields = Object.entries(recipe.fields).map(([name, one]) => [name, withoutReferences(one, resolve)]);
	return { kind: 'object', fields: Object.fromEntries(fields) };
}

export function methodOf({ operation }: ApiCall): string {
	return operation.slice(0, operation.indexOf(' '));
}

export function templateOf({ operation }: ApiCall): string {
	return operation.slice(operation.indexOf(' ') + 1);
}

export function isWrite(call: ApiCall): boolean {
	return methodOf(call) !== 'GET';
}
