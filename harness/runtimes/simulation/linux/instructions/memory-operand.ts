import { encodedRegisters, registers } from '../../../shared/linux-abi/x86-64/registers.ts';
import type { Tracee } from '../kernel/tracee.ts';
import { decode, rexBits } from './instruction-format.ts';

const lengthMax = 15;
const segmentBases: Readonly<Record<number, number>> = { [0x64]: registers.fsBase, [0x65]: registers.gsBase };

/** Returns the address in the ModRM operand of the thread's next instruction; undefined if it has none. The registers must be loaded. */
export function nextMemoryOperand(tracee: Tracee): number | undefined {
	const rip = tracee.get(registers.rip);
	const code = tracee.read(rip, lengthMax);
	const instruction = decode(code, 0);
	if (instruction?.modRmAt === undefined) return undefined;
	const { modRmAt, rex, prefixes, end } = instruction;
	const mode = code[modRmAt]! >> 6;
	const rm = code[modRmAt]! & 7;
	if (mode === 3) return undefined;
	const words = new BigInt64Array(tracee.save().buffer);
	const register = (low: number, rexBit: number): bigint => words[encodedRegisters[low | (rex & rexBit ? 8 : 0)]!]!;
	const sib = rm === 4 ? code[modRmAt + 1]! : undefined;
	const base = sib === undefined ? rm : sib & 7;
	const hasNoBase = mode === 0 && base === 5;
	const at = modRmAt + (sib === undefined ? 1 : 2);
	let address = BigInt(mode === 1 ? code.readInt8(at) : mode === 2 || hasNoBase ? code.readInt32LE(at) : 0);
	if (!hasNoBase) address += register(base, rexBits.b);
	else if (sib === undefined) address += BigInt(rip + end);
	const hasIndex = sib !== undefined && (((sib >> 3) & 7) !== 4 || (rex & rexBits.x) !== 0);
	if (hasIndex) address += register((sib >> 3) & 7, rexBits.x) << BigInt(sib >> 6);
	for (const prefix of prefixes) address += words[segmentBases[prefix] ?? -1] ?? 0n;
	return Number(BigInt.asUintN(64, address));
}
