/** Explains where the trail of a lost or half-done job ends. */
import { type FaultEvent, takesNodesDown } from '../../model/index.ts';
import { countOf } from '../../model/support/words.ts';
import { isCommitted } from '../overlap/accesses.ts';
import { explainCursor } from './cursor.ts';
import { type Hop, roleOf } from './hops.ts';
import { type Explanation, quote, timeOf } from './steps.ts';

/** A job that lacks an effect, in its run. */
export interface LostJob {
	readonly job: string;
	/** The hops that carried it, in order. There is at least one. */
	readonly trail: readonly Hop[];
	/** The trails of the jobs that had all their effects. */
	readonly finished: ReadonlyMap<string, readonly Hop[]>;
	/** All hops between nodes, until the anomaly showed. */
	readonly hops: readonly Hop[];
	readonly faults: readonly FaultEvent[];
}

/** The step that a finished job had, and the lost one lacks. */
interface NextStep {
	readonly peer: string;
	readonly hop: Hop;
}

/** The number of statements that are shown although they do not mention the job. */
const bystandersMax = 3;

const removal = /^(DELETE |B?[LRSZ]M?POP(MIN|MAX)?$|GETDEL$|DEL$|[LSZ]REM$|[HX]DEL$|XACK$)/;

export function explainEnd(lost: LostJob): Explanation {
	const { job, trail } = lost;
	const next = nextStepOf(lost);
	const bystanders = bystandersOf(lost, next);
	const notes = new Map(bystanders.map((hop) => [hop, isPoll(hop, lost) ? `It does not return ${job}` : '']));
	const overtaking = bystanders.map((poll) => overtakingOf(poll, lost)).find(Boolean);
	const cursor = cursorOf(lost);
	const cause =
		overtaking?.cause ?? clearingOf(bystanders, lost) ?? failureOf(lost) ?? cursor?.cause ?? crashOf(lost, next);
	const last = trail.at(-1)!;
	const isShown = next === undefined || bystanders.some(({ shape }) => shape === next.hop.shape);
	const { from, to } = (next?.hop ?? last).conversation;
	const comparison = isShown
		? ''
		: `. It lacks a step that the finished job ${next.peer} had: ${from} → ${to}: ${quote(next.hop)}`;
	const end = {
		time: Math.max(endOf(last), ...[...bystanders, ...(cursor?.notes.keys() ?? [])].map(timeOf)),
		node: last.conversation.from,
		text: `the trail of ${job} ends: no later request, statement or answer has it${comparison}`,
		...(!isShown && { hop: next.hop }),
	};
	return {
		notes: new Map([...notes, ...(overtaking?.notes ?? []), ...(cursor?.notes ?? [])]),
		end,
		...(cause && { cause }),
	};
}

/** The step that ends the transaction of a hop, or else the hop itself. */
export function closingOf(hop: Hop, hops: readonly Hop[]): Hop {
	return hops.findLast(({ conversation }) => conversation === hop.conversation) ?? hop;
}

/** When the server had finished the request, or its transaction. */
function endOf({ conversation }: Hop): number {
	const { request, response } = conversation.exchanges.at(-1)!;
	return response?.sentAt ?? request.arrivedAt ?? request.sentAt;
}

/** The first step that most finished jobs had and this one lacks, taken from the job that is closest in time. */
function nextStepOf({ trail, finished }: LostJob): NextStep | undefined {
	const shares = new Map<string, number>();
	for (const hops of finished.values())
		for (const shape of new Set(hops.map((hop) => hop.shape))) shares.set(shape, (shares.get(shape) ?? 0) + 1);
	const isLacking = ({ shape }: Hop): boolean =>
		2 * shares.get(shape)! > finished.size && !trail.some((own) => own.shape === shape);
	const distanceOf = (hops: readonly Hop[]): number => Math.abs(timeOf(hops[0]!) - timeOf(trail[0]!));
	const [peer, hops] = [...finished].sort(([, a], [, b]) => distanceOf(a) - distanceOf(b))[0] ?? [];
	const hop = hops?.find(isLacking);
	return peer === undefined || hop === undefined ? undefined : { peer, hop };
}

/**
 * What happened next to the tables and keys that still had the job: the first execution of each statement that is not about another
 * job. A poll that overlooks the job is one, and so is a command that clears a whole list.
 */
