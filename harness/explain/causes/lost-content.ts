import { journal } from '../../runtimes/simulation/os/files/file-store.ts';
import type { FileChange } from '../files/disk-log.ts';
import { inodeOf, pathOf, shownPath } from '../files/disk-state.ts';
import { lossOf } from '../files/file-losses.ts';
import type { Counterfactuals } from './counterfactuals.ts';
import { type DiskLoss, diskKeeping } from './decisive-loss.ts';
import { destructionsBefore, undoes } from './destructions.ts';
import {
	changesBefore,
	type DiskEvidence,
	hasAnswerBetween,
	hasLongValue,
	hasSucceeded,
	hasValue,
	isBeforePromise,
	isDuring,
	isWrite,
	syncsOf,
	writtenBy,
} from './evidence.ts';
import { acknowledges, type FileCause, stepOf, stepOfChange } from './finding.ts';
import { leftoverFile } from './leftover-file.ts';
import { discardOf } from './recovery.ts';

/** A file whose lost content the anomaly depends on. */
interface LostFile extends DiskLoss {
	readonly evidence: DiskEvidence;
	readonly repeat: Counterfactuals;
	/** Its name when it was written last. */
	readonly path: string;
	/** The changes of the node before the crash. */
	readonly earlier: readonly FileChange[];
}

type Pattern = (lost: LostFile) => FileCause | undefined | Promise<FileCause | undefined>;

/** The first pattern that matches is the most specific. */
const patterns: readonly Pattern[] = [
	failedSync,
	renamedEarly,
	truncated,
	torn,
	syncedTooLittle,
	answeredEarly,
	destroyedEarly,
	unfinishedFile,
	neverSynced,
];

/** Says why a power failure could take the content of a file. */
export async function explainLostContent(
	evidence: DiskEvidence,
	loss: DiskLoss,
	repeat: Counterfactuals,
): Promise<FileCause | undefined> {
	const { crash, file, changes } = loss;
	const absolute = pathOf(crash.before, inodeOf(file)) ?? pathOf(crash.after, inodeOf(file));
	const last = changes.at(-1)!;
	const path = last.call?.path ?? shownPath(absolute ?? file, crash.workingFolder);
	const lost = { ...loss, evidence, repeat, path, earlier: changesBefore(evidence, crash) };
	const found = { file: absolute === undefined ? undefined : lossOf(crash, absolute) };
	// A changed crash changes all that follows. Only a pattern that is proven both ways can explain a later loss.
	const isEarlier = isBeforePromise(evidence, crash);
	for (const pattern of isEarlier ? [torn] : patterns) {
		const finding = await pattern(lost);
		if (finding !== undefined) return { ...finding, ...(found.file && found) };
	}
	return isEarlier ? undefined : { ...found, steps: stepOfChange(last, path) };
}

/** Linux marks the pages of a failed sync as clean, so later syncs succeed without them. */
async function failedSync({ evidence, repeat, crash, changes, path }: LostFile): Promise<FileCause | undefined> {
	const failureOf = (change: FileChange) =>
		syncsOf(evidence, change).find(({ order, end }) => order < crash.order && end?.hasFailed);
	const dropped = changes.filter((change) => isWrite(change) && failureOf(change) !== undefined);
	if (dropped.length === 0) return undefined;
	if (dropped.length < changes.length && (await repeat.withDisk(crash, diskKeeping(crash, dropped))) !== 'gone')
		return undefined;
	const { promise } = evidence;
	const own =
		promise && dropped.findLast((change) => isDuring(promise, change) && isDuring(promise, failureOf(change)!));
	const write = own ?? dropped.findLast(({ order }) => order < (promise?.answer.order ?? crash.order)) ?? dropped[0]!;
	const sync = failureOf(write)!;
	const failed = `${sync.call?.syscall ?? 'A sync'} of ${path} failed with EIO`;
	const isIgnored = own !== undefined && writeHasValue(evidence, own);
	const text = isIgnored
		? `${failed}, but ${acknowledges(promise!)}. Linux does not retry such a write.`
		: `${failed}, and ${crash.node} later relied on that data without writing it again. Linux keeps such data in memory, but no later sync stores it.`;
	return {
		cause: { text, call: sync.call },
		steps: [...(write.call === sync.call ? [] : stepOfChange(write, path)), ...stepOf(sync.call)],
	};
}

/** With several clients, the writes of other requests fall into the same time. The thread tells them apart if the bytes do not. */
function writeHasValue({ promise, changes }: DiskEvidence, write: FileChange): boolean {
	if (promise === undefined) return false;
	const parts = write.call === undefined ? [write] : changes.filter(({ call }) => call === write.call);
	return hasValue(writtenBy(parts), promise.operation) || write.call?.thread === promise.answer.thread;
}

