/**
 * The response to an addition may have the new value of the field. A service can read that value again after the addition, so any value
 * from the addition until its response is correct. A value that was computed from an earlier read is not.
 */
import type { JsonValue } from '../../harness/model/index.ts';
import { inconsistent, type Model } from '../linearizability/model.ts';
import { type FieldState, fieldModel } from './field-model.ts';
import type { ObjectLifetime } from './lifetimes.ts';
import type { ObjectRequest, RequestOf } from './object-requests.ts';
import { quoteWithTime } from './quote.ts';
import { type RequestStep, search, stepsOf } from './search.ts';
import { mayComeBetween, overlap, type RuleViolation, subjectOf } from './violation.ts';

type Addition = RequestOf<'add'>;

interface ResponseState {
	readonly field: FieldState;
	/** The additions that have taken effect and have not read their result yet, by their `invoke`, in ascending order. */
	readonly unanswered: readonly number[];
}

/** `fieldModel` with an addition in two steps: `add-first`, and later `answer`. */
const responseModel: Model<ResponseState> = {
	name: 'field with responses',
	description: 'a field whose additions return its value',
	initial: { field: fieldModel.initial, unanswered: [] },
	step({ field, unanswered }, operation) {
		if (operation.f === 'add-first') {
			const [addition, input] = operation.input as [number, JsonValue];
			const waiting = [...unanswered, addition].sort((a, b) => a - b);
			return stateOf(fieldModel.step(field, { ...operation, f: 'add', input }), waiting);
		}
		if (operation.f === 'answer') {
			const [addition, result] = operation.input as [number, JsonValue];
			if (!unanswered.includes(addition)) return inconsistent;
			const waiting = unanswered.filter((other) => other !== addition);
			// An addition that races with a deletion may succeed without an object.
			if (field === null) return stateOf(field, waiting);
			return stateOf(fieldModel.step(field, { type: 'ok', f: 'read', input: null, output: [result] }), waiting);
		}
		return stateOf(fieldModel.step(field, operation), unanswered);
	},
};

function stateOf(
	field: FieldState | typeof inconsistent,
	unanswered: readonly number[],
): ResponseState | typeof inconsistent {
	return field === inconsistent ? field : { field, unanswered };
}

/** Checks the results of the additions to a field. Reads are left out, because a cache may answer them. */
export function wrongResponseIn(
	lifetime: ObjectLifetime,
	field: string,
	resets: readonly number[],
	deadline: number,
): RuleViolation | 'undecided' | undefined {
	const requests = lifetime.requests.filter(({ kind }) => kind !== 'read');
	const answered = answeredAdditionsIn(requests, field);
	if (answered.length === 0) return undefined;
	const stepsFor = (some: readonly ObjectRequest[]): readonly RequestStep[] =>
		stepsOf(some, field).flatMap((one) => {
			const addition = answered.find((other) => other === one.request);
			return addition === undefined ? one : inTwoSteps(addition, one);
		});
	const proof = search(responseModel, { ...lifetime, requests }, stepsFor, resets, deadline);
	if (proof === undefined || proof === 'undecided') return proof;
	const last = answered.findLast((addition) => proof.includes(addition)) ?? answered.at(-1)!;
	const concurrent = answered.filter((addition) => overlap(addition, last));
	const results = concurrent.map((addition) => `${quoteWithTime(addition)} returns ${JSON.stringify(addition.result)}`);
	const message = `Wrong response: ${results.join(', ')}. No order of the requests gives ${subjectOf(lifetime.id, field)} these values.`;
	return { type: 'wrong-response', field, message, proof: [...proof, ...concurrent] };
}

/** The additions with a result. One that overlaps a failed addition is left out: it may have seen that one before its rollback. */
function answeredAdditionsIn(requests: readonly ObjectRequest[], field: string): readonly Addition[] {
	const additions = requests.filter((one): one is Addition => one.kind === 'add' && one.field === field);
	const failed = additions.filter(({ outcome }) => outcome !== 'done');
	return additions.filter(
		(one) =>
			one.outcome === 'done' && one.result !== undefined && !failed.some((other) => mayComeBetween(other, one, one)),
	);
}

function inTwoSteps({ operation, result = null }: Addition, { request, step }: RequestStep): readonly RequestStep[] {
	return [
		{ request, step: { f: 'add-first', input: [operation.invoked, step.input], output: null } },
		{ request, step: { f: 'answer', input: [operation.invoked, result], output: null } },
	];
}

/** If additions to a field get lost, that explains their responses. */
export function withoutExplainedResponses(violations: readonly RuleViolation[]): readonly RuleViolation[] {
	const causes = violations.filter(({ type }) => ['lost-update', 'oversold', 'impossible-answers'].includes(type));
	return violations.filter(
		({ type, field }) => type !== 'wrong-response' || !causes.some((cause) => cause.field === field),
	);
}
