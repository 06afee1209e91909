import { posix } from 'node:path';
import type { ContentChange } from '../../runtimes/simulation/os/files/changes.ts';
import { journal } from '../../runtimes/simulation/os/files/file-store.ts';
import { fileOf } from '../../runtimes/simulation/os/files/file-system.ts';
import type { DiskRecords } from '../../runtimes/simulation/os/files/snapshot.ts';
import type { DiskCrash, FileChange } from '../files/disk-log.ts';
import { filesIn, inodeOf, pathOf, withFile } from '../files/disk-state.ts';
import type { Counterfactuals } from './counterfactuals.ts';
import { changesBefore, type DiskEvidence } from './evidence.ts';

/** A change after which a path no longer has its content. */
export interface Destruction {
	readonly crash: DiskCrash;
	readonly change: FileChange;
	readonly verb: 'truncated' | 'removed' | 'renamed' | 'replaced';
	/** Absolute. */
	readonly path: string;
	/** What the path had before. */
	readonly content: readonly ContentChange[];
	/** The order of the first change of that file; -1 if it is older than the run. */
	readonly since: number;
}

/** Each name that is looked up replays the journal. */
const destructionsMax = 24;
const known = new WeakMap<DiskCrash, readonly Destruction[]>();

/** The last destruction of each path before a crash, the latest first. */
export function destructionsBefore(evidence: DiskEvidence, crash: DiskCrash): readonly Destruction[] {
	const destructions = known.get(crash) ?? findDestructions(evidence, crash);
	known.set(crash, destructions);
	return destructions;
}

/** Whether the anomaly goes if the crash leaves this disk, with the destroyed file in its place. */
export async function undoes(
	{ crash, path, content }: Destruction,
	disk: DiskRecords,
	repeat: Counterfactuals,
): Promise<boolean> {
	const restored = withFile(disk, path, content);
	return restored !== undefined && (await repeat.withDisk(crash, restored)) === 'gone';
}

/** Whether the anomaly goes without what the node has done to other files after the destruction. The mistake is then among those changes. */
export async function needsLaterChanges(
	evidence: DiskEvidence,
	{ crash, change }: Destruction,
	repeat: Counterfactuals,
): Promise<boolean> {
	const isLater = ({ order, call }: FileChange): boolean => order > change.order && call?.path !== change.call?.path;
	const later = new Set<unknown>(
		changesBefore(evidence, crash)
			.filter(isLater)
			.map(({ record }) => record),
	);
	if (later.size === 0) return false;
	const earlier = Object.entries(crash.before).map(([file, records]) => [
		file,
		records.filter((one) => !later.has(one)),
	]);
	return (await repeat.withDisk(crash, Object.fromEntries(earlier))) === 'gone';
}

function findDestructions(evidence: DiskEvidence, crash: DiskCrash): readonly Destruction[] {
	const changes = changesBefore(evidence, crash);
	const found = new Map<string, Destruction>();
	const seen = new Set<string>();
	for (const change of changes.toReversed()) {
		if (seen.size >= destructionsMax) break;
		const key = change.file === journal ? JSON.stringify({ ...change.record, inode: 0 }) : change.file;
		if (seen.has(key)) continue;
		const destroyed = change.file === journal ? byName(evidence, crash, change) : byTruncation(crash, change);
		if (destroyed.length > 0) seen.add(key);
		for (const { inode, ...one } of destroyed.filter(({ path }) => !found.has(path))) {
			const since = changes.find(({ file }) => inodeOf(file) === inode)?.order ?? -1;
			found.set(one.path, { ...one, crash, change, since });
		}
	}
	return [...found.values()];
}

type Destroyed = Pick<Destruction, 'verb' | 'path' | 'content'> & { readonly inode: number };

function byTruncation({ before }: DiskCrash, { file, record, call }: FileChange): readonly Destroyed[] {
	if (!('size' in record) || call?.call === 'allocate') return [];
	const records = (before[file] ?? []) as readonly ContentChange[];
	const content = records.slice(0, Math.max(0, records.indexOf(record)));
	const path = fileOf(content).size > record.size ? pathOf(before, inodeOf(file)) : undefined;
	return path === undefined ? [] : [{ verb: 'truncated', path, content, inode: inodeOf(file) }];
}

function byName(
	evidence: DiskEvidence,
	{ node, before }: DiskCrash,
	{ record, order }: FileChange,
): readonly Destroyed[] {
	const names = before[journal] ?? [];
	if (!('unlink' in record || 'rename' in record) || !names.includes(record)) return [];
	const then = { [journal]: names.slice(0, names.indexOf(record)) };
	const at = (verb: Destruction['verb'], folder: number, name: string): readonly Destroyed[] => {
		const path = posix.join(pathOf(then, folder) ?? '/', name);
		const entry = filesIn(then).get(path);
		if (entry?.kind !== 'file') return [];
		const changes = evidence.changes.filter((change) => change.node === node && inodeOf(change.file) === entry.id);
		const file = changes[0]?.file ?? Object.keys(before).find((one) => inodeOf(one) === entry.id) ?? '';
		const later = new Set<unknown>(changes.filter((change) => change.order > order).map((change) => change.record));
		const records = (before[file] ?? evidence.droppedRecordsOf(node, file)) as readonly ContentChange[] | undefined;
		return records === undefined
			? []
			: [{ verb, path, content: records.filter((one) => !later.has(one)), inode: entry.id }];
	};
	if ('unlink' in record) return at('removed', record.in, record.unlink);
	return [...at('replaced', record.into, record.to), ...at('renamed', record.in, record.rename)];
}
