import { isOutage } from '../../model/index.ts';
import { fileOf } from '../../runtimes/simulation/os/files/file-system.ts';
import type { DiskCrash } from '../files/disk-log.ts';
import { filesIn } from '../files/disk-state.ts';
import { lossOf } from '../files/file-losses.ts';
import type { Counterfactuals } from './counterfactuals.ts';
import { suspectOf } from './destroyed-file.ts';
import { destructionsBefore, needsLaterChanges, undoes } from './destructions.ts';
import { changesBefore, type DiskEvidence, isDuring, isLog, isNamed, isWrite, lastRest } from './evidence.ts';
import { type FileCause, stepOf } from './finding.ts';
import { leftoverFile } from './leftover-file.ts';
import { discardsOfOlderData } from './recovery.ts';

/** The number of files that are put back, or taken away, one repetition each. */
const triesMax = 3;

/** Explains an anomaly that needs no lost write: the files are wrong as the program itself has left them. */
export async function explainInterruption(
	evidence: DiskEvidence,
	crash: DiskCrash,
	repeat: Counterfactuals,
): Promise<FileCause | undefined> {
	return (
		(await destroyedFile(evidence, crash, repeat)) ??
		(await fileInTheWay(evidence, crash, repeat)) ??
		(await unfinishedChange(evidence, crash, repeat))
	);
}

async function destroyedFile(
	evidence: DiskEvidence,
	crash: DiskCrash,
	repeat: Counterfactuals,
): Promise<FileCause | undefined> {
	const suspects = destructionsBefore(evidence, crash).flatMap((one) => suspectOf(evidence, one) ?? []);
	for (const { destruction, finding, isAboutTiming } of suspects.slice(0, triesMax)) {
		if (!(await undoes(destruction, crash.before, repeat))) continue;
		if (isAboutTiming && (await needsLaterChanges(evidence, destruction, repeat))) continue;
		// An old log also makes up for a snapshot that is read wrongly. A later crash does not.
		const later = isAboutTiming ? await repeat.withLaterCrash(crash) : 'unclear';
		if (later === 'stays' || (later === 'unclear' && !(await staysAfterReboot(crash, repeat)))) continue;
		const file = lossOf({ ...crash, after: crash.before }, destruction.path, destruction.content);
		return { ...finding, file: { ...file, fileSystems: [], changedAt: destruction.change.time } };
	}
	return undefined;
}

/** A repetition with other files reboots the machine, which also empties `/tmp` and syncs everything. */
async function staysAfterReboot(crash: DiskCrash, repeat: Counterfactuals): Promise<boolean> {
	return crash.before !== crash.after || (await repeat.withDisk(crash, crash.before)) === 'stays';
}

/** Only an empty file or a lock is suspect. A program with a wrong parser also starts without its data. */
async function fileInTheWay(
	evidence: DiskEvidence,
	crash: DiskCrash,
	repeat: Counterfactuals,
): Promise<FileCause | undefined> {
	if (!isOutage(evidence.anomaly.type)) return undefined;
	const rankOf = (path: string): number => Number(isNamed(evidence, path)) * 2 + Number(/lock|\.lck$/i.test(path));
	const suspects = [...filesIn(crash.before).values()]
		.filter(
			({ kind, path, records }) =>
				kind === 'file' && (/(lock|\.lck|\.pid|\.te?mp|\.new)$/i.test(path) || fileOf(records).size === 0),
		)
		.sort((a, b) => rankOf(b.path) - rankOf(a.path) || b.id - a.id);
	for (const { path } of suspects.slice(0, triesMax)) {
		const finding = await leftoverFile(evidence, crash, crash.before, path, repeat);
		if (finding !== undefined) return (await staysAfterReboot(crash, repeat)) ? finding : undefined;
	}
	return undefined;
}

/** The crash does no harm when it comes after the next answer. */
async function unfinishedChange(
	evidence: DiskEvidence,
	crash: DiskCrash,
	repeat: Counterfactuals,
): Promise<FileCause | undefined> {
	const { promise, calls } = evidence;
	const rest = lastRest(evidence, crash);
	const changes = changesBefore(evidence, crash).filter(({ node, call }) => !isLog(evidence, node, call?.path));
	const made = [...new Set(changes.filter(({ order }) => order > rest).flatMap(({ call }) => call ?? []))];
	if (made.length === 0) return undefined;
	// A later crash would also let the node write what it has acknowledged too early.
	if (promise !== undefined && !changes.some((one) => isWrite(one) && isDuring(promise, one))) return undefined;
	// In a cluster, any delay can change who wins a race.
	if (!isOutage(evidence.anomaly.type) && calls.some(({ call }) => call === 'request')) return undefined;
	if ((await repeat.withLaterCrash(crash)) !== 'gone') return undefined;
	const text = `The crash interrupted a change of several steps that is not atomic. ${crash.node} recovers if the crash comes after the whole change, but not after this step.`;
	// An atomic change also leaves traces, and the mistake may be in the code that clears them away.
	const discards = discardsOfOlderData(evidence, crash);
	const steps = [...made.slice(-2), ...discards.slice(0, triesMax)].flatMap((call) => stepOf(call));
	return discards.length > 0 ? { steps } : { cause: { text, call: made.at(-1) }, steps };
}
