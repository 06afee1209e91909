import { isOutage } from '../../model/index.ts';
import type { DiskCall } from '../files/disk-log.ts';
import { inodeOf } from '../files/disk-state.ts';
import { proofOf } from '../proof.ts';
import {
	type DiskEvidence,
	hasAnswerBetween,
	hasValue,
	isDuring,
	isFailed,
	isLog,
	isWrite,
	type Promised,
	writtenBy,
} from './evidence.ts';
import { acknowledges, describeFailure, type FileCause, stepOf } from './finding.ts';

/** A full disk fails many writes. The first ones do the damage. */
const writesMax = 1_000;

/** A failed write to a file that the program reads later. */
interface FailedWrite {
	readonly evidence: DiskEvidence;
	readonly write: DiskCall;
	/** The earlier and the later successful changes of the file. */
	readonly earlier: readonly DiskCall[];
	readonly later: readonly DiskCall[];
}

/** Explains an anomaly by a write that failed or stored only a part of its bytes, and that the program neither finished nor undid. */
export function explainFailedWrite(evidence: DiskEvidence): FileCause | undefined {
	const { promise, calls, anomaly } = evidence;
	for (const write of calls.filter((call) => call.call === 'write' && isFailed(call)).slice(0, writesMax)) {
		const ofFile = calls.filter(({ node, path }) => node === write.node && path === write.path);
		const published = renamedAnyway(evidence, write);
		if (published !== undefined) return published;
		if (
			isLog(evidence, write.node, write.path) ||
			!ofFile.some(({ call, order }) => call === 'read' && order > write.order)
		)
			continue;
		const changes = ofFile.filter(({ call, error }) => error === undefined && !['open', 'read', 'sync'].includes(call));
		const earlier = changes.filter(({ order }) => order < write.order);
		const failed = { evidence, write, earlier, later: changes.filter(({ order }) => order > write.order) };
		const finding = promise ? lostChange(failed, promise) : isOutage(anomaly.type) ? unreadableFile(failed) : undefined;
		if (finding !== undefined) return finding;
	}
	return undefined;
}

/** The program has given the incomplete file the name of one that it reads later, and that the anomaly is about. */
function renamedAnyway(evidence: DiskEvidence, write: DiskCall): FileCause | undefined {
	const { calls, promise, anomaly, history } = evidence;
	const later = calls.filter(({ node, order }) => node === write.node && order > write.order);
	const rename = later.find(
		({ call, path, from, error }) =>
			error === undefined && [path, from].includes(write.path) && !['open', 'read', 'sync'].includes(call),
	);
	if (rename?.call !== 'rename' || rename.from !== write.path) return undefined;
	const reads = later.filter(({ call, order }) => call === 'read' && order > rename.order);
	if (!reads.some(({ path }) => path === rename.path)) return undefined;
	const replacement = later.find(
		({ call, path, order }) => call === 'rename' && path === rename.path && order > rename.order,
	);
	const isAbout = promise
		? write.time <= proofOf(anomaly, history).to &&
			(isPartOf(evidence, promise, write) || replacesValue(evidence, promise, rename))
		: isOutage(anomaly.type) && replacement === undefined && reads.at(-1)?.path === rename.path;
	if (!isAbout) return undefined;
	const text = `The ${describeFailure(write, 'past')}, but that file was renamed to ${rename.path}.`;
	return { cause: { text, call: write }, steps: [...stepOf(write), ...stepOf(rename)] };
}

/** Whether the file that a rename replaces had the value of the change, and the new one lacks it. */
function replacesValue({ changes }: DiskEvidence, { operation }: Promised, rename: DiskCall): boolean {
	const own = changes.filter(({ node, order }) => node === rename.node && order < rename.order);
	const renames = own.filter(({ call }) => call?.call === 'rename' && call.path === rename.path);
	const [had, has] = [renames.at(-2), renames.at(-1)].map((change) => {
		const inode = change && 'rename' in change.record ? change.record.inode : undefined;
		return hasValue(writtenBy(own.filter(({ file }) => inodeOf(file) === inode)), operation);
	});
	return had === true && !has;
}

/** The failed write is that of the missed change, or has left a part right before it. */
function lostChange({ evidence, write, later: [next] }: FailedWrite, promise: Promised): FileCause | undefined {
	const failure = describeFailure(write, 'past');
	const ignored = { cause: { text: `A ${failure}, but ${acknowledges(promise)}.`, call: write }, steps: stepOf(write) };
	if (write.error !== undefined) {
		const isStored = evidence.changes.some(
			(one) => isDuring(promise, one) && isWrite(one) && !isLog(evidence, one.node, one.call?.path),
		);
		return !isStored && isPartOf(evidence, promise, write) ? ignored : undefined;
	}
	if (next !== undefined && !isBehind(evidence, write, next)) return undefined;
	if (next !== undefined && isPartOf(evidence, promise, next)) {
		const text = `A ${failure}. That part stayed in the file, and the next record was appended behind it.`;
		return { cause: { text, call: write }, steps: [...stepOf(write), ...stepOf(next)] };
	}
	return isPartOf(evidence, promise, write) ? ignored : undefined;
}

/** Whether the next change follows the part, and belongs to another request: an answer came in between. */
function isBehind(evidence: DiskEvidence, write: DiskCall, next: DiskCall): boolean {
	if (next.call !== 'write' || next.offset !== write.offset! + write.bytes!) return false;
	return hasAnswerBetween(evidence, write, next);
}

/** Whether a write has the value of the change, or the next answer of its thread acknowledges the change. */
function isPartOf({ calls, changes }: DiskEvidence, promise: Promised, write: DiskCall): boolean {
	if (!isDuring(promise, write)) return false;
	const answer = calls.find(
		({ call, node, thread, order }) =>
			call === 'answer' && node === write.node && thread === write.thread && order > write.order,
	);
	return (
		answer?.client === promise.answer.client ||
		hasValue(writtenBy(changes.filter(({ call }) => call === write)), promise.operation)
	);
}

/** The damaged file is the last one that the node reads before it fails. */
function unreadableFile({ evidence, write, earlier, later }: FailedWrite): FileCause | undefined {
	const last = evidence.calls.findLast(({ call, node }) => call === 'read' && node === write.node);
	if (last?.path !== write.path || later.some(({ call }) => call !== 'write')) return undefined;
	const failure = describeFailure(write, 'past');
	const emptied = earlier.findLast(({ call }) => call !== 'write');
	if (
		later.length === 0 &&
		emptied?.call === 'create' &&
		emptied.sizeBefore &&
		emptied.thread === write.thread &&
		!hasAnswerBetween(evidence, emptied, write)
	) {
		const text = `${write.path} was overwritten in place: it was truncated, and then a ${failure}.`;
		return { cause: { text, call: emptied }, steps: [...stepOf(emptied), ...stepOf(write)] };
	}
	if (write.error !== undefined || (later.length > 0 && !isBehind(evidence, write, later[0]!))) return undefined;
	const text = `A ${failure}. That part stayed in the file, and the next start does not discard it.`;
	return { cause: { text, call: write }, steps: stepOf(write) };
}
