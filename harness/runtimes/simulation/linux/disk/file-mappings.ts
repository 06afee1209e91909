import type { RegularFile } from '../../os/files/inode.ts';
import { identityKey } from '../descriptors/file-identities.ts';
import type { KernelFile } from '../descriptors/open-files.ts';
import { sharedMappingsIn, syncableMappingsIn } from '../kernel/shared-mappings.ts';

/** `vm.dirty_writeback_centisecs` */
const scanIntervalNanos = 5e9;

/** The first and the last byte. */
export type MappedRange = readonly [number, number];

interface MappedFile {
	readonly file: KernelFile;
	readonly identity: string;
	/** Whether a mapping of it is writable, or ever was. */
	isWritable: boolean;
}

export interface MappingsEnvironment {
	/** The simulated file with this `identityKey`. An `O_TMPFILE` gets one when it gets a name. */
	inodeOf(identity: string): RegularFile | undefined;
	/** Writes what differs in the kernel's file to the simulated one. */
	copy(inode: RegularFile, file: KernelFile): void;
}

/**
 * The files that programs can change through shared mappings. Such a store needs no syscall, so a scan finds it: at a sync,
 * when the program ends or the power fails, and within 5 s. The kernel says which file is mapped where, so `mremap`,
 * `munmap` and `fork` need no handler.
 */
export class FileMappings {
	/** When the next scan is due, in nanoseconds of the program's clock. */
	nextScan: number = Number.POSITIVE_INFINITY;
	readonly #environment: MappingsEnvironment;
	/** By their names in `/proc/PID/maps`. */
	readonly #files = new Map<string, MappedFile>();
	/** The `identityKey` of the files that were mapped through a read-only descriptor. */
	readonly #mappedReadOnly = new Set<string>();

	constructor(environment: MappingsEnvironment) {
		this.#environment = environment;
	}

	/** Whether an `mprotect` could make a file writable for the first time. */
	get hasReadOnly(): boolean {
		return [...this.#files.values()].some(({ isWritable }) => !isWritable);
	}

	/** Call it after `mmap` of a file that is open for writing. */
	add(pid: number, address: number, file: KernelFile, isWritable: boolean): void {
		for (const mapping of sharedMappingsIn(pid, address, 1)) {
			const known = this.#files.get(mapping.file);
			if (known !== undefined) known.isWritable ||= isWritable;
			else this.#files.set(mapping.file, { file: file.copy(), identity: identityKey(file.identity), isWritable });
		}
	}

	/** Call it after `mmap` of a file that is open only for reading. */
	addReadOnly(file: KernelFile): void {
		this.#mappedReadOnly.add(identityKey(file.identity));
	}

	madeWritable(pid: number, address: number, length: number): void {
		for (const mapping of sharedMappingsIn(pid, address, length)) {
			const known = this.#files.get(mapping.file);
			if (known !== undefined) known.isWritable = true;
		}
	}

	/** The parts of simulated files that an `msync` of this memory writes back. */
	partsIn(pid: number, address: number, length: number): readonly { inode: RegularFile; range: MappedRange }[] {
		if (this.#files.size === 0) return [];
		const isInDoubt = [...this.#files.values()].some(({ identity }) => this.#mappedReadOnly.has(identity));
		return (isInDoubt ? syncableMappingsIn : sharedMappingsIn)(pid, address, length).flatMap(
			({ file, offset, size }) => {
				const known = this.#files.get(file);
				const inode = known && this.#environment.inodeOf(known.identity);
				return inode === undefined || inode.linkCount === 0 ? [] : [{ inode, range: [offset, offset + size - 1] }];
			},
		);
	}

	/** Finds the stores to one file, or to all. */
	scan(only?: RegularFile): void {
		for (const [name, { file, identity, isWritable }] of this.#files) {
			const inode = this.#environment.inodeOf(identity);
			if (inode?.linkCount === 0) {
				file.close();
				this.#files.delete(name);
			} else if (inode !== undefined && isWritable && (only ?? inode) === inode) this.#environment.copy(inode, file);
		}
	}

	/** Call it after a program has run. */
	scheduleScan(now: number): void {
		if (this.#files.size > 0) this.nextScan = Math.min(this.nextScan, now + scanIntervalNanos);
	}

	scanIfDue(now: number): void {
		if (now < this.nextScan) return;
		this.nextScan = Number.POSITIVE_INFINITY;
		this.scan();
	}

	dispose(): void {
		for (const { file } of this.#files.values()) file.close();
		this.#files.clear();
	}
}