function renamedEarly({ evidence, crash, file, changes, earlier, path }: LostFile): FileCause | undefined {
	const kept = new Set(crash.after[journal]);
	const rename = earlier.findLast(
		({ record }) => 'rename' in record && record.inode === inodeOf(file) && kept.has(record),
	);
	if (rename?.call === undefined) return undefined;
	const { from } = rename.call;
	const written = earlier.filter((change) => change.file === file && isWrite(change) && change.order < rename.order);
	const write = changes.findLast((change) => written.includes(change));
	if (write === undefined) {
		// A file that is kept open, such as a new log, may be empty when it gets its name.
		const replaces = destructionsBefore(evidence, crash).some(({ change }) => change === rename);
		if (written.length > 0 || !replaces || changes[0]!.call?.thread !== rename.call.thread) return undefined;
		if (hasAnswerBetween(evidence, rename, changes[0]!)) return undefined;
		const text = `${from} was renamed before its data was written. A buffer must be flushed and synced first.`;
		return {
			cause: { text, call: rename.call },
			steps: [...stepOf(rename.call), ...stepOfChange(changes[0]!, path)],
		};
	}
	const early = evidence.syncs.findLast(
		(sync) => sync.node === crash.node && sync.file === file && sync.order < rename.order,
	);
	const how =
		early === undefined
			? 'without an fsync'
			: early.order < write.order
				? 'without an fsync after its last write'
				: 'before its fsync had ended';
	return {
		cause: { text: `${from} was renamed ${how}.`, call: rename.call },
		steps: [...stepOf(early?.call), ...stepOfChange(write, path), ...stepOf(rename.call)],
	};
}

/** The truncation is durable, and the new content is not. The old content would have been enough, or the new one was promised. */
async function truncated({ evidence, repeat, crash, file, changes, path }: LostFile): Promise<FileCause | undefined> {
	const kept = new Set(crash.after[file]);
	const emptied = destructionsBefore(evidence, crash).find(
		({ change }) =>
			change.file === file && 'size' in change.record && change.record.size === 0 && kept.has(change.record),
	);
	const write = changes.find((change) => isWrite(change) && change.order > (emptied?.change.order ?? Infinity));
	if (emptied === undefined || write === undefined) return undefined;
	// A log is truncated after a checkpoint, and then grows again. Its old content does not matter.
	const isRewritten =
		write.call?.thread === emptied.change.call?.thread && !hasAnswerBetween(evidence, emptied.change, write);
	const { promise } = evidence;
	const holdsOlder = promise !== undefined && promise.answer.order < emptied.change.order;
	if (!(isRewritten && holdsOlder) && !(await undoes(emptied, crash.after, repeat))) return undefined;
	const sync = syncsOf(evidence, write).find(({ order }) => order < crash.order);
	const text = `${path} was overwritten in place: it was truncated while it held the only durable copy of its data.`;
	return {
		cause: { text, call: emptied.change.call },
		steps: [...stepOfChange(emptied.change, path), ...stepOfChange(write, path), ...stepOf(sync?.call)],
	};
}

/** The last sync before the answer was an `msync` of a range, and the change reaches beyond that range. */
function syncedTooLittle(lost: LostFile): FileCause | undefined {
	const { evidence, crash, file, changes, path } = lost;
	const { promise } = evidence;
	if (promise === undefined || answeredEarly(lost) === undefined) return undefined;
	const sync = evidence.syncs.findLast((one) => one.node === crash.node && one.file === file && isDuring(promise, one));
	if (sync?.call?.syscall !== 'msync' || sync.range === undefined) return undefined;
	const missed = changes.find(
		(one) => isDuring(promise, one) && one.order < sync.order && !syncsOf(evidence, one).includes(sync),
	);
	if (missed === undefined || !('at' in missed.record)) return undefined;
	const range = `bytes ${sync.range[0]} to ${sync.range[1]}`;
	const text = `The msync of ${path} covered only ${range}, and not the change at byte ${missed.record.at}, before ${acknowledges(promise)}.`;
	return {
		cause: { text, call: sync.call },
		steps: [...stepOfChange(missed, path, ` at byte ${missed.record.at}`), ...stepOf(sync.call, `, but only ${range}`)],
	};
}

/** The lost write belongs to the acknowledged change, and the node had no durable copy of it. */
function answeredEarly({ evidence, crash, file, changes, earlier, path }: LostFile): FileCause | undefined {
	const { promise } = evidence;
	if (promise === undefined) return undefined;
	const { operation, answer } = promise;
	const since = earlier.filter((change) => isWrite(change) && change.time >= operation.invokedAt);
	const durable = since.filter(
		(change) => change.file !== file && syncsOf(evidence, change).some((sync) => hasSucceeded(sync, answer)),
	);
	const lost = changes.filter((change) => since.includes(change));
	const withValue = lost.find((write) =>
		hasValue(writtenBy(lost.filter(({ call }) => call === write.call)), operation),
	);
	const isRecognized = withValue !== undefined && ('text' in withValue.record || hasLongValue(operation));
	if (isRecognized ? hasValue(writtenBy(durable), operation) : durable.length > 0) return undefined;
	const during = lost.filter((change) => isDuring(promise, change));
	const write = during.includes(withValue!) ? withValue : during.at(-1);
	if (write === undefined) {
		if (!isRecognized || since.some((change) => change.file === file && isDuring(promise, change))) return undefined;
		// A store to mapped memory is noticed later than it is made.
		const text =
			withValue.call === undefined
				? `${path} was not synced with that change before ${acknowledges(promise)}.`
				: `${acknowledges(promise)} before it was written to ${path}.`;
		return { cause: { text, call: answer }, steps: stepOfChange(withValue, path) };
	}
	const sync = syncsOf(evidence, write).find(({ order }) => order < crash.order);
	const early = evidence.syncs.findLast(
		(one) => one.node === crash.node && one.file === file && isDuring(promise, one) && one.order < write.order,
	);
	const what = early === undefined ? `${path} was not synced` : `The last write to ${path} was not synced`;
	return {
		cause: { text: `${what} before ${acknowledges(promise)}.`, call: write.call ?? answer },
		steps: [
			...stepOf(early?.call),
			...stepOfChange(write, path, sync ? '' : ', and does not sync it'),
			...stepOf(sync?.call),
		],
	};
}

