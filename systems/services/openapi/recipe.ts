import { generateSync, type JsonSchema, type Random } from 'json-schema-faker';
import type { JsonValue } from '../../../harness/model/index.ts';
import { examplesOf, flatten, type Schema, typeOf } from './description/schema.ts';

/** How to generate values for a field, distinct where the schema allows. It is serializable as JSON. */
export type Recipe =
	| { readonly kind: 'choice'; readonly values: readonly JsonValue[] }
	| { readonly kind: 'number'; readonly min: number; readonly max: number; readonly step: number }
	| { readonly kind: 'text'; readonly form: TextForm; readonly min?: number; readonly max?: number }
	/** Texts that differ from the example only in a part: `ABC-1002` for `ABC-1`. */
	| { readonly kind: 'like'; readonly example: string }
	/** Random values that satisfy a JSON Schema. They may repeat. */
	| { readonly kind: 'schema'; readonly schema: JsonValue }
	/** An output of another operation (`outputsOf`). Its caller replaces it before it makes a value. */
	| { readonly kind: 'reference'; readonly operation: string; readonly field: string }
	| { readonly kind: 'list'; readonly item: Recipe; readonly count: number }
	| { readonly kind: 'object'; readonly fields: Recipes };

export type Recipes = { readonly [field: string]: Recipe };

export const textForms = [
	'word',
	'Word',
	'WORD',
	'digits',
	'phone',
	'email',
	'password',
	'uuid',
	'url',
	'date',
	'date-time',
] as const;
type TextForm = (typeof textForms)[number];

const forms: Readonly<Record<TextForm, (n: number) => string>> = {
	word: letters,
	Word: (n: number) => letters(n).replace(/^./, (first) => first.toUpperCase()),
	WORD: (n: number) => letters(n).toUpperCase(),
	digits: String,
	phone: (n: number) => String(n).padStart(10, '6'),
	email: (n: number) => `u${n}@example.com`,
	password: (n: number) => `Pa55-word!${letters(n)}`,
	uuid: (n: number) => `${hex(n, 8)}-0000-4000-8000-${hex(n, 12)}`,
	url: (n: number) => `http://example.com/${n}`,
	date: day,
	'date-time': (n: number) => `${day(n)}T${two(n % 24)}:${two(n % 60)}:${two((n >> 3) % 60)}Z`,
};

const formats: Readonly<Record<string, TextForm>> = {
	date: 'date',
	'date-time': 'date-time',
	email: 'email',
	uuid: 'uuid',
	uri: 'url',
	url: 'url',
};

const amountNames = /quant|amount|count|qty|units|delta/i;
const depthMax = 4;
/** The maximum length of texts and lists. */
const lengthMax = 200;

/**
 * Undefined if no value is known that satisfies the schema.
 *
 * @param outer the schemas that contain it
 */
export function recipeOf(given: Schema | undefined, name = '', outer: readonly Schema[] = []): Recipe | undefined {
	const schema = flatten(given);
	if (outer.includes(schema) || Math.max(schema.minItems ?? 0, schema.minLength ?? 0) > lengthMax) return undefined;
	const depth = outer.length;
	if (schema.const !== undefined) return { kind: 'choice', values: [schema.const] };
	const choices = schema.enum?.filter((value) => value !== null) ?? [];
	if (choices.length > 0) return { kind: 'choice', values: choices };
	switch (typeOf(schema)) {
		case 'boolean':
			return { kind: 'choice', values: [true, false] };
		case 'integer':
		case 'number':
			return numberRecipe(schema, name);
		case 'array': {
			const item = depth < depthMax ? recipeOf(schema.items, name, [...outer, schema]) : undefined;
			return item && { kind: 'list', item, count: Math.max(1, schema.minItems ?? 1) };
		}
		case 'object':
			return depth < depthMax ? objectRecipe(schema, outer) : undefined;
		default:
			return textRecipe(schema, name);
	}
}

