import type { AnomalyCollector } from '../../shared/anomaly-collector.ts';
import type { KafkaEvidence } from './evidence.ts';
import type { Conflict, Log, LogRecord } from './log.ts';

/** Checks the logs themselves, independently of single polls. */
export function judgeLogs({ logs }: KafkaEvidence, collector: AnomalyCollector): void {
	for (const log of logs.values()) {
		for (const conflict of log.conflicts) reportConflict(log, conflict, collector);
		const newest = newestPolled(log);
		for (const record of log.records) {
			if (record.poll !== -1) judgeSender(log, record, collector);
			else if (isAcknowledged(record) && record.offset < newest.offset) reportLostWrite(log, record, newest, collector);
		}
	}
}

function newestPolled(log: Log): Pick<LogRecord, 'offset' | 'poll'> {
	const { offsets } = log;
	for (let i = offsets.length - 1; i >= 0; i--) {
		const offset = offsets[i]!;
		const { poll } = log.at(offset);
		if (poll !== -1) return { offset, poll };
	}
	return { offset: -1, poll: -1 };
}

function reportConflict(
	{ key }: Log,
	{ record, offset, operation, other }: Conflict,
	collector: AnomalyCollector,
): void {
	const message = JSON.stringify(record.message);
	if (other === undefined) {
		collector.add('duplicate-record', () => ({
			message: `Message ${message} of key ${key} is in the log twice: at offset ${record.offset} and at offset ${offset}.`,
			operations: inOrder(firstSign(record), operation),
			details: { key, offsets: [record.offset, offset] },
		}));
		return;
	}
	collector.add('inconsistent-offset', () => ({
		message: `Offset ${offset} of key ${key} holds two messages: ${JSON.stringify(other.message)} and ${message}.`,
		operations: inOrder(firstSign(other), operation),
		details: { key, offset, messages: [other.message, record.message] },
	}));
}

function judgeSender({ key }: Log, record: LogRecord, collector: AnomalyCollector): void {
	const { message, send, sendFailed, poll } = record;
	if (send !== -1 && !sendFailed) return;
	collector.add('unexpected-record', () => ({
		message:
			`A poll returned message ${JSON.stringify(message)} of key ${key}, ` +
			`${sendFailed ? 'though its send failed' : 'which was never sent'}.`,
		operations: sendFailed ? inOrder(send, poll) : [poll],
		details: { key, message },
	}));
}

function reportLostWrite(
	{ key }: Log,
	{ message, offset, send }: LogRecord,
	newest: Pick<LogRecord, 'offset' | 'poll'>,
	collector: AnomalyCollector,
): void {
	collector.add('lost-write', () => ({
		message:
			`Message ${JSON.stringify(message)} was acknowledged at offset ${offset} of key ${key}. ` +
			`No poll returned it, though one returned offset ${newest.offset}.`,
		operations: inOrder(send, newest.poll),
		details: { key, offset, message },
	}));
}

/** Acknowledged, at an offset without another message. */
function isAcknowledged({ acknowledged, offset }: LogRecord): boolean {
	return acknowledged !== Number.POSITIVE_INFINITY && offset !== -1;
}

/** The operation that first showed the offset of a record. */
function firstSign({ send, acknowledged, poll }: LogRecord): number {
	return acknowledged === Number.POSITIVE_INFINITY ? poll : send;
}

function inOrder(...operations: readonly number[]): readonly number[] {
	return [...new Set(operations)].filter((index) => index !== -1).sort((a, b) => a - b);
}
