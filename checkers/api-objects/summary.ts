import {
	type ApiBehavior,
	type ApiCoverage,
	type ApiEffect,
	type ApiResource,
	formOf,
	type History,
	isAcceptedResult,
	learn,
	lessonsIn,
	type ReviewItem,
	type SkippedCheck,
	type TestedOperation,
} from '../../harness/model/index.ts';
import { listOf } from '../../harness/model/support/words.ts';
import { computedFieldsOf } from './computed-fields.ts';
import type { Classification } from './control-run.ts';
import type { JudgedResource } from './judge-resource.ts';
import { quoteRefusal, refusedCreationIn } from './lasting-refusals.ts';
import type { RuleViolation } from './violation.ts';

/** A resource with the classification of each of its violations. */
export interface ClassifiedResource extends JudgedResource {
	/** They are to review unless a control run clears them. */
	readonly suspicions: readonly ReviewItem[];
	readonly rulings: readonly (Classification & { readonly violation: RuleViolation })[];
}

/** `allow lost-update in items.status` */
export function hintFor(verb: 'allow' | 'forbid', behavior: ApiBehavior, resource: ApiResource): string {
	return `${verb} ${nameOf(behavior, resource)}`;
}

/** `stale-read in items` */
export function nameOf({ type, field }: ApiBehavior, { name }: ApiResource): string {
	return `${type} in ${name}${field === undefined ? '' : `.${field}`}`;
}

/** What was tested and what was skipped. Undefined if nothing was learned. */
export function coverageOf(history: History, resources: readonly ClassifiedResource[]): ApiCoverage | undefined {
	const lessons = lessonsIn(history.events());
	if (lessons.length === 0) return undefined;
	const [signedInWith] = lessons.flatMap((lesson) => ('signedIn' in lesson ? lesson.signedIn : []));
	const called = lessons.find((lesson) => 'called' in lesson)?.called;
	const failed = lessons.flatMap((lesson) => ('failed' in lesson ? skip(lesson.failed, lesson.reason) : []));
	return {
		operations: operationCountOf(history),
		...(signedInWith !== undefined && { signedInWith }),
		tested: resources.map((resource) => [...operationsOn(resource).values()]).filter(({ length }) => length > 0),
		...(called && {
			called: [...new Set([...called, ...(signedInWith?.includes(' /') ? [signedInWith] : [])])],
			failed,
		}),
		skipped: [
			...lessons.flatMap((lesson) => ('skipped' in lesson ? skip(lesson.skipped, lesson.reason) : [])),
			...resources.flatMap(limitsOf),
		],
		hasLearnedAll: hasLearnedAll(history),
	};
}

function skip(subject: string, reason: string): SkippedCheck {
	return { subject, reason };
}

/** The number of operations in the description. */
export function operationCountOf(history: History): number {
	return lessonsIn(history.events()).find((lesson) => 'operations' in lesson)?.operations ?? 0;
}

/** The method and path of each operation that has succeeded and was checked. */
export function testedOperationsOf(resources: readonly JudgedResource[]): ReadonlySet<string> {
	return new Set(resources.flatMap((resource) => [...operationsOn(resource).keys()]));
}

/** Learning ends with the result null. A run that recalls its rules has no time limit for that. */
function hasLearnedAll(history: History): boolean {
	return [...history.operations()].some(
		({ f, type, input, output }) => f === learn && type === 'ok' && (output === null || input !== null),
	);
}

/** The fields that have changed without a request, during learning or in the control run. */
export function volatileFieldsIn({ resource, rulings }: Omit<ClassifiedResource, 'suspicions'>): ReadonlySet<string> {
	return new Set([...resource.volatile, ...rulings.flatMap((one) => (one.kind === 'volatile' ? one.field : []))]);
}

