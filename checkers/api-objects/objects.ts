import { existenceViolation } from './existence-violation.ts';
import { fieldModel, reset } from './field-model.ts';
import { fieldViolation } from './field-violation.ts';
import { lifetimesOf, type ObjectLifetime, untilGone } from './lifetimes.ts';
import type { ObjectRequest } from './object-requests.ts';
import { refusedWrite, withoutRefusals } from './refused-writes.ts';
import type { ResourceHistory } from './resource-history.ts';
import { search, stepsOf } from './search.ts';
import { type RuleViolation, restsOnRead } from './violation.ts';
import { withoutExplainedResponses, wrongResponseIn } from './wrong-responses.ts';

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
		violations: withoutExplainedResponses(results.flat().filter((result) => result !== 'undecided')),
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
	const ofFields = resource.tracked.flatMap((field) => {
		const resets = durability.resets.get(field) ?? [];
		return [
			judgeRule(lifetime, field, resets, deadline),
			wrongResponseIn(lifetime, field, resets, deadline) ?? [],
		].flat();
	});
	return [...existence, ...ofFields];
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
		const proof = search(fieldModel, one, (requests) => stepsOf(requests, field), resets, deadline);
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
	const remaining = changes.length === 0 ? proof : search(fieldModel, lifetime, withChanges, resets, deadline);
	if (remaining === 'undecided') return remaining;
	return { ...fieldViolation(lifetime, field, remaining ?? proof), mayBeDeletion: remaining === undefined };
}
