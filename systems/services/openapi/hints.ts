import {
	type ApiBehavior,
	type ApiRequirements,
	addHintSecrets,
	apiAnomalyTypes,
	expandVariables,
	hintPatterns,
	type JsonValue,
	mapStrings,
	shortenMistypedHint,
	splitHints,
	UsageError,
} from '../../../harness/model/index.ts';
import { parseJson } from './json.ts';

/** What a user adds to a description, one line each. */
export interface Hints {
	/** Headers of each request. */
	readonly headers: Readonly<Record<string, string>>;
	/** Values for path parameters that no resource provides. */
	readonly parameters: Readonly<Record<string, string>>;
	/** What the hints name. `matchHints` refuses a target that the description does not have. */
	readonly targets: readonly HintTarget[];
	/** Whether to test the operations below a path, which may be given in several forms: with and without the base path. */
	includes(...forms: readonly string[]): boolean;
	/** A valid value for a field of a body. */
	valueOf(resource: string, field: string): JsonValue | undefined;
	/** Undefined if no hint states a requirement for the resource. */
	requirementsOf(resource: string): ApiRequirements | undefined;
}

/** A part of the description that a hint names. An undefined `resource` means all resources. */
export type HintTarget = { readonly hint: string } & (
	| { readonly kind: 'only' | 'skip'; readonly path: string }
	| { readonly kind: 'parameter'; readonly name: string }
	| { readonly kind: 'resource'; readonly resource: string | undefined }
	| { readonly kind: 'field'; readonly resource: string; readonly field: string }
	| { readonly kind: 'value'; readonly resource: string | undefined; readonly field: string }
);

/** The forms of a line, for errors and the documentation. */
export const hintForms = [
	'items.sku = "ABC-1"',
	'{owner} = tester',
	'header Authorization: Bearer $TOKEN',
	'only /items',
	'skip /admin',
	'durable',
	'items eventually consistent',
	'allow stale-read in items',
	'forbid lost-update in items.status',
] as const;

const promises = {
	durable: { durable: true },
	'not durable': { durable: false },
	'eventually consistent': { eventual: true },
} as const;

/**
 * Reads hints, one per line or separated by semicolons. `$NAME` in a value is an environment variable.
 * Throws a `UsageError` for an unknown form, and for a variable that is not set.
 */
export function parseHints(text: string): Hints {
	const headers: Record<string, string> = {};
	const parameters: Record<string, string> = {};
	const values = new Map<string, JsonValue>();
	const promised = new Map<string, ApiRequirements>();
	const only: string[] = [];
	const skipped: string[] = [];
	const targets: HintTarget[] = [];
	addHintSecrets(text);
	for (const line of splitHints(text)) {
		// Errors quote the hint without its value, which may be a secret.
		const hint = line.replace(/(:| *=).*/, '$1 …');
		const expand = (value = ''): string => expandVariables(value, `the hint \`${hint}\``);
		const header = hintPatterns.header.exec(line);
		const parameter = hintPatterns.parameter.exec(line);
		const value = hintPatterns.value.exec(line);
		const path = hintPatterns.path.exec(line);
		const promise = hintPatterns.promise.exec(line);
		const behavior = hintPatterns.behavior.exec(line);
		if (header !== null) headers[header[1]!] = expand(header[2]);
		else if (parameter !== null) {
			parameters[parameter[1]!] = expand(parameter[2]);
			targets.push({ hint, kind: 'parameter', name: parameter[1]! });
		} else if (value !== null) {
			values.set(`${value[1] ?? ''}.${value[2]}`, mapStrings(jsonOr(value[3]!), expand));
			targets.push({ hint, kind: 'value', resource: value[1], field: value[2]! });
		} else if (path !== null) {
			(path[1] === 'only' ? only : skipped).push(path[2]!);
			targets.push({ hint: line, kind: path[1] as 'only' | 'skip', path: path[2]! });
		} else if (promise !== null) {
			const resource = promise[1] ?? '';
			promised.set(resource, { ...promised.get(resource), ...promises[promise[2] as keyof typeof promises] });
			targets.push({ hint, kind: 'resource', resource: promise[1] });
		} else if (behavior !== null) {
			const [, verb, type = '', resource = '', field] = behavior;
			promised.set(
				resource,
				withBehavior(promised.get(resource), verb === 'allow' ? 'allowed' : 'forbidden', behaviorOf(type, field, line)),
			);
			targets.push(
				field === undefined ? { hint, kind: 'resource', resource } : { hint, kind: 'field', resource, field },
			);
		} else
			throw new UsageError(
				`Expected a hint such as \`${hintForms.join('`, `')}\`, got \`${shortenMistypedHint(line)}\``,
			);
	}
	const isBelow = (starts: readonly string[], forms: readonly string[]): boolean =>
		starts.some((start) => forms.some((form) => form.startsWith(start)));
	return {
		headers,
		parameters,
		targets,
		includes: (...forms) => !isBelow(skipped, forms) && (only.length === 0 || isBelow(only, forms)),
		valueOf: (resource, field) => values.get(`${resource}.${field}`) ?? values.get(`.${field}`),
		requirementsOf: (resource) =>
			promised.has(resource) || promised.has('') ? { ...promised.get(''), ...promised.get(resource) } : undefined,
	};
}

/** The types of anomalies that concern a single field. */
const fieldTypes: readonly string[] = [
	'lost-update',
	'stale-read',
	'merged-update',
	'refused-write',
	'wrong-response',
	'oversold',
	'duplicated-value',
	'impossible-answers',
];

function behaviorOf(name: string, field: string | undefined, hint: string): ApiBehavior {
	const type = apiAnomalyTypes.find((one) => one === name);
	if (type === undefined)
		throw new UsageError(`Expected one of ${apiAnomalyTypes.join(', ')} in the hint \`${hint}\`, got \`${name}\``);
	if (field === undefined) return { type };
	if (fieldTypes.includes(type)) return { type, field };
	throw new UsageError(`Expected no field in the hint \`${hint}\`: ${type} concerns whole objects`);
}

function withBehavior(
	requirements: ApiRequirements | undefined,
	list: 'allowed' | 'forbidden',
	behavior: ApiBehavior,
): ApiRequirements {
	return { ...requirements, [list]: [...(requirements?.[list] ?? []), behavior] };
}

/** `5`, `"5"` and `{"a": 1}` are JSON, and everything else is text. */
function jsonOr(text: string): JsonValue {
	try {
		return parseJson(text);
	} catch {
		return text;
	}
}
