import {
	changeFields,
	effectFields,
	type GeneratorEvent,
	type HistoryEvent,
	type LessonReader,
	lessonReader,
	resourceFields,
	rulesIn,
	shape,
} from '../../../harness/model/index.ts';
import type { LearnedChange, LearnedEffect, LearnedResource, LearnedRules } from './learned.ts';
import { type Recipe, textForms } from './recipe.ts';

const { array, boolean, json, number, object, oneOf, optional, record, union } = shape;

const recipe: shape.Shape<Recipe> = union(({ kind }) => recipeKinds[kind as Recipe['kind']]);
const recipes = record(recipe);
const recipeKinds: { readonly [One in Recipe as One['kind']]: shape.Shape<Omit<One, 'kind'>> } = {
	choice: object({ values: array(json) }),
	number: object({ min: number, max: number, step: number }),
	text: object<Omit<Extract<Recipe, { kind: 'text' }>, 'kind'>>({
		form: oneOf(...textForms),
		min: optional(number),
		max: optional(number),
	}),
	list: object({ item: recipe, count: number }),
	object: object({ fields: recipes }),
};

const change = optional(object<LearnedChange>({ ...changeFields, body: recipes, sendsId: boolean }));

/** The results of the `learn` operations among these events. Throws an `UnknownFormError` for an invalid lesson. */
export const learnedLessonsIn: LessonReader<LearnedResource, LearnedEffect> = lessonReader(
	object<LearnedResource>({
		...resourceFields,
		fields: recipes,
		hasNumericIds: boolean,
		newId: optional(recipe),
		put: change,
		patch: change,
	}),
	object<LearnedEffect>({ ...effectFields, isNumericReference: boolean, body: recipes }),
);

/**
 * The rules that the `learn` operations among these events have returned, with everything that clients need for their requests.
 * Throws an `UnknownFormError` for an invalid lesson.
 */
export function learnedRulesIn(events: Iterable<GeneratorEvent | HistoryEvent>): readonly LearnedRules[] {
	return rulesIn(learnedLessonsIn(events));
}
