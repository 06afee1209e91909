/** A 4xx tells the client that its request had no effect. No sequential run has to show otherwise, so each exception is to review. */
import { stepOf } from './field-model.ts';
import type { ObjectLifetime } from './lifetimes.ts';
import type { ObjectRequest } from './object-requests.ts';
import { quoteWithTime } from './quote.ts';
import { mayDeleteBetween, type RuleViolation, subjectOf } from './violation.ts';

/**
 * The lifetime in which refused requests count as rejected. Those that overlap a deletion stay: a `PUT` may write, then find its object
 * deleted, and return 404.
 */
export function withoutRefusals({ id, requests, rejected }: ObjectLifetime): ObjectLifetime {
	const meetsDeletion = (request: ObjectRequest): boolean =>
		requests.some((other) => other !== request && mayDeleteBetween(other, request, request));
	const refusals = new Set(requests.filter((one) => one.outcome === 'refused' && !meetsDeletion(one)));
	return { id, requests: requests.filter((one) => !refusals.has(one)), rejected: [...rejected, ...refusals] };
}

/**
 * Describes a violation that disappears if refused requests may have an effect.
 *
 * @param lifetime a result of `withoutRefusals`
 * @param violation the violation in that lifetime
 */
export function refusedWrite({ id, rejected }: ObjectLifetime, violation: RuleViolation): RuleViolation {
	const { field, proof } = violation;
	const end = Math.max(...proof.map(({ operation }) => operation.completed));
	const refusals = rejected.filter((one) => one.outcome === 'refused' && stepOf(one, field) !== undefined);
	const suspects = refusals.filter(({ operation }) => operation.invoked < end);
	const suspect = suspects.find((one) => proof.includes(one)) ?? suspects.at(-1) ?? refusals[0]!;
	const message = `Refused write: ${quoteWithTime(suspect)} got status ${suspect.operation.status}, but only an effect of such a request explains what the responses say about ${subjectOf(id, field)}.`;
	return { ...violation, type: 'refused-write', message, proof: [...proof, suspect], isSpontaneous: false };
}
