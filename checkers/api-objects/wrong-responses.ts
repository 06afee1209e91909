/**
 * The response to an addition may have the new value of the field. A service can read that value again after the addition, so any value
 * from the addition until its response is correct. A value that was computed from an earlier read is not. The value may include an
 * addition that fails and is rolled back later.
 */
import type { JsonValue } from '../../harness/model/index.ts';
import { inconsistent, type Model } from '../linearizability/model.ts';
import { type FieldState, type FieldStep, fieldModel } from './field-model.ts';
import type { ObjectLifetime } from './lifetimes.ts';
import type { ObjectRequest } from './object-requests.ts';
import { quoteWithTime } from './quote.ts';
import { type RequestStep, search, stepsOf } from './search.ts';
import { overlap, type RuleViolation, subjectOf } from './violation.ts';

interface ResponseState {
	readonly field: FieldState;
	/** The additions that have taken effect and have not read their result yet, by their `invoke`. */
	readonly unanswered: readonly number[];
	/** The amounts of the failed additions that have taken effect and can be rolled back. */
	readonly revocable: readonly number[];
}

/** `fieldModel` with the results of additions. An addition may have two steps: `add-first` and `answer`, or `add-revocably` and `roll-back`. */
const responseModel: Model<ResponseState> = {
	name: 'field with responses',
	description: 'a field whose additions return its value',
	initial: { field: fieldModel.initial, unanswered: [], revocable: [] },
	step(state, operation) {
		const { unanswered, revocable } = state;
		switch (operation.f) {
			case 'add-and-answer': {
				const [input, result] = operation.input as [JsonValue, JsonValue];
				const added = after(state, { f: 'add', input, output: null });
				return added === inconsistent ? added : afterAnswer(added, result);
			}
			case 'add-first': {
				const [addition, input] = operation.input as [number, JsonValue];
				return after({ ...state, unanswered: withAdded(unanswered, addition) }, { f: 'add', input, output: null });
			}
			case 'answer': {
				const [addition, result] = operation.input as [number, JsonValue];
				if (!unanswered.includes(addition)) return inconsistent;
				return afterAnswer({ ...state, unanswered: withRemoved(unanswered, addition) }, result);
			}
			case 'add-revocably': {
				const amount = operation.input as number;
				return after({ ...state, revocable: withAdded(revocable, amount) }, unboundedAddition(amount));
			}
			case 'roll-back': {
				const amount = operation.input as number;
				if (!revocable.includes(amount)) return inconsistent;
				return after({ ...state, revocable: withRemoved(revocable, amount) }, unboundedAddition(-amount));
			}
			default:
				return after(state, { f: operation.f, input: operation.input, output: null });
		}
	},
};

function after(state: ResponseState, step: FieldStep): ResponseState | typeof inconsistent {
	const field = fieldModel.step(state.field, { ...step, type: 'ok' });
	return field === inconsistent ? field : { ...state, field };
}

/** An addition that races with a deletion may succeed without an object. */
function afterAnswer(state: ResponseState, result: JsonValue): ResponseState | typeof inconsistent {
	return state.field === null ? state : after(state, { f: 'read', input: null, output: [result] });
}

function unboundedAddition(amount: number): FieldStep {
	return { f: 'add', input: [amount, false], output: null };
}

/** The result is sorted, so that equal states have equal JSON. */
function withAdded(numbers: readonly number[], number: number): readonly number[] {
	return [...numbers, number].sort((a, b) => a - b);
}

function withRemoved(numbers: readonly number[], number: number): readonly number[] {
	return numbers.toSpliced(numbers.indexOf(number), 1);
}

/** Checks the results of the additions to a field. Reads are left out, because a cache may answer them. */
export function wrongResponseIn(
	lifetime: ObjectLifetime,
	field: string,
	resets: readonly number[],
	deadline: number,
): RuleViolation | 'undecided' | undefined {
	const requests = lifetime.requests.filter(({ kind }) => kind !== 'read');
	const answered = requests
		.filter((one) => one.kind === 'add')
		.filter((one) => one.field === field && one.outcome === 'done' && one.result !== undefined);
	if (answered.length === 0) return undefined;
	const searchWith = (convert: (step: RequestStep) => readonly RequestStep[]) =>
		search(responseModel, { ...lifetime, requests }, (some) => stepsOf(some, field).flatMap(convert), resets, deadline);
	// Most services add and read atomically, which is much faster to check.
	const proof = searchWith(inOneStep) && searchWith(inTwoSteps);
	if (proof === undefined || proof === 'undecided') return proof;
	const last = answered.findLast((addition) => proof.includes(addition)) ?? answered.at(-1)!;
	const concurrent = answered.filter((addition) => overlap(addition, last));
	const results = concurrent.map((addition) => `${quoteWithTime(addition)} returns ${JSON.stringify(addition.result)}`);
	const message = `Wrong response: ${results.join(', ')}. No order of the requests gives ${subjectOf(lifetime.id, field)} these values.`;
	return { type: 'wrong-response', field, message, proof: [...proof, ...concurrent] };
}

/** Lets an addition read its result at once, and leaves out a refused one. Any other step stays as it is. */
function inOneStep({ request, step }: RequestStep): readonly RequestStep[] {
	if (request.kind !== 'add' || request.outcome === 'unknown') return [{ request, step }];
	if (request.outcome !== 'done') return [];
	if (request.result === undefined) return [{ request, step }];
	return [{ request, step: { f: 'add-and-answer', input: [step.input, request.result], output: null } }];
}

/** Splits an addition that has a result or has failed. Any other step stays as it is. */
function inTwoSteps({ request, step }: RequestStep): readonly RequestStep[] {
	if (request.kind !== 'add') return [{ request, step }];
	const { operation, outcome, amount, result } = request;
	if (outcome !== 'done') {
		// A refused addition is rolled back before its response. If nothing comes between its steps, it has had no effect.
		const failed: ObjectRequest = outcome === 'refused' ? { ...request, outcome: 'done' } : request;
		return ['add-revocably', 'roll-back'].map((f) => ({ request: failed, step: { f, input: amount, output: null } }));
	}
	if (result === undefined) return [{ request, step }];
	return [
		{ request, step: { f: 'add-first', input: [operation.invoked, step.input], output: null } },
		{ request, step: { f: 'answer', input: [operation.invoked, result], output: null } },
	];
}

/** If the value of a field is wrong, that explains the responses. A stale read does not. */
export function withoutExplainedResponses(violations: readonly RuleViolation[]): readonly RuleViolation[] {
	const causes = violations.filter(({ type }) => type !== 'wrong-response' && type !== 'stale-read');
	return violations.filter(
		({ type, field }) => type !== 'wrong-response' || !causes.some((cause) => cause.field === field),
	);
}
