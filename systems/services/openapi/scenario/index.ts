import {
	type ApiResource,
	asJson,
	fieldsIn,
	type GeneratorEvent,
	type History,
	type Invocation,
	idInPath,
	type KnownObjects,
	learn,
	type ObjectResolver,
	type RecordedObjects,
	type ScenarioObjects,
	type Verdict,
} from '../../../../harness/model/index.ts';
import { IdMapping } from '../control-run/id-mapping.ts';
import { idCreatedBy } from '../created-objects.ts';
import { get } from '../invocations.ts';
import { type LearnedRules, pathOf } from '../learned.ts';
import { learnedRulesIn } from '../read-lessons.ts';
import { type Rule, refersTo } from './references.ts';

/** The name of an object is its path in the recorded run. A `learn` operation with a lesson as its value recalls that lesson. */
export const scenarioObjects: ScenarioObjects = { record, read, resolver };

function record(history: History, checkers: Verdict['checkers']): RecordedObjects {
	const survived = (checkers['api-objects']?.statistics?.['survived'] ?? {}) as Record<string, ApiResource['survived']>;
	const all = learnedRulesIn(history.events()).map(({ resource, effects }) => ({
		resource: { ...resource, survived: survived[resource.route] ?? {} },
		effects,
	}));
	return {
		learningCount: [...history.operations()].filter(({ f }) => f === learn).length,
		recalled: recalling(all),
		createdBy({ f, key = null, type, input, output }) {
			for (const { resource } of all) {
				const id = idCreatedBy({ f, key, type, value: output }, fieldsIn(input, resource.envelope), resource);
				if (id !== undefined) return pathOf(resource.item, { id });
			}
			return undefined;
		},
	};
}

function read(preparation: readonly Invocation[]): KnownObjects {
	const all = rulesRecalledBy(preparation);
	return {
		usedBy: (operation) =>
			all.flatMap((rules) => idsIn(operation, rules).map((id) => pathOf(rules.resource.item, { id }))),
		preparationFor(operations) {
			const needed = new Set(all.filter((rules) => operations.some((one) => concerns(one, rules))));
			for (const rules of needed) for (const other of all) if (isReferredTo(other, [rules])) needed.add(other);
			return recalling(all.filter((rules) => needed.has(rules)));
		},
	};
}

/** A request for an object that this run lacks becomes a read, because its id may now belong to the parent of other objects. */
function resolver(preparation: readonly Invocation[]): ObjectResolver {
	const recorded = rulesRecalledBy(preparation);
	const lessons: GeneratorEvent[] = [];
	let ids = new IdMapping([], []);
	return {
		resolve: ({ f, key = null, value }) =>
			f === learn ? { f, value } : (ids.translate({ f, key, input: value }) ?? get(String(key))),
		completed(sent, completion, creates) {
			if (creates !== undefined) ids.bind(creates, sent, completion);
			if (sent.f !== learn) return;
			lessons.push(completion);
			const current = learnedRulesIn(lessons);
			ids = new IdMapping(recorded.length > 0 ? recorded : current, current);
		},
	};
}

/** A resource keeps its `referenced` object only if another one refers to it. */
function recalling(all: readonly LearnedRules[]): readonly Invocation[] {
	const resources = all.map((rules) => ({
		resource: isReferredTo(rules, all) ? rules.resource : { ...rules.resource, referenced: '' },
	}));
	const effects = all.flatMap((rules) => rules.effects.map((effect) => ({ effect })));
	return [...resources, ...effects].map((lesson) => ({ f: learn, value: asJson(lesson) }));
}

function rulesRecalledBy(preparation: readonly Invocation[]): readonly LearnedRules[] {
	return learnedRulesIn(preparation.map(({ f, value }) => ({ f, value, type: 'ok', process: 0, time: 0 })));
}

function isReferredTo({ resource: target }: LearnedRules, by: readonly LearnedRules[]): boolean {
	const rules = by.flatMap(({ resource, effects }): Rule[] => [{ resource }, ...effects.map((effect) => ({ effect }))]);
	return target.referenced !== '' && rules.some((rule) => refersTo(rule, target));
}

function concerns(operation: Invocation, rules: LearnedRules): boolean {
	const { collection, list } = rules.resource;
	return operation.key === collection || operation.key === list || idsIn(operation, rules).length > 0;
}

/** The ids of the objects of a resource that a request names in its path or its body. */
function idsIn({ f, key, value }: Invocation, { resource, effects }: LearnedRules): readonly string[] {
	const path = String(key);
	const change = f === 'PUT' ? resource.put : f === 'PATCH' ? resource.patch : undefined;
	const ids = [
		idInPath(path, resource.item),
		change?.path === path ? fieldsIn(value, change.envelope)[resource.idField] : undefined,
		...effects
			.filter(({ method }) => method === f)
			.map(({ path: template, reference, envelope }) =>
				reference !== undefined && template === path ? fieldsIn(value, envelope)[reference] : idInPath(path, template),
			),
	];
	return [...new Set(ids.filter((id) => id !== undefined).map(String))].filter((id) => id !== resource.referenced);
}
