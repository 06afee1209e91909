import { fileOf } from '../../../runtimes/simulation/os/files/file-system.ts';
import { isOutage } from '../../places/trial-result.ts';
import type { Call, Crash } from '../files/disk-log.ts';
import { filesIn, shownPath } from '../files/disk-state.ts';
import { lossOf } from '../files/file-losses.ts';
import type { Counterfactuals } from './counterfactuals.ts';
import { type Destruction, destructionsBefore, undoes } from './destructions.ts';
import {
	changesBefore,
	contentOf,
	type Evidence,
	hasValue,
	isDuring,
	isFailed,
	isLog,
	isNamed,
	isWrite,
	lastRest,
} from './evidence.ts';
import { describeFailure, type Finding, stepOf, stepOfAnswer } from './finding.ts';
import { leftoverFile } from './leftover-file.ts';

/** The number of files that are put back, or taken away, one repetition each. */
const triesMax = 3;

/** Explains an anomaly that needs no lost write: the files are wrong as the program itself has left them. */
export async function explainInterruption(
	evidence: Evidence,
	crash: Crash,
	repeat: Counterfactuals,
): Promise<Finding | undefined> {
	const finding = (await destroyedFile(evidence, crash, repeat)) ?? (await fileInTheWay(evidence, crash, repeat));
	if (finding === undefined) return unfinishedChange(evidence, crash, repeat);
	// A repetition with other files reboots the machine, which also empties `/tmp` and syncs everything.
	return crash.before !== crash.after || (await repeat.withDisk(crash, crash.before)) === 'stays' ? finding : undefined;
}

async function destroyedFile(evidence: Evidence, crash: Crash, repeat: Counterfactuals): Promise<Finding | undefined> {
	const suspects = destructionsBefore(evidence, crash).flatMap((destruction) => {
		const finding = isLog(evidence, crash.node, destruction.change.call?.path)
			? undefined
			: judge(evidence, destruction);
		return finding === undefined ? [] : [{ destruction, finding }];
	});
	for (const { destruction, finding } of suspects.slice(0, triesMax)) {
		if (!(await undoes(destruction, crash.before, repeat))) continue;
		const file = lossOf({ ...crash, after: crash.before }, destruction.path, destruction.content);
		return { ...finding, file: { ...file, fileSystems: [] } };
	}
	return undefined;
}

/**
 * The mistake that a destruction is if the anomaly depends on it. Undefined if it may be correct even then: to put back the
 * rollback journal of a database undoes a transaction, and an old log may make up for a wrong snapshot.
 */
function judge(evidence: Evidence, destruction: Destruction): Finding | undefined {
	const { crash, change, verb, content, since } = destruction;
	const { call } = change;
	const current = filesIn(crash.before).get(destruction.path);
	const rest = lastRest(evidence, crash);
	const failure = failureBefore(evidence, destruction);
	const isUnfinished =
		change.order > rest && since < rest && (verb === 'truncated' || hasWrittenBefore(evidence, destruction, rest));
	const isOnlyCopy = heldOnlyCopy(evidence, destruction) && since < rest;
	const path = shownPath(destruction.path, crash.workingFolder);
	const finding = (text: string, decisive = call): Finding => ({
		cause: { text, call: decisive },
		steps: [
			...stepOfAnswer(evidence.promise),
			...stepOf(failure),
			...stepOf(call),
			...laterSteps(evidence, destruction),
		],
	});
	if (verb === 'replaced') {
		if (failure?.call === 'write' && failure.path === call?.from)
			return finding(`A ${describeFailure(failure, 'past')}, but that file was renamed to ${path}.`, failure);
		const isEmpty = current !== undefined && fileOf(current.records).size === 0 && fileOf(content).size > 0;
		return isEmpty ? finding(`${call?.from} was renamed to ${path} before its data was written.`) : undefined;
	}
	if (verb === 'truncated') {
		const isShorter = fileOf(current?.records ?? []).size < fileOf(content).size;
		if (!isShorter || !(wasFilledAt(evidence, destruction, rest) || isOnlyCopy || isNamed(evidence, path)))
			return undefined;
		return finding(`${path} was overwritten in place: it was truncated while it held the only copy of its data.`);
	}
	if (current !== undefined && !isUnfinished && !isOnlyCopy) return undefined;
	if (verb === 'renamed')
		return isUnfinished
			? finding(`${path} was renamed to ${call?.path} before its replacement was in place.`)
			: undefined;
	if (isOnlyCopy) return finding(`${path} was removed before its data was copied to another file.`);
	if (isUnfinished) return finding(`${path} was removed before its replacement was in place.`);
	if (!isNamed(evidence, path)) return undefined;
	const after = failure === undefined ? '' : ` after ${describeFailure(failure, 'past')}`;
	return finding(`${path} was removed${after}, but the next start needs it.`);
}

