import type { AnomalyCollector } from '../../shared/anomaly-collector.ts';
import { ownField } from '../../shared/own-field.ts';
import type { OffsetAndMessage, Poll } from './answers.ts';
import type { KafkaEvidence } from './evidence.ts';
import type { Log } from './log.ts';

/** Checks single polls: offsets must increase from the requested one, and skip no record. */
export function judgePolls({ logs, polls, finalPolls, pollAt }: KafkaEvidence, collector: AnomalyCollector): void {
	for (const index of [polls, finalPolls].flat()) {
		const poll = pollAt(index);
		for (const key in poll.records) {
			const pairs = poll.records[key] ?? [];
			if (pairs.length > 0) judgeRecords(poll, logs.get(key)!, pairs, collector);
		}
	}
}

function judgeRecords(poll: Poll, log: Log, pairs: readonly OffsetAndMessage[], collector: AnomalyCollector): void {
	const { offsets } = log;
	const from = ownField(poll.from, log.key) ?? pairs[0]?.[0] ?? 0;
	/** The index of the record that must come next. */
	let place = firstFrom(offsets, from);
	let before = from - 1;
	for (const [offset] of pairs) {
		if (offset <= before) {
			reportNonMonotonic(poll, log, { from, before, offset }, collector);
			return;
		}
		if (offsets[place] !== offset) {
			reportSkip(poll, log, { place, offset }, collector);
			place = firstFrom(offsets, offset);
		}
		place++;
		before = offset;
	}
}

function reportNonMonotonic(
	{ invoked, process }: Poll,
	{ key }: Log,
	{ from, before, offset }: { readonly from: number; readonly before: number; readonly offset: number },
	collector: AnomalyCollector,
): void {
	const expected = before < from ? `offset ${from} or later` : `the offset after ${before}`;
	collector.add('nonmonotonic-poll', () => ({
		message: `A poll by client ${process} returned offset ${offset} of key ${key}, expected ${expected}.`,
		operations: [invoked],
		details: { key, offset },
	}));
}

/** A record that no poll returned is a lost write, and reported as one. */
function reportSkip(
	{ invoked, process }: Poll,
	log: Log,
	{ place, offset }: { readonly place: number; readonly offset: number },
	collector: AnomalyCollector,
): void {
	const { offsets, key } = log;
	for (let i = place; offsets[i]! < offset; i++) {
		const skipped = log.at(offsets[i]!);
		if (skipped.poll === -1) continue;
		collector.add('skipped-record', () => ({
			message:
				`A poll by client ${process} returned offset ${offset} of key ${key}, but not the record before it: ` +
				`offset ${offsets[i]} holds ${JSON.stringify(skipped.message)}, as another poll shows.`,
			operations: [skipped.poll, invoked].sort((a, b) => a - b),
			details: { key, offset: offsets[i]!, message: skipped.message },
		}));
		return;
	}
}

/** The index of the first offset that is at least this one. */
export function firstFrom(offsets: Float64Array, offset: number): number {
	let low = 0;
	let high = offsets.length;
	while (low < high) {
		const middle = (low + high) >> 1;
		if (offsets[middle]! < offset) low = middle + 1;
		else high = middle;
	}
	return low;
}
