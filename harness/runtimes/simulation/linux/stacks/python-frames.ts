import type { MemorySnapshot } from './memory-snapshot.ts';

/** Offsets in the structures of one version of CPython, from its headers. */
interface Layout {
	/** `_PyRuntime.interpreters.head` and `PyInterpreterState.threads.head`. From 3.13 on, `_Py_DebugOffsets` has them. */
	readonly heads?: readonly [interpreters: number, threads: number];
	readonly threadId: number;
	/** The pointers that lead from `PyThreadState` to its innermost frame. */
	readonly toFrame: readonly number[];
	readonly frame: { readonly previous: number; readonly code: number; readonly instruction: number };
	readonly code: { readonly file: number; readonly name: number };
	/** From 3.11 on, a frame points to its instruction in `bytecode`. Before, it has an index. */
	readonly lines: { readonly table: number; readonly first: number; readonly bytecode?: number };
	/** `sizeof(PyASCIIObject)` and `sizeof(PyCompactUnicodeObject)` */
	readonly text: readonly [ascii: number, other: number];
}

export interface PythonFrame {
	readonly function: string;
	readonly file: string;
	/** Undefined for an instruction that the compiler has added. */
	readonly line: number | undefined;
	/** Set before 3.11. Later, the same call has several instructions. */
	readonly instruction?: number;
}

const before311 = {
	heads: [32, 8],
	threadId: 176,
	toFrame: [24],
	code: { file: 104, name: 112 },
	lines: { table: 120, first: 40 },
	text: [48, 72],
} as const;
const code = { file: 112, name: 120 };
const from312 = { frame: { previous: 8, code: 0, instruction: 56 }, code, text: [40, 56] } as const;
const layouts: Readonly<Record<number, Layout>> = {
	9: { ...before311, frame: { previous: 24, code: 32, instruction: 104 } },
	10: { ...before311, frame: { previous: 24, code: 32, instruction: 96 } },
	11: {
		heads: [40, 16],
		threadId: 152,
		toFrame: [56, 8],
		frame: { previous: 48, code: 32, instruction: 56 },
		code,
		lines: { table: 136, first: 72, bytecode: 184 },
		text: [48, 72],
	},
	12: { ...from312, heads: [40, 72], threadId: 136, toFrame: [56, 0], lines: { table: 136, first: 68, bytecode: 192 } },
	13: { ...from312, threadId: 152, toFrame: [72], lines: { table: 136, first: 68, bytecode: 200 } },
	14: { ...from312, threadId: 152, toFrame: [72], lines: { table: 136, first: 68, bytecode: 208 } },
	15: { ...from312, threadId: 176, toFrame: [72], lines: { table: 136, first: 68, bytecode: 208 } },
};
const debugOffsets = { interpreters: 40, threads: 72 } as const;
const nextThread = 8;
/** `ob_size` and `ob_sval` of `PyBytesObject`. */
const bytesObject = { size: 16, content: 32 } as const;
const threadsMax = 1000;
const framesMax = 100;
/** Offsets in `PyASCIIObject`. */
const textObject = { length: 16, state: 32 } as const;
const nameLengthMax = 512;

export const isKnownPython = (minor: number): boolean => minor in layouts;

/**
 * The interpreter frames of a thread of CPython 3.9 to 3.15, the innermost first.
 *
 * @param runtime the address of `_PyRuntime`
 * @param threadId the thread's `pthread_t`
 */
export function* pythonFrames(
	memory: MemorySnapshot,
	minor: number,
	runtime: number,
	threadId: number,
): Iterable<PythonFrame> {
	const layout = layouts[minor];
	const state = layout && threadState(memory, layout, runtime, threadId);
	if (layout === undefined || state === undefined) return;
	let frame = layout.toFrame.reduce((at, offset) => memory.pointer(at + offset), state);
	for (let depth = 0; frame !== 0 && depth < framesMax; depth++) {
		const read = readFrame(memory, minor, layout, frame);
		if (read !== undefined) yield read;
		frame = memory.pointer(frame + layout.frame.previous);
	}
}

function threadState(memory: MemorySnapshot, layout: Layout, runtime: number, threadId: number): number | undefined {
	const [interpreters, threads] = layout.heads ?? [
		memory.pointer(runtime + debugOffsets.interpreters),
		memory.pointer(runtime + debugOffsets.threads),
	];
	let state = memory.pointer(memory.pointer(runtime + interpreters) + threads);
	for (let i = 0; state !== 0 && i < threadsMax; i++, state = memory.pointer(state + nextThread)) {
		if (memory.pointer(state + layout.threadId) === threadId) return state;
	}
	return undefined;
}