function numberRecipe(schema: Schema, name: string): Recipe {
	const { minimum, maximum, exclusiveMinimum, exclusiveMaximum, multipleOf = 1 } = schema;
	// Some descriptions have their limits as strings.
	const min = typeof exclusiveMinimum === 'number' ? exclusiveMinimum + 1 : Number(minimum ?? 0);
	// A large amount would be rejected for lack of stock or funds.
	if (amountNames.test(name) && min <= 1) return { kind: 'number', min: 1, max: 3, step: 1 };
	const max = typeof exclusiveMaximum === 'number' ? exclusiveMaximum - 1 : (maximum ?? min + 1_000_000);
	return { kind: 'number', min, max: Math.min(max, min + 1_000_000), step: Math.max(1, multipleOf) };
}

function objectRecipe(schema: Schema, outer: readonly Schema[]): Recipe | undefined {
	const { properties = {}, required = [] } = schema;
	const depth = outer.length;
	const fields: Record<string, Recipe> = {};
	for (const [name, property] of Object.entries(properties)) {
		if (flatten(property).readOnly || (depth > 1 && !required.includes(name))) continue;
		const recipe = recipeOf(property, name, [...outer, schema]);
		if (recipe !== undefined) fields[name] = recipe;
		else if (required.includes(name)) return undefined;
	}
	return { kind: 'object', fields };
}

function textRecipe(schema: Schema, name: string): Recipe | undefined {
	const { format = '', pattern, minLength, maxLength } = schema;
	const limits = { ...(minLength && { min: Number(minLength) }), ...(maxLength && { max: Number(maxLength) }) };
	const known = formats[format];
	if (known !== undefined) return { kind: 'text', form: known };
	const generated: Recipe = { kind: 'schema', schema: portable(schema) };
	if (generatedFormats.test(format)) return generated;
	if (pattern === undefined)
		return { kind: 'text', form: format === 'password' ? format : formOfName(name), ...limits };
	const tried: readonly TextForm[] = ['word', 'Word', 'WORD', 'digits', 'phone', 'email', 'url', 'uuid', 'date'];
	const form = tried.find((one) => matches(pattern, makeValue({ kind: 'text', form: one, ...limits }, 12_345)));
	if (form !== undefined) return { kind: 'text', form, ...limits };
	if ([1, 2, 3].every((n) => matches(pattern, makeValue(generated, n)))) return generated;
	const examples = [...examplesOf(schema), ...(schema.default === undefined ? [] : [schema.default])];
	return examples.length === 0 ? undefined : { kind: 'choice', values: examples };
}

const generatedFormats = /^(time|duration|hostname|ipv4|ipv6|uri-reference|iri|json-pointer)$/;

/** A service may contact the addresses that it is given, so they are those for documentation (RFC 2606, 5737 and 3849). */
const reservedAddresses = Object.fromEntries(
	Object.entries({
		'hostname idn-hostname': (n: number) => `h${n}.example.com`,
		'uri uri-reference iri iri-reference': forms.url,
		'email idn-email': forms.email,
		ipv4: (n: number) => `192.0.2.${n % 255}`,
		ipv6: (n: number) => `2001:db8::${n}`,
	}).flatMap(([names, make]) => names.split(' ').map((name) => [name, (random: Random) => make(random.int(1, 9999))])),
);

/** A random value that satisfies a schema; null if the library finds none. */
export function generateValue(schema: JsonValue, seed: number): JsonValue {
	try {
		const options = { seed, formats: reservedAddresses, useExamplesValue: true, optionalsProbability: 0.2 };
		return (generateSync(schema as JsonSchema, options) ?? null) as JsonValue;
	} catch {
		return null;
	}
}

