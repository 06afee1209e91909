import { UnsupportedFeature } from '../simulation-limit.ts';

/** The size of a page of the page cache, and of a block of the file system. */
export const pageSize = 4096;

/** A file's content in memory. Holes take no memory. */
export class RegularFile {
	readonly kind = 'file';
	readonly id: number;
	/** The number of open descriptors. */
	openCount = 0;
	/** The number of hard links: 0 after the last unlink. */
	linkCount = 0;
	/** The number of times that its writeback has failed. */
	failedSyncs = 0;
	/** No sync has reported the last failure yet. */
	hasUnseenError = false;
	/** A program writes it with `O_DIRECT`, so a failed sync finds no dirty pages to drop. */
	isDirect = false;
	/** The number of stored changes. */
	changeCount = 0;
	/** A program may have changed it since the machine's disk was read. */
	hasChanged = false;
	/** Whether it is unchanged since the previous boot, by both the programs and the power failure. */
	isAsBefore = false;
	/** The written pages by index. Bytes beyond the end of the file are zeros. */
	#pages = new Map<number, Uint8Array>();
	#size = 0;

	constructor(id: number) {
		this.id = id;
	}

	get size(): number {
		return this.#size;
	}

	/** The size without holes. */
	get storedBytes(): number {
		return this.#pages.size * pageSize;
	}

	/** Returns the number of bytes read: fewer than `into` holds at the end of the file. */
	read(at: number, into: Uint8Array): number {
		const count = Math.max(0, Math.min(into.length, this.#size - at));
		for (let done = 0; done < count;) {
			const offset = (at + done) % pageSize;
			const length = Math.min(pageSize - offset, count - done);
			const page = this.#pages.get(pageOf(at + done));
			if (page === undefined) into.fill(0, done, done + length);
			else into.set(page.subarray(offset, offset + length), done);
			done += length;
		}
		return count;
	}

	/** A page up to the end of the file, or undefined for a hole. Valid until the next change. */
	page(index: number): Uint8Array | undefined {
		return this.#pages.get(index)?.subarray(0, Math.min(pageSize, this.#size - index * pageSize));
	}

	/** All pages that are not holes, in ascending order. Valid until the next change. */
	*pages(): Iterable<{ readonly at: number; readonly bytes: Uint8Array }> {
		for (const index of Float64Array.from(this.#pages.keys()).sort()) {
			yield { at: index * pageSize, bytes: this.page(index)! };
		}
	}

	/** Reuses the content of the same file from before a power failure in which it lost no changes. */
	takeFrom(before: RegularFile): void {
		this.isAsBefore = !before.hasChanged;
		this.#pages = before.#pages;
		this.#size = before.#size;
	}

	write(at: number, bytes: Uint8Array): void {
		this.resize(Math.max(this.#size, at + bytes.length));
		for (let done = 0; done < bytes.length;) {
			const offset = (at + done) % pageSize;
			const length = Math.min(pageSize - offset, bytes.length - done);
			const part = length === bytes.length ? bytes : bytes.subarray(done, done + length);
			this.#allocate(pageOf(at + done)).set(part, offset);
			done += length;
		}
	}

	/** Truncates the file, or extends it with a hole. */
	resize(size: number): void {
		if (size > Number.MAX_SAFE_INTEGER) throw new UnsupportedFeature('makes a file larger than 8 PiB');
		this.hasChanged = true;
		if (size < this.#size) this.punch(size, (pageOf(this.#size) + 1) * pageSize - size);
		this.#size = size;
	}

	/** Fills a range with zeros, and frees its whole pages. The size stays the same. */
	punch(at: number, length: number): void {
		this.hasChanged = true;
		const first = pageOf(at);
		const last = pageOf(at + length - 1);
		const isShort = last - first < this.#pages.size;
		const indexes = isShort ? Array.from({ length: last - first + 1 }, (_, i) => first + i) : this.#pages.keys();
		for (const index of indexes) {
			const from = Math.max(0, at - index * pageSize);
			const to = Math.min(pageSize, at + length - index * pageSize);
			if (to - from === pageSize) this.#pages.delete(index);
			else if (from < to) this.#pages.get(index)?.fill(0, from, to);
		}
	}

	#allocate(index: number): Uint8Array {
		let page = this.#pages.get(index);
		if (page === undefined) {
			page = new Uint8Array(pageSize);
			this.#pages.set(index, page);
		}
		return page;
	}
}

/** The index of the page that contains this byte. */
export function pageOf(at: number): number {
	return Math.floor(at / pageSize);
}

export class Directory {
	readonly kind = 'directory';
	readonly id: number;
	readonly entries: Map<string, Inode> = new Map();
	readonly size = 0;
	/** The parent directory; the root is its own parent. */
	parent: Directory = this;
	name = '';

	constructor(id: number) {
		this.id = id;
	}
}

export class SymbolicLink {
	readonly kind = 'symlink';
	readonly id: number;
	readonly target: string;

	constructor(id: number, target: string) {
		this.id = id;
		this.target = target;
	}

	get size(): number {
		return this.target.length;
	}
}

export type Inode = RegularFile | Directory | SymbolicLink;
