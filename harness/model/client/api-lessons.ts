import type { SkippedCheck } from '../checker/api-coverage.ts';
import { UnknownFormError } from '../checker/unknown-form-error.ts';
import type { GeneratorEvent } from '../generator.ts';
import type { HistoryEvent } from '../history/operation.ts';
import * as shape from '../support/shape.ts';
import {
	type ApiBehavior,
	type ApiChange,
	type ApiEffect,
	type ApiRequirements,
	type ApiResource,
	apiAnomalyTypes,
} from './api-resource.ts';

/**
 * The result of one `learn` operation. The last operation returns null instead. The model of an API is in the history, so that a
 * stored run can be checked again without its service.
 */
export type Lesson<
	Resource extends ApiResource = ApiResource,
	Effect extends ApiEffect = ApiEffect,
	Call extends ApiCall = ApiCall,
> =
	| { readonly resource: Resource }
	| { readonly effect: Effect }
	| { readonly skipped: string; readonly reason: string }
	/** No resource of the API could be learned, each for this reason. */
	| { readonly withoutModel: readonly SkippedCheck[] }
	/** The operations that this run calls without a model, and those that they depend on. */
	| { readonly calls: readonly Call[] }
	/** The operations that have succeeded during learning. */
	| { readonly called: readonly string[] }
	/** An operation that has never succeeded. */
	| { readonly failed: string; readonly reason: string }
	/** An operation after which the service has crashed or stopped working during learning. */
	| { readonly harmful: string; readonly symptom: string }
	/** The number of operations in the description. */
	| { readonly operations: number }
	/** The request with which the clients have signed in. */
	| { readonly signedIn: string };

/** How to call an operation of an API. In the history, a call has the operation's path with its parameters as its key. */
export interface ApiCall {
	/** `POST /orders/{id}/cancel` */
	readonly operation: string;
}

/** The function of the operations that learn. */
export const learn = 'learn';

const { array, boolean, number, object, oneOf, optional, string } = shape;
const behaviors = optional(array(object<ApiBehavior>({ type: oneOf(...apiAnomalyTypes), field: optional(string) })));

export const changeFields: shape.FieldShapes<ApiChange> = {
	path: string,
	envelope: optional(string),
	fields: array(string),
	whenAbsent: oneOf('refuses', 'creates', 'ignores'),
};

export const resourceFields: shape.FieldShapes<ApiResource> = {
	name: string,
	route: string,
	collection: string,
	item: string,
	createdByPut: optional(oneOf(true)),
	idField: string,
	envelope: optional(string),
	tracked: array(string),
	identifying: array(string),
	volatile: array(string),
	put: optional(object(changeFields)),
	patch: optional(object(changeFields)),
	responseForms: array(string),
	objectFields: array(string),
	removes: boolean,
	list: optional(string),
	unique: array(string),
	referenced: string,
	survived: optional(shape.record(array(string))),
	requirements: optional(
		object<ApiRequirements>({
			durable: optional(boolean),
			eventual: optional(oneOf(true)),
			allowed: behaviors,
			forbidden: behaviors,
		}),
	),
};

export const effectFields: shape.FieldShapes<ApiEffect> = {
	route: string,
	method: string,
	path: string,
	envelope: optional(string),
	reference: optional(string),
	amount: optional(string),
	field: string,
	sign: oneOf(1, -1),
	bounded: boolean,
	result: optional(string),
};

type Events = Iterable<GeneratorEvent | HistoryEvent>;

/** Returns the results of all `learn` operations. Throws an `UnknownFormError` for one that is not a valid lesson. */
export type LessonReader<Resource extends ApiResource, Effect extends ApiEffect, Call extends ApiCall> = (
	events: Events,
) => readonly Lesson<Resource, Effect, Call>[];

/** Creates a reader for lessons whose resources, effects and calls have these shapes. */
export function lessonReader<Resource extends ApiResource, Effect extends ApiEffect, Call extends ApiCall>(
	resource: shape.Shape<Resource>,
	effect: shape.Shape<Effect>,
	call: shape.Shape<Call>,
): LessonReader<Resource, Effect, Call> {
	const kinds = Object.entries({
		resource: object<{ resource: Resource }>({ resource }),
		effect: object<{ effect: Effect }>({ effect }),
		skipped: object<{ skipped: string; reason: string }>({ skipped: string, reason: string }),
		withoutModel: object<{ withoutModel: readonly SkippedCheck[] }>({
			withoutModel: array(object<SkippedCheck>({ subject: string, reason: string })),
		}),
		calls: object<{ calls: readonly Call[] }>({ calls: array(call) }),
		called: object<{ called: readonly string[] }>({ called: array(string) }),
		failed: object<{ failed: string; reason: string }>({ failed: string, reason: string }),
		harmful: object<{ harmful: string; symptom: string }>({ harmful: string, symptom: string }),
		operations: object<{ operations: number }>({ operations: number }),
		signedIn: object<{ signedIn: string }>({ signedIn: string }),
	});
	const lesson = shape.union<Lesson<Resource, Effect, Call>>((value) => {
		const matching = kinds.filter(([name]) => name in value);
		return matching.length === 1 ? matching[0]![1] : undefined;
	});
	return (events) => read(events, lesson);
}

/** Reads the parts of lessons that the checker needs. */
export const lessonsIn: LessonReader<ApiResource, ApiEffect, ApiCall> = lessonReader(
	object<ApiResource>(resourceFields),
	object<ApiEffect>(effectFields),
	object<ApiCall>({ operation: string }),
);

function read<T>(events: Events, lesson: shape.Shape<T>): readonly T[] {
	const lessons: T[] = [];
	let index = -1;
	for (const { f, type, value } of events) {
		index++;
		if (f !== learn || type !== 'ok' || value === null) continue;
		if (shape.hasShape(value, lesson)) lessons.push(value);
		else throw invalidLesson(index, value, lesson.wrongPart(value)!);
	}
	return lessons;
}

function invalidLesson(index: number, value: unknown, part: string): UnknownFormError {
	return new UnknownFormError({
		index,
		f: learn,
		expected: `a rule of the API${part === '' ? '' : ` with a valid \`${part.slice(1)}\``}`,
		found: JSON.stringify(value),
		remedy: 'The history is damaged, or another version of Faultline recorded it. Run the test again.',
	});
}

/** A resource, and the requests that change its numeric fields. */
export interface ResourceRules<Resource extends ApiResource = ApiResource, Effect extends ApiEffect = ApiEffect> {
	readonly resource: Resource;
	readonly effects: readonly Effect[];
}

/** The rules of each resource. A later lesson about a resource replaces an earlier one. */
export function rulesIn<Resource extends ApiResource, Effect extends ApiEffect>(
	lessons: readonly Lesson<Resource, Effect>[],
): readonly ResourceRules<Resource, Effect>[] {
	const resources = new Map(lessons.flatMap((one) => ('resource' in one ? [[one.resource.route, one.resource]] : [])));
	const effects = lessons.flatMap((lesson) => ('effect' in lesson ? [lesson.effect] : []));
	return [...resources.values()].map((resource) => ({
		resource,
		effects: effects.filter(({ route }) => route === resource.route),
	}));
}
