import type { OverlapSide, OverlapStep, TracedCall, TracedStall } from '../../model/index.ts';
import { describeStack } from '../../model/run/stack.ts';
import { formatDuration, listOf } from '../../model/support/words.ts';
import type { Conversation, Exchange } from '../../wire/conversation.ts';
import { type NodeTask, serviceOf } from './tasks.ts';
import type { Threads } from './threads.ts';

/** What the threads of a run did. */
export interface ThreadRecord {
	readonly threads: Threads;
	readonly calls: readonly TracedCall[];
	readonly stalls: readonly TracedStall[];
}

/** A side keeps its decisive steps, and at most this many steps before and after each. */
const contextMax = 12;

const verbs: Partial<Record<TracedCall['call'], string>> = {
	read: 'reads',
	create: 'creates',
	write: 'writes',
	truncate: 'truncates',
	sync: 'syncs',
	rename: 'renames a file to',
	unlink: 'removes',
};

/** The steps of a task: its request, its own requests, its calls on files, its stalls, and its answer. */
export function sideOf(task: NodeTask, decisive: readonly Exchange[], record: ThreadRecord): OverlapSide {
	const { node, request, outgoing } = task;
	const stepsOf = (conversation: Conversation) => exchangeSteps(conversation, decisive, record.threads);
	const own = nearDecisive(outgoing.flatMap(stepsOf));
	if (request === undefined)
		return { title: `${node} → ${listOf([...new Set(outgoing.map(({ to }) => to))])}`, steps: own };
	const title = `${request.from.replace(/^c(?=\d+$)/, 'client ')} → ${node}`;
	if (request.protocol !== 'http') return { title, steps: stepsOf(request) };
	const [from, to] = serviceOf(request);
	const commit = record.threads.commitOf(request);
	const { frames } = record.threads.answerOf(request) ?? {};
	const isInOwnCode = frames?.some(({ origin, line }) => origin === undefined && line !== undefined);
	const isOwn = (event: TracedCall | TracedStall): boolean =>
		event.node === node && event.time >= from && event.time <= to && record.threads.requestOf(event) === request;
	const steps = [
		...own,
		...fileSteps(record.calls.filter((call) => commit.includes(call) || isOwn(call))),
		...record.stalls.filter(isOwn).flatMap(stallStep),
	];
	const { request: asked, response } = request.exchanges[0]!;
	return {
		title,
		steps: [
			{ time: from, text: asked.text },
			...steps.sort((a, b) => a.time - b.time),
			...(response === undefined
				? []
				: [{ time: to, text: `answers ${response.text}`, ...(frames && isInOwnCode && { frames }) }]),
		],
	};
}

function exchangeSteps(conversation: Conversation, decisive: readonly Exchange[], threads: Threads): OverlapStep[] {
	return conversation.exchanges.map((exchange) => {
		const { request, response } = exchange;
		const frames = threads.callOf(conversation, request)?.frames;
		const result = response === undefined ? 'no answer' : describeResponse(request.sentAt, response);
		const isTelling = !/^(OK|QUEUED)$/.test(result) && result !== request.text.toUpperCase();
		return {
			time: request.sentAt,
			text: request.text,
			...(isTelling && { result }),
			...(decisive.includes(exchange) && { isDecisive: true }),
			...(frames && { frames }),
		};
	});
}

function describeResponse(askedAt: number, { text, arrivedAt }: NonNullable<Exchange['response']>): string {
	if (arrivedAt === null) return `${text}, which never arrived`;
	return arrivedAt - askedAt < 0.5e9 ? text : `${text}, after ${formatDuration(arrivedAt - askedAt, 2)}`;
}

function nearDecisive(steps: readonly OverlapStep[]): readonly OverlapStep[] {
	const marks = steps.flatMap(({ isDecisive }, i) => (isDecisive ? [i] : []));
	return steps.filter((_, i) => marks.length === 0 || (i >= marks[0]! - contextMax && i <= marks.at(-1)! + contextMax));
}

/** Consecutive calls from the same lines of code are one step: `writes and syncs items.db-wal`. */
function fileSteps(calls: readonly TracedCall[]): readonly OverlapStep[] {
	const groups: TracedCall[][] = [];
	for (const call of calls) {
		if (verbs[call.call] === undefined || call.path === undefined || call.error !== undefined) continue;
		const last = groups.at(-1);
		if (last !== undefined && codeOf(last[0]!) === codeOf(call)) last.push(call);
		else groups.push([call]);
	}
	return groups.map((group) => {
		const { time } = group[0]!;
		const { frames } = group.at(-1)!;
		const paths = [...new Set(group.map(({ path }) => path))];
		const parts = paths.map((path) => {
			const done = group.filter((call) => call.path === path).map(({ call }) => verbs[call]!);
			return `${listOf([...new Set(done)])} ${path}`;
		});
		return { time, text: parts.join(', '), ...(frames && { frames }) };
	});
}

/** Reads from one function belong together, whatever their lines. */
function codeOf({ call, frames }: TracedCall): string | undefined {
	const stack = describeStack(frames, 4);
	return call === 'read' ? stack?.replace(/:\d+/, '') : stack;
}

/** A stall matters only if it is known where the thread stood. */
function stallStep({ time, nanos, frames }: TracedStall): readonly OverlapStep[] {
	return frames && describeStack(frames) ? [{ time, text: `is stalled for ${formatDuration(nanos, 2)}`, frames }] : [];
}