/** The program recovers if all of the unsynced changes survive, and if none does, but not if some do. */
async function torn({
	evidence,
	repeat,
	crash,
	file,
	changes,
	earlier,
	path,
}: LostFile): Promise<FileCause | undefined> {
	const synced = evidence.syncs.findLast(
		(sync) => sync.node === crash.node && (sync.file ?? file) === file && hasSucceeded(sync, crash),
	);
	const { call: lostCall } = changes[0]!;
	// Without syncs, the kernel has written the older changes by itself, or the node has restarted since.
	const from = synced?.order ?? earlier.find(({ call }) => call === lostCall)!.order - 1;
	const unsynced = earlier.filter((change) => change.file === file && change.order > from && isWrite(change));
	const seen = new Set<unknown>(crash.before[file]);
	const dropped = new Set<unknown>(unsynced.map(({ record }) => record));
	const left = crash.after[file] ?? [];
	const whole = left.filter((record) => seen.has(record) && !dropped.has(record));
	if (whole.length === left.length || (await repeat.withDisk(crash, { ...crash.after, [file]: whole })) !== 'gone')
		return undefined;
	const overwrite = changes.find(
		(change) => isWrite(change) && !('grows' in change.record) && !('allocates' in change.record),
	);
	const write = overwrite ?? changes.find(isWrite) ?? changes[0]!;
	const sync = syncsOf(evidence, write).find(({ order }) => order < crash.order);
	const read = evidence.calls.find(
		(call) => call.call === 'read' && call.node === crash.node && call.path === path && call.order > crash.order,
	);
	const discard = discardOf(evidence, crash, path, 'at' in write.record ? write.record.at : 0);
	const steps = [...stepOfChange(write, path), ...stepOf(sync?.call), ...stepOf(read), ...stepOf(discard)];
	if (overwrite !== undefined) {
		const unnoticed = discard === undefined ? ', which the next start does not detect or repair' : '';
		const text = `${path} was overwritten in place. The power failure left a mix of old and new bytes${unnoticed}.`;
		return { cause: { text, call: write.call }, steps };
	}
	// An append may always be torn, so the mistake is in the code that reads it.
	const text = `The power failure left an incomplete write in ${path}, and the next start does not discard it.`;
	return discard === undefined ? { cause: { text, call: read ?? write.call }, steps } : { steps };
}

/** Another file was removed or emptied as if this one had been durable. */
async function destroyedEarly({
	evidence,
	repeat,
	crash,
	file,
	changes,
	path,
}: LostFile): Promise<FileCause | undefined> {
	const kept = new Set(Object.values(crash.after).flat());
	const later = destructionsBefore(evidence, crash).filter(
		({ change }) => change.file !== file && change.order > changes[0]!.order && kept.has(change.record),
	);
	for (const destruction of later.slice(0, 2)) {
		if (!(await undoes(destruction, crash.after, repeat))) continue;
		const { change, verb } = destruction;
		const write = changes.findLast(({ order }) => order < change.order)!;
		const text = `${shownPath(destruction.path, crash.workingFolder)} was ${verb} before ${path} was synced.`;
		return {
			cause: { text, call: change.call },
			steps: [...stepOfChange(write, path), ...stepOf(change.call)],
		};
	}
	return undefined;
}

function unfinishedFile({ evidence, repeat, crash, file }: LostFile): Promise<FileCause | undefined> | undefined {
	const path = pathOf(crash.after, inodeOf(file));
	return path === undefined || evidence.promise !== undefined
		? undefined
		: leftoverFile(evidence, crash, crash.after, path, repeat);
}

/** A file that is synced at times may be one that the program means to repair from a log. */
function neverSynced({ evidence, crash, file, changes, path }: LostFile): FileCause | undefined {
	if (evidence.syncs.some((sync) => sync.node === crash.node && sync.file === file)) return undefined;
	const write = changes.findLast(isWrite) ?? changes[0]!;
	return {
		cause: { text: `${path} was never synced, and the next start does not recover from its loss.`, call: write.call },
		steps: stepOfChange(write, path, ', and does not sync it'),
	};
}