/** Whether the file had content when the node last came to rest, unlike a journal of the unfinished transaction. */
function wasFilledAt(evidence: Evidence, { crash, change, content }: Destruction, rest: number): boolean {
	if (change.order < rest)
		return evidence.calls.some(
			(call) =>
				call.node === crash.node && call.order > change.order && call.path === change.call?.path && isFailed(call),
		);
	const recent = new Set<unknown>(
		changesBefore(evidence, crash)
			.filter(({ order }) => order > rest)
			.map(({ record }) => record),
	);
	return fileOf(content.filter((record) => !recent.has(record))).size > 0;
}

function hasWrittenBefore(evidence: Evidence, { crash, content }: Destruction, rest: number): boolean {
	const recent = new Set<unknown>(
		changesBefore(evidence, crash)
			.filter(({ order }) => order > rest)
			.map(({ record }) => record),
	);
	return fileOf(content.filter((record) => !recent.has(record))).size > 0;
}

/** Whether the destroyed content had the missed value, and no file has it now. */
function heldOnlyCopy(evidence: Evidence, { crash, content }: Destruction): boolean {
	const { promise } = evidence;
	if (promise === undefined || !hasValue(contentOf(content), promise.operation)) return false;
	const others = [...filesIn(crash.before).values()].filter(
		({ path }) => !isLog(evidence, crash.node, shownPath(path, crash.workingFolder)),
	);
	return !others.some(({ records }) => hasValue(contentOf(records), promise.operation));
}

/** The last failed call of the same thread, if it sent no answer in between. */
function failureBefore({ calls }: Evidence, { change: { node, order, call } }: Destruction): Call | undefined {
	const last = calls.findLast(
		(one) =>
			one.node === node && one.order < order && one.thread === call?.thread && (one.call === 'answer' || isFailed(one)),
	);
	return last?.call === 'answer' ? undefined : last;
}

/** The failed write that should have filled a truncated file again. */
function laterSteps({ calls }: Evidence, { crash, change, verb }: Destruction): Finding['steps'] {
	const isLater = ({ node, order, path }: Call): boolean =>
		node === crash.node && order > change.order && order < crash.order && path === change.call?.path;
	return verb === 'truncated' ? stepOf(calls.find((call) => isLater(call) && isFailed(call))) : [];
}

/** Only an empty file or a lock is suspect. A program with a wrong parser also starts without its data. */
async function fileInTheWay(evidence: Evidence, crash: Crash, repeat: Counterfactuals): Promise<Finding | undefined> {
	if (!isOutage(evidence.anomaly.type)) return undefined;
	const suspects = [...filesIn(crash.before).values()]
		.filter(
			({ kind, path, records }) =>
				kind === 'file' && (/(lock|\.lck|\.pid|\.te?mp)$/i.test(path) || fileOf(records).size === 0),
		)
		.sort((a, b) => Number(isNamed(evidence, b.path)) - Number(isNamed(evidence, a.path)) || b.id - a.id);
	for (const { path } of suspects.slice(0, triesMax)) {
		const finding = await leftoverFile(evidence, crash, crash.before, path, repeat);
		if (finding !== undefined) return finding;
	}
	return undefined;
}

/** The crash does no harm when it comes after the next answer. */
async function unfinishedChange(
	evidence: Evidence,
	crash: Crash,
	repeat: Counterfactuals,
): Promise<Finding | undefined> {
	const { promise, calls } = evidence;
	const rest = lastRest(evidence, crash);
	const changes = changesBefore(evidence, crash).filter(({ node, call }) => !isLog(evidence, node, call?.path));
	const made = [...new Set(changes.filter(({ order }) => order > rest).flatMap(({ call }) => call ?? []))];
	// A later crash would also let the node write what it has acknowledged too early.
	if (made.length === 0 || (promise !== undefined && !changes.some((one) => isWrite(one) && isDuring(promise, one))))
		return undefined;
	// In a cluster, any delay can change who wins a race.
	if (!isOutage(evidence.anomaly.type) && calls.some(({ call }) => call === 'request')) return undefined;
	if ((await repeat.withLaterCrash(crash)) !== 'gone') return undefined;
	const text = `The crash interrupted a change of several steps that is not atomic. ${crash.node} recovers if the crash comes after the whole change, but not after this step.`;
	return {
		cause: { text, call: made.at(-1) },
		steps: [...stepOfAnswer(promise), ...made.slice(-2).flatMap((call) => stepOf(call))],
	};
}