/** What was not checked in a resource, and why. */
function limitsOf(ruled: ClassifiedResource): readonly SkippedCheck[] {
	const { resource, rulings, requests, judged, listExtent } = ruled;
	const { name, collection } = resource;
	if (judged === 0) return [skip(collection, 'after learning, no object could be created and read')];
	const volatile = volatileFieldsIn(ruled);
	const computed = computedFieldsOf(ruled);
	const allowed = new Set(
		rulings.flatMap((one) => (one.kind === 'allowed' ? hintFor('allow', one.behavior, resource) : [])),
	);
	const isTruncated = listExtent === 'page' || rulings.some(({ kind }) => kind === 'truncated');
	const uncertain = requests.filter(({ outcome, operation }) => outcome === 'unknown' && operation.type === 'ok');
	const refused = refusedCreationIn(ruled);
	const omitted = resource.tracked.filter((field) =>
		requests.some((one) => one.kind === 'read' && one.fields !== null && !(field in one.fields)),
	);
	const replaced = new Set(requests.flatMap((one) => one.replaced ?? []));
	const isAsync = uncertain.some(({ operation }) => isAcceptedResult(operation.output));
	const unfamiliar = uncertain.find(({ operation }) => !isAcceptedResult(operation.output))?.operation.output;
	return [
		...[...volatile].map((field) =>
			skip(
				`${name}.${field}`,
				`it changes without a request to change it. If it must not, add a hint: \`${hintFor('forbid', { type: 'lost-update', field }, resource)}\``,
			),
		),
		...(computed.length === 0
			? []
			: [
					skip(`computed fields of ${name} (${listOf(computed)})`, 'they are compared only before and after a restart'),
				]),
		...[...allowed].map((hint) => skip(`some anomalies of ${name}`, `the hint \`${hint}\` allows them`)),
		...(isTruncated ? [skip(`missing objects in GET ${collection}`, 'the list may be paginated')] : []),
		...(isAsync
			? [skip(`lost changes of ${name} with status 202`, 'such a request may take effect later, or never')]
			: []),
		...(unfamiliar === undefined
			? []
			: [
					skip(
						`lost changes of ${name} with a response such as ${formOf(unfamiliar, resource.objectFields)}`,
						'no successful request got one during learning',
					),
				]),
		...omitted.map((field) => skip(`${name}.${field} in some responses`, 'they omit it')),
		...[...replaced].map((field) =>
			skip(`0 and "" in ${name}.${field}`, 'no response has them, so they are assumed to get a default'),
		),
		...(refused === undefined ? [] : [skip(`the last writes of ${name}`, quoteRefusal(refused))]),
		...durabilityLimitsOf(ruled, volatile),
	];
}

function durabilityLimitsOf(
	{ resource, durability }: JudgedResource,
	volatile: ReadonlySet<string>,
): readonly SkippedCheck[] {
	const { name, requirements } = resource;
	const [loss] = durability.losses;
	if (loss !== undefined && requirements?.durable === false)
		return [skip(`durability of ${name}`, 'disabled by a hint')];
	const advice = `If it must, add a hint: \`${name} durable\``;
	const fields = [...durability.resets.keys()].filter((field) => !volatile.has(field));
	return [
		...(loss === undefined
			? []
			: [
					skip(
						`durability of ${name}`,
						`the data was not seen to survive a ${loss.kind} of the idle service. ${advice}`,
					),
				]),
		...fields.map((field) =>
			skip(`durability of ${name}.${field}`, `the value did not survive a crash of the idle service. ${advice}`),
		),
	];
}

/** The tested operations by method and path, each with the fields that were checked. */
function operationsOn(judged: JudgedResource): ReadonlyMap<string, TestedOperation> {
	const { resource, effects, requests, listExtent } = judged;
	const { route, collection, item, put, patch, tracked, unique, createdByPut } = resource;
	const operations = new Map<string, TestedOperation>();
	if (judged.judged === 0) return operations;
	const stem = (path: string): string => path.replace(/\/$/, '');
	/** A nested resource has the id of its parent in its paths. */
	const described = (path: string): string =>
		(path.startsWith(stem(collection)) ? stem(route) + path.slice(stem(collection).length) : path).replace(
			'{}',
			'{id}',
		);
	const succeeded = requests.filter(({ operation }) => operation.type === 'ok');
	const include = (kind: string, method: string, path: string, checked: readonly string[] = []): void => {
		if (!succeeded.some((request) => request.kind === kind && request.operation.f === method)) return;
		const operation = `${method} ${described(path)}`;
		operations.set(operation, { operation, checked });
	};
	const fields = tracked.map((field) => (unique.includes(field) ? `unique:${field}` : field));
	include('create', createdByPut ? 'PUT' : 'POST', createdByPut ? item : collection, fields);
	include('read', 'GET', item);
	if (put !== undefined) include('change', 'PUT', put.path, put.fields);
	if (patch !== undefined) include('change', 'PATCH', patch.path, patch.fields);
	include('delete', 'DELETE', item);
	if (listExtent !== undefined) operations.set(`GET ${route}`, { operation: `GET ${route}`, checked: [] });
	for (const effect of effects) include('add', effect.method, effect.path, [describeEffect(effect)]);
	return operations;
}

function describeEffect({ sign, field, bounded }: ApiEffect): string {
	return `${sign === 1 ? 'adds to' : 'takes from'} ${field}${bounded ? ', until 0' : ''}`;
}
