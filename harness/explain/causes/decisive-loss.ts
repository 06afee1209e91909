import { isolate } from '../../model/support/delta-debugging.ts';
import { journal } from '../../runtimes/simulation/os/files/file-store.ts';
import type { DiskRecords } from '../../runtimes/simulation/os/files/snapshot.ts';
import type { DiskCrash, FileChange } from '../files/disk-log.ts';
import { inodeOf, pathOf } from '../files/disk-state.ts';
import type { Counterfactuals } from './counterfactuals.ts';
import { changesBefore, type DiskEvidence, hasValue, isLog, isNamed, writtenBy } from './evidence.ts';

/** What a power failure took: all lost changes of one file's content, or one change of a name. */
export interface DiskLoss {
	readonly crash: DiskCrash;
	/** The stored file; `journal` for a name. */
	readonly file: string;
	/** In order; at least one. */
	readonly changes: readonly FileChange[];
}

/** The losses of crashes that were injected at once: the contents, the most suspect first, and then the names in order. */
export function lossesIn(evidence: DiskEvidence, crashes: readonly DiskCrash[]): readonly DiskLoss[] {
	const all = crashes.flatMap((crash) => lossesOf(evidence, crash));
	const contents = all.filter(({ file }) => file !== journal).map((loss) => ({ loss, rank: rankOf(evidence, loss) }));
	return [
		...contents.sort((a, b) => b.rank - a.rank).map(({ loss }) => loss),
		...all.filter(({ file }) => file === journal),
	];
}

function lossesOf(evidence: DiskEvidence, crash: DiskCrash): readonly DiskLoss[] {
	if (crash.before === crash.after) return [];
	const [seen, kept] = [crash.before, crash.after].map((records) => new Set(Object.values(records).flat()));
	// The first record of a file would restore its name too.
	const lost = changesBefore(evidence, crash).filter(
		({ record }) => seen!.has(record) && !kept!.has(record) && !('born' in record),
	);
	return [...new Set(lost.map(({ file }) => file))].flatMap((file) => {
		const changes = lost.filter((change) => change.file === file);
		return file === journal ? changes.map((one) => ({ crash, file, changes: [one] })) : [{ crash, file, changes }];
	});
}

/** The rank decides only how many repetitions the search needs. */
function rankOf(evidence: DiskEvidence, { crash, file, changes }: DiskLoss): number {
	const { promise } = evidence;
	const path = pathOf(crash.after, inodeOf(file));
	if (isLog(evidence, crash.node, changes[0]!.call?.path)) return -1;
	const isSuspect = promise
		? hasValue(writtenBy(changes), promise.operation)
		: path !== undefined && isNamed(evidence, path);
	return Number(isSuspect) + (path === undefined ? 0 : 2) + (crash.node === promise?.answer.node ? 0.5 : 0);
}

/**
 * Finds the loss that the anomaly depends on: the anomaly stays if the losses before it are undone, and goes if this one
 * is undone too. Returns `none` if it stays when nothing is lost, and undefined if the repetitions do not decide.
 */
export async function decisiveLoss(
	losses: readonly DiskLoss[],
	repeat: Counterfactuals,
): Promise<DiskLoss | 'none' | undefined> {
	const crashes = [...new Set(losses.map(({ crash }) => crash))];
	const keeping = (undone: readonly DiskLoss[]) => {
		const kept = undone.flatMap(({ changes }) => changes);
		return repeat.withDisks(new Map(crashes.map((crash) => [crash, diskKeeping(crash, kept)])));
	};
	const contents = losses.filter(({ file }) => file !== journal).length;
	let missesOthers = false;
	const isGone = async (count: number): Promise<boolean | undefined> => {
		const effect = await keeping(losses.slice(0, count));
		if (effect !== 'stays') missesOthers = effect === 'others';
		return effect === 'unclear' ? undefined : effect !== 'stays';
	};
	const gone = await isolate(0, losses.length + 1, isGone, [1, losses.length, contents]);
	if (gone === undefined) return undefined;
	const loss = losses[gone - 1];
	if (loss === undefined) return 'none';
	// For the last content, the search has already made the next run. A name cannot be lost without the later ones.
	if (!missesOthers || gone >= contents) return loss;
	// Another missed change may only have hidden this one, so the loss must show the anomaly on its own.
	return (await keeping(losses.slice(0, contents).filter((other) => other !== loss))) === 'stays' ? loss : undefined;
}

/** The disk that a power failure leaves if these changes survive it too. */
export function diskKeeping({ node, before, after }: DiskCrash, changes: readonly FileChange[]): DiskRecords {
	const own = changes.filter((change) => change.node === node);
	const kept = new Set<unknown>(own.map(({ record }) => record));
	const disk = { ...after };
	for (const file of new Set(own.map((change) => change.file))) {
		const left = new Set(after[file]);
		disk[file] = before[file]!.filter((record) => left.has(record) || kept.has(record));
	}
	return disk;
}
