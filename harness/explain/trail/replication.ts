/** The messages between nodes that carried a value which one of them lacks. */
import { changedValue } from '../../model/client/change-pattern.ts';
import { type NodeId, type Operation, type StoryStep, truncate } from '../../model/index.ts';
import { isClient } from '../../model/node/message.ts';
import { formatDuration } from '../../model/support/words.ts';
import type { WireMessage } from '../../wire/conversation.ts';
import { isChange, type MissingValue } from '../proof.ts';
import type { Hop } from './hops.ts';
import type { HopSteps } from './steps.ts';
import { valuesIn } from './values.ts';

/** One direction of a hop. */
interface Message extends WireMessage {
	readonly hop: Hop;
	readonly sender: NodeId;
	readonly receiver: NodeId;
	readonly isAnswer: boolean;
}

/** A run until its anomaly. */
export interface Replication {
	readonly hops: readonly Hop[];
	readonly operations: readonly Operation[];
	readonly words: HopSteps;
	/** Whether all connections were decoded. Otherwise a node may have got the value unseen. */
	readonly isComplete: boolean;
	/** When the wrong answer came, in nanoseconds. Infinite for replicas that never agree. */
	readonly until: number;
}

/** In characters. */
const headLength = 70;
const aroundValue = 40;
/** A message that takes longer is late, in nanoseconds. */
const lateNanos = 0.5e9;

/** The first message with the value to each node, and what the node that lacks it has got instead. */
export function replicationSteps({ change, node }: MissingValue, run: Replication): readonly StoryStep[] {
	const value = String(changedValue(change));
	const messages = run.hops.filter(({ conversation }) => !isClient(conversation.from)).flatMap(messagesOf);
	const carriers = carriersOf(change, messages, run).filter(({ sentAt }) => sentAt <= run.until);
	const hasArrived = ({ arrivedAt }: Message): boolean => arrivedAt !== null && arrivedAt <= run.until;
	const firsts = [...new Set(carriers.map(({ receiver }) => receiver))].map((receiver) => {
		const own = carriers.filter((one) => one.receiver === receiver);
		return own.find(hasArrived) ?? own[0]!;
	});
	const steps = firsts.map((message) => stepOf(message, excerptOf(message, value), run));
	const hasHadIt = carriers.some((one) => one.sender === node || (one.receiver === node && hasArrived(one)));
	if (node === undefined || carriers.length === 0 || hasHadIt || !run.isComplete) return steps;
	const text = `no message with ${value} has reached ${node}`;
	if (!Number.isFinite(run.until)) {
		const time = Math.max(run.operations.at(-1)!.invokedAt, carriers.at(-1)!.sentAt);
		return [...steps, { time, kind: 'state', subject: node, text }];
	}
	const late = messages.findLast((one) => one.receiver === node && hasArrived(one) && isLate(one));
	return [
		...steps,
		...(late ? [arrivalOf(late, run)] : []),
		{ time: run.until - 1, kind: 'state', subject: node, text },
	];
}

function messagesOf(hop: Hop): readonly Message[] {
	const { from, to } = hop.conversation;
	const { request, response } = hop.exchange;
	const asked = { ...request, hop, sender: from, receiver: to, isAnswer: false };
	return response ? [asked, { ...response, hop, sender: to, receiver: from, isAnswer: true }] : [asked];
}

/**
 * Values are small numbers, so an equal number proves nothing. A field carries values only if each of its numbers in the run was
 * written by a client before.
 */
function carriersOf(change: Operation, messages: readonly Message[], { operations }: Replication): readonly Message[] {
	const value = String(changedValue(change));
	const writtenAt = new Map<string, number>();
	for (const one of operations.toReversed())
		if (isChange({ ...one, type: 'ok' })) writtenAt.set(String(changedValue(one)), one.invokedAt);
	const kindOf = ({ hop, isAnswer }: Message): string => `${isAnswer} ${hop.exchange.route.replaceAll(/\d+/g, '')}`;
	const hasKey = ({ text }: Message): boolean => change.key === undefined || text.includes(String(change.key));
	const candidates = messages.filter(
		(one) => one.sentAt >= change.invokedAt && one.text.includes(value) && hasKey(one),
	);
	const kinds = new Set(candidates.map(kindOf));
	const otherFields = new Set<string>();
	for (const message of messages.filter((one) => kinds.has(kindOf(one))))
		for (const { label, text } of valuesIn(message.text))
			if ((writtenAt.get(text) ?? Number.POSITIVE_INFINITY) > message.sentAt)
				otherFields.add(`${kindOf(message)} ${label}`);
	return candidates
		.filter((one) =>
			valuesIn(one.text).some(({ label, text }) => text === value && !otherFields.has(`${kindOf(one)} ${label}`)),
		)
		.sort((a, b) => a.sentAt - b.sentAt);
}

function isLate({ sentAt, arrivedAt }: Message): boolean {
	return arrivedAt !== null && arrivedAt - sentAt >= lateNanos;
}

/** The beginning of a message, which usually says what kind it is, and the part with the value. */
function excerptOf({ text }: Message, value: string): string {
	const at = text.search(new RegExp(`(?<![\\w])${value.replaceAll(/\W/g, '\\$&')}(?!\\w)`));
	const end = at + value.length + aroundValue;
	if (at < headLength + 2 * aroundValue) return truncate(text, Math.max(headLength, end));
	return truncate(text, headLength) + truncate(text.slice(at - aroundValue), end - at + aroundValue);
}

function stepOf(message: Message, excerpt: string, { words }: Replication): StoryStep {
	const { hop, sender, receiver, sentAt, arrivedAt, isAnswer } = message;
	const what = isAnswer ? `the answer to ${hop.exchange.route}: ${excerpt}` : excerpt;
	const text = `${sender} → ${receiver}: ${what}${arrivedAt === null ? ', which never arrives' : ''}`;
	return { time: sentAt, kind: 'state', subject: sender, text, ...(!isAnswer && words.codeOf(hop)) };
}

function arrivalOf({ hop, sender, receiver, sentAt, arrivedAt, isAnswer, text }: Message, run: Replication): StoryStep {
	const what = isAnswer ? `the answer of ${sender} to ${hop.exchange.route}` : `a request of ${sender}`;
	const delay = formatDuration(arrivedAt! - sentAt, 2);
	const sentence = `${receiver} gets ${what}, ${delay} after it was sent: ${truncate(text, headLength)}`;
	return { time: arrivedAt!, kind: 'state', subject: receiver, text: sentence, ...run.words.codeOf(hop) };
}
