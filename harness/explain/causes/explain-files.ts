import { type FaultEvent, type FileLoss, isOutage } from '../../model/index.ts';
import { formatSeconds } from '../../model/support/words.ts';
import { journal } from '../../runtimes/simulation/os/files/file-store.ts';
import type { Draft } from '../draft.ts';
import type { DiskCrash, DiskHistory } from '../files/disk-log.ts';
import { changedPaths, lossOf } from '../files/file-losses.ts';
import { proofOf } from '../proof.ts';
import type { Investigation, StorySetup } from '../subject.ts';
import { Counterfactuals } from './counterfactuals.ts';
import { decisiveLoss, lossesIn } from './decisive-loss.ts';
import { type DiskEvidence, evidenceOf, isBeforePromise } from './evidence.ts';
import { explainFailedWrite } from './failed-write.ts';
import { bytesText, type CauseStep, type FileCause, stepAt } from './finding.ts';
import { explainInterruption } from './interruption.ts';
import { explainLostContent } from './lost-content.ts';
import { explainLostName } from './lost-name.ts';
import { mergeSteps } from './merge-steps.ts';
import { explainUnwritten } from './unwritten-change.ts';

/** The limits of a story: the faults that are examined, and the files of each. */
const crashesMax = 3;
const filesMax = 20;

/** The crashes of one fault, which may hit several nodes. */
type CrashGroup = readonly [DiskCrash, ...DiskCrash[]];

/**
 * Adds to a story what crashes took from files, the calls that belong to the story, and the known mistake that they match.
 *
 * @param needed the faults that the anomaly needs, or may need
 */
export async function explainFiles(
	investigation: Investigation,
	disks: DiskHistory,
	needed: readonly FaultEvent[],
	draft: Draft,
): Promise<void> {
	const { anomaly, run } = investigation;
	const evidence = evidenceOf(anomaly, run.history, disks);
	const groups = suspectCrashes(evidence, run.faults, needed);
	const files = draft.attemptNow('compare the files', () => filesLost(groups)) ?? [];
	draft.add({ files });
	const testable = groups.filter(([crash]) => isTestable(crash, evidence, needed, investigation));
	const finding = await draft.attempt('find the decisive file', () => explain(investigation, evidence, testable));
	if (finding === undefined) return;
	const { cause, file, steps } = finding;
	const frames = cause?.call?.frames;
	if (cause !== undefined) draft.add({ likelyCause: { text: cause.text, ...(frames && { frames }) } });
	if (file !== undefined)
		draft.add({ files: [{ ...file, isDecisive: true }, ...files.filter((other) => !isSameFile(other, file))] });
	draft.arrange((story) => mergeSteps(story, [...steps, ...stepOfLoss(file, evidence)], evidence));
}

/**
 * Whether a changed run can show that the anomaly depends on a crash. In a cluster, another disk also changes the state in which later
 * faults find the nodes, so the anomaly may go by chance. The crash then needs a second link to it: shrinking has kept it, or the anomaly
 * names a missed change or a node that no longer works.
 */
export function isTestable(
	crash: Pick<DiskCrash, 'time'>,
	{ anomaly, promise }: Pick<DiskEvidence, 'anomaly' | 'promise'>,
	faults: readonly Pick<FaultEvent, 'type' | 'time'>[],
	{ setup, needsAllFaults }: { readonly setup: Pick<StorySetup, 'nodes'>; readonly needsAllFaults: boolean },
): boolean {
	const isLinked = needsAllFaults || promise !== undefined || isOutage(anomaly.type);
	return (
		isLinked || setup.nodes.length === 1 || !faults.some(({ type, time }) => type === 'inject' && time > crash.time)
	);
}

function isSameFile(a: FileLoss, b: FileLoss): boolean {
	return a.time === b.time && a.node === b.node && a.path === b.path;
}

function filesLost(groups: readonly CrashGroup[]): readonly FileLoss[] {
	return groups.flat().flatMap((crash) =>
		changedPaths(crash)
			.slice(0, filesMax)
			.map((path) => lossOf(crash, path)),
	);
}

async function explain(
	investigation: Investigation,
	evidence: DiskEvidence,
	groups: readonly CrashGroup[],
): Promise<FileCause | undefined> {
	const repeat = new Counterfactuals(investigation);
	for (const group of groups) {
		const finding = await explainCrashes(evidence, group, repeat, investigation.run.faults);
		if (finding !== undefined) return finding;
	}
	return explainFailedWrite(evidence);
}