function bystandersOf({ trail, hops }: LostJob, next: NextStep | undefined): readonly Hop[] {
	const holders = new Map<string, Hop>();
	for (const hop of trail.filter(({ conversation }) => isCommitted(conversation)))
		for (const object of objectsOf(hop)) {
			if (removal.test(hop.exchange.route)) holders.delete(object);
			else holders.set(object, hop);
		}
	const isOnHolder = ({ conversation, exchange }: Hop): boolean =>
		exchange.request.text.split(/[\s"`(),;]+/).some((word) => holders.has(`${conversation.to} ${word}`));
	const since = endOf(trail.at(-1)!);
	const firsts = new Map<string, Hop>();
	for (const hop of hops) {
		const { request, route } = hop.exchange;
		if ((request.arrivedAt ?? -Infinity) <= since || firsts.has(hop.shape) || trail.includes(hop)) continue;
		const isAboutOthers = hop.sent.size > 0 && route !== 'SET';
		if (!isAboutOthers && (hop.shape === next?.hop.shape || isOnHolder(hop))) firsts.set(hop.shape, hop);
	}
	return [...firsts.values()].slice(0, bystandersMax);
}

/** The table or the key that a hop names, after its server. A move names its destination. */
function objectsOf({ conversation: { protocol, to }, exchange: { route, request } }: Hop): readonly string[] {
	if (protocol === 'http') return [];
	const words = request.text.split(' ');
	const position = /POPLPUSH|MOVE/.test(route) ? 2 : route.startsWith('XREAD') ? words.indexOf('STREAMS') + 1 : 1;
	const name = protocol === 'redis' ? words[position] : route.split(' ')[1];
	return name === undefined ? [] : [`${to} ${name}`];
}

function isPoll({ shape, exchange }: Hop, { hops }: LostJob): boolean {
	const isRead = /^(SELECT|XREAD|\w*(POP|RANGE))/.test(exchange.route);
	return isRead || hops.some((other) => other.shape === shape && other.returned.size > 0);
}

/** A poll has returned a job that was written later and committed earlier, and its lower bound has moved because of that. */
function overtakingOf(poll: Hop, { job, trail, hops }: LostJob): Pick<Explanation, 'notes' | 'cause'> | undefined {
	const [table] = objectsOf(poll);
	const insert = trail.find((hop) => hop.exchange.route.startsWith('INSERT') && objectsOf(hop)[0] === table);
	const polls = hops.filter(({ shape }) => shape === poll.shape);
	const { text } = poll.exchange.request;
	if (insert === undefined || !/>/.test(text) || polls.some(({ returned }) => returned.has(job))) return undefined;
	const insertedAt = ({ exchange }: Hop): number => exchange.request.arrivedAt ?? Infinity;
	const during = polls.filter((hop) => insertedAt(hop) > insertedAt(insert) && insertedAt(hop) < endOf(insert));
	for (const early of during)
		for (const other of early.returned.keys()) {
			const own = hops.filter(({ sent }) => sent.has(other));
			const rival = own.find(({ shape }) => shape === insert.shape);
			if (rival === undefined || insertedAt(rival) <= insertedAt(insert) || endOf(rival) >= endOf(insert)) continue;
			const bound = own.find(({ exchange: { route } }) => {
				const [verb, name] = route.split(' ');
				return verb === 'UPDATE' && !table?.endsWith(` ${name}`) && text.split(/\W+/).includes(name ?? '');
			});
			if (bound === undefined && early.exchange.request.text === text) continue;
			const later = polls.filter((hop) => insertedAt(hop) > endOf(insert)).length;
			const notes = new Map([
				[rival, ''],
				[closingOf(rival, hops), `${other} is committed before ${job}`],
				[early, `It returns ${other}, while ${job} is not yet committed`],
				...(bound === undefined ? [] : [[bound, ''] as const]),
			]);
			const cause =
				`${quote(poll)} skips a row that commits late. ${job} was inserted before ${other}, but committed after this statement ` +
				`had returned ${other}. It ran ${countOf(later, 'more time')}, and never returned ${job}.`;
			return { notes, cause: { text: cause, hop: poll } };
		}
	return undefined;
}

/** The position is the cause only if the job may still have been running: otherwise the consumer had dropped it before. */
function cursorOf({ job, trail, finished, hops, faults }: LostJob): Pick<Explanation, 'notes' | 'cause'> | undefined {
	const taken = trail.findLast(({ returned, sent }) => returned.has(job) && !sent.has(job));
	const crashedAt = taken && crashTimes(taken.conversation.from, faults).find((time) => time >= timeOf(taken));
	if (taken === undefined || crashedAt === undefined) return undefined;
	const cursor = explainCursor(job, taken, crashedAt, hops);
	const tookAsLong = (own: readonly Hop[]): boolean => {
		const poll = own.findIndex(({ shape, returned }) => shape === taken.shape && returned.size > 0);
		const last = own.findLast(({ shape, sent }) => shape !== taken.shape && sent.size > 0);
		return poll >= 0 && last !== undefined && timeOf(last) - timeOf(own[poll]!) >= (crashedAt - timeOf(taken)) / 2;
	};
	return [...finished.values()].some(tookAsLong) ? cursor : cursor && { notes: cursor.notes };
}

/** The key or the table was cleared as a whole while the job was waiting in it. */
function clearingOf(bystanders: readonly Hop[], { job, trail, faults }: LostJob): Explanation['cause'] {
	const last = trail.at(-1)!;
	const clears = ({ exchange: { request, response }, conversation }: Hop): boolean =>
		/^(DEL|UNLINK|DELETE FROM) \S+$/.test(request.text) && isCommitted(conversation) && !response?.text.startsWith('0');
	const hop = bystanders.find((one) => clears(one) && `${objectsOf(one)}` === `${objectsOf(last)}`);
	const isUnread = trail.every((one) => one.sent.has(job) && one.conversation.from === last.conversation.from);
	if (hop === undefined || !isUnread || hasCrashed(last.conversation.to, timeOf(last), faults)) return undefined;
	return { text: `${quote(hop)} also removed ${job}, which no node had read yet.`, hop };
}

/** A request that certainly failed, and that nobody repeated. An error that finished jobs had too is a part of the protocol. */
function failureOf({ job, trail, finished, faults }: LostJob): Explanation['cause'] {
	const hasFailed = ({ exchange: { request, response }, conversation }: Hop): boolean =>
		request.arrivedAt === null ||
		(response?.isError === true && (conversation.protocol !== 'http' || response.text.startsWith('5')));
	const hop = trail.findLast(hasFailed);
	if (hop === undefined || hasCrashed(hop.conversation.from, timeOf(hop), faults)) return undefined;
	const { to } = hop.conversation;
	const isRepeated = trail
		.slice(trail.indexOf(hop) + 1)
		.some(({ conversation }) => roleOf(conversation.to) === roleOf(to));
	const isUsual = [...finished.values()].flat().some((other) => other.shape === hop.shape && hasFailed(other));
	if (isRepeated || (isUsual && hop.exchange.response !== undefined && hop.conversation.protocol !== 'http')) return;
	const what = hop.exchange.request.arrivedAt === null ? `never reached ${to}` : `failed at ${to}`;
	return { text: `${quote(hop)} ${what}, and no node sent ${job} there again.`, hop };
}

/** The node that had the job crashed before its next step, or never got the answer that had the job. */
function crashOf({ job, trail, hops, faults }: LostJob, next: NextStep | undefined): Explanation['cause'] {
	const hop = trail.at(-1)!;
	const { from, to } = hop.conversation;
	// A server that has crashed may have lost the job, or the means to deliver it again.
	if (trail.some(({ conversation }) => hasCrashed(conversation.to, timeOf(trail[0]!), faults))) return undefined;
	const taken = trail.findLast((one) => one.returned.has(job) && !one.sent.has(job) && one.conversation.from === from);
	const rest = `and no node took ${job} up again.`;
	if (taken === hop && hop.exchange.response?.arrivedAt === null && !isPlainRead(hop))
		return { text: `${quote(hop)} took ${job} from ${to}, but its answer never reached ${from}, ${rest}`, hop };
	const hasOnlyTaken =
		taken !== undefined &&
		trail.slice(trail.indexOf(taken)).every((one) => `${objectsOf(one)}` === `${objectsOf(taken)}`);
	const hadMoreToDo = next === undefined ? hasOnlyTaken : roleOf(next.hop.conversation.from) === roleOf(from);
	const crashedAt = crashTimes(from, faults).find((time) => time >= timeOf(hop));
	if (!hadMoreToDo || crashedAt === undefined || isPlainRead(hop)) return undefined;
	// If the node has finished a later job meanwhile, it had dropped this one before.
	const followers = hops.filter(
		(one) => one.shape === hop.shape && one.conversation.from === from && timeOf(one) > timeOf(hop),
	);
	if (followers.some((one) => timeOf(one) < crashedAt && (taken === hop || next === undefined))) return undefined;
	const later = new Set(followers.flatMap(({ sent, returned }) => [...sent, ...returned.keys()]));
	const isPassedOn = (one: Hop): boolean =>
		one.shape === next?.hop.shape && timeOf(one) < crashedAt && [...one.sent].some((other) => later.has(other));
	if (hops.some(isPassedOn)) return undefined;
	return { text: `${from} went down after ${quote(hop)}, before its next step for ${job}, ${rest}`, hop };
}

function isPlainRead({ exchange: { route } }: Hop): boolean {
	return /^(SELECT|GET\b|\w*RANGE|SMEMBERS|HGET)/.test(route);
}

function hasCrashed(node: string, since: number, faults: readonly FaultEvent[]): boolean {
	return crashTimes(node, faults).some((time) => time >= since);
}

/** When a node was killed or stopped. */
function crashTimes(node: string, faults: readonly FaultEvent[]): readonly number[] {
	return faults.flatMap(({ type, time, fault }) => {
		const isDown = type === 'inject' && takesNodesDown(fault.kind);
		return isDown && 'nodes' in fault && fault.nodes?.includes(node) ? [time] : [];
	});
}
