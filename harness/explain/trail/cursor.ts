/** A consumer that stores its position in a log, and resumes there after a crash. */
import { type Hop, roleOf } from './hops.ts';
import { type Explanation, quote, timeOf } from './steps.ts';
import { looksLikeId, valuesIn } from './values.ts';

/**
 * Finds the command that stored the position from which a restarted consumer has read on, if that position is a later message.
 *
 * @param taken the poll that had returned the job to the consumer
 * @param crashedAt when the consumer went down after that, in nanoseconds
 */
export function explainCursor(
	job: string,
	taken: Hop,
	crashedAt: number,
	hops: readonly Hop[],
): Pick<Explanation, 'notes' | 'cause'> | undefined {
	const consumer = taken.conversation.from;
	const own = hops.filter(({ conversation }) => roleOf(conversation.from) === roleOf(consumer));
	const isAfterCrash = ({ conversation, exchange }: Hop): boolean =>
		conversation.from === consumer && exchange.request.sentAt > crashedAt;
	const poll = own.find((hop) => isAfterCrash(hop) && hop.shape === taken.shape);
	if (poll === undefined) return undefined;
	const before = valuesIn(taken.exchange.request.text).map(({ text }) => text);
	for (const position of wordsOf(poll.exchange.request.text).filter(
		(word) => !before.includes(word) && /\d/.test(word),
	)) {
		const isPosition = (text = ''): boolean => wordsOf(text).includes(position);
		const others = own.filter(({ shape }) => shape !== poll.shape);
		const stored = others.findLast((hop) => timeOf(hop) <= crashedAt && isPosition(hop.exchange.request.text));
		const loaded = others.find((hop) => isAfterCrash(hop) && isPosition(hop.exchange.response?.text));
		if (stored === undefined || loaded === undefined || timeOf(loaded) > poll.exchange.request.sentAt) continue;
		const notes = new Map([
			[stored, ''],
			[loaded, ''],
			[poll, `It does not return ${job}`],
		]);
		if (!isLaterMessage(position, job, taken, own)) return { notes };
		const text = `${quote(stored)} stored the position of a later message while ${job} was unfinished. After its crash, ${consumer} went on from there.`;
		return { notes, cause: { text, hop: stored } };
	}
	return undefined;
}

/** Whether the polls have returned a message with this id after the job. */
function isLaterMessage(id: string, job: string, taken: Hop, hops: readonly Hop[]): boolean {
	const polls = hops.filter((hop) => hop.shape === taken.shape && timeOf(hop) >= timeOf(taken));
	const items = polls.flatMap(({ exchange }) => exchange.response?.items() ?? []);
	const hasId = (item: string): boolean =>
		valuesIn(item).some((value) => value.text === id && looksLikeId(value, taken.shape));
	return items.slice(items.indexOf(taken.returned.get(job)!) + 1).some(hasId);
}

function wordsOf(text: string): readonly string[] {
	return text.split(/[^\w-]+/);
}