/** A copy of a schema that is JSON. Recursion ends at a fixed depth, and the examples of texts are left out. */
export function portable(schema: Schema, depth = 0): JsonValue {
	const inner = (one: Schema | undefined): JsonValue => (depth < depthMax ? portable(flatten(one), depth + 1) : {});
	const { properties, items, additionalProperties: _, allOf, oneOf, anyOf, example, examples, ...rest } = schema;
	const keywords = Object.entries(rest).filter(
		([name, value]) => typeof value !== 'object' || name === 'enum' || name === 'required',
	);
	const fields = Object.entries(properties ?? {}).filter(([, one]) => !flatten(one).readOnly);
	return {
		...Object.fromEntries(keywords.filter(([name]) => name !== 'description')),
		...(properties && {
			properties: Object.fromEntries(fields.map(([name, one]) => [name, inner(one)])),
			additionalProperties: false,
		}),
		...(items && { items: inner(items) }),
	} as JsonValue;
}

export function constant(value: JsonValue): Recipe {
	return { kind: 'choice', values: [value] };
}

/** A short alphabetic word: many services refuse digits in names, or other characters, without saying so. */
function formOfName(name: string): TextForm {
	if (/e-?mail/i.test(name)) return 'email';
	if (isPassword(name)) return 'password';
	return /phone|zip|postal/i.test(name) ? 'phone' : 'word';
}

export function isPassword(name: string): boolean {
	return /passw|pwd|\b(pw|pass)\b/i.test(name);
}

function matches(pattern: string, value: JsonValue): boolean {
	try {
		return new RegExp(pattern, 'u').test(String(value));
	} catch {
		return false;
	}
}

/** Whether a recipe generates strings, and enough of them that no run repeats one. */
export function hasDistinctTexts(recipe: Recipe | undefined): boolean {
	if (recipe?.kind === 'like') return true;
	return recipe?.kind === 'text' && (recipe.max ?? 8) >= 8 && !recipe.form.startsWith('date');
}

/** The value with this number. Different numbers give different values where possible. */
export function makeValue(recipe: Recipe, n: number): JsonValue {
	switch (recipe.kind) {
		case 'choice':
			return recipe.values[n % recipe.values.length] as JsonValue;
		case 'number': {
			const { min, max, step } = recipe;
			const room = Math.max(1, Math.floor((max - min) / step) + 1);
			return Math.ceil(min / step) * step + (n % room) * step;
		}
		case 'text': {
			const { form, min = 0, max = 200 } = recipe;
			return forms[form](n).padStart(min, 'x').slice(-max);
		}
		case 'like':
			return like(recipe.example, n);
		case 'schema':
			return generateValue(recipe.schema, n);
		case 'reference':
			throw new Error(`Expected a value for the reference to ${recipe.operation}`);
		case 'list':
			return Array.from({ length: recipe.count }, (_, index) => makeValue(recipe.item, n + index));
		case 'object':
			return makeValues(recipe.fields, n);
	}
}

export function makeValues(recipes: Recipes, n: number): { readonly [field: string]: JsonValue } {
	return Object.fromEntries(Object.entries(recipes).map(([name, recipe]) => [name, makeValue(recipe, n)]));
}

/** Replaces the last digits, or extends the last word before an extension or a domain. */
function like(example: string, n: number): string {
	const [, stem = '', suffix = ''] = /^(.*?)((?:@.*|\.[a-z]\w{0,5})?)$/s.exec(example) ?? [];
	if (/\d$/.test(stem)) return stem.replace(/\d+$/, (digits) => String(n).padStart(digits.length, '0')) + suffix;
	return stem + (/[a-z]/.test(stem) ? letters(n) : letters(n).toUpperCase()) + suffix;
}

function letters(n: number): string {
	const digits = [...n.toString(26)].map((digit) => String.fromCharCode(97 + Number.parseInt(digit, 26)));
	return `w${digits.join('')}`;
}

function day(n: number): string {
	return `${2001 + (n % 24)}-${two(1 + (n % 12))}-${two(1 + (n % 28))}`;
}

const hex = (n: number, length: number): string => n.toString(16).padStart(length, '0');
const two = (n: number): string => String(n).padStart(2, '0');
