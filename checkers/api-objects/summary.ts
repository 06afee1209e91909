import {
	type ApiBehavior,
	type ApiEffect,
	type ApiResource,
	formOf,
	type History,
	isAcceptedResult,
	learn,
	lessonsIn,
} from '../../harness/model/index.ts';
import type { Classification } from './control-run.ts';
import { describeRefusal } from './final-refusal.ts';
import type { JudgedResource } from './judge-resource.ts';
import type { Violation } from './violation.ts';

/** A resource with the classification of each of its violations. */
export interface ClassifiedResource extends JudgedResource {
	/** Whether `finalRefusal` is normal: the control run has one too, such as a quota, or a crash has removed the objects that it needs. */
	readonly isRefusalExplained: boolean;
	readonly rulings: readonly (Classification & { readonly violation: Violation })[];
}

/** `allow lost-update in items.status` */
export function hintFor(verb: 'allow' | 'forbid', { type, field }: ApiBehavior, { name }: ApiResource): string {
	return `${verb} ${type} in ${name}${field === undefined ? '' : `.${field}`}`;
}

/** What was tested and what was skipped, one line each. Undefined if nothing was learned. */
export function summaryOf(history: History, resources: readonly ClassifiedResource[]): string | undefined {
	const lessons = lessonsIn(history.events());
	if (lessons.length === 0) return undefined;
	const skipped = lessons.flatMap((lesson) => ('skipped' in lesson ? lesson : []));
	const [signIn] = lessons.flatMap((lesson) => ('signedIn' in lesson ? lesson.signedIn : []));
	const user = signIn === undefined ? '' : `, as a user that signed in with ${signIn}`;
	const lines = [
		...resources.map((resource) => [...operationsOn(resource).values()].join(', ')).filter((line) => line !== ''),
		...skipped.map(({ skipped: what, reason }) => `Skipped ${what}: ${reason}`),
		...(hasLearnedAll(history) ? [] : ['Skipped the rest: learning is limited to half of the run. Increase `--time`']),
		...resources.flatMap(limitsOf),
	];
	const total = operationCountOf(history);
	const head = `Tested ${testedOperationsOf(resources).size}${total > 0 ? ` of ${total}` : ''} operations of the API${user}:`;
	return [head, ...lines.map((line) => `  ${line}`)].join('\n');
}

/** The number of operations in the description. */
export function operationCountOf(history: History): number {
	return lessonsIn(history.events()).find((lesson) => 'operations' in lesson)?.operations ?? 0;
}

/** The method and path of each operation that has succeeded and was checked. */
export function testedOperationsOf(resources: readonly JudgedResource[]): ReadonlySet<string> {
	return new Set(resources.flatMap((resource) => [...operationsOn(resource).keys()]));
}

function hasLearnedAll(history: History): boolean {
	return [...history.operations()].some(({ f, type, output }) => f === learn && type === 'ok' && output === null);
}

