import type { History } from '../../../harness/model/index.ts';
import { listOf } from '../../../harness/model/support/words.ts';
import type { AnomalyCollector } from '../../shared/anomaly-collector.ts';
import { ownField } from '../../shared/own-field.ts';
import { pollAt } from './answers.ts';
import type { KafkaEvidence } from './evidence.ts';
import type { Log, LogRecord } from './log.ts';
import { firstFrom } from './poll-rules.ts';

/** After everything has settled, every node must return what was acknowledged, up to the end of each log. */
export function judgeFinalPolls(
	history: History,
	{ logs, finalPolls }: KafkaEvidence,
	collector: AnomalyCollector,
): void {
	const begin = finalPolls[0] ?? Number.POSITIVE_INFINITY;
	const ends = endsOf(history, finalPolls);
	for (const log of logs.values()) {
		const unseen = new Map<LogRecord, string[]>();
		for (const [node, end] of ends.get(log.key) ?? []) {
			for (let i = firstFrom(log.offsets, end); i < log.offsets.length; i++) {
				const offset = log.offsets[i]!;
				const record = log.at(offset);
				// A message at two offsets counts at the first one, which this poll may not have asked for.
				if (record.offset === offset && record.acknowledged < begin)
					unseen.set(record, [...(unseen.get(record) ?? []), node]);
			}
		}
		for (const [record, nodes] of unseen) reportUnseen(log, record, nodes, collector);
	}
}

/** By key and node: the offset at which a final poll found no more records. */
function endsOf(history: History, finalPolls: readonly number[]): ReadonlyMap<string, ReadonlyMap<string, number>> {
	const ends = new Map<string, Map<string, number>>();
	for (const index of finalPolls) {
		const { from, records, node = '' } = pollAt(history.columns, index);
		for (const key in from) {
			const ofKey = ends.get(key) ?? new Map<string, number>();
			ends.set(key, ofKey);
			if ((ownField(records, key) ?? []).length === 0) ofKey.set(node, from[key]!);
			else ofKey.delete(node);
		}
	}
	return ends;
}

function reportUnseen(
	{ key }: Log,
	{ message, offset, send }: LogRecord,
	nodes: readonly string[],
	collector: AnomalyCollector,
): void {
	collector.add('unseen-record', () => ({
		message:
			`Message ${JSON.stringify(message)} was acknowledged at offset ${offset} of key ${key}, ` +
			`but the final polls of ${listOf([...nodes].sort())} end before it.`,
		operations: [send],
		details: { key, offset, message, nodes },
	}));
}
