import type { AnsweringNode, Inspection, NodeId, System } from '../../model/index.ts';
import { formatDuration } from '../../model/support/words.ts';
import { isLeader, type StateChange } from './node-states.ts';
import type { TracedReply } from './replies.ts';

/**
 * Describes a change of a node's state, in the terms of its system if it defines them; undefined if the change is not
 * relevant. If the change was seen late, the text says how much earlier it may have happened.
 */
export function describeState(
	{ describeChange = describeRole }: Pick<System, 'describeChange'>,
	{ time, node, before, after }: StateChange,
): string | undefined {
	const text = describeChange(node, before.state, after.state);
	if (text === undefined || before.askedAt === undefined) return text;
	return `${text} (up to ${formatDuration(time - before.askedAt, 2)} earlier)`;
}

function describeRole(node: NodeId, before: Inspection, after: Inspection): string | undefined {
	const was = before['role'];
	const is = after['role'];
	if (was === is || typeof is !== 'string') return undefined;
	if (isLeader(after)) return was === undefined ? undefined : `${node} becomes ${is}${ofTerm(after)}`;
	return isLeader(before) ? `${node} is no longer ${was}` : undefined;
}

function ofTerm({ term }: Inspection): string {
	return typeof term === 'number' ? ` of term ${term}` : '';
}

/**
 * Describes the node that gave an impossible reply: `n5 has been leader of term 40 for 17 ms when it answers, and has
 * applied 3 of its 5 log entries`. Undefined for a node without a role.
 */
export function describeAnswerer(reply: TracedReply): string | undefined {
	const { node, known, sentAt } = reply;
	const { state, since, askedAt } = known;
	if (typeof state['role'] !== 'string') return undefined;
	const office = officeOf(state);
	const lateMs = stateAgeOf(reply);
	if (lateMs > 0) return `${node} answers. ${formatDuration(lateMs * 1e6, 2)} before, it was ${office}`;
	const held = askedAt === undefined ? `has been ${office} for ${formatDuration(sentAt - since, 2)}` : `is ${office}`;
	const applied = appliedOf(state);
	return `${node} ${held} when it answers${applied === undefined ? '' : `, and has applied ${applied}`}`;
}

/**
 * Describes a node that answered although another one led: `n1 answered as leader of term 40, 20 ms after n5 had become leader of
 * term 41.` Undefined if there was no other leader.
 */
export function describeRival(reply: TracedReply): string | undefined {
	const { node, known, rival } = reply;
	if (rival === undefined || typeof known.state['role'] !== 'string') return undefined;
	const office = officeOf(known.state);
	const lateMs = stateAgeOf(reply);
	const was =
		lateMs === 0
			? `${node} answered as ${office}`
			: `${node} was ${office} ${formatDuration(lateMs * 1e6, 2)} before it answered`;
	if (rival.term === known.state['term']) return `${was}, and ${rival.node} had led that term too.`;
	const when = known.askedAt === undefined ? `${formatDuration(rival.heldFor, 2)} after` : 'and';
	return `${was}, ${when} ${rival.node} had become leader of term ${rival.term}.`;
}

/** The node, with its role and its term, ballot or epoch if these are known for the moment of its reply. */
export function answeringNode(reply: TracedReply): AnsweringNode {
	const { node } = reply;
	const state = stateAgeOf(reply) === 0 ? reply.known.state : {};
	const { role } = state;
	const period = ['term', 'ballot', 'epoch'].find((name) => typeof state[name] === 'number');
	const words = [
		...(typeof role === 'string' ? [role] : []),
		...(period === undefined ? [] : [`${period} ${state[period]}`]),
	];
	return words.length === 0 ? { node } : { node, part: words.join(', ') };
}

/** How old the state of the node was when it answered, in milliseconds; 0 if it was exact. */
export function stateAgeOf({ known: { askedAt }, sentAt }: Pick<TracedReply, 'known' | 'sentAt'>): number {
	return askedAt === undefined ? 0 : Math.max(0, sentAt - askedAt) / 1e6;
}

function officeOf(state: Inspection): string {
	return `${state['role']}${ofTerm(state)}`;
}

/** `3 of its 5 log entries`, if the node has not applied all. */
export function appliedOf({ lastApplied, lastIndex }: Inspection): string | undefined {
	const lags = typeof lastApplied === 'number' && typeof lastIndex === 'number' && lastApplied < lastIndex;
	return lags ? `${lastApplied} of its ${lastIndex} log entries` : undefined;
}
