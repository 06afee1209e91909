import type { Random } from '../../../../model/index.ts';
import { lostAmong, writtenPage } from './stale-pages.ts';
import type { DiskWrite, PowerFailure, Sync, UnsyncedWrites } from './unsynced-writes.ts';

/**
 * The crash model of `Storage`: the unsynced writes of each file survive up to a random point, independently of other
 * files. This models a disk that writes blocks in any order, with checksums that end a file at its first gap.
 */
export class RecordPrefixes implements UnsyncedWrites {
	readonly #random: Random;
	readonly #holdsPages: boolean;
	readonly #persist: (write: DiskWrite) => void;
	/** A gap is a write that became durable before older writes to other files. */
	readonly #pending: (DiskWrite | undefined)[] = [];
	/** The number of the first pending write. */
	#first = 0;

	/** @param holdsPages whether the records are the files of a WASI program. Then only writes to pages can fail. */
	constructor(random: Random, persist: (write: DiskWrite) => void, holdsPages: boolean) {
		this.#holdsPages = holdsPages;
		this.#random = random;
		this.#persist = persist;
	}

	get next(): number {
		return this.#first + this.#pending.length;
	}

	add(write: DiskWrite): void {
		this.#pending.push(write);
	}

	/** Only a sync makes records durable. */
	flush(): void {}

	writeBack(): void {}

	hasWorkFor(sync: Sync): boolean {
		if (!this.#holdsPages) return sync.upTo > this.#first;
		return this.#coveredBy(sync).some((write) => writtenPage(write) !== undefined);
	}

	complete({ upTo, files }: Sync): void {
		this.#settle(upTo, files, true);
	}

	fail(sync: Sync): readonly DiskWrite[] {
		const { upTo, files = this.#files(), retried } = sync;
		if (!this.#holdsPages) {
			this.#settle(
				upTo,
				files.filter((file) => file !== retried),
				false,
			);
			return [];
		}
		const later = this.#pending.slice(Math.max(0, upTo - this.#first)).flatMap((write) => write ?? []);
		const lost = lostAmong(this.#coveredBy(sync), later);
		for (const [i, write] of this.#pending.entries()) if (write && lost.has(write)) this.#pending[i] = undefined;
		return [...lost];
	}

	crash(losesAll: () => boolean): PowerFailure {
		const lost = new Map<string, readonly number[]>();
		for (const file of this.#files()) {
			const writes = this.#pending.filter((write): write is DiskWrite => write?.file === file);
			const surviving = losesAll() ? 0 : this.#random.integer(0, writes.length);
			for (const write of writes.slice(0, surviving)) this.#persist(write);
			if (surviving < writes.length) lost.set(file, [...writes.slice(surviving).keys()]);
		}
		this.#first += this.#pending.splice(0).length;
		return { lost };
	}

	#coveredBy({ upTo, files }: Sync): readonly DiskWrite[] {
		const earlier = this.#pending.slice(0, Math.max(0, upTo - this.#first));
		return earlier.filter((write): write is DiskWrite => write !== undefined && files?.includes(write.file) !== false);
	}

	#files(): readonly string[] {
		return [...new Set(this.#pending.flatMap((write) => write?.file ?? []))];
	}

	#settle(upTo: number, files: readonly string[] | undefined, isDurable: boolean): void {
		const count = upTo - this.#first;
		if (count <= 0) return;
		for (let i = 0; i < count; i++) {
			const write = this.#pending[i];
			if (write === undefined || files?.includes(write.file) === false) continue;
			if (isDurable) this.#persist(write);
			this.#pending[i] = undefined;
		}
		const done = files === undefined ? count : this.#pending.findIndex((write) => write !== undefined);
		this.#first += this.#pending.splice(0, done === -1 ? this.#pending.length : done).length;
	}
}
