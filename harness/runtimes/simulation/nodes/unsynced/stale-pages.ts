import type { ContentChange } from '../../os/files/changes.ts';
import { pageOf, pageSize } from '../../os/files/inode.ts';
import type { DiskWrite } from './unsynced-writes.ts';

const none: readonly DiskWrite[] = [];

/**
 * The pages whose writeback failed. Linux marks them clean: reads still return the new content, but no sync writes it.
 * The next change of such a page makes all of it dirty again (Rebello et al., "Can Applications Recover from fsync
 * Failures?", USENIX ATC 2020, section 3).
 */
export class StalePages {
	/** The writes that the disk lacks, by file and page. */
	readonly #files = new Map<string, Map<number, DiskWrite[]>>();

	get isEmpty(): boolean {
		return this.#files.size === 0;
	}

	of(file: string): ReadonlyMap<number, unknown> | undefined {
		return this.#files.get(file);
	}

	/** Remembers the writes to pages that a failed sync has dropped. */
	add(dropped: readonly DiskWrite[]): void {
		for (const write of dropped) {
			const page = writtenPage(write);
			if (page === undefined) continue;
			const pages = this.#files.get(write.file) ?? new Map<number, DiskWrite[]>();
			this.#files.set(write.file, pages.set(page, [...(pages.get(page) ?? []), write]));
		}
	}

	/** Returns and forgets the dropped writes that become dirty again with this write. */
	dirtiedBy(write: DiskWrite): readonly DiskWrite[] {
		const pages = this.#files.get(write.file);
		if (pages === undefined) return none;
		const [from, to] = bytesChangedBy(write);
		const dirtied = [...pages].filter(([page]) => (page + 1) * pageSize > from && page * pageSize < to);
		for (const [page] of dirtied) pages.delete(page);
		if (pages.size === 0) this.#files.delete(write.file);
		return dirtied.flatMap(([, writes]) => writes);
	}

	clear(): void {
		this.#files.clear();
	}
}

/** The page that a write fills with data. Undefined for a change of metadata. */
export function writtenPage(write: DiskWrite | undefined): number | undefined {
	const record = write?.kind === 'append' ? (write.record as ContentChange) : undefined;
	return record !== undefined && 'at' in record && !record.partial ? pageOf(record.at) : undefined;
}

/** The writes of a failed sync that are lost: those to pages that no later write has made dirty again. */
export function lostAmong(covered: readonly DiskWrite[], later: readonly DiskWrite[]): ReadonlySet<DiskWrite> {
	const keyOf = (write: DiskWrite): string => `${write.file} ${writtenPage(write)}`;
	const dirty = new Set(later.map(keyOf));
	return new Set(covered.filter((write) => writtenPage(write) !== undefined && !dirty.has(keyOf(write))));
}

function bytesChangedBy(write: DiskWrite): readonly [from: number, to: number] {
	if (write.kind !== 'append') return [0, Number.POSITIVE_INFINITY];
	const record = write.record as ContentChange;
	if ('at' in record) return [record.at, record.at + 1];
	if ('hole' in record) return [record.hole, record.hole + record.length];
	return 'size' in record ? [record.size, Number.POSITIVE_INFINITY] : [0, 0];
}
