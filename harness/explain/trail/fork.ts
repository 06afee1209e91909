/** Explains where the trail of a doubled job forks. */
import { isCommitted } from '../overlap/accesses.ts';
import type { Hop } from './hops.ts';
import { type Explanation, quote, timeOf } from './steps.ts';

/** Two executions of one statement for the same job. */
type Repetition = readonly [first: Hop, second: Hop];

/**
 * Follows a repeated effect back to the first step that happened twice. Returns undefined if no effect was repeated.
 *
 * @param job undefined if the operation has no unique id
 * @param observed the nodes from which the client has read the effects
 */
export function explainFork(
	job: string | undefined,
	trail: readonly Hop[],
	observed: ReadonlySet<string>,
): Explanation | undefined {
	const effects = trail.filter((hop) => (job === undefined || hop.sent.has(job)) && isRepeatable(hop));
	const repetitions = effects.flatMap((second, i): Repetition[] => {
		const first = effects.slice(0, i).find((one) => repeats(second, one));
		return first === undefined ? [] : [[first, second]];
	});
	const last = repetitions.at(-1)?.[1];
	const effect =
		repetitions.find(([{ conversation }]) => observed.has(conversation.to)) ??
		repetitions.find(([, { shape }]) => shape === last?.shape);
	if (effect === undefined) return undefined;
	const fork = job === undefined ? effect : forkBefore(effect, job, trail);
	const [first, second] = fork;
	const { from, to } = second.conversation;
	const isDelivery = job !== undefined && !second.sent.has(job);
	const [one, other] = effect.map(({ exchange }) => exchange.request.text);
	const twice = `${effect[1].conversation.to} got ${quote(effect[0])} twice${one === other ? '' : ', with different ids'}.`;
	const isUnanswered = (first.exchange.response?.arrivedAt ?? Infinity) > second.exchange.request.sentAt;
	const sender = first.conversation.from === from ? `${from} sent` : `After ${first.conversation.from}, ${from} sent`;
	const reason = isDelivery
		? `${quote(second)} returned ${job} to ${from}, although ${first.conversation.from} had already got it from ${to}. If that is intended, the effect must be idempotent.`
		: `${sender} ${fork === effect ? 'it' : quote(second)} again${isUnanswered ? ' before an answer to the first had arrived' : ''}.`;
	const notes = new Map([
		...[...effect, first].map((hop) => [hop, ''] as const),
		[effect[1], 'This is the second time'],
		[second, `The trail forks here: ${isDelivery ? `${to} hands out ${job}` : 'this is sent'} a second time`],
	]);
	// A queue may deliver a job again, so the line to mend is the one that repeats the effect.
	return { notes, cause: { text: `${twice} ${reason}`, hop: isDelivery ? effect[1] : second } };
}

/** A node that got the job twice has only passed both on. So has a store into which it was written twice. */
function forkBefore(repetition: Repetition, job: string, trail: readonly Hop[]): Repetition {
	const isDelivery = (hop: Hop): boolean => !hop.sent.has(job);
	const holderOf = (hop: Hop): string => hop.conversation[isDelivery(hop) ? 'to' : 'from'];
	const receiverOf = (hop: Hop): string => hop.conversation[isDelivery(hop) ? 'from' : 'to'];
	const [first, second] = repetition.map((hop) =>
		trail
			.slice(0, trail.indexOf(hop))
			.findLast(
				(one) => receiverOf(one) === holderOf(hop) && hasArrived(one, job) && (isDelivery(one) || isRepeatable(one)),
			),
	);
	if (first === undefined || second === undefined) return repetition;
	// A store may get both copies before it hands out the first.
	const twin = isDelivery(repetition[1])
		? trail.slice(0, trail.indexOf(second)).find((one) => isRepeatable(one) && repeats(second, one))
		: first;
	if (twin === undefined || twin === second) return repetition;
	const earlier: Repetition = timeOf(twin) <= timeOf(second) ? [twin, second] : [second, twin];
	// A statement that has also returned the job without a further effect only lists the jobs.
	const isListing =
		isDelivery(second) &&
		trail.slice(0, trail.indexOf(earlier[1])).some((one) => one !== earlier[0] && one.shape === second.shape);
	return isListing ? repetition : forkBefore(earlier, job, trail);
}

function hasArrived({ sent, exchange: { request, response } }: Hop, job: string): boolean {
	return (sent.has(job) ? request : response)?.arrivedAt !== null;
}

/** Whether a request may have had an effect, and has it again if it is repeated. */
function isRepeatable({ conversation, exchange: { request, route, response } }: Hop): boolean {
	if (request.arrivedAt === null) return false;
	if (conversation.protocol === 'http')
		return /^(POST|PATCH) /.test(route) && !/^(4\d\d|503)/.test(response?.text ?? '');
	if (response?.isError || /^0 rows/.test(response?.text ?? '')) return false;
	if (conversation.exchanges.at(-1)!.response !== undefined && !isCommitted(conversation)) return false;
	if (conversation.protocol === 'redis') return /^([HZ]?(INCR|DECR)\w*|[LR]PUSH|XADD|APPEND)$/.test(route);
	return (
		route.startsWith('INSERT') || (route.startsWith('UPDATE') && /(\w+)\W? ?= ?\S*\b\1\W? ?[-+|]/.test(request.text))
	);
}

/** The same idempotency key makes a repetition harmless. */
function repeats(second: Hop, first: Hop): boolean {
	const one = first.exchange.request.text;
	const other = second.exchange.request.text;
	if (first.conversation === second.conversation || first.conversation.to !== second.conversation.to) return false;
	return one === other ? !one.includes('(Idempotency-Key: ') : withoutIds(one) === withoutIds(other);
}

function withoutIds(text: string): string {
	return text.replace(
		/\(Idempotency-Key: .*?\)|\b[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}\b|\b[\da-f]{12,}\b|\w+…/gi,
		'',
	);
}
