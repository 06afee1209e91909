import { fileOf } from '../../runtimes/simulation/os/files/file-system.ts';
import type { DiskCall } from '../files/disk-log.ts';
import { filesIn, shownPath } from '../files/disk-state.ts';
import type { Destruction } from './destructions.ts';
import {
	changesBefore,
	contentOf,
	type DiskEvidence,
	hasValue,
	isFailed,
	isLog,
	lastRest,
	linesNaming,
	storedAt,
} from './evidence.ts';
import { describeFailure, type FileCause, stepOf } from './finding.ts';

/** What a destruction means if a repetition shows that the anomaly depends on it. */
export interface SuspectedDestruction {
	readonly destruction: Destruction;
	readonly finding: FileCause;
	/** Whether the finding says that the crash came between two steps. */
	readonly isAboutTiming: boolean;
}

/** The facts about one destruction. */
interface Facts {
	readonly evidence: DiskEvidence;
	readonly destruction: Destruction;
	/** As it is shown. */
	readonly path: string;
	/** The size at the crash; undefined if the path does not exist. */
	readonly size: number | undefined;
	/** It is a step of unfinished work, and the content is older than that work, unlike the journal of a transaction. */
	readonly isUnfinished: boolean;
	/** The failed call that led to it. */
	readonly failure: DiskCall | undefined;
}

interface Mistake {
	readonly text: string;
	/** The failed call that the text is about. */
	readonly failure?: DiskCall | undefined;
	readonly isAboutTiming?: boolean;
}

const missingFile = /no such|not found|not exist|n't exist|missing|cannot find|ENOENT/i;

const mistakes: Record<Destruction['verb'], (facts: Facts) => Mistake | undefined> = {
	truncated,
	removed,
	renamed,
	replaced,
};

/** Returns undefined for a destruction that may be correct even if the anomaly depends on it. */
export function suspectOf(evidence: DiskEvidence, destruction: Destruction): SuspectedDestruction | undefined {
	const { crash, change, verb } = destruction;
	const path = shownPath(destruction.path, crash.workingFolder);
	if (isLog(evidence, crash.node, path)) return undefined;
	const current = filesIn(crash.before).get(destruction.path);
	const mistake = mistakes[verb]({
		evidence,
		destruction,
		path,
		size: current && fileOf(current.records).size,
		isUnfinished: isUnfinished(evidence, destruction),
		failure: failureBefore(evidence, destruction),
	});
	if (mistake === undefined) return undefined;
	const { text, failure, isAboutTiming = false } = mistake;
	const steps = [...stepOf(failure), ...stepOf(change.call)];
	return { destruction, isAboutTiming, finding: { cause: { text, call: change.call }, steps } };
}

function truncated({ evidence, destruction, path, size = 0, isUnfinished }: Facts): Mistake | undefined {
	const { crash, change, content } = destruction;
	if (size >= fileOf(content).size) return undefined;
	const isLater = ({ node, order }: DiskCall): boolean =>
		node === crash.node && order > change.order && order < crash.order;
	const failure = evidence.calls.find(
		(call) => isLater(call) && call.call === 'write' && call.path === path && isFailed(call),
	);
	if (failure !== undefined)
		return {
			text: `${path} was overwritten in place: it was truncated, and then the ${describeFailure(failure, 'past')}.`,
			failure,
		};
	const keepsStart = 'size' in change.record && change.record.size > 0;
	if (isUnfinished && keepsStart)
		return { text: `The end of ${path} was cut off while a restart still needed it.`, isAboutTiming: true };
	if (isUnfinished)
		return {
			text: `${path} was overwritten in place: it was truncated while it held the only copy of its data.`,
			isAboutTiming: true,
		};
	if (!heldOnlyCopy(evidence, destruction)) return undefined;
	return { text: `${path} was truncated, although no other file had a copy of all its data.` };
}

function removed({ evidence, destruction, path, size, isUnfinished, failure }: Facts): Mistake | undefined {
	const isOnlyCopy = heldOnlyCopy(evidence, destruction);
	if (isUnfinished) {
		const what = isOnlyCopy ? 'its data was copied to another file' : 'its replacement was in place';
		return { text: `${path} was removed before ${what}.`, isAboutTiming: !isOnlyCopy };
	}
	if (isOnlyCopy) return { text: `${path} was removed, although no other file had a copy of all its data.` };
	if (size !== undefined || !linesNaming(evidence, path).some((line) => missingFile.test(line))) return undefined;
	const after = failure === undefined ? '' : ` after ${describeFailure(failure, 'past')}`;
	return { text: `${path} was removed${after}, but the next start needs it.`, failure };
}

function renamed({ destruction, path, size, isUnfinished }: Facts): Mistake | undefined {
	if (size !== undefined || !isUnfinished) return undefined;
	const text = `${path} was renamed to ${destruction.change.call?.path} before its replacement was in place.`;
	return { text, isAboutTiming: true };
}

function replaced({ destruction: { change, content }, path, size, failure }: Facts): Mistake | undefined {
	const from = change.call?.from;
	if (failure?.call === 'write' && failure.path === from)
		return { text: `The ${describeFailure(failure, 'past')}, but that file was renamed to ${path}.`, failure };
	if (size !== 0 || fileOf(content).size === 0) return undefined;
	return { text: `${from} was renamed to ${path} before its data was written.`, isAboutTiming: true };
}

function isUnfinished(evidence: DiskEvidence, { crash, change, content }: Destruction): boolean {
	const rest = lastRest(evidence, crash);
	const recent = new Set(changesBefore(evidence, crash).flatMap(({ order, record }) => (order > rest ? [record] : [])));
	return change.order > rest && fileOf(content.filter((record) => !recent.has(record))).size > 0;
}

/** Whether the content had the missed value since its acknowledgement or the node's last answer, and no file has it now. */
function heldOnlyCopy(evidence: DiskEvidence, { crash, content, since }: Destruction): boolean {
	const { promise, history } = evidence;
	if (promise === undefined || since > lastRest(evidence, crash)) return false;
	if (!hasValue(contentOf(content), promise.operation)) return false;
	const stored = storedAt(evidence, crash);
	// A copy may be compressed. Then no value is visible.
	const isReadable =
		/^[\t\n -~]*$/.test(stored.replaceAll('\0', '')) || [...history.operations()].some((one) => hasValue(stored, one));
	return isReadable && !hasValue(stored, promise.operation);
}

/** The last failed call of the same thread, if it sent no answer in between. */
function failureBefore({ calls }: DiskEvidence, { change: { node, order, call } }: Destruction): DiskCall | undefined {
	const earlier = calls.filter((one) => one.node === node && one.order < order && one.thread === call?.thread);
	const last = earlier.findLast((one) => one.call === 'answer' || isFailed(one));
	return last?.call === 'answer' ? undefined : last;
}