/** What was not checked in a resource, and why. */
function limitsOf(ruled: ClassifiedResource): readonly string[] {
	const { resource, rulings, requests, judged, listExtent } = ruled;
	const { name, collection } = resource;
	if (judged === 0) return [`Skipped ${collection}: after learning, no object could be created and read`];
	const volatile = new Set([
		...resource.volatile,
		...rulings.flatMap((one) => (one.kind === 'volatile' ? one.field : [])),
	]);
	const allowed = new Set(
		rulings.flatMap((one) => (one.kind === 'allowed' ? hintFor('allow', one.behavior, resource) : [])),
	);
	const isTruncated = listExtent === 'page' || rulings.some(({ kind }) => kind === 'truncated');
	const uncertain = requests.filter(({ outcome, operation }) => outcome === 'unknown' && operation.type === 'ok');
	const omitted = resource.tracked.filter((field) =>
		requests.some((one) => one.kind === 'read' && one.fields !== null && !(field in one.fields)),
	);
	const replaced = new Set(requests.flatMap((one) => one.replaced ?? []));
	const isAsync = uncertain.some(({ operation }) => isAcceptedResult(operation.output));
	const unfamiliar = uncertain.find(({ operation }) => !isAcceptedResult(operation.output))?.operation.output;
	return [
		...[...volatile].map(
			(field) =>
				`Skipped ${name}.${field}: it changes without a request to change it. If it must not, add a hint: \`${hintFor('forbid', { type: 'lost-update', field }, resource)}\``,
		),
		...[...allowed].map((hint) => `Ignored anomalies because of the hint \`${hint}\``),
		...(isTruncated ? [`Skipped missing objects in GET ${collection}: the list may be paginated`] : []),
		...(isAsync
			? [`Skipped lost changes of ${name} with status 202: such a request may take effect later, or never`]
			: []),
		...(unfamiliar === undefined
			? []
			: [
					`Skipped lost changes of ${name} with a response such as ${formOf(unfamiliar, resource.objectFields)}: no successful request got one during learning`,
				]),
		...omitted.map((field) => `Skipped ${name}.${field} in responses that omit it`),
		...[...replaced].map((field) => `Assumed that ${name}.${field} gets a default for 0 or "": no response has them`),
		...(ruled.finalRefusal === undefined || !ruled.isRefusalExplained
			? []
			: [`Skipped the last writes of ${name}: ${describeRefusal(ruled.finalRefusal)}`]),
		...durabilityLimitsOf(ruled, volatile),
	];
}

function durabilityLimitsOf(
	{ resource, durability }: JudgedResource,
	volatile: ReadonlySet<string>,
): readonly string[] {
	const { name, requirements } = resource;
	const [loss] = durability.losses;
	if (loss !== undefined && requirements?.durable === false)
		return [`Skipped durability of ${name}: disabled by a hint`];
	const advice = `If it must, add a hint: \`${name} durable\``;
	const fields = [...durability.resets.keys()].filter((field) => !volatile.has(field));
	return [
		...(loss === undefined
			? []
			: [`Skipped durability of ${name}: the data did not survive a ${loss.kind} of the idle service. ${advice}`]),
		...fields.map(
			(field) =>
				`Skipped durability of ${name}.${field}: the value did not survive a crash of the idle service. ${advice}`,
		),
	];
}

/** The tested operations by method and path, each with the fields that were checked. */
function operationsOn(judged: JudgedResource): ReadonlyMap<string, string> {
	const { resource, effects, requests, listExtent } = judged;
	const { collection, item, put, patch, tracked, unique, createdByPut } = resource;
	const operations = new Map<string, string>();
	if (judged.judged === 0) return operations;
	const succeeded = requests.filter(({ operation }) => operation.type === 'ok');
	const include = (kind: string, method: string, path: string, details: readonly string[] = []): void => {
		if (!succeeded.some((request) => request.kind === kind && request.operation.f === method)) return;
		const name = `${method} ${path.replace('{}', '{id}')}`;
		operations.set(name, details.length === 0 ? name : `${name} (${details.join(' ')})`);
	};
	const fields = tracked.map((field) => (unique.includes(field) ? `unique:${field}` : field));
	include('create', createdByPut ? 'PUT' : 'POST', createdByPut ? item : collection, fields);
	include('read', 'GET', item);
	if (put !== undefined) include('change', 'PUT', put.path, put.fields);
	if (patch !== undefined) include('change', 'PATCH', patch.path, patch.fields);
	include('delete', 'DELETE', item);
	if (listExtent !== undefined) operations.set(`GET ${collection}`, `GET ${collection}`);
	for (const effect of effects) include('add', effect.method, effect.path, [describeEffect(effect)]);
	return operations;
}

function describeEffect({ sign, field, bounded }: ApiEffect): string {
	return `${sign === 1 ? 'adds to' : 'takes from'} ${field}${bounded ? ', until 0' : ''}`;
}
