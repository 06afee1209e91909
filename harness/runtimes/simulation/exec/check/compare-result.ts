import { fileOf } from '../../os/files/file-system.ts';
import { changesIn, contentsOf, type FileChanges } from './file-changes.ts';

/**
 * - `there`: each change of the result is there.
 * - `untouched`: the result is missing, and the data is as before the command.
 * - `wrong`: no file of the result is right.
 * - `unclear`: other bytes may be a timestamp or an optional file, or the result may be in a log that was not merged.
 */
export type Comparison = 'there' | 'untouched' | 'wrong' | 'unclear';

/**
 * Compares the data below one path after an error with that of the run without a fault.
 *
 * @param final the state after the run without a fault
 */
export function compareResult(state: FileChanges, final: FileChanges, root: string): Comparison {
	const expected = [...contentsOf(changesIn(final, [root]))];
	const actual = contentsOf(changesIn(state, [root]));
	const isThere = ([path, content]: readonly [string, string]): boolean => actual.get(path) === content;
	if (expected.every(isThere)) return 'there';
	const further = furtherFiles(state, final);
	const hasSomeResult = expected.some((change) => isThere(change) && !change[1].startsWith('directory'));
	if (hasSomeResult || [...further.values()].includes('used')) return 'unclear';
	return [...actual.keys()].every((path) => further.has(path)) ? 'untouched' : 'wrong';
}

/** The files that only this state has written. One that is empty, or has the very bytes of a result, still waits for its rename. */
function furtherFiles(state: FileChanges, final: FileChanges): ReadonlyMap<string, 'used' | 'unused'> {
	const expected = contentsOf(final);
	const contents = new Set(expected.values());
	const further = state.written.filter(({ path, kind }) => kind === 'file' && !expected.has(path));
	return new Map(
		further.map(({ path, content, records }) => [
			path,
			contents.has(`file ${content}`) || fileOf(records).size === 0 ? 'unused' : 'used',
		]),
	);
}
