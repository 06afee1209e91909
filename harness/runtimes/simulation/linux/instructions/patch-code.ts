import { closeSync, constants, openSync, readFileSync } from 'node:fs';
import { realPathOf } from '../../../shared/host/paths-in-root.ts';
import type { Tracee } from '../kernel/tracee.ts';
import { hasHiddenBits } from './cpuid.ts';
import { type InstructionSite, sitesIn } from './find-sites.ts';
import { trapFor } from './traps.ts';

/** A private, executable mapping of a file. */
export interface CodeMapping {
	readonly address: number;
	readonly size: number;
	/** Where it begins in the file. */
	readonly offset: number;
}

const codeLine = /^(\w+)-(\w+) ..xp (\w+) \S+ \d+ +(\/.*)$/gm;
const wordSize = 8;

/**
 * Replaces the host instructions of the executable and its loader by traps. Call it after `execve`.
 *
 * @param root the machine's root, as `/proc/PID/maps` shows it
 */
export function patchImage(tracee: Tracee, root: string): void {
	const maps = readFileSync(`/proc/${tracee.tid}/maps`, 'utf8');
	const ownRoot = `/proc/${tracee.tid}/root`;
	for (const [, from, to, offset, path = ''] of maps.matchAll(codeLine)) {
		const address = Number(`0x${from}`);
		// Only the executable can be without a name, for example in a memfd.
		const isNamed = path.startsWith(root) && !path.endsWith(' (deleted)');
		const file = isNamed ? ownRoot + realPathOf(ownRoot, path.slice(root.length)) : `/proc/${tracee.tid}/exe`;
		patchMapping(tracee, file, { address, size: Number(`0x${to}`) - address, offset: Number(`0x${offset}`) });
	}
}

/** Replaces the host instructions in a mapping by traps. The file does not change: the kernel copies the pages. */
export function patchMapping(tracee: Tracee, file: string, { address, size, offset }: CodeMapping): void {
	for (const { position, bytes, instruction, leaf } of sitesAt(file)) {
		if (leaf !== undefined && !hasHiddenBits(leaf)) continue;
		if (position < offset || position + bytes.length > offset + size) continue;
		const at = address + position - offset;
		// A whole word is written, which must not reach beyond the mapping.
		const wordAt = Math.min(at, address + size - wordSize);
		const word = Buffer.from(tracee.read(wordAt, wordSize));
		if (word.length < wordSize || !bytes.equals(word.subarray(at - wordAt, at - wordAt + bytes.length))) continue;
		trapFor(instruction).copy(word, at - wordAt);
		tracee.poke(wordAt, word.readBigInt64LE(0));
	}
}

function sitesAt(file: string): readonly InstructionSite[] {
	let fd: number;
	try {
		fd = openSync(file, constants.O_RDONLY | constants.O_NONBLOCK);
	} catch {
		// The user may execute the file, but not read it.
		return [];
	}
	try {
		return sitesIn(fd);
	} finally {
		closeSync(fd);
	}
}
