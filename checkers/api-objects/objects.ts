import { History, isSameJson } from '../../harness/model/index.ts';
import { nowUnlessInterrupted } from '../../harness/model/support/interruption.ts';
import { checkHistory } from '../linearizability/check-history.ts';
import { existenceViolation } from './existence-violation.ts';
import { type FieldStep, fieldModel, reset, stepOf } from './field-model.ts';
import { fieldViolation } from './field-violation.ts';
import { lifetimesOf, type ObjectLifetime, untilGone } from './lifetimes.ts';
import type { ObjectRequest } from './object-requests.ts';
import { refusedWrite, withoutRefusals } from './refused-writes.ts';
import type { ResourceHistory } from './resource-history.ts';
import { type RuleViolation, restsOnRead } from './violation.ts';

/** The timeout for one field of one object. */
const fieldTimeoutMs = 2000;

export interface JudgedObjects {
	readonly violations: readonly RuleViolation[];
	/** The number of objects that were created and read. */
	readonly judged: number;
	/** The number of objects whose check timed out. */
	readonly undecided: number;
}

/** Checks that each object is linearizable, field by field: a response that mixes two changes for a moment is not an anomaly. */
export function judgeObjects(history: ResourceHistory, deadline: number): JudgedObjects {
	const lifetimes = lifetimesOf(history).filter(({ requests }) => requests.some(({ kind }) => kind === 'read'));
	const results = lifetimes.map((lifetime) => judgeLifetime(lifetime, history, deadline));
	return {
		violations: results.flat().filter((result) => result !== 'undecided'),
		judged: lifetimes.length,
		undecided: results.filter((result) => result.includes('undecided')).length,
	};
}

/**
 * If an object is missing or has reappeared, that explains its later values. Its fields are then checked only until it was first gone.
 */
function judgeLifetime(
	whole: ObjectLifetime,
	history: ResourceHistory,
	deadline: number,
): readonly (RuleViolation | 'undecided')[] {
	const existence = judgeRule(whole, undefined, [], deadline);
	if (existence.includes('undecided')) return existence;
	const lifetime = existence.length === 0 ? whole : untilGone(whole);
	const { resource, durability } = history;
	return [
		...existence,
		...resource.tracked.flatMap((field) => judgeRule(lifetime, field, durability.resets.get(field) ?? [], deadline)),
	];
}

/**
 * Checks a field, or else whether the object exists. After a wrong read it checks the writes alone: a cache can explain the read, but not
 * their responses.
 */
function judgeRule(
	lifetime: ObjectLifetime,
	field: string | undefined,
	resets: readonly number[],
	deadline: number,
): readonly (RuleViolation | 'undecided')[] {
	const violation = violationIn(lifetime, field, resets, deadline);
	if (violation === undefined) return [];
	if (violation === 'undecided') return [violation];
	if (!restsOnRead(violation)) return [violation];
	const writes = { ...lifetime, requests: lifetime.requests.filter(({ kind }) => kind !== 'read') };
	return [violation, ...judgeRule(writes, field, resets, deadline)];
}

/** Prefers a violation that remains if refused requests may have an effect. */
function violationIn(
	lifetime: ObjectLifetime,
	field: string | undefined,
	resets: readonly number[],
	deadline: number,
): RuleViolation | 'undecided' | undefined {
	const check = (one: ObjectLifetime): RuleViolation | 'undecided' | undefined => {
		const proof = search(one, (requests) => stepsOf(requests, field), resets, deadline);
		if (proof === undefined || proof === 'undecided') return proof;
		return field === undefined ? existenceViolation(one, proof) : explainField(one, field, proof, resets, deadline);
	};
	const strict = withoutRefusals(lifetime);
	const violation = check(strict);
	if (violation === undefined || strict.requests.length === lifetime.requests.length) return violation;
	return check(lifetime) ?? (violation === 'undecided' ? violation : refusedWrite(strict, violation));
}