/** Returns undefined for the frames that the interpreter inserts where C calls Python. */
function readFrame(memory: MemorySnapshot, minor: number, layout: Layout, frame: number): PythonFrame | undefined {
	// From 3.14 on, the pointer is a `_PyStackRef`, which has a tag in its two lowest bits.
	const reference = memory.pointer(frame + layout.frame.code);
	const code = reference - (reference % 4);
	// The type's name is in `ob_type->tp_name`.
	if (memory.text(memory.pointer(memory.pointer(code + 8) + 24), 5) !== 'code') return undefined;
	const textOf = (field: number): string => readText(memory, layout, memory.pointer(code + field));
	const names = { function: textOf(layout.code.name), file: textOf(layout.code.file) };
	if (names.function === '<interpreter trampoline>') return undefined;
	const { table, first, bytecode } = layout.lines;
	const object = memory.pointer(code + table);
	const lines = memory.bytes(object + bytesObject.content, memory.int(object + bytesObject.size));
	const lineOf = (below: number | undefined) => (below === undefined ? undefined : memory.int(code + first) + below);
	const at = frame + layout.frame.instruction;
	if (bytecode !== undefined)
		return { ...names, line: lineOf(linesSince311(lines, (memory.pointer(at) - code - bytecode) / 2)) };
	const instruction = memory.int(at);
	return { ...names, instruction, line: lineOf((minor === 9 ? linesIn39 : linesIn310)(lines, instruction)) };
}

/** A compact `str` has 1, 2 or 4 bytes for each character (PEP 393). */
function readText(memory: MemorySnapshot, { text: [ascii, other] }: Layout, object: number): string {
	const length = Math.min(memory.int(object + textObject.length), nameLengthMax);
	const state = memory.byte(object + textObject.state);
	if ((state & 0x40) !== 0) return memory.bytes(object + ascii, length).toString('latin1');
	const width = (state >> 2) & 7;
	const bytes = memory.bytes(object + other, length * width);
	return String.fromCodePoint(...Array.from({ length }, (_, i) => bytes.readUIntLE(i * width, width)));
}

/**
 * The line tables of CPython. Each function returns how many lines below the first line of a code object an instruction
 * is, or undefined if it has no line.
 */

/** Source: `Objects/lnotab_notes.txt` of CPython 3.9. */
function linesIn39(table: Buffer, byteOffset: number): number {
	let lines = 0;
	for (let at = 0, covered = 0; at < table.length; at += 2) {
		covered += table.readUInt8(at);
		if (covered > byteOffset) break;
		lines += table.readInt8(at + 1);
	}
	return lines;
}

/** Source: `Objects/lnotab_notes.txt` of CPython 3.10. */
function linesIn310(table: Buffer, index: number): number | undefined {
	const noLine = -128;
	let lines = 0;
	let step = 0;
	for (let at = 0, covered = 0; covered <= 2 * index && at < table.length; at += 2) {
		covered += table.readUInt8(at);
		step = table.readInt8(at + 1);
		if (step !== noLine) lines += step;
	}
	return step === noLine ? undefined : lines;
}

/** Source: `Objects/locations.md` of CPython 3.11. */
function linesSince311(table: Buffer, index: number): number | undefined {
	const noLine = 15;
	let lines = 0;
	let kind = 0;
	for (let at = 0, covered = 0; covered <= index && at < table.length;) {
		const head = table[at++]!;
		kind = (head >> 3) & 15;
		covered += (head & 7) + 1;
		if (kind >= 10 && kind <= 12) lines += kind - 10;
		if (kind === 13 || kind === 14) lines += signedVarint(table, at);
		while (at < table.length && table[at]! < 0x80) at++;
	}
	return kind === noLine ? undefined : lines;
}

function signedVarint(table: Buffer, from: number): number {
	let value = 0;
	for (let at = from, hasMore = true; hasMore; at++) {
		value |= (table.readUInt8(at) & 0x3f) << (6 * (at - from));
		hasMore = (table.readUInt8(at) & 0x40) !== 0;
	}
	return value & 1 ? -(value >> 1) : value >> 1;
}
