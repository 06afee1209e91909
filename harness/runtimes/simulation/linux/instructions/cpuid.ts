import { allocate, loadStub } from '../../../shared/linux-abi/libc.ts';
import { readCpuid } from '../../../shared/linux-abi/stubs/code.generated.ts';

/** eax, ebx, ecx, edx */
export type CpuidResult = readonly number[];

const all = 0xffff_ffff;
const bits = (...numbers: readonly number[]): number => numbers.reduce((mask, bit) => mask | (1 << bit), 0);
/** In leaf 7. With these, glibc's loader looks for libraries in further folders, and its syscalls would shift the run. */
const avx512 = { ebx: bits(16, 17, 21, 26, 27, 28, 30, 31), ecx: bits(1, 6, 11, 12, 14), edx: bits(2, 3, 8, 23) };
/** By leaf, the bits that programs do not see: those that identify the core, the features that return host randomness, and AVX-512. */
const hiddenBits: Readonly<Record<number, CpuidResult>> = {
	// The APIC ID; rdrand.
	[0x1]: [0, 0xff00_0000, 1 << 30, 0],
	// rdseed; rdpid; transactional memory, which interrupts abort, and a hybrid CPU.
	[0x7]: [0, bits(18, 11, 4) | avx512.ebx, bits(22) | avx512.ecx, bits(15) | avx512.edx],
	// The x2APIC ID.
	[0xb]: [0, 0, 0, all],
	[0x1f]: [0, 0, 0, all],
	[0x8000_0026]: [0, 0, 0, all],
	// The type of the core.
	[0x1a]: [all, 0, 0, 0],
	// AMD's IDs of the APIC, the core and the node.
	[0x8000_001e]: [all, 0xff, 0xff, 0],
};

export const hasHiddenBits = (leaf: number): boolean => leaf in hiddenBits;

let readHost: ((leaf: number, subleaf: number) => CpuidResult) | undefined;

/** What `cpuid` returns in a machine: the host's CPU, the same on each of its cores. */
export function cpuid(leaf: number, subleaf: number): CpuidResult {
	readHost ??= bindCpuid();
	const hidden = leaf === 0x7 && subleaf !== 0 ? undefined : hiddenBits[leaf];
	return readHost(leaf, subleaf).map((value, i) => (value & ~(hidden?.[i] ?? 0)) >>> 0);
}

function bindCpuid(): (leaf: number, subleaf: number) => CpuidResult {
	const run = loadStub(readCpuid.bytes);
	const result = allocate(16);
	return (leaf, subleaf) => {
		run(leaf, subleaf, result.address);
		return [...result.words];
	};
}
