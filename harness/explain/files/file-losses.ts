import type { FileLoss } from '../../model/index.ts';
import type { ContentChange } from '../../runtimes/simulation/os/files/changes.ts';
import { fileOf } from '../../runtimes/simulation/os/files/file-system.ts';
import { differenceOf } from './difference.ts';
import type { DiskCrash } from './disk-log.ts';
import { filesIn, shownPath } from './disk-state.ts';

/** The absolute paths of the files that a power failure has changed, removed or brought back. */
export function changedPaths({ before, after }: DiskCrash): readonly string[] {
	if (before === after) return [];
	const old = filesIn(before);
	const left = filesIn(after);
	return [...new Set([...old.keys(), ...left.keys()])].filter(
		(path) => (old.get(path) ?? left.get(path))!.kind === 'file' && old.get(path)?.content !== left.get(path)?.content,
	);
}

/**
 * Compares the file at an absolute path before and after a crash.
 *
 * @param earlier its content before a change that the crash has interrupted. Default: its content at the crash
 */
export function lossOf(crash: DiskCrash, path: string, earlier?: readonly ContentChange[]): FileLoss {
	const { time, node, workingFolder, fileSystems = [] } = crash;
	const versions = [earlier ?? filesIn(crash.before).get(path)?.records, filesIn(crash.after).get(path)?.records];
	const [before, after] = versions.map((records) => records && fileOf(records));
	return {
		time,
		node,
		path: shownPath(path, workingFolder),
		sizeBefore: before?.size ?? null,
		sizeAfter: after?.size ?? null,
		difference: differenceOf(before ?? fileOf([]), after ?? fileOf([])),
		fileSystems,
	};
}
