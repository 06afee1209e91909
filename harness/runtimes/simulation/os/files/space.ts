import { pageOf, pageSize, type RegularFile } from './inode.ts';

/** Pages from `first` up to, but not including, `end`. */
interface Pages {
	readonly first: number;
	readonly end: number;
}

/**
 * Decides what fits on a full disk. As on ext4 and XFS, a write succeeds as far as its blocks are allocated, and a sync
 * needs no space. The disk stays full when the program frees blocks, as if another process took them at once.
 */
export class Space {
	readonly #isFull: () => boolean;
	/** Blocks that are allocated even if they were never written. */
	readonly #reserved = new WeakMap<RegularFile, readonly Pages[]>();
	/** See `withRoomFor`. */
	#room: number | undefined;

	constructor(isFull: () => boolean) {
		this.#isFull = isFull;
	}

	get isFull(): boolean {
		return this.#room !== undefined || this.#isFull();
	}

	/** How many of the `length` bytes at offset `at` can be written now. */
	fitting(file: RegularFile, at: number, length: number): number {
		if (this.#isFull()) return this.allocated(file, at, length);
		return Math.min(length, this.#room ?? length);
	}

	/** Runs a write on a disk that becomes full after this many of its bytes. */
	withRoomFor<Result>(count: number, write: () => Result): Result {
		this.#room = count;
		try {
			return write();
		} finally {
			this.#room = undefined;
		}
	}

	/** How many of the `length` bytes at offset `at` precede the first block that is not allocated. */
	allocated(file: RegularFile, at: number, length: number): number {
		const reserved = this.#reserved.get(file) ?? [];
		let index = pageOf(at);
		while (index * pageSize < at + length) {
			const next = reserved.find(({ first, end }) => first <= index && index < end)?.end;
			if (next === undefined && file.page(index) === undefined) break;
			index = next ?? index + 1;
		}
		return Math.max(0, Math.min(length, index * pageSize - at));
	}

	/** Allocates the blocks of a byte range, as `fallocate` does. */
	reserve(file: RegularFile, at: number, length: number): void {
		if (length <= 0) return;
		let first = pageOf(at);
		let end = pageOf(at + length - 1) + 1;
		const apart: Pages[] = [];
		for (const other of this.#reserved.get(file) ?? []) {
			if (other.end < first || other.first > end) apart.push(other);
			else {
				first = Math.min(first, other.first);
				end = Math.max(end, other.end);
			}
		}
		this.#reserved.set(file, [...apart, { first, end }]);
	}

	/** Frees the blocks that lie entirely in a byte range. */
	release(file: RegularFile, at: number, length: number = Number.POSITIVE_INFINITY): void {
		const reserved = this.#reserved.get(file);
		if (reserved === undefined) return;
		const from = Math.ceil(at / pageSize);
		const to = pageOf(at + length);
		if (from >= to) return;
		const parts = reserved.flatMap(({ first, end }) => [
			{ first, end: Math.min(end, from) },
			{ first: Math.max(first, to), end },
		]);
		this.#reserved.set(
			file,
			parts.filter(({ first, end }) => first < end),
		);
	}
}
