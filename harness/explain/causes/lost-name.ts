import { posix } from 'node:path';
import type { NameChange } from '../../runtimes/simulation/os/files/changes.ts';
import { inodeOf, pathOf, shownPath } from '../files/disk-state.ts';
import { lossOf } from '../files/file-losses.ts';
import type { DiskLoss } from './decisive-loss.ts';
import { type DiskEvidence, isDuring, isWrite, syncsOf } from './evidence.ts';
import { acknowledges, type FileCause, stepOf, stepOfChange } from './finding.ts';

/** Says why a power failure could undo a creation, a rename or a removal. @param losses all losses of the crash */
export function explainLostName(
	evidence: DiskEvidence,
	{ crash, changes }: DiskLoss,
	losses: readonly DiskLoss[],
): FileCause {
	const { promise } = evidence;
	const decisive = changes[0]!;
	// A program that saves each change in the same way needs its last rename. The story tells that of the first lost change.
	const isAlike = ({ call }: typeof decisive): boolean =>
		call?.call === decisive.call?.call && call?.path === decisive.call?.path;
	const own =
		promise &&
		losses
			.map((loss) => loss.changes[0]!)
			.findLast(
				(one) => one.file === decisive.file && one.node === crash.node && isAlike(one) && isDuring(promise, one),
			);
	const change = own ?? decisive;
	const record = change.record as NameChange;
	const [folder, name] =
		'rename' in record ? [record.into, record.to] : [record.in, 'link' in record ? record.link : record.unlink];
	const absolute = posix.join(pathOf(crash.before, folder) ?? '/', name);
	const path = shownPath(absolute, crash.workingFolder);
	const content = losses.find((loss) => loss.crash === crash && inodeOf(loss.file) === record.inode);
	const write = content?.changes.findLast(
		(one) => isWrite(one) && one.order < (promise?.answer.order ?? change.order) && syncsOf(evidence, one).length === 0,
	);
	const syncs = syncsOf(evidence, change).filter(({ order }) => order < crash.order);
	const sync = syncs.find(({ inode = folder }) => inode === folder);
	const stray = sync === undefined ? syncs.find(({ call }) => call?.thread === change.call?.thread)?.call : undefined;
	const remark = `, which is not the folder of ${path}`;
	const found = {
		file: 'kind' in record && record.kind !== 'file' ? undefined : lossOf(crash, absolute),
		steps: [
			...(write ? stepOfChange(write, path) : []),
			...stepOfChange(change, path),
			...stepOf(sync?.call),
			...stepOf(stray, remark),
		],
	};
	const isPromised = promise !== undefined && change.order < promise.answer.order;
	// A sync that was under way is not missing.
	if (sync !== undefined && !(isPromised && (sync.end?.order ?? Infinity) > promise.answer.order) && !sync.end)
		return found;
	const before = isPromised ? ` before ${acknowledges(promise)}` : '';
	if (sync?.end?.hasFailed) {
		const text = `The sync of the folder of ${path} failed with EIO, but ${isPromised ? acknowledges(promise) : `${crash.node} went on`}.`;
		return { ...found, cause: { text, call: sync.call } };
	}
	if (write !== undefined && 'link' in record)
		return { ...found, cause: { text: `${path} was not synced${before}.`, call: write.call } };
	const { from = name } = change.call ?? {};
	const what =
		'rename' in record
			? `The rename of ${from} to ${path}`
			: `The ${'link' in record ? 'creation' : 'removal'} of ${path}`;
	const text =
		write === undefined || !('rename' in record)
			? `${what} was not made durable by an fsync of its folder${before}.`
			: `${from} was renamed without an fsync, and its folder was not synced${before}.`;
	return { ...found, cause: { text, call: change.call } };
}
