import type { ClockCondition } from '../../conditions.ts';
import { skewedClock } from '../../shared/linux-abi/stubs/code.generated.ts';
import { jump, jumpSize } from '../../shared/linux-abi/stubs/jumps.ts';
import { skewBytes, skewHeaderBytes } from '../../shared/linux-abi/stubs/layout.generated.ts';
import { type ElfFunction, functionsOf } from './elf.ts';

/** Bytes to write at an offset in a vDSO image. */
export interface VdsoWrite {
	readonly offset: number;
	readonly bytes: Buffer;
}

/** The plan for the first rewrite of a vDSO. */
export interface Patch {
	/** The offsets of data and code. */
	readonly base: number;
	/** Apply them in this order, while no thread executes code at these offsets. The last ones make the new code reachable. */
	readonly writes: readonly VdsoWrite[];
}

const alignment = 16;
/** The vDSO functions to replace, each with its entry point in `skewed-clock.c`. */
const entries = {
	clock_gettime: skewedClock.labels.clockGettime,
	gettimeofday: skewedClock.labels.getTimeOfDay,
	time: skewedClock.labels.getTime,
} as const;

/**
 * Plans the first rewrite. The code goes into the zeros after the image, which fill its last page. If there is no
 * room, it replaces the body of the longest clock function. A jump to the code goes to the start of each clock
 * function.
 *
 * @throws if the vDSO has an unexpected format
 */
export function planPatch(image: Buffer): Patch {
	const functions = clockFunctionsOf(image);
	const base = findRoom(image, functions);
	const jumps = [...functions].map(([entry, { offset }]) => ({ offset, bytes: jump(offset, base + entries[entry]) }));
	return { base, writes: [{ offset: base, bytes: skewedClock.bytes }, ...jumps] };
}

/** The offset of the code in a patched vDSO; undefined if it is not patched. */
export function findPatch(image: Buffer): number | undefined {
	const magic = skewedClock.bytes.subarray(skewHeaderBytes.magic, skewHeaderBytes.magic + 8);
	const base = image.indexOf(magic);
	return base < 0 ? undefined : base;
}

/**
 * The two writes, in order, that change the clock of a patched vDSO.
 *
 * @param base the offset of the code in the image
 * @param now the correct wall clock in nanoseconds since 1970, at which a drift begins
 */
export function changeClock(
	image: Buffer,
	base: number,
	{ offsetMs, rate }: ClockCondition,
	now: bigint,
): readonly VdsoWrite[] {
	const current = Number(image.readBigUInt64LE(base + skewHeaderBytes.selector));
	const next = current === skewHeaderBytes.skews ? skewHeaderBytes.skews + skewBytes.size : skewHeaderBytes.skews;
	const block = Buffer.alloc(skewBytes.size);
	block.writeBigInt64LE(now, skewBytes.anchor);
	block.writeBigInt64LE(BigInt(Math.round((rate - 1) * 2 ** 32)), skewBytes.slope);
	block.writeBigInt64LE(BigInt(Math.round(offsetMs * 1e6)), skewBytes.offset);
	const selector = Buffer.alloc(8);
	selector.writeBigUInt64LE(BigInt(next));
	return [
		{ offset: base + next, bytes: block },
		{ offset: base + skewHeaderBytes.selector, bytes: selector },
	];
}

type Entry = keyof typeof entries;

function clockFunctionsOf(image: Buffer): ReadonlyMap<Entry, ElfFunction> {
	const exported = functionsOf(image);
	return new Map(
		(Object.keys(entries) as Entry[]).map((entry) => {
			const found = exported.get(entry) ?? exported.get(`__vdso_${entry}`);
			if (found === undefined || found.size < jumpSize) {
				const names = [...exported.keys()].join(', ');
				throw new Error(`Expected a function ${entry} of at least ${jumpSize} bytes in the vDSO, got ${names}`);
			}
			return [entry, found];
		}),
	);
}

function findRoom(image: Buffer, functions: ReadonlyMap<Entry, ElfFunction>): number {
	const needed = skewedClock.bytes.length;
	let end = image.length;
	while (end > 0 && image[end - 1] === 0) end--;
	// Leaves a gap, because the image itself may end in zeros.
	const behind = align(end + alignment);
	if (behind + needed <= image.length) return behind;
	const longest = [...functions.values()].sort((a, b) => b.size - a.size)[0]!;
	const within = align(longest.offset + jumpSize);
	if (within + needed <= longest.offset + longest.size) return within;
	throw new Error(
		`Expected room for ${needed} bytes in the vDSO, got ${image.length - end} behind it and ${longest.size} in its longest clock function`,
	);
}

function align(offset: number): number {
	return Math.ceil(offset / alignment) * alignment;
}
