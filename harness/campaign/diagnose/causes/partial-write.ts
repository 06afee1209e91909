import { isOutage } from '../../places/trial-result.ts';
import type { Call } from '../files/disk-log.ts';
import { type Evidence, hasValue, isDuring, isFailed, isLog, type Promised, writtenBy } from './evidence.ts';
import { acknowledges, describeFailure, type Finding, stepOf, stepOfAnswer } from './finding.ts';

/** Explains an anomaly by a write that stored only a part of its bytes, and that the program neither finished nor undid. */
export function explainPartialWrite(evidence: Evidence): Finding | undefined {
	const { promise, calls, anomaly } = evidence;
	for (const write of calls.filter((call) => call.call === 'write' && call.error === undefined && isFailed(call))) {
		if (isLog(evidence, write.node, write.path)) continue;
		const later = calls.filter(
			({ node, path, order }) => node === write.node && path === write.path && order > write.order,
		);
		const next = later.find((call) => call.error === undefined && !['open', 'read', 'sync'].includes(call.call));
		const error = later.find(
			(call) => call.call === 'write' && call.error !== undefined && call.order < (next?.order ?? Infinity),
		);
		if (!later.some(({ call }) => call === 'read') || isResumed(evidence, write, next)) continue;
		const finding = promise
			? lostWith(evidence, promise, write, next)
			: isOutage(anomaly.type)
				? readLast(evidence, write, next)
				: undefined;
		if (finding !== undefined) return { ...finding, steps: [...stepOf(write), ...stepOf(error), ...finding.steps] };
	}
	return undefined;
}

/** Whether the next change of the file is a truncation, or the rest of the write: no answer came in between. */
function isResumed({ calls }: Evidence, write: Call, next: Call | undefined): boolean {
	if (next === undefined) return false;
	if (next.call !== 'write' || next.offset !== write.offset! + write.bytes!) return true;
	return !calls.some(
		({ call, node, order }) => call === 'answer' && node === write.node && order > write.order && order < next.order,
	);
}

function lostWith(evidence: Evidence, promise: Promised, write: Call, next: Call | undefined): Finding | undefined {
	const isOwn = (call: Call): boolean =>
		isDuring(promise, call) &&
		hasValue(writtenBy(evidence.changes.filter((change) => change.call === call)), promise.operation);
	const isLastOfThread = (call: Call): boolean => {
		const answer = evidence.calls.find(
			(one) => one.call === 'answer' && one.node === call.node && one.thread === call.thread && one.order > call.order,
		);
		return isDuring(promise, call) && answer?.client === promise.answer.client && answer?.time === promise.answer.time;
	};
	const failure = describeFailure(write, 'past');
	if (next !== undefined && (isOwn(next) || isLastOfThread(next))) {
		const text = `A ${failure}. That part stayed in the file, and the next record was appended behind it.`;
		return { cause: { text, call: write }, steps: [...stepOf(next), ...stepOfAnswer(promise)] };
	}
	if (!isOwn(write) && !isLastOfThread(write)) return undefined;
	return { cause: { text: `A ${failure}, but ${acknowledges(promise)}.`, call: write }, steps: stepOfAnswer(promise) };
}

/** The file is the last one that the failing node reads. */
function readLast({ calls }: Evidence, write: Call, next: Call | undefined): Finding | undefined {
	const last = calls.findLast(({ call, node }) => call === 'read' && node === write.node);
	const isRepaired = calls.some(
		({ call, node, path, order }) =>
			node === write.node &&
			path === write.path &&
			order > write.order &&
			['create', 'truncate', 'rename', 'unlink'].includes(call),
	);
	if (last?.path !== write.path || isRepaired) return undefined;
	const text = `A ${describeFailure(write, 'past')}. That part stayed in the file, and the next start does not discard it.`;
	return { cause: { text, call: write }, steps: stepOf(next) };
}
