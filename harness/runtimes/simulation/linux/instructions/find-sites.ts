import { fstatSync } from 'node:fs';
import { ElfFile, type FileRange } from './elf-file.ts';
import { decode, type Instruction } from './instruction-format.ts';
import { type HostInstruction, hasHostOpcode, hostInstructionOf } from './traps.ts';

/** A host instruction in a file. */
export interface InstructionSite {
	readonly position: number;
	readonly bytes: Buffer;
	readonly instruction: HostInstruction;
	/** Set for a `cpuid` that always asks for this leaf. */
	readonly leaf: number | undefined;
}

const chunkSize = 1 << 18;
/** The opcode and the ModRM byte of a host instruction may continue in the next chunk. */
const overlap = 2;
/** BoringSSL and AWS-LC abort if their code in memory has changed. Their `cpuid` is outside the checked part, and hides `rdrand` from them. */
const selfCheckMessage = 'FIPS integrity test';

const cache = new Map<string, readonly InstructionSite[]>();

/** Returns the host instructions of an executable or a library. The search runs once for each version of a file. */
export function sitesIn(fd: number): readonly InstructionSite[] {
	const stats = fstatSync(fd, { bigint: true });
	if (!stats.isFile()) return [];
	// Each machine sees the host's files on another device.
	const key = `${stats.ino} ${stats.size} ${stats.mtimeNs} ${stats.ctimeNs}`;
	const sites = cache.get(key) ?? findSites(new ElfFile(fd));
	cache.set(key, sites);
	return sites;
}

/** Most byte sequences that look like `cpuid` are parts of other instructions, or data. Only decoding from the start of a function tells. */
function findSites(file: ElfFile): readonly InstructionSite[] {
	const candidates = file.code.flatMap((range) => candidatesIn(file, range)).sort((a, b) => a - b);
	const functions = file.functionsAt(candidates);
	const others = candidates.filter((at) => !functions.some(({ from, to }) => at >= from && at < to));
	const sites = [
		...functions.flatMap((range) => decodeFunction(file, range)),
		...others.flatMap((at) => decodeGo(file, at)),
	];
	const cpuids = sites.filter(({ instruction }) => instruction.name === 'cpuid');
	return cpuids.length < sites.length && checksItself(file) ? cpuids : sites;
}

function candidatesIn(file: ElfFile, { from, to }: FileRange): readonly number[] {
	const found: number[] = [];
	const buffer = Buffer.allocUnsafe(chunkSize + overlap);
	for (let start = from; start < to; start += chunkSize) {
		const bytes = file.read({ from: start, to: Math.min(to, start + buffer.length) }, buffer);
		// The second byte of the opcodes is much rarer than the first.
		for (const second of [0xa2, 0xc7]) {
			for (let at = bytes.indexOf(second, 1); at !== -1 && at <= chunkSize; at = bytes.indexOf(second, at + 1)) {
				if (hasHostOpcode(bytes, at - 1)) found.push(start + at - 1);
			}
		}
	}
	return found;
}

/** A function that does not decode to its exact end contains data, and stays as it is. */
function decodeFunction(file: ElfFile, range: FileRange): readonly InstructionSite[] {
	const { sites, end } = decodeRange(file, range);
	return end === range.to ? sites : [];
}

function decodeGo(file: ElfFile, candidate: number): readonly InstructionSite[] {
	const range = file.goCodeAt(candidate);
	if (range === undefined) return [];
	const { sites } = decodeRange(file, range);
	return sites.filter(({ position, bytes }) => candidate >= position && candidate < position + bytes.length);
}

function decodeRange(file: ElfFile, range: FileRange): { sites: readonly InstructionSite[]; end: number } {
	const code = file.read(range);
	const all: Instruction[] = [];
	for (let next = decode(code, 0); next !== undefined; next = decode(code, next.end)) all.push(next);
	const sites = all.flatMap((decoded, i): readonly InstructionSite[] => {
		const instruction = hostInstructionOf(code, decoded);
		if (instruction === undefined) return [];
		const bytes = Buffer.from(code.subarray(decoded.start, decoded.end));
		const leaf = instruction.name === 'cpuid' ? constantLeaf(code, all, i) : undefined;
		return [{ position: range.from + decoded.start, bytes, instruction, leaf }];
	});
	return { sites, end: range.from + (all.at(-1)?.end ?? 0) };
}

function checksItself(file: ElfFile): boolean {
	const constants = file.section('.rodata');
	return constants !== undefined && file.read(constants).includes(selfCheckMessage);
}

/** `xor %ecx, %ecx`, `mov $n, %ecx` and `mov %register, %ecx`. */
const setsSubleaf = /^(31c9|b9.{8}|(44)?89[c-f][19])$/;
/** `mov $n, %eax` */
const setsLeaf = /^b8.{8}$/;

/**
 * Returns the leaf of a `cpuid` if the instructions before it always set the same one. Most of them do, and need no trap.
 *
 * @param instructions all of its function
 */
function constantLeaf(code: Buffer, instructions: readonly Instruction[], index: number): number | undefined {
	const hexOf = (i: number): string => code.toString('hex', instructions[i]?.start ?? 0, instructions[i]?.end ?? 0);
	const first = setsSubleaf.test(hexOf(index - 1)) ? index - 2 : index - 1;
	if (!setsLeaf.test(hexOf(first))) return undefined;
	const from = instructions[first]!.start;
	const to = instructions[index]!.start;
	const skipsFirst = (target: number | undefined): boolean => target !== undefined && target > from && target <= to;
	return instructions.some((one) => skipsFirst(jumpTarget(code, one))) ? undefined : code.readUInt32LE(from + 1);
}

function jumpTarget(code: Buffer, { opcodeAt, end }: Instruction): number | undefined {
	const opcode = code[opcodeAt]!;
	if (opcode >> 4 === 7 || opcode === 0xeb) return end + code.readInt8(end - 1);
	const isNear = opcode === 0xe9 || (opcode === 0x0f && code[opcodeAt + 1]! >> 4 === 8);
	return isNear ? end + code.readInt32LE(end - 4) : undefined;
}
