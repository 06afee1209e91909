import {
	type Fields,
	fieldsIn,
	type GeneratorEvent,
	type Invocation,
	idInPath,
	isFields,
	type JsonValue,
	type Operation,
} from '../../../../harness/model/index.ts';
import { idCreatedBy } from '../created-objects.ts';
import { idValue } from '../json.ts';
import { enclose, type LearnedResource, type LearnedRules, pathOf } from '../learned.ts';
import type { Recipes } from '../recipe.ts';

/** A resource in the suspected run, and in the control run. */
interface Pair {
	readonly from: LearnedRules;
	readonly to: LearnedRules;
	/** The id in the control run, by the id in the suspected run. */
	readonly ids: Map<string, string>;
	/** The objects that the control run has created, the oldest first. */
	readonly created: string[];
}

/** Translates the requests of a suspected run to the ids that the service has assigned in the control run, or in a scenario. */
export class IdMapping {
	/** Nested resources come before their parents, so that the longest path matches first. */
	readonly #pairs: readonly Pair[];
	/** References to the objects that learning has created, by field and value in the suspected run. */
	readonly #references: ReadonlyMap<string, JsonValue>;

	constructor(suspected: readonly LearnedRules[], control: readonly LearnedRules[]) {
		this.#pairs = suspected
			.flatMap((from): Pair[] => {
				const to = control.find(({ resource }) => resource.route === from.resource.route);
				return to === undefined ? [] : [{ from, to, ids: new Map(), created: [] }];
			})
			.sort((a, b) => b.from.resource.item.length - a.from.resource.item.length);
		this.#references = new Map(this.#pairs.flatMap(({ from, to }) => referencesOf(from, to)));
	}

	/** The request for the control run. Undefined if its resource or its object does not exist there. */
	translate({ f, key, input }: Pick<Operation, 'f' | 'key' | 'input'>): Invocation | undefined {
		for (const pair of this.#pairs) {
			const path = pathIn(pair, String(key));
			if (path === null) return undefined;
			if (path !== undefined) return { f, key: path, value: this.#bodyOf(f, String(key), input, pair) };
		}
		// An order may name a book although the orders themselves are not tested.
		for (const pair of this.#pairs) {
			const { reference, envelope } = pair.from.effects.find(({ method, path }) => method === f && path === key) ?? {};
			if (reference === undefined) continue;
			const fields = this.#fieldsOf(fieldsIn(input, envelope), new Map([[reference, pair]]));
			return { f, key: String(key), value: enclose(fields, envelope) };
		}
		return undefined;
	}

	/**
	 * Records the ids that a request has created. If only the suspected run has won a race for a unique value, the
	 * winner here stands in.
	 */
	record({ f, key, type, input, output }: Operation, sent: Invocation, completion: GeneratorEvent): void {
		for (const { from, to, ids, created } of this.#pairs) {
			const { envelope } = from.resource;
			const own = idCreatedBy(completion, fieldsIn(sent.value, envelope), to.resource);
			if (own !== undefined) created.push(own);
			const suspected = idCreatedBy(
				{ f, key: key ?? null, type, value: output },
				fieldsIn(input, envelope),
				from.resource,
			);
			const id = created.at(-1);
			if (suspected !== undefined && id !== undefined) ids.set(suspected, id);
		}
	}

	/** Records the id that a request has created for the object with this path in the suspected run. */
	bind(path: string, sent: Invocation, completion: GeneratorEvent): void {
		for (const { from, to, ids } of this.#pairs) {
			const suspected = idInPath(path, from.resource.item);
			const id = idCreatedBy(completion, fieldsIn(sent.value, from.resource.envelope), to.resource);
			if (suspected !== undefined && id !== undefined) ids.set(suspected, id);
		}
	}

	/** Each object that the control run has created. */
	created(): readonly { readonly resource: LearnedResource; readonly id: string }[] {
		return this.#pairs.flatMap(({ to: { resource }, created }) =>
			[...new Set(created)].map((id) => ({ resource, id })),
		);
	}

	#bodyOf(method: string, path: string, body: JsonValue, pair: Pair): JsonValue {
		if (!isFields(body)) return body;
		const { resource, effects } = pair.from;
		const change = method === 'PUT' ? resource.put : method === 'PATCH' ? resource.patch : undefined;
		const action = effects.find(
			(effect) => effect.reference === undefined && path.endsWith(effect.path.split('{}')[1] ?? ''),
		);
		const { envelope } = action ?? change ?? resource;
		const owners = new Map<string, Pair>(change?.sendsId && action === undefined ? [[resource.idField, pair]] : []);
		for (const other of this.#pairs) {
			for (const effect of other.from.effects)
				if (effect.reference !== undefined && effect.method === method && effect.path === path)
					owners.set(effect.reference, other);
		}
		return enclose(this.#fieldsOf(fieldsIn(body, envelope), owners), envelope);
	}

	/** @param owners the resources of the fields that have the id of an object */
	#fieldsOf(fields: Fields, owners: ReadonlyMap<string, Pair>): Fields {
		const entries = Object.entries(fields).map(([name, value]) => {
			const id = owners.get(name)?.ids.get(String(value));
			if (id !== undefined) return [name, idValue(id, typeof value === 'number')];
			return [name, this.#references.get(JSON.stringify([name, value])) ?? value];
		});
		return Object.fromEntries(entries);
	}
}

/** The path in the control run. Undefined if it belongs to another resource; null if the control run lacks its object. */
function pathIn(
	{ from: { resource: from }, to: { resource: to }, ids }: Pair,
	path: string,
): string | null | undefined {
	if (path === from.collection) return to.collection;
	if (path === from.list) return to.list ?? null;
	const [before = ''] = from.item.split('{}');
	if (!path.startsWith(before)) return undefined;
	const [encoded = ''] = path.slice(before.length).split('/');
	const id = from.createdByPut ? decodeURIComponent(encoded) : ids.get(decodeURIComponent(encoded));
	const [prefix = ''] = to.item.split('{}');
	return id === undefined ? null : pathOf(`${prefix}{}`, { id }) + path.slice(before.length + encoded.length);
}

/** The constants in the bodies of a resource, such as the id of a parent, each with its counterpart. */
function referencesOf(from: LearnedRules, to: LearnedRules): readonly (readonly [string, JsonValue])[] {
	const recipesOf = ({ resource, effects }: LearnedRules): Recipes =>
		Object.assign({}, ...effects.map(({ body }) => body), resource.put?.body, resource.patch?.body, resource.fields);
	const counterparts = recipesOf(to);
	return Object.entries(recipesOf(from)).flatMap(([name, recipe]) => {
		const other = counterparts[name];
		if (recipe.kind !== 'choice' || other?.kind !== 'choice' || recipe.values.length !== 1) return [];
		return [[JSON.stringify([name, recipe.values[0]]), other.values[0] ?? null] as const];
	});
}