/** The crashes between a change and its miss, then the one before. Or those since a node that no longer works has last answered. */
function suspectCrashes(
	{ crashes, calls, anomaly, history, promise }: DiskEvidence,
	faults: readonly FaultEvent[],
	needed: readonly FaultEvent[],
): readonly CrashGroup[] {
	const { type } = anomaly;
	const until = isOutage(type) ? Number.POSITIVE_INFINITY : proofOf(anomaly, history).to;
	const isNeeded = (crash: DiskCrash): boolean => {
		const fault = faultOf(faults, crash);
		return fault === undefined || needed.some(({ id }) => id === fault.id);
	};
	const suspects = crashes.filter((crash) => crash.time <= until && isNeeded(crash));
	const times = [...new Set(suspects.map(({ time }) => time))];
	const groups = times.map((time) => suspects.filter((crash) => crash.time === time) as [DiskCrash, ...DiskCrash[]]);
	if (promise !== undefined) {
		const later = groups.filter(([{ order }]) => order > promise.answer.order);
		return [...later, ...groups.filter((one) => !later.includes(one)).slice(-1)].slice(0, crashesMax);
	}
	const lastAnswer =
		calls.findLast(({ call, node }) => call === 'answer' && node === (anomaly.at?.node ?? node))?.order ?? -1;
	const fatal = isOutage(type) ? groups.filter(([crash]) => crash.order > lastAnswer) : [];
	return fatal.length > 0 ? fatal.slice(0, crashesMax) : groups.slice(-crashesMax).reverse();
}

function faultOf(faults: readonly FaultEvent[], crash: DiskCrash): FaultEvent | undefined {
	return faults.find(
		({ type, time, fault }) =>
			type === 'inject' && time === crash.time && 'nodes' in fault && fault.nodes.includes(crash.node),
	);
}

async function explainCrashes(
	evidence: DiskEvidence,
	group: CrashGroup,
	repeat: Counterfactuals,
	faults: readonly FaultEvent[],
): Promise<FileCause | undefined> {
	// A disk that lies about its syncs is not the program's mistake.
	if (faults.some(({ time, fault }) => fault.kind === 'disk-lost-sync' && time <= group[0].time)) return undefined;
	const wasStopped = (faultOf(faults, group[0])?.fault.kind ?? 'crash') !== 'crash';
	const [unwritten] = group.flatMap((crash) => explainUnwritten(evidence, crash, wasStopped) ?? []);
	if (unwritten !== undefined) return unwritten;
	const losses = lossesIn(evidence, group);
	const loss = losses.length === 0 ? 'none' : await decisiveLoss(losses, repeat);
	if (loss === undefined) return undefined;
	if (isBeforePromise(evidence, group[0]) && (loss === 'none' || loss.file === journal)) return undefined;
	if (loss === 'none') {
		const { promise, anomaly } = evidence;
		const crash = group.find(({ node }) => node === (anomaly.at?.node ?? promise?.answer.node)) ?? group[0];
		const finding = await explainInterruption(evidence, crash, repeat);
		return finding && (await staysWithoutLaterLosses(evidence, group, repeat)) ? finding : undefined;
	}
	if (!(await staysWithoutLaterLosses(evidence, group, repeat))) return undefined;
	return loss.file === journal ? explainLostName(evidence, loss, losses) : explainLostContent(evidence, loss, repeat);
}

/** The repetitions spare later power failures. That alone must not end the anomaly. */
async function staysWithoutLaterLosses(
	evidence: DiskEvidence,
	group: CrashGroup,
	repeat: Counterfactuals,
): Promise<boolean> {
	const last = group.at(-1)!;
	if (!evidence.crashes.some((crash) => crash.index > last.index && changedPaths(crash).length > 0)) return true;
	return (await repeat.withDisk(last, last.after)) === 'stays';
}

function stepOfLoss(file: FileLoss | undefined, { crashes }: DiskEvidence): readonly CauseStep[] {
	const crash = crashes.find(({ node, time }) => node === file?.node && time === file.time);
	return file && crash ? [stepAt(crash, describeLoss(file))] : [];
}

/** `state.json had 547 bytes, and has 0` */
function describeLoss({ node, path, changedAt, sizeBefore, sizeAfter }: FileLoss): string {
	if (changedAt !== undefined) {
		const state = sizeAfter === null ? 'is missing' : `has ${bytesText(sizeAfter)}`;
		return `${path} ${state}. It had ${bytesText(sizeBefore ?? 0)} until ${node} changed it at ${formatSeconds(changedAt)}`;
	}
	if (sizeBefore === null) return `${path} is back, with ${bytesText(sizeAfter ?? 0)}`;
	if (sizeAfter === null) return `${path} had ${bytesText(sizeBefore)}, and is gone`;
	if (sizeBefore === sizeAfter) return `${path} still has ${bytesText(sizeAfter)}, but not the same ones`;
	return `${path} had ${bytesText(sizeBefore)}, and has ${sizeAfter}`;
}
