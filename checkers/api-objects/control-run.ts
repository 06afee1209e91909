/**
 * A learned rule is a hypothesis. The control run sends the same requests to a fresh copy of the service, one at a time and without
 * faults. If it also violates a rule, the service does not guarantee that rule, and violations of it are not reported as bugs.
 *
 * The runs are compared by rule and not by object: a timer hits other objects in each run.
 */
import type { ApiBehavior, ApiResource } from '../../harness/model/index.ts';
import type { JudgedResource } from './judge-resource.ts';
import { type RuleViolation, restsOnRead } from './violation.ts';

/** How a violation is classified after the control run. */
export type Classification =
	/** The control run kept the rule, or a `hint` forbids the behavior. */
	| { readonly kind: 'confirmed'; readonly hint?: ApiBehavior }
	/** There is no control run yet, or it did not test the rule. */
	| { readonly kind: 'unconfirmed' }
	/** A hint allows the behavior. */
	| { readonly kind: 'allowed'; readonly behavior: ApiBehavior }
	/** The field changes without a request to its object. */
	| { readonly kind: 'volatile'; readonly field: string }
	/** The list of the control run may be truncated, so nothing shows that the list must have every object. */
	| { readonly kind: 'truncated' }
	/** The control run has a behavior that explains the violation, or no control run can prove that it is a bug. */
	| { readonly kind: 'to-review'; readonly behavior: ApiBehavior };

/** The behaviors that are to review even if the control run does not have them. */
export const reasonsToReview: Partial<Record<ApiBehavior['type'], string>> = {
	'merged-update': 'Some services merge concurrent changes on purpose, and sequential requests cannot show that',
	'refused-write': 'Clients take a 4xx to mean that nothing has changed, but some services keep the effect on purpose',
	'wrong-response': 'Some services compute the response from a copy that they have loaded before the change',
};

/**
 * Returns the function that classifies the violations of a resource.
 *
 * @param control the same resource in the control run; undefined if there is none
 */
export function classificationsOf(
	resource: ApiResource,
	control: JudgedResource | undefined,
): (violation: RuleViolation) => Classification {
	const { allowed = [], forbidden = [] } = resource.requirements ?? {};
	const isForbidden = (behavior: ApiBehavior): boolean => forbidden.some((hint) => names(hint, behavior));
	const volatile = volatileFieldsOf(control).filter((field) => !isForbidden({ type: 'lost-update', field }));
	const behaviors = behaviorsOf(control, volatile);
	return (violation) => {
		const { type, field } = violation;
		const explainsIt = (behavior: ApiBehavior): boolean => explains(behavior, violation, resource);
		const hint = forbidden.find((one) => names(one, violation));
		if (hint !== undefined) return { kind: 'confirmed', hint };
		const intended = allowed.find(explainsIt);
		if (intended !== undefined) return { kind: 'allowed', behavior: intended };
		if (field !== undefined && volatile.includes(field)) return { kind: 'volatile', field };
		const explaining = behaviors.filter(explainsIt);
		const behavior = explaining.find((one) => !isForbidden(one));
		if (behavior !== undefined) return { kind: 'to-review', behavior };
		if (explaining[0] !== undefined) return { kind: 'confirmed', hint: explaining[0] };
		if (control === undefined) return { kind: 'unconfirmed' };
		if (type in reasonsToReview)
			return { kind: 'to-review', behavior: { type, ...(field !== undefined && { field }) } };
		if (!hasTested(control, violation)) return { kind: 'unconfirmed' };
		const mayBePage = control.listExtent !== 'whole' || control.listLength <= (violation.pageSize ?? 0);
		return type === 'missing-object' && mayBePage ? { kind: 'truncated' } : { kind: 'confirmed' };
	};
}

function volatileFieldsOf(control: JudgedResource | undefined): readonly string[] {
	const changed = control?.violations.flatMap(({ field, isSpontaneous }) => (isSpontaneous && field) || []);
	return [...new Set([...(control?.resource.volatile ?? []), ...(changed ?? [])])];
}

/** The behaviors of the control run. Those that explain the most come first, so that one hint accepts as much as possible. */
function behaviorsOf(control: JudgedResource | undefined, volatile: readonly string[]): readonly ApiBehavior[] {
	const behaviors = new Map<string, ApiBehavior>();
	const violations = control?.violations.filter(({ field }) => field === undefined || !volatile.includes(field)) ?? [];
	const hasStaleReads = violations.some(({ type }) => type === 'stale-read');
	for (const violation of violations) {
		const { type, field } = violation;
		// Such a value is probably stale too, and must not excuse more than a stale read does.
		if (hasStaleReads && type === 'lost-update' && restsOnRead(violation)) continue;
		const behavior = field === undefined || type === 'stale-read' ? { type } : { type, field };
		behaviors.set(JSON.stringify(behavior), behavior);
	}
	const rank = ({ type }: ApiBehavior): number => (type === 'duplicated-id' ? 0 : type === 'stale-read' ? 1 : 2);
	return [...behaviors.values()].sort((a, b) => rank(a) - rank(b));
}

function names(hint: ApiBehavior, { type, field }: ApiBehavior): boolean {
	return hint.type === type && (hint.field === undefined || hint.field === field);
}

/** Whether a service with this behavior can cause the violation without a bug. */
function explains(behavior: ApiBehavior, violation: RuleViolation, { put, patch }: ApiResource): boolean {
	const { type, field } = violation;
	if (behavior.field !== undefined && behavior.field !== field) return false;
	if (behavior.type === type) return true;
	const isAboutValue = field !== undefined && type !== 'duplicated-value';
	switch (behavior.type) {
		// A creation may return or overwrite any existing object.
		case 'duplicated-id':
			return true;
		// Any read may be stale. That does not explain the responses to writes.
		case 'stale-read':
			return restsOnRead(violation);
		// An object that disappears frees its id and its unique values, and an upsert creates it again with other values.
		case 'lost-object':
			if (isAboutValue) return put?.whenAbsent === 'creates' || patch?.whenAbsent === 'creates';
			return ['missing-object', 'duplicated-id', 'duplicated-value', 'impossible-answers', 'refused-write'].includes(
				type,
			);
		case 'deleted-object':
			if (isAboutValue) return violation.mayBeDeletion === true;
			return field === undefined && ['stale-read', 'impossible-answers', 'refused-write'].includes(type);
		case 'lost-update':
		case 'oversold':
			return isAboutValue;
		case 'impossible-answers':
			return behavior.field === undefined || isAboutValue;
		default:
			return false;
	}
}

/** Whether the control run has checked the rule: it knows the field, and each kind of request in the proof has succeeded there. */
function hasTested(control: JudgedResource, { type, field, proof, list }: RuleViolation): boolean {
	const { resource, requests, judged, undecided, listExtent } = control;
	const fields = type === 'duplicated-value' ? resource.unique : resource.tracked;
	if (judged === 0 || undecided > 0 || (field !== undefined && !fields.includes(field))) return false;
	if (list !== undefined && listExtent === undefined) return false;
	return proof
		.filter(({ operation }) => operation.type === 'ok')
		.every(({ kind, operation: { f } }) =>
			requests.some((other) => other.kind === kind && other.operation.f === f && other.operation.type === 'ok'),
		);
}
