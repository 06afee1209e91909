import { readFileSync } from 'node:fs';

/** `7f12a000-7f12b000 rw-s 00002000 00:01 1030 /dev/zero (deleted)` */
const line = /^(\w+)-(\w+) ...s (\w+) (\S+ \d+)/gm;

/** The same in `smaps`, with its flags. The kernel clears `sh` if the file was opened only for reading. */
const syncableEntry = /^(\w+)-(\w+) ...s (\w+) (\S+ \d+).*\n(?:(?!VmFlags).*\n)*VmFlags:.* sh /gm;

/** A part of a file that a process has mapped with `MAP_SHARED`. */
export interface SharedMapping {
	/** The device and the inode. */
	readonly file: string;
	readonly offset: number;
	readonly size: number;
}

/** The shared mappings of a process, cut to this range of addresses. See proc_pid_maps(5). */
export function sharedMappingsIn(pid: number, address: number, length: number): readonly SharedMapping[] {
	return within(readFileSync(`/proc/${pid}/maps`, 'latin1').matchAll(line), address, length);
}

/** Those of them that `msync` writes back. This is much slower. See proc_pid_smaps(5). */
export function syncableMappingsIn(pid: number, address: number, length: number): readonly SharedMapping[] {
	return within(readFileSync(`/proc/${pid}/smaps`, 'latin1').matchAll(syncableEntry), address, length);
}

function within(entries: Iterable<RegExpMatchArray>, address: number, length: number): readonly SharedMapping[] {
	return [...entries].flatMap(([, first, end, offset, file]) => {
		const start = Number.parseInt(first!, 16);
		const from = Math.max(start, address);
		const size = Math.min(Number.parseInt(end!, 16), address + length) - from;
		return size > 0 ? [{ file: file!, offset: Number.parseInt(offset!, 16) + from - start, size }] : [];
	});
}
