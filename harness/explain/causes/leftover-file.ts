import { fileOf } from '../../runtimes/simulation/os/files/file-system.ts';
import type { DiskRecords } from '../../runtimes/simulation/os/files/snapshot.ts';
import type { DiskCrash } from '../files/disk-log.ts';
import { filesIn, shownPath, withoutFile } from '../files/disk-state.ts';
import type { Counterfactuals } from './counterfactuals.ts';
import { changesBefore, type DiskEvidence } from './evidence.ts';
import { type FileCause, stepOf } from './finding.ts';

/**
 * Tests whether a file that the crash left is in the way: a lock file, or a file that was created but not filled.
 *
 * @param path absolute, of a file on `disk`
 */
export async function leftoverFile(
	evidence: DiskEvidence,
	crash: DiskCrash,
	disk: DiskRecords,
	path: string,
	repeat: Counterfactuals,
): Promise<FileCause | undefined> {
	const { id, records } = filesIn(disk).get(path)!;
	const creation = changesBefore(evidence, crash).find(({ record }) => 'link' in record && record.inode === id);
	if (creation === undefined || (await repeat.withDisk(crash, withoutFile(disk, path))) !== 'gone') return undefined;
	const file = `${fileOf(records).size === 0 ? 'the empty file ' : ''}${shownPath(path, crash.workingFolder)}`;
	const text = `The crash left ${file} behind. ${crash.node} recovers without that file, but not with it.`;
	return { cause: { text, call: creation.call }, steps: stepOf(creation.call) };
}
