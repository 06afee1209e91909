import { describe, expect, it } from 'vitest';
import { skewedClock } from '../../shared/linux-abi/stubs/code.generated.ts';
import { skewHeaderBytes } from '../../shared/linux-abi/stubs/layout.generated.ts';
import { functionsOf } from './elf.ts';
import { changeClock, findPatch, planPatch, type VdsoWrite } from './patch.ts';
import { findVdso, ProcessMemory } from './process-memory.ts';

const supported = process.platform === 'linux' && process.arch === 'x64';

describe.skipIf(!supported)("the host's vDSO", () => {
	it('is rewritten after its image, with jumps at the start of its clock functions', () => {
		const image = ownVdso();
		const { base, writes } = planPatch(image);
		expect(image.subarray(base, base + skewedClock.bytes.length).every((byte) => byte === 0)).toBe(true);
		apply(image, writes);
		const { clockGettime, getTimeOfDay, getTime } = skewedClock.labels;
		const entries = { clock_gettime: clockGettime, gettimeofday: getTimeOfDay, time: getTime };
		for (const [name, entry] of Object.entries(entries)) {
			const { offset } = functionsOf(image).get(`__vdso_${name}`) as { offset: number };
			expect(image[offset]).toBe(0xe9);
			expect(offset + 5 + image.readInt32LE(offset + 1)).toBe(base + entry);
		}
		expect(findPatch(ownVdso())).toBeUndefined();
		expect(findPatch(image)).toBe(base);
	});

	it('is rewritten within its longest clock function if there is no room after it', () => {
		const image = ownVdso();
		image.fill(0xcc, image.findLastIndex((byte) => byte !== 0) + 1);
		const { base, writes } = planPatch(image);
		const body = [...functionsOf(image).values()].find(({ offset, size }) => base > offset && base < offset + size);
		expect(body).toBeDefined();
		if (body === undefined) return;
		expect(base).toBeGreaterThanOrEqual(body.offset + 5);
		expect(base + skewedClock.bytes.length).toBeLessThanOrEqual(body.offset + body.size);
		const functions = functionsOf(image);
		apply(image, writes);
		expect(functionsOf(image)).toEqual(functions);
	});

	it('writes a change to the unused block, and selects it last', () => {
		const image = ownVdso();
		const { base, writes } = planPatch(image);
		apply(image, writes);
		for (const round of [1, 2, 3]) {
			const used = Number(image.readBigUInt64LE(base + skewHeaderBytes.selector));
			const change = changeClock(image, base, { offsetMs: round, rate: 1.5 }, 5n);
			expect(change.map(({ offset }) => offset - base)).not.toContain(used);
			expect(change.at(-1)?.offset).toBe(base + skewHeaderBytes.selector);
			apply(image, change);
			const block = base + Number(image.readBigUInt64LE(base + skewHeaderBytes.selector));
			expect(image.readBigInt64LE(block)).toBe(5n);
			expect(image.readBigInt64LE(block + 8)).toBe(1n << 31n);
			expect(image.readBigInt64LE(block + 16)).toBe(BigInt(round) * 1_000_000n);
		}
	});
});

it('refuses other data, and a vDSO without the functions', () => {
	expect(() => functionsOf(Buffer.alloc(8_192))).toThrow('Expected a vDSO of x86-64');
	const nothing = Buffer.alloc(8_192);
	nothing.set([0x7f, 0x45, 0x4c, 0x46, 2, 1]);
	nothing.writeUInt16LE(62, 18);
	expect(() => functionsOf(nothing)).toThrow('Expected section headers');
});

function ownVdso(): Buffer {
	const memory = new ProcessMemory(process.pid);
	try {
		return memory.read(findVdso(process.pid) as { start: number; length: number });
	} finally {
		memory.close();
	}
}

function apply(image: Buffer, writes: readonly VdsoWrite[]): void {
	for (const { offset, bytes } of writes) image.set(bytes, offset);
}
