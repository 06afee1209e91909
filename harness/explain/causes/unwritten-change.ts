import { isSameJson, type Operation } from '../../model/index.ts';
import { journal } from '../../runtimes/simulation/os/files/file-store.ts';
import type { DiskCall, DiskCrash, DiskEvent, FileChange } from '../files/disk-log.ts';
import {
	changesBefore,
	type DiskEvidence,
	hasLongValue,
	hasValue,
	isBeforePromise,
	isDuring,
	isFailed,
	isLog,
	isWrite,
	type Promised,
	storedAt,
	textOf,
	writtenBy,
} from './evidence.ts';
import { acknowledges, describeFailure, type FileCause, stepOf } from './finding.ts';

/** The number of other changes that must show how the program stores its values. */
const examplesMin = 2;

/**
 * Explains the loss of a change that had reached no file when its node crashed.
 *
 * @param wasStopped whether the node got SIGTERM first
 */
export function explainUnwritten(evidence: DiskEvidence, crash: DiskCrash, wasStopped: boolean): FileCause | undefined {
	const { promise, calls } = evidence;
	if (promise?.answer.node !== crash.node || isBeforePromise(evidence, crash)) return undefined;
	if (!isUnwritten(evidence, promise, crash)) return undefined;
	const failed = calls.filter(
		(call) =>
			call.thread === promise.answer.thread && call.node === crash.node && isDuring(promise, call) && isFailed(call),
	);
	const failure = failed.findLast(({ node, path }) => !isLog(evidence, node, path));
	if (failure !== undefined) {
		const text = `The ${describeFailure(failure, 'past')}, but ${acknowledges(promise)}.`;
		return { cause: { text, call: failure }, steps: stepOf(failure) };
	}
	const write = lastWrite(evidence, promise, crash);
	const steps = stepOf(write, ', its last write before the lost change');
	const deferred = write && isInBackground(evidence, write) ? write : undefined;
	const where = deferred === undefined ? '' : ' It writes its data in the background, outside of any request.';
	if (!wasStopped) {
		const text = `${acknowledges(promise)} before it had written it to a file.${where}`;
		return { cause: { text, call: deferred ?? promise.answer }, steps };
	}
	const mistake = crash.isUnhandledSigterm
		? 'has no handler for SIGTERM, so the signal ended it at once'
		: 'did not write it to a file when it got SIGTERM';
	return {
		cause: { text: `${crash.node} had ${promise.name} only in memory, and ${mistake}.${where}`, call: deferred },
		steps,
	};
}

/** It shows which code writes the data instead of the request's handler, for example a timer. */
function lastWrite(evidence: DiskEvidence, { operation }: Promised, crash: DiskCrash): DiskCall | undefined {
	return changesBefore(evidence, crash).findLast(
		(change) =>
			isWrite(change) && change.time >= 0 && change.time < operation.invokedAt && mayHoldData(evidence, change),
	)?.call;
}

/** Whether the node had answered all requests when it made a call. An answer takes time to reach its client. */
function isInBackground({ history, calls }: DiskEvidence, call: DiskCall): boolean {
	const answers = calls.filter(({ client, order }) => client !== undefined && order < call.order);
	return [...history.operations()].every(
		({ process, invokedAt, completedAt }) =>
			invokedAt > call.time ||
			completedAt < call.time ||
			answers.some(({ client, time }) => client === `c${process}` && time >= invokedAt),
	);
}

function isUnwritten(evidence: DiskEvidence, { operation }: Promised, crash: DiskCrash): boolean {
	const isSince = ({ node, time, order }: DiskEvent): boolean =>
		node === crash.node && time >= operation.invokedAt && order < crash.order;
	// Another node may have got the change.
	if (evidence.calls.some((call) => call.call === 'request' && isSince(call))) return false;
	const others = [...evidence.history.operations()].filter(
		({ f, invoked, invokedAt }) => f === operation.f && invoked !== operation.invoked && invokedAt < crash.time,
	);
	const earlier = others.filter(({ invoked }) => invoked < operation.invoked);
	// A change that repeats an earlier one needs no write.
	const effectOf = ({ key = null, input, output, f }: Operation) => [key, input, f === 'POST' ? output : null];
	if (earlier.some((other) => other.type !== 'fail' && isSameJson(effectOf(other), effectOf(operation)))) return false;
	const changes = evidence.changes.filter((change) => isSince(change) && mayHoldData(evidence, change));
	if (changes.length === 0) return true;
	const names = changes.flatMap((change) =>
		change.file === journal ? JSON.stringify([change.call?.path, Object(change.record).target]) : [],
	);
	if (textOf(operation) === undefined || hasValue(names.join(), operation)) return false;
	const writes = changes.filter(isWrite);
	if (writes.length === 0) return hasLongValue(operation);
	const stored = `${storedAt(evidence, crash)}\0${writtenBy(writes)}`;
	const isText = writes.every(({ record }) => 'text' in record);
	return (
		(isText || hasLongValue(operation)) &&
		!hasValue(stored, operation) &&
		(showsValues(stored, others) || showsValues(stored, earlier))
	);
}

/** SQLite's `-shm` file is an index of its WAL, without content of the database (sqlite.org/walformat.html, section 1.3). */
function mayHoldData(evidence: DiskEvidence, { node, file, call }: FileChange): boolean {
	const database = /^(.+)-shm#\d+$/.exec(file)?.[1];
	const isWalIndex = database !== undefined && evidence.calls.some(({ path }) => path?.endsWith(`${database}-wal`));
	return !isWalIndex && !isLog(evidence, node, call?.path);
}

/** The absence of a value proves something only if the program stores values as they are. */
function showsValues(stored: string, others: readonly Operation[]): boolean {
	const examples = others.filter(({ type }) => type === 'ok').slice(-20);
	const found = examples.filter((one) => hasValue(stored, one));
	return (found.length >= examplesMin || found.some(hasLongValue)) && found.length > examples.length / 2;
}
