import type { Crash, FileChange } from '../files/disk-log.ts';
import { filesIn, shownPath } from '../files/disk-state.ts';
import {
	contentOf,
	type Evidence,
	hasValue,
	isDuring,
	isFailed,
	isLog,
	isWrite,
	type Promised,
	writtenBy,
} from './evidence.ts';
import { acknowledges, describeFailure, type Finding, stepOf, stepOfAnswer } from './finding.ts';

/** The number of other changes that must show how the program stores its values. */
const examplesMin = 2;

/**
 * Explains the loss of a change that had reached no file when its node crashed.
 *
 * @param wasStopped whether the node got SIGTERM first
 */
export function explainUnwritten(evidence: Evidence, crash: Crash, wasStopped: boolean): Finding | undefined {
	const { promise, calls } = evidence;
	if (promise?.answer.node !== crash.node || !isUnwritten(evidence, promise, crash)) return undefined;
	const failed = calls.filter(
		(call) =>
			call.thread === promise.answer.thread && call.node === crash.node && isDuring(promise, call) && isFailed(call),
	);
	const failure = failed.findLast(({ node, path }) => !isLog(evidence, node, path));
	if (failure !== undefined) {
		const text = `The ${describeFailure(failure, 'past')}, but ${acknowledges(promise)}.`;
		return { cause: { text, call: failure }, steps: [...stepOf(failure), ...stepOfAnswer(promise)] };
	}
	const text = wasStopped
		? `${crash.node} had ${promise.name} only in memory, and did not write it to a file when it got SIGTERM.`
		: `${acknowledges(promise)} before it had written it to a file.`;
	return { cause: { text, call: wasStopped ? undefined : promise.answer }, steps: stepOfAnswer(promise) };
}

function isUnwritten(evidence: Evidence, promise: Promised, crash: Crash): boolean {
	const { operation } = promise;
	const isSince = ({ time, order }: { time: number; order: number }): boolean =>
		time >= operation.invokedAt && order < crash.order;
	// Another node may have got the change.
	if (evidence.calls.some((call) => call.call === 'request' && call.node === crash.node && isSince(call))) return false;
	const changes = evidence.changes.filter(
		(change) => change.node === crash.node && isSince(change) && !isLog(evidence, change.node, change.call?.path),
	);
	return changes.length === 0 || lacksValue(evidence, promise, crash, changes);
}

/** The absence of a value proves something only if the program stores values as text. */
function lacksValue(
	evidence: Evidence,
	{ operation }: Promised,
	crash: Crash,
	changes: readonly FileChange[],
): boolean {
	const files = [...filesIn(crash.before).values()].filter(
		({ path }) => !isLog(evidence, crash.node, shownPath(path, crash.workingFolder)),
	);
	const stored = [...files.map(({ records }) => contentOf(records)), writtenBy(changes)].join('\0');
	const isText = changes.every((change) => !isWrite(change) || 'text' in change.record);
	// A name may hold the value, and a short number occurs by chance in binary data.
	if (hasValue([stored, ...files.map(({ path }) => path)].join('\0'), operation)) return false;
	if (!isText && String(operation.input).length < 6) return false;
	const earlier = [...evidence.history.operations()]
		.filter(({ f, type, completedAt }) => f === operation.f && type === 'ok' && completedAt < operation.invokedAt)
		.slice(-20);
	const found = earlier.filter((one) => hasValue(stored, one)).length;
	return found >= examplesMin && found > earlier.length / 2;
}
