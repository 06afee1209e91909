import type { Operation, StoryStep } from '../../model/index.ts';
import type { Proof } from '../proof.ts';
import { hasRoles, type StorySubject } from '../subject.ts';
import { describeAnswerer, describeRival } from './describe-state.ts';
import { Leadership } from './leadership.ts';
import { Losses } from './losses.ts';
import { MissedChange } from './missed-change.ts';
import { NodeStates, stateKinds } from './node-states.ts';
import { type MessageRow, Replies } from './replies.ts';

/** What a trace shows of the nodes until an anomaly is complete. */
export interface NodeEvents {
	readonly replies: Replies;
	/** Set if the anomaly is about a missed change. */
	readonly missed: MissedChange | undefined;
	/** The steps that the story must have: losses of the change, decisive elections, and the node that gave the wrong answer. */
	readonly decisive: readonly StoryStep[];
	/** Other changes of the nodes' states, in order. */
	readonly others: readonly StoryStep[];
	/** One sentence; undefined if the trace shows no cause. */
	readonly cause: string | undefined;
}

/**
 * Reads a trace once, and parses only the lines that a story needs.
 *
 * @param operations those of the story
 */
export function readNodeEvents(
	subject: StorySubject,
	proof: Proof,
	operations: readonly Operation[],
	trace: Iterable<string>,
): NodeEvents {
	const { anomaly, setup } = subject;
	const states = new NodeStates();
	const replies = new Replies(operations);
	const losses = new Losses();
	const leadership = new Leadership(setup.system, setup.nodes.length);
	const missed = anomaly.missed && new MissedChange(subject, anomaly.missed, leadership);
	const kinds = [...stateKinds, 'lost', 'remove'].join('|');
	const wanted = new RegExp(`"kind":"(?:${kinds})"|"dest":"(?:${replies.clients.join('|')})"`);
	for (const line of trace) {
		const time = Number(/"time":(-?\d+)/.exec(line)?.[1]);
		if (time > proof.to) break;
		const isMissing = missed?.covers(time) === true;
		if (!isMissing && !wanted.test(line)) continue;
		const row = JSON.parse(line) as MessageRow;
		if (isMissing) missed?.read(row, states);
		if (!setup.isLinuxProgram) losses.read(row);
		replies.read(row, states);
		const change = states.read(row);
		if (change !== undefined) leadership.read(change);
	}
	const reply = proof.wrong && replies.to(proof.wrong);
	const answerer = hasRoles(setup) ? reply && describeAnswerer(reply) : undefined;
	const lost = missed?.losses() ?? [];
	const decisive = new Set([...(missed?.elections() ?? []), ...lost]);
	if (reply && answerer) decisive.add({ time: reply.sentAt, kind: 'state', subject: reply.node, text: answerer });
	// A long run has many changes that concern other operations.
	const others = setup.isScenario
		? [...leadership.steps, ...(lost.length === 0 ? losses.steps() : [])].sort((a, b) => a.time - b.time)
		: leadership.since(proof.wrong === undefined ? 0 : proof.from);
	return {
		replies,
		missed,
		decisive: [...decisive],
		others: others.filter((step) => !decisive.has(step)),
		cause: missed?.cause() ?? (reply && describeRival(reply)),
	};
}
