/**
 * Decodes the length of x86-64 instructions. Source: Intel's Software Developer's Manual, volume 2, chapter 2 and appendix A.
 *
 * The tables have one letter for each opcode:
 * `.` nothing follows, `x` invalid, `p` legacy prefix, `r` REX prefix, `e` escape to another table,
 * `m` ModRM, `B` ModRM and 8-bit immediate, `Z` ModRM and 16- or 32-bit immediate, `t` ModRM and an immediate only for `test`,
 * `b` 8 bits, `w` 16 bits, `n` 24 bits, `d` 32 bits, `z` 16 or 32 bits, `v` 16, 32 or 64 bits, `a` an address.
 */
const oneByte = [
	'mmmmbzxxmmmmbzxe',
	'mmmmbzxxmmmmbzxx',
	'mmmmbzpxmmmmbzpx',
	'mmmmbzpxmmmmbzpx',
	'rrrrrrrrrrrrrrrr',
	'................',
	'xxemppppzZbB....',
	'bbbbbbbbbbbbbbbb',
	'BZxBmmmmmmmmmmmm',
	'..........x.....',
	'aaaa....bz......',
	'bbbbbbbbvvvvvvvv',
	'BBw.eeBZn.w..bx.',
	'mmmmxxx.mmmmmmmm',
	'bbbbbbbbddxb....',
	'p.pp..tt......mm',
].join('');
/** After `0f`. */
const twoBytes = [
	'mmmmx.....x.xm.B',
	'mmmmmmmmmmmmmmmm',
	'mmmmxxxxmmmmmmmm',
	'......x.exexxxxx',
	'mmmmmmmmmmmmmmmm',
	'mmmmmmmmmmmmmmmm',
	'mmmmmmmmmmmmmmmm',
	'BBBBmmm.mmxxmmmm',
	'dddddddddddddddd',
	'mmmmmmmmmmmmmmmm',
	'...mBmmm...mBmmm',
	'mmmmmmmmmmBmmmmm',
	'mmBmBBBm........',
	'mmmmmmmmmmmmmmmm',
	'mmmmmmmmmmmmmmmm',
	'mmmmmmmmmmmmmmmm',
].join('');
const lengthMax = 15;
export const rexBits = { w: 8, x: 2, b: 1 } as const;

/** One instruction. Positions are indexes into the code. */
export interface Instruction {
	readonly start: number;
	/** The first byte after the legacy and REX prefixes. */
	readonly opcodeAt: number;
	readonly modRmAt: number | undefined;
	readonly end: number;
	readonly prefixes: readonly number[];
	/** The bits of its REX, VEX or EVEX prefix: see `rexBits`. */
	readonly rex: number;
}

/** Returns undefined if the bytes at `start` are not a complete, valid instruction. */
export function decode(code: Uint8Array, start: number): Instruction | undefined {
	const prefixes: number[] = [];
	let rex = 0;
	let opcodeAt = start;
	for (; opcodeAt - start < lengthMax; opcodeAt++) {
		const byte = code[opcodeAt] ?? 0;
		if (oneByte[byte] === 'p') prefixes.push(byte);
		else if (oneByte[byte] !== 'r') break;
		rex = oneByte[byte] === 'r' ? byte & 0xf : 0;
	}
	const { form, size, vectorRex = rex } = opcodeOf(code, opcodeAt);
	if (form === undefined || 'xpr'.includes(form)) return undefined;
	const modRmAt = 'mBZt'.includes(form) ? opcodeAt + size : undefined;
	const operands = modRmAt === undefined ? 0 : modRmSize(code, modRmAt);
	const immediate = immediateSize(form === 't' ? testForm(code, opcodeAt) : form, prefixes, rex);
	const end = opcodeAt + size + operands + immediate;
	return end > code.length ? undefined : { start, opcodeAt, modRmAt, end, prefixes, rex: vectorRex };
}

function opcodeOf(code: Uint8Array, at: number): { form: string | undefined; size: number; vectorRex?: number } {
	const first = code[at] ?? 0;
	const second = code[at + 1] ?? 0;
	// VEX and EVEX store the bits X and B inverted.
	const vectorRex = (~second >> 5) & 3;
	if (first === 0xc5) return { form: formIn(1, code[at + 2]), size: 3 };
	if (first === 0xc4) return { form: formIn(second & 0x1f, code[at + 3]), size: 4, vectorRex };
	if (first === 0x62) return { form: formIn(second & 7, code[at + 4]), size: 5, vectorRex };
	if (first !== 0x0f) return { form: oneByte[first], size: 1 };
	return twoBytes[second] === 'e'
		? { form: second === 0x38 ? 'm' : 'B', size: 3 }
		: { form: twoBytes[second], size: 2 };
}

/** The form of an opcode in one of the tables that VEX and EVEX select. */
function formIn(table: number, opcode = 0): string {
	if (table === 1) return twoBytes[opcode] === 'B' ? 'B' : opcode === 0x77 ? '.' : 'm';
	return table === 3 ? 'B' : [2, 5, 6].includes(table) ? 'm' : 'x';
}

function testForm(code: Uint8Array, opcodeAt: number): string {
	const isTest = ((code[opcodeAt + 1] ?? 0) & 0x30) === 0;
	return !isTest ? 'm' : code[opcodeAt] === 0xf6 ? 'B' : 'Z';
}

/** ModRM, SIB and the displacement. */
function modRmSize(code: Uint8Array, at: number): number {
	const modRm = code[at] ?? 0;
	const mode = modRm >> 6;
	if (mode === 3) return 1;
	const hasSib = (modRm & 7) === 4;
	const base = (hasSib ? (code[at + 1] ?? 0) : modRm) & 7;
	return (hasSib ? 2 : 1) + (mode === 1 ? 1 : mode === 2 || base === 5 ? 4 : 0);
}

const fixedSizes: Readonly<Record<string, number>> = { b: 1, B: 1, w: 2, n: 3, d: 4 };

function immediateSize(form: string, prefixes: readonly number[], rex: number): number {
	const isWide = (rex & rexBits.w) !== 0;
	if (form === 'a') return prefixes.includes(0x67) ? 4 : 8;
	if (form === 'v' && isWide) return 8;
	if ('vzZ'.includes(form)) return !isWide && prefixes.includes(0x66) ? 2 : 4;
	return fixedSizes[form] ?? 0;
}
