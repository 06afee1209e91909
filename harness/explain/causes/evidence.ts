import { posix } from 'node:path';
import { changedValue } from '../../model/client/change-pattern.ts';
import type { Anomaly, History, NodeId, Operation } from '../../model/index.ts';
import { bytesOf, type ContentChange } from '../../runtimes/simulation/os/files/changes.ts';
import { fileOf } from '../../runtimes/simulation/os/files/file-system.ts';
import { pageOf } from '../../runtimes/simulation/os/files/inode.ts';
import type { DiskCall, DiskCrash, DiskEvent, DiskHistory, FileChange, FileSync } from '../files/disk-log.ts';
import { filesIn, shownPath } from '../files/disk-state.ts';
import { isChange, proofOf } from '../proof.ts';

/** An anomaly, and what happened to the disks in its run. */
export interface DiskEvidence extends DiskHistory {
	readonly anomaly: Anomaly;
	readonly history: History;
	/** Absent unless the anomaly is about a change that was acknowledged and then missed. */
	readonly promise: Promised | undefined;
}

/** An acknowledged change. */
export interface Promised {
	readonly operation: Operation;
	/** The last send of its answer. */
	readonly answer: DiskCall;
	/** `41`, or `the put of k1`. */
	readonly name: string;
}

export function evidenceOf(anomaly: Anomaly, history: History, disks: DiskHistory): DiskEvidence {
	const operation = missedChange(anomaly, history, disks);
	return { ...disks, anomaly, history, promise: operation?.type === 'ok' ? promiseOf(operation, disks) : undefined };
}

/** The checkers of APIs do not name the change that a crash has undone. It is the last one of their proof before a crash. */
function missedChange(anomaly: Anomaly, history: History, { crashes }: DiskHistory): Operation | undefined {
	if (anomaly.missed !== undefined) return history.operation(anomaly.missed.change);
	if (!/^(lost-|deleted-|missing-|duplicated-id)/.test(anomaly.type)) return undefined;
	const { operations, wrong } = proofOf(anomaly, history);
	const last = crashes.findLast(({ time }) => time <= (wrong?.completedAt ?? 0));
	if (last === undefined) return undefined;
	const changes = operations.filter(
		(one) => isChange(one) && one.type === 'ok' && one.invokedAt <= last.time && one !== wrong,
	);
	return changes.findLast(({ f }) => !anomaly.type.startsWith('deleted-') || /delete/i.test(f));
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

/** The value that an operation writes, if it is a number or a text. */
export function textOf(operation: Operation): string | undefined {
	const value = changedValue(operation);
	return typeof value === 'number' || (typeof value === 'string' && value !== '') ? String(value) : undefined;
}

/** A short number occurs by chance in binary data, and may be stored as a size or a count of files. */
export function hasLongValue(operation: Operation): boolean {
	return (textOf(operation)?.length ?? 0) >= 5;
}

/** Whether a crash came before the answer to the missed change. */
export function isBeforePromise({ promise }: DiskEvidence, crash: DiskCrash): boolean {
	return promise !== undefined && crash.order < promise.answer.order;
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
		const before = bytes[at - 1] ?? '';
		const after = bytes[at + value.length] ?? '';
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

/** The contents of all files at a crash, except logs, as Latin-1. */
export function storedAt(evidence: DiskEvidence, { node, before, workingFolder }: DiskCrash): string {
	const files = [...filesIn(before).values()].filter(
		({ path }) => !isLog(evidence, node, shownPath(path, workingFolder)),
	);
	return files.map(({ records }) => contentOf(records)).join('\0');
}

export function isWrite({ record }: FileChange): boolean {
	return 'at' in record;
}

/** The syncs that would make a change durable, whatever their result. */
export function syncsOf({ syncs }: DiskEvidence, { node, file, order, record }: FileChange): readonly FileSync[] {
	const covers = ({ range }: FileSync): boolean =>
		range === undefined ||
		!('at' in record) ||
		(pageOf(record.at) >= pageOf(range[0]) && pageOf(record.at) <= pageOf(range[1]));
	return syncs.filter(
		(sync) => sync.node === node && sync.order > order && (sync.file ?? file) === file && covers(sync),
	);
}

/** Whether a sync has succeeded before this event. */
export function hasSucceeded({ end }: FileSync, before: DiskEvent): boolean {
	return end !== undefined && !end.hasFailed && end.order < before.order;
}

/** Whether a file has the name of a server's log or pid file, and the node never reads it. */
export function isLog({ calls }: DiskEvidence, node: NodeId, path: string | undefined): boolean {
	if (path === undefined || !/(^|[/._-])(logs?|out|err|pid)([/._-]|$)/i.test(path)) return false;
	return !calls.some((call) => call.node === node && call.path === path && (call.call === 'read' || call.syncs));
}

/** The lines of the node's log that name a file, as far as the anomaly quotes them. */
export function linesNaming({ anomaly }: DiskEvidence, path: string): readonly string[] {
	const name = posix.basename(path);
	const isName = (word: string): boolean => word.replace(/\.+$/, '') === name;
	return (anomaly.log ?? []).filter((line) => line.split(/[^\w.+-]+/).some(isName));
}

export function isNamed(evidence: DiskEvidence, path: string): boolean {
	return linesNaming(evidence, path).length > 0;
}

/** The order of the node's last answer or crash before this crash. What it did after that was unfinished. */
export function lastRest({ calls, crashes }: DiskEvidence, { node, order }: DiskCrash): number {
	const isEarlier = (event: DiskEvent): boolean => event.node === node && event.order < order;
	const answer = calls.findLast((call) => call.call === 'answer' && isEarlier(call));
	return Math.max(answer?.order ?? -1, crashes.findLast(isEarlier)?.order ?? -1);
}

/** The changes of the crashed node before its crash. */
export function changesBefore({ changes }: DiskEvidence, crash: DiskCrash): readonly FileChange[] {
	return changes.filter(({ node, order }) => node === crash.node && order < crash.order);
}

/** Whether a call returned an error, or wrote only a part of its bytes. */
export function isFailed({ call, error, bytes, length }: DiskCall): boolean {
	return error !== undefined || (call === 'write' && bytes !== undefined && length !== undefined && bytes < length);
}

/** Whether the node of two events has sent an answer between them. */
export function hasAnswerBetween({ calls }: DiskEvidence, from: DiskEvent, to: DiskEvent): boolean {
	return calls.some(
		({ call, node, order }) => call === 'answer' && node === from.node && order > from.order && order < to.order,
	);
}
