import { readNumber } from './binary.ts';

/** WebAssembly opcodes. */
export const op = {
	unreachable: 0x00,
	block: 0x02,
	loop: 0x03,
	if: 0x04,
	end: 0x0b,
	branch: 0x0c,
	branchIf: 0x0d,
	branchTable: 0x0e,
	return: 0x0f,
	call: 0x10,
	globalGet: 0x23,
	store64: 0x37,
	const32: 0x41,
	const64: 0x42,
	subtract32: 0x6b,
} as const;
/** The type of a `block`, `loop` or `if` that leaves nothing on the stack. */
export const noResult = 0x40;

/** What follows an opcode: this many numbers in LEB128, or something else. */
const operands = new Int8Array(256);
const kinds = { constant32: -1, constant64: -2, labels: -3, extended: -4 } as const;
const { block, loop, branch, branchIf, branchTable, call, const32, const64 } = op;
const withOneNumber = [block, loop, op.if, branch, branchIf, call, const32, const64];
// Locals, globals, tables, and the size of the memory.
for (const opcode of [...withOneNumber, 0x20, 0x21, 0x22, 0x23, 0x24, 0x25, 0x26, 0x3f, 0x40]) operands[opcode] = 1;
// An indirect call has a type and a table; loads and stores have an alignment and an offset.
operands[0x11] = 2;
operands.fill(2, 0x28, 0x3f);
operands[0x43] = kinds.constant32;
operands[0x44] = kinds.constant64;
operands[branchTable] = kinds.labels;
operands[0xfc] = kinds.extended;
/** The numbers after 0xfc and a second opcode: conversions, then memory and tables. */
const extendedOperands = [0, 0, 0, 0, 0, 0, 0, 0, 2, 1, 2, 1, 2, 1, 2, 1, 1, 1];

/** The position after the instruction at a position. Vectors and references are not supported: Go does not use them. */
function instructionEnd(code: Uint8Array, at: number): number {
	const count = operands[code[at]!]!;
	if (count >= 0) return skipNumbers(code, at + 1, count);
	if (count === kinds.constant32) return at + 5;
	if (count === kinds.constant64) return at + 9;
	const first = readNumber(code, at + 1);
	return skipNumbers(code, first.end, count === kinds.labels ? first.value + 1 : (extendedOperands[first.value] ?? 0));
}

function skipNumbers(code: Uint8Array, at: number, count: number): number {
	let end = at;
	for (let i = 0; i < count; i++) {
		while (code[end]! >= 0x80) end++;
		end++;
	}
	return end;
}

/** The position after the declarations of a function's locals: its first instruction. */
function codeStart(body: Uint8Array): number {
	const declarations = readNumber(body, 0);
	let at = declarations.end;
	for (let i = 0; i < declarations.value; i++) at = readNumber(body, at).end + 1;
	return at;
}

export interface CallInstruction {
	readonly target: number;
	/** The position after the instruction. */
	readonly end: number;
}

const controlOpcodes: readonly number[] = [
	...[op.unreachable, op.return, op.end],
	...[block, loop, op.if, branch, branchIf, branchTable],
];

/** The calls that a function makes before its first branch. */
export function callsOf(body: Uint8Array): CallInstruction[] {
	const calls: CallInstruction[] = [];
	let at = codeStart(body);
	while (!controlOpcodes.includes(body[at]!)) {
		const end = instructionEnd(body, at);
		if (body[at] === op.call) calls.push({ target: readNumber(body, at + 1).value, end });
		at = end;
	}
	return calls;
}
