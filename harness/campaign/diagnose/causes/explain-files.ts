import type { Diagnosis, FaultEvent, FileLoss } from '../../../model/index.ts';
import { journal } from '../../../runtimes/simulation/os/files/file-store.ts';
import { isOutage } from '../../places/trial-result.ts';
import type { Draft } from '../draft.ts';
import type { Crash, DiskHistory } from '../files/disk-log.ts';
import { changedPaths, lossOf } from '../files/file-losses.ts';
import type { Investigation } from '../investigation.ts';
import { Counterfactuals } from './counterfactuals.ts';
import { decisiveLoss, lossesIn } from './decisive-loss.ts';
import { type Evidence, evidenceOf } from './evidence.ts';
import { bytesText, type Finding, stepAt } from './finding.ts';
import { explainInterruption } from './interruption.ts';
import { explainLostContent } from './lost-content.ts';
import { explainLostName } from './lost-name.ts';
import { explainPartialWrite } from './partial-write.ts';
import { explainUnwritten } from './unwritten-change.ts';

/** The limits of a diagnosis: the faults that are examined, and the files of each. */
const [crashesMax, filesMax] = [3, 20];

/** The crashes of one fault, which may strike several nodes. */
type Strike = readonly [Crash, ...Crash[]];

/**
 * Adds to a diagnosis what crashes took from files, the calls that belong to the story, and the known mistake that they match.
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
	const strikes = suspectStrikes(evidence, run.faults, needed);
	const files = (await draft.attempt('compare the files', () => filesLost(strikes))) ?? [];
	draft.add({ files });
	draft.add(await draft.attempt('find the decisive file', () => explain(investigation, evidence, strikes, files)));
}

function filesLost(strikes: readonly Strike[]): readonly FileLoss[] {
	return strikes.flat().flatMap((crash) =>
		changedPaths(crash)
			.slice(0, filesMax)
			.map((path) => lossOf(crash, path)),
	);
}

async function explain(
	investigation: Investigation,
	evidence: Evidence,
	strikes: readonly Strike[],
	files: readonly FileLoss[],
): Promise<Partial<Diagnosis>> {
	const repeat = new Counterfactuals(investigation);
	for (const strike of strikes) {
		const finding = await explainStrike(evidence, strike, repeat, faultOf(investigation.run.faults, strike[0]));
		if (finding !== undefined) return diagnosisOf(finding, files, strike);
	}
	const finding = explainPartialWrite(evidence);
	return finding === undefined ? {} : diagnosisOf(finding, files);
}

/** The crashes between a change and its miss, or since a node that no longer works has last answered. */
function suspectStrikes(
	{ crashes, calls, anomaly, history }: Evidence,
	faults: readonly FaultEvent[],
	needed: readonly FaultEvent[],
): readonly Strike[] {
	const { missed, operations, type } = anomaly;
	const from = missed === undefined ? Number.NEGATIVE_INFINITY : history.operation(missed.change).invokedAt;
	const ends = (missed === undefined ? operations : [missed.by]).map((index) => history.operation(index).completedAt);
	const until = ends.length === 0 || isOutage(type) ? Number.POSITIVE_INFINITY : Math.max(...ends);
	const isNeeded = (crash: Crash): boolean => {
		const fault = faultOf(faults, crash);
		return fault === undefined || needed.some(({ id }) => id === fault.id);
	};
	const suspects = crashes.filter((crash) => crash.time >= from && crash.time <= until && isNeeded(crash));
	const times = [...new Set(suspects.map(({ time }) => time))];
	const strikes = times.map((time) => suspects.filter((crash) => crash.time === time) as [Crash, ...Crash[]]);
	if (missed !== undefined) return strikes.slice(0, crashesMax);
	const lastAnswer =
		calls.findLast(({ call, node }) => call === 'answer' && node === (anomaly.at?.node ?? node))?.order ?? -1;
	const fatal = isOutage(type) ? strikes.filter(([crash]) => crash.order > lastAnswer) : [];
	return fatal.length > 0 ? fatal.slice(0, crashesMax) : strikes.slice(-crashesMax).reverse();
}

function faultOf(faults: readonly FaultEvent[], crash: Crash): FaultEvent | undefined {
	return faults.find(
		({ type, time, fault }) =>
			type === 'inject' && time === crash.time && 'nodes' in fault && fault.nodes.includes(crash.node),
	);
}

async function explainStrike(
	evidence: Evidence,
	strike: Strike,
	repeat: Counterfactuals,
	fault: FaultEvent | undefined,
): Promise<Finding | undefined> {
	// A disk that lies about its syncs is not the program's mistake.
	if (strike.some(({ before, after, fileSystems }) => before !== after && fileSystems === undefined)) return undefined;
	const wasStopped = fault !== undefined && fault.fault.kind !== 'crash';
	const [unwritten] = strike.flatMap((crash) => explainUnwritten(evidence, crash, wasStopped) ?? []);
	if (unwritten !== undefined) return unwritten;
	const losses = lossesIn(evidence, strike);
	const loss = losses.length === 0 ? 'none' : await decisiveLoss(losses, repeat);
	if (loss === undefined) return undefined;
	if (loss === 'none') {
		const { promise, anomaly } = evidence;
		const crash = strike.find(({ node }) => node === (anomaly.at?.node ?? promise?.answer.node)) ?? strike[0];
		const finding = await explainInterruption(evidence, crash, repeat);
		return finding && (await staysWithoutLaterLosses(evidence, strike, repeat)) ? finding : undefined;
	}
	if (!(await staysWithoutLaterLosses(evidence, strike, repeat))) return undefined;
	return loss.file === journal ? explainLostName(evidence, loss, losses) : explainLostContent(evidence, loss, repeat);
}

/** The repetitions spare later power failures. That alone must not end the anomaly. */
async function staysWithoutLaterLosses(evidence: Evidence, strike: Strike, repeat: Counterfactuals): Promise<boolean> {
	const last = strike.at(-1)!;
	if (!evidence.crashes.some((crash) => crash.index > last.index && changedPaths(crash).length > 0)) return true;
	return (await repeat.withDisk(last, last.after)) === 'stays';
}

function diagnosisOf({ cause, steps, file }: Finding, files: readonly FileLoss[], strike?: Strike): Partial<Diagnosis> {
	const crash = strike?.find(({ node }) => node === file?.node);
	const all = file && crash ? [...steps, stepAt(crash, describeLoss(file))] : steps;
	const isOther = ({ time, node, path }: FileLoss): boolean =>
		time !== file?.time || node !== file.node || path !== file.path;
	const frames = cause?.call?.frames;
	return {
		steps: [...new Map(all.map((step) => [step.order, step])).values()]
			.sort((a, b) => a.order - b.order)
			.map(({ order: _, ...step }) => step),
		files: file === undefined ? files : [{ ...file, isDecisive: true }, ...files.filter(isOther)],
		...(cause && { likelyCause: { text: cause.text, ...(frames && { frames }) } }),
	};
}

/** `state.json had 547 bytes, and has 0` */
function describeLoss({ path, sizeBefore, sizeAfter }: FileLoss): string {
	if (sizeBefore === null) return `${path} is back, with ${bytesText(sizeAfter ?? 0)}`;
	if (sizeAfter === null) return `${path} had ${bytesText(sizeBefore)}, and is gone`;
	if (sizeBefore === sizeAfter) return `${path} still has ${bytesText(sizeAfter)}, but not the same ones`;
	return `${path} had ${bytesText(sizeBefore)}, and has ${sizeAfter}`;
}
