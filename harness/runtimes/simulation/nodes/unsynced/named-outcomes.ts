import type { PowerOutcome } from '../../../../model/index.ts';
import { pageOf } from '../../os/files/inode.ts';
import { needsCommit, type PageBounds, type Pending } from './bounds.ts';
import { changesLayout, changesMetadata, isKeptBy, recordOf, type UnsyncedChange } from './change.ts';
import { loseAll } from './choices.ts';
import type { FileSystemRules } from './file-systems.ts';
import { type Choose, type DiskOutcome, outcomeOf } from './outcome.ts';

/**
 * The outcome with this name, on the file system on which it loses the most. It is an ordinary outcome of the crash
 * model, so what no file system can lose survives.
 *
 * @param file the file that was changed last: see `DirtyChanges.lastWritten`
 */
export function namedOutcome(
	name: PowerOutcome,
	pending: Pending,
	file: string | undefined,
	candidates: readonly FileSystemRules[],
): DiskOutcome {
	const survivors = ({ kept, sizes, torn }: DiskOutcome): number =>
		name === 'zeros' && sizes.size > 0 ? -1 : kept.size + sizes.size - torn.size;
	const outcomes = candidates.map((rules) => outcomeOf(pending, rules, choicesOf(name, pending, file, rules)));
	return outcomes.sort((a, b) => survivors(a) - survivors(b))[0]!;
}

function choicesOf(name: PowerOutcome, { changes }: Pending, file: string | undefined, rules: FileSystemRules): Choose {
	if (name === 'lost') return loseAll;
	const lastCommitted = changes.findLast((change) => mustCommit(name, change, file, rules))?.number ?? -1;
	let missing: PageBounds | undefined;
	let tears = false;
	return (options, question) => {
		if (question.kind === 'commit') return question.points.findIndex((point) => point > lastCommitted);
		// Bit 0 is the first sector, and `options` has the bits of all sectors.
		if (question.kind === 'sectors') return tears ? (name === 'last-page' ? options >> 1 : options - 1) : 0;
		const { index, pages } = question;
		const isOfFile = pages[index]!.file === file;
		tears = isOfFile && pages.length === 1 && (name === 'last-page' || name === 'first-page');
		if (name === 'names') return 0;
		if (name === 'appends') return writesUntilLastAppend(pages[index]!);
		if (name === 'one-file') return isOfFile ? options - 1 : 0;
		if (!isOfFile) return options - 1;
		if (name === 'zeros') return 0;
		missing ??= missingPage(name, pages);
		if (pages[index] !== missing) return options - 1;
		return tears ? options - 2 : 0;
	};
}

/** Whether the journal must include this change for the outcome. It ends as early as it can. */
function mustCommit(
	name: PowerOutcome,
	change: UnsyncedChange,
	file: string | undefined,
	rules: FileSystemRules,
): boolean {
	if (name === 'names') return changesMetadata(change);
	if (name !== 'one-file') return true;
	if (change.file !== file || change.flush !== undefined || isKeptBy(change, rules)) return false;
	return recordOf(change) !== undefined && needsCommit(change, rules);
}

/** Counts from the page's `min`. */
function writesUntilLastAppend({ writes, min, max }: PageBounds): number {
	return writes.slice(min, max).findLastIndex(changesLayout) + 1;
}

function missingPage(name: PowerOutcome, pages: readonly PageBounds[]): PageBounds {
	const positionOf = ({ writes }: PageBounds): number => pageOf(writes[0]!.data!.at);
	const inOrder = pages.toSorted((a, b) => positionOf(a) - positionOf(b));
	return inOrder.at(name === 'first-page' ? 0 : name === 'last-page' ? -1 : pages.length >> 1)!;
}
