import { BufferReader, lastAtMost } from './byte-reader.ts';

/** How to find the caller of a function. The return address is the word below the frame's base (the CFA). */
export interface FrameRule {
	/** The base is this register plus `offset`. */
	readonly register: 'rsp' | 'rbp';
	readonly offset: number;
	/** Where the caller's `rbp` is, relative to the base. Undefined if the register still has it. */
	readonly savedRbp: number | undefined;
}

export const framePointerRule: FrameRule = { register: 'rbp', offset: 16, savedRbp: -16 };

/** DWARF's numbers of the registers (System V ABI for x86-64, figure 3.36). */
const rbp = 6;
const rsp = 7;
const returnAddress = 16;

interface Row {
	register?: number | undefined;
	offset: number;
	savedRbp?: number | undefined;
	/** The outermost function of a thread has no caller. */
	isOutermost?: true;
}

interface Entry {
	readonly from: number;
	readonly size: number;
	readonly at: number;
}

/** The section `.eh_frame` of a module. Sources: Linux Standard Base, "Exception Frames"; DWARF 5, section 6.4. */
export class UnwindTable {
	readonly #bytes: Buffer;
	/** The functions, by address. */
	readonly #entries: Entry[] = [];

	/** @param address that of the section in the ELF file */
	constructor(bytes: Buffer, address: number) {
		this.#bytes = bytes;
		for (let at = 0; at + 16 <= bytes.length; at += 4 + bytes.readUInt32LE(at)) {
			if (bytes.readUInt32LE(at) < 12 || bytes.readUInt32LE(at + 4) === 0) continue;
			// Compilers encode the start as 32 bits relative to this field.
			this.#entries.push({ from: address + at + 8 + bytes.readInt32LE(at + 8), size: bytes.readUInt32LE(at + 12), at });
		}
		this.#entries.sort((a, b) => a.from - b.from);
	}

	/** Returns undefined for code without a rule, or with one that needs other registers. */
	ruleAt(address: number): FrameRule | undefined {
		const entries = this.#entries;
		const entry = entries[lastAtMost(entries.length, (i) => entries[i]!.from, address)];
		if (entry === undefined || address >= entry.from + entry.size) return undefined;
		const { register, offset, savedRbp, isOutermost } = this.#rowOf(entry.at, address - entry.from);
		if (isOutermost || (register !== rsp && register !== rbp)) return undefined;
		return { register: register === rsp ? 'rsp' : 'rbp', offset, savedRbp };
	}

	/** Runs the instructions that the function shares with others (CIE), and then its own (FDE). */
	#rowOf(entry: number, position: number): Row {
		const bytes = this.#bytes;
		const endOf = (record: number): number => record + 4 + bytes.readUInt32LE(record);
		const common = entry + 4 - bytes.readUInt32LE(entry + 4);
		const head = new BufferReader(bytes, bytes.indexOf(0, common + 9) + 1);
		// The code alignment is 1 on x86-64, and the return address has a fixed number.
		head.leb(); // The code alignment factor.
		const factor = head.leb(true);
		head.leb(); // The register of the return address.
		const initial = run(afterAugmentation(head), endOf(common), { offset: 0 }, factor, position);
		return run(afterAugmentation(new BufferReader(bytes, entry + 16)), endOf(entry), initial, factor, position);
	}
}

function afterAugmentation(reader: BufferReader): BufferReader {
	const size = reader.leb();
	reader.at += size;
	return reader;
}

/** The `DW_CFA_*` instructions. The first three have an operand in their low 6 bits. */
const op = {
	advance: 0x40,
	offset: 0x80,
	restore: 0xc0,
	nop: 0,
	advance1: 2,
	advance4: 4,
	undefined: 7,
	remember: 10,
	recall: 11,
	defineBase: 12,
	defineRegister: 13,
	defineOffset: 14,
	argumentsSize: 46,
} as const;

/** Returns the row for this position in the function. An unknown instruction gives a row without a register. */
function run(reader: BufferReader, end: number, initial: Row, factor: number, position: number): Row {
	let row = { ...initial };
	const remembered: Row[] = [];
	for (let at = 0; reader.at < end && at <= position;) {
		const byte = reader.unsigned();
		const [code, operand] = byte < op.advance ? [byte, 0] : [byte & 0xc0, byte & 0x3f];
		if (code === op.advance) at += operand;
		else if (code >= op.advance1 && code <= op.advance4) at += reader.unsigned(2 ** (code - op.advance1));
		else if (code === op.offset) {
			const offset = reader.leb() * factor;
			if (operand === rbp) row.savedRbp = offset;
		} else if (code === op.restore) {
			if (operand === rbp) row.savedRbp = initial.savedRbp;
		} else if (code === op.undefined) {
			if (reader.leb() === returnAddress) row.isOutermost = true;
		} else if (code === op.remember) remembered.push({ ...row });
		else if (code === op.recall) row = remembered.pop() ?? { offset: 0 };
		else if (code === op.defineBase) {
			row.register = reader.leb();
			row.offset = reader.leb();
		} else if (code === op.defineRegister) row.register = reader.leb();
		else if (code === op.defineOffset) row.offset = reader.leb();
		else if (code === op.argumentsSize) reader.leb();
		else if (code !== op.nop) return { offset: 0 };
	}
	return row;
}
