import { bytesOf, contentChange, type PageWrite, sizeOnly } from '../../os/files/changes.ts';
import { boundsOf, commitPoints, needsCommit, type PageBounds, type Pending, type SurvivalBounds } from './bounds.ts';
import { changesLayout, groupBy, isKeptBy, recordOf, type UnsyncedChange } from './change.ts';
import type { FileSystemRules } from './file-systems.ts';
import type { DiskWrite } from './unsynced-writes.ts';

/** What a power failure leaves of the pending changes. */
export interface DiskOutcome {
	readonly kept: ReadonlySet<UnsyncedChange>;
	/** Appends that left their size but not their data: the file ends in zeros. */
	readonly sizes: ReadonlySet<UnsyncedChange>;
	/** Writes that reached only some of their sectors. Bit 0 is the first sector of the write. */
	readonly torn: ReadonlyMap<UnsyncedChange, number>;
}

/** One decision of a power failure. */
export type PowerFailureQuestion =
	/** At which of these points the journal ends. */
	| { readonly kind: 'commit'; readonly points: readonly number[] }
	/** How many writes to a page survive. It is page `index` of the undecided pages of its file. */
	| { readonly kind: 'page'; readonly index: number; readonly pages: readonly PageBounds[] }
	/** Which sectors of the next write to that page survive, as bits. */
	| { readonly kind: 'sectors' };

/** Returns one of `0` to `options - 1`. 0 loses the most. */
export type Choose = (options: number, question: PowerFailureQuestion) => number;

/**
 * The crash model, as a pure function. The journal survives up to one point. Each page survives as it was at some moment,
 * independently of the others. All sequences of answers together give all states that the file system can leave.
 */
export function outcomeOf(pending: Pending, rules: FileSystemRules, choose: Choose): DiskOutcome {
	const points = commitPoints(pending, rules);
	const bounds = boundsOf(pending, rules, points[choose(points.length, { kind: 'commit', points })]!);
	const kept = new Set([...bounds.metadata, ...bounds.pages.flatMap(({ writes, min }) => writes.slice(0, min))]);
	const torn = new Map<UnsyncedChange, number>();
	for (const pages of undecidedByFile(bounds)) {
		for (const [index, { writes, min, max }] of pages.entries()) {
			const count = min + choose(max - min + 1, { kind: 'page', index, pages });
			for (const write of writes.slice(min, count)) kept.add(write);
			if (count === max || !canTear(writes[count]!, rules, bounds)) continue;
			const sectors = sectorsOf(writes[count]!.data!, pending.sectorSize).length;
			const reached = sectors === 1 ? 0 : choose(2 ** sectors - 1, { kind: 'sectors' });
			if (reached !== 0) torn.set(writes[count]!, reached);
		}
	}
	return { kept, torn, sizes: visibleSizes(bounds, kept) };
}

/** Whether a file system can leave this outcome, which may come from another one. */
export function canLeave(pending: Pending, rules: FileSystemRules, { kept, sizes, torn }: DiskOutcome): boolean {
	const isCommitted = (change: UnsyncedChange): boolean =>
		change.flush === undefined && needsCommit(change, rules) && !isKeptBy(change, rules);
	const commit = [...[...kept].filter(isCommitted), ...sizes, ...[...torn.keys()].filter(changesLayout)].reduce(
		(last, { number }) => Math.max(last, number + 1),
		pending.committed[rules.name],
	);
	const bounds = boundsOf(pending, rules, commit);
	const isWithin = ({ writes, min, max }: PageBounds): boolean => {
		const count = writes.filter((write) => kept.has(write)).length;
		const isTorn = count < writes.length && torn.has(writes[count]!);
		return count >= min && (isTorn ? count < max && canTear(writes[count]!, rules, bounds) : count <= max);
	};
	const expected = visibleSizes(bounds, kept);
	return (
		bounds.metadata.every((entry) => kept.has(entry) || entry.flush !== undefined) &&
		bounds.pages.every(isWithin) &&
		expected.size === sizes.size &&
		[...sizes].every((append) => expected.has(append))
	);
}

/** The writes that turn the durable records into the image of an outcome. */
export function writesOf({ changes, sectorSize }: Pending, { kept, sizes, torn }: DiskOutcome): readonly DiskWrite[] {
	return changes.flatMap((change): readonly DiskWrite[] => {
		const { file, write, data } = change;
		if (kept.has(change)) return write === undefined ? [] : [write];
		const reached = torn.get(change) ?? 0;
		const sectors = reached === 0 ? [] : sectorsOf(data!, sectorSize).filter((_, i) => (reached & (1 << i)) !== 0);
		return [...sectors, ...(sizes.has(change) ? [sizeOnly(data!)] : [])].map((record) => ({
			kind: 'append',
			file,
			record,
		}));
	});
}

function undecidedByFile({ pages }: SurvivalBounds): Iterable<readonly PageBounds[]> {
	const undecided = pages.filter(({ min, max }) => min < max);
	return groupBy(undecided, ({ file }) => file).values();
}

/** A new block or size is committed only after the whole write, unless the size is journaled by itself. */
function canTear(write: UnsyncedChange, rules: FileSystemRules, { sizes }: SurvivalBounds): boolean {
	return rules.overwritesInPlace && (!changesLayout(write) || sizes.includes(write));
}

/** The committed sizes of lost appends, without those that a later change of the size hides. */
function visibleSizes({ sizes }: SurvivalBounds, kept: ReadonlySet<UnsyncedChange>): ReadonlySet<UnsyncedChange> {
	const resizes = [...kept].filter((change) => change.data?.grows === true || 'size' in (recordOf(change) ?? {}));
	const last = new Map<string, UnsyncedChange>();
	for (const change of [...resizes, ...sizes]) {
		if (change.number > (last.get(change.file)?.number ?? -1)) last.set(change.file, change);
	}
	return new Set([...last.values()].filter((change) => !kept.has(change)));
}

/** Splits a write at the borders of sectors. */
function sectorsOf(write: PageWrite, sectorSize: number): readonly PageWrite[] {
	const bytes = bytesOf(write);
	const sectors: PageWrite[] = [];
	for (let done = 0; done < bytes.length;) {
		const part = bytes.subarray(done, done + sectorSize - ((write.at + done) % sectorSize));
		sectors.push({ ...contentChange(write.at + done, part), partial: true });
		done += part.length;
	}
	return sectors;
}
