import { gzipSync } from 'node:zlib';
import { ownStoryOf, type RunRecord } from '../../harness/model/index.ts';
import { truncate } from '../../harness/model/secrets/mask-text.ts';
import type { Conversation, Exchange } from '../../harness/wire/conversation.ts';
import type { Router } from '../../harness/wire/route.ts';
import { formatDuration } from '../text/format.ts';
import { escapeControl } from '../text/format-value.ts';
import type { FaultData } from './report-data.ts';
import type { TimelineData, TimelineEvent } from './timeline-data.ts';
import type { ReadTrace } from './trace/collect-trace.ts';

/** The maximum number of events of each kind. The page has those that are nearest to the anomaly. */
const eventsMax = 1_500;
const textMax = 400;
const detailMax = 200;

/** Puts the faults, the decoded requests, the recorded calls and the logs of a run on one time axis. */
export function collectTimeline(
	run: RunRecord,
	{ wire, logs, moments }: ReadTrace,
	faults: readonly FaultData[],
	router: Router,
): TimelineData {
	const calls = ownStoryOf(run)?.calls ?? [];
	const kinds: readonly (readonly TimelineEvent[])[] = [
		faults.flatMap(faultEvents),
		messageEvents(wire.conversations, router),
		calls.map(({ time, node, text, code }) => ({
			time,
			kind: 'call',
			who: [node],
			text,
			...(code && { detail: code }),
		})),
		logs.map(({ time, node, text }) => ({ time, kind: 'log', who: [node], text })),
	];
	const events = kinds.flatMap((all) => nearest(all, moments)).sort((a, b) => a.time - b.time);
	return {
		packed: gzipSync(JSON.stringify(events.map(legibleEvent))).toString('base64'),
		count: events.length,
		total: kinds.reduce((sum, { length }) => sum + length, 0),
		moment: run.verdict.valid === false ? Math.min(...moments) : null,
		undecoded: wire.undecoded.map(escapeControl),
	};
}

function faultEvents({ kind, targets, parameters, from, to }: FaultData): readonly TimelineEvent[] {
	const text = `${kind} ${targets}`.trim();
	const begin: TimelineEvent = {
		time: from,
		kind: 'fault',
		who: [],
		text,
		...(parameters !== '' && { detail: parameters }),
	};
	return to === null ? [begin] : [begin, { time: to, kind: 'fault', who: [], text: `end of ${text}` }];
}

function messageEvents(conversations: readonly Conversation[], router: Router): readonly TimelineEvent[] {
	let transactions = 0;
	return conversations.flatMap(({ from, to, clientAddress, protocol, exchanges }) => {
		const transaction = exchanges.length > 1 ? { transaction: ++transactions } : {};
		return exchanges.map((exchange) => ({
			time: exchange.request.sentAt,
			kind: 'message' as const,
			who: [from, to],
			text: exchange.request.text,
			detail: outcomeOf(exchange),
			route: protocol === 'http' ? router(exchange.request.text) : exchange.route,
			port: clientAddress.slice(clientAddress.lastIndexOf(':') + 1),
			...transaction,
			...(exchange.response?.isError !== false && { isError: true as const }),
		}));
	});
}

function outcomeOf({ request, response }: Exchange): string {
	if (response === undefined) return request.arrivedAt === null ? 'the request never arrived' : 'no answer';
	const when = response.arrivedAt === null ? 'never arrived' : formatDuration(response.arrivedAt - request.sentAt, 2);
	return `${truncate(response.text, detailMax - 20)} (${when})`;
}

function nearest(events: readonly TimelineEvent[], moments: readonly number[]): readonly TimelineEvent[] {
	if (events.length <= eventsMax) return events;
	const distances = events.map(({ time }) =>
		moments.reduce((least, moment) => Math.min(least, Math.abs(time - moment)), Infinity),
	);
	const radius = distances.toSorted((a, b) => a - b)[eventsMax - 1]!;
	return events.filter((_, i) => distances[i]! <= radius).slice(0, eventsMax);
}

function legibleEvent(event: TimelineEvent): TimelineEvent {
	const { who, text, detail, route } = event;
	return {
		...event,
		who: who.map(escapeControl),
		text: escapeControl(truncate(text, textMax)),
		...(detail !== undefined && { detail: escapeControl(truncate(detail, detailMax)) }),
		...(route !== undefined && { route: escapeControl(truncate(route, 80)) }),
	};
}