/** Prefers a violation that remains if a `DELETE` may change the field. */
function explainField(
	lifetime: ObjectLifetime,
	field: string,
	proof: readonly ObjectRequest[],
	resets: readonly number[],
	deadline: number,
): RuleViolation | 'undecided' {
	const changes = lifetime.requests
		.filter(({ kind }) => kind === 'delete')
		.map((request) => ({ request, step: reset }));
	const withChanges = (requests: readonly ObjectRequest[]) => [...stepsOf(requests, field), ...changes];
	const remaining = changes.length === 0 ? proof : search(lifetime, withChanges, resets, deadline);
	if (remaining === 'undecided') return remaining;
	return { ...fieldViolation(lifetime, field, remaining ?? proof), mayBeDeletion: remaining === undefined };
}

/**
 * Returns requests that no order explains, or undefined if there is an order. The first attempt is faster: it assumes that refused
 * requests and creations without an id had no effect.
 */
function search(
	{ requests }: ObjectLifetime,
	stepsFor: (requests: readonly ObjectRequest[]) => readonly RequestStep[],
	resets: readonly number[],
	deadline: number,
): readonly ObjectRequest[] | 'undecided' | undefined {
	const likely = requests.filter(({ id, outcome }) => id !== undefined && outcome !== 'refused');
	let proof: readonly ObjectRequest[] | 'undecided' = 'undecided';
	for (const attempt of likely.length < requests.length ? [likely, requests] : [requests]) {
		const timeoutMs = Math.min(fieldTimeoutMs, deadline - nowUnlessInterrupted());
		if (timeoutMs <= 0) return 'undecided';
		const { history, origins } = historyOf(stepsFor(attempt), resets);
		const { valid, anomalies } = checkHistory(history, { model: fieldModel, timeoutMs });
		if (valid === true) return undefined;
		proof =
			valid === false ? (anomalies[0]?.operations ?? []).flatMap((index) => origins.get(index) ?? []) : 'undecided';
	}
	return proof;
}

interface RequestStep {
	readonly request: ObjectRequest;
	readonly step: FieldStep;
}

/** A write with an unknown outcome explains nothing unless a read has returned its value, so it is left out. */
function stepsOf(requests: readonly ObjectRequest[], field: string | undefined): readonly RequestStep[] {
	const steps = requests.flatMap((request) => {
		const step = stepOf(request, field);
		return step === undefined ? [] : { request, step };
	});
	const hasSums = steps.some(({ step }) => step.f === 'add');
	const seen = steps.filter(({ step }) => step.f === 'read').map(({ step }) => step.output);
	return steps.filter(({ request, step: { f, input } }) => {
		if (request.outcome === 'done' || (f !== 'write' && f !== 'write-or-ignore')) return true;
		return field !== undefined && (hasSums || seen.some((value) => isSameJson(value, input)));
	});
}

/** The history for `fieldModel`, and the request of each `invoke` in it. */
function historyOf(
	steps: readonly RequestStep[],
	resets: readonly number[],
): { readonly history: History; readonly origins: ReadonlyMap<number, ObjectRequest> } {
	const events = steps.flatMap(({ request, step }, process) => {
		const { invoked, invokedAt, completed, completedAt } = request.operation;
		const invoke = { process, request, step, type: 'invoke' as const, index: invoked, time: invokedAt };
		const ok = { ...invoke, type: 'ok' as const, index: completed, time: completedAt };
		return request.outcome === 'done' ? [invoke, ok] : [invoke];
	});
	const history = new History();
	const origins = new Map<number, ObjectRequest>();
	let before = Number.POSITIVE_INFINITY;
	for (const { process, request, step, type, time } of events.sort((a, b) => a.index - b.index)) {
		if (resets.some((at) => before < at && at <= time))
			history.append({ process: steps.length + history.length, type: 'invoke', f: reset.f, value: null, time });
		const index = history.append({ process, type, f: step.f, value: type === 'ok' ? step.output : step.input, time });
		if (type === 'invoke') origins.set(index, request);
		before = time;
	}
	return { history, origins };
}
