import { changedValue } from '../../../model/client/change-pattern.ts';
import type { Anomaly, History, NodeId, Operation } from '../../../model/index.ts';
import { bytesOf, type ContentChange } from '../../../runtimes/simulation/os/files/changes.ts';
import { fileOf } from '../../../runtimes/simulation/os/files/file-system.ts';
import type { Call, Crash, DiskEvent, DiskHistory, FileChange, FileSync } from '../files/disk-log.ts';

/** An anomaly, and what happened to the disks in its run. */
export interface Evidence extends DiskHistory {
	readonly anomaly: Anomaly;
	readonly history: History;
	/** Absent unless the anomaly is about a change that was acknowledged and then missed. */
	readonly promise: Promised | undefined;
}

/** An acknowledged change. */
export interface Promised {
	readonly operation: Operation;
	/** The last send of its answer. */
	readonly answer: Call;
	/** `41`, or `the put of k1`. */
	readonly name: string;
}

export function evidenceOf(anomaly: Anomaly, history: History, disks: DiskHistory): Evidence {
	const operation = anomaly.missed && history.operation(anomaly.missed.change);
	return { ...disks, anomaly, history, promise: operation?.type === 'ok' ? promiseOf(operation, disks) : undefined };
}

function promiseOf(operation: Operation, { calls }: DiskHistory): Promised | undefined {
	const { process, invokedAt, completedAt, f, key } = operation;
	const answer = calls.findLast(
		({ client, time }) => client === `c${process}` && time >= invokedAt && time <= completedAt,
	);
	const value = textOf(operation);
	const name =
		key === undefined ? (value ?? `the ${f}`) : `the ${f} of ${typeof key === 'string' ? key : JSON.stringify(key)}`;
	return answer && { operation, answer, name };
}

function textOf(operation: Operation): string | undefined {
	const value = changedValue(operation);
	return typeof value === 'number' || (typeof value === 'string' && value !== '') ? String(value) : undefined;
}

/** Whether an event lies between the request of the change and its answer. */
export function isDuring({ operation, answer }: Promised, { time, order }: DiskEvent): boolean {
	return time >= operation.invokedAt && order < answer.order;
}

/** Whether these bytes, as Latin-1, contain the value of an operation. A short number may match by chance. */
export function hasValue(bytes: string, operation: Operation): boolean {
	const value = textOf(operation);
	if (value === undefined) return false;
	for (let at = bytes.indexOf(value); at >= 0; at = bytes.indexOf(value, at + 1)) {
		const [before = '', after = ''] = [bytes[at - 1], bytes[at + value.length]];
		if (!(/\d/.test(before) && /^\d/.test(value)) && !/\d/.test(after)) return true;
	}
	return false;
}

/** The bytes that these changes write, as Latin-1. Only the parts of one call are joined without a gap. */
export function writtenBy(changes: readonly FileChange[]): string {
	const parts = changes.map(({ record, call }, i) => {
		const gap = call !== undefined && call === changes[i - 1]?.call ? '' : '\0';
		return 'at' in record ? gap + Buffer.from(bytesOf(record)).toString('latin1') : '';
	});
	return parts.join('');
}

/** The content of a file as Latin-1, without its holes. */
export function contentOf(records: readonly ContentChange[]): string {
	return Buffer.concat([...fileOf(records).pages()].map(({ bytes }) => bytes)).toString('latin1');
}

export function isWrite({ record }: FileChange): boolean {
	return 'at' in record;
}

/** The syncs that would make a change durable, whatever their result. */
export function syncsOf({ syncs }: Evidence, { node, file, order }: FileChange): readonly FileSync[] {
	return syncs.filter((sync) => sync.node === node && sync.order > order && (sync.file ?? file) === file);
}

/** Whether a sync has succeeded before this event. */
export function hasSucceeded({ end }: FileSync, before: DiskEvent): boolean {
	return end !== undefined && !end.hasFailed && end.order < before.order;
}

/** Whether a file has the name of a server's log or pid file, and the node never reads it. */
export function isLog({ calls }: Evidence, node: NodeId, path: string | undefined): boolean {
	if (path === undefined || !/(^|[/._-])(logs?|out|err|pid)([/._-]|$)/i.test(path)) return false;
	return !calls.some((call) => call.node === node && call.path === path && (call.call === 'read' || call.syncs));
}

/** Whether the anomaly's message, which quotes the end of a node's log, names the file. */
export function isNamed({ anomaly }: Evidence, path: string): boolean {
	const words = anomaly.message.split(/[^\w.+-]+/).map((word) => word.replace(/\.+$/, ''));
	return words.includes(path.slice(path.lastIndexOf('/') + 1));
}

/** The order of the node's last answer or crash before this crash. What it did after that was unfinished. */
export function lastRest({ calls, crashes }: Evidence, { node, order }: Crash): number {
	const isEarlier = (event: DiskEvent): boolean => event.node === node && event.order < order;
	const answer = calls.findLast((call) => call.call === 'answer' && isEarlier(call));
	return Math.max(answer?.order ?? -1, crashes.findLast(isEarlier)?.order ?? -1);
}

/** The changes of the crashed node before its crash. */
export function changesBefore({ changes }: Evidence, crash: Crash): readonly FileChange[] {
	return changes.filter(({ node, order }) => node === crash.node && order < crash.order);
}

/** Whether a call returned an error, or wrote only a part of its bytes. */
export function isFailed({ call, error, bytes, length }: Call): boolean {
	return error !== undefined || (call === 'write' && bytes !== undefined && length !== undefined && bytes < length);
}
