import { basename } from 'node:path';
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
	/** Set from 3.11 on, where the same call has several instructions. Its line is then the label. */
	readonly lines?: { readonly table: number; readonly first: number; readonly bytecode: number };
	/** `sizeof(PyASCIIObject)` */
	readonly text: number;
}

const before311 = { heads: [32, 8], threadId: 176, toFrame: [24], code: { file: 104, name: 112 }, text: 48 } as const;
const code = { file: 112, name: 120 };
const from312 = { frame: { previous: 8, code: 0, instruction: 56 }, code, text: 40 };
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
		text: 48,
	},
	12: { ...from312, heads: [40, 72], threadId: 136, toFrame: [56, 0], lines: { table: 136, first: 68, bytecode: 192 } },
	13: { ...from312, threadId: 152, toFrame: [72], lines: { table: 136, first: 68, bytecode: 200 } },
};
const debugOffsets = { interpreters: 40, threads: 72 } as const;
const nextThread = 8;
/** `ob_size` and `ob_sval` of `PyBytesObject`. */
const bytesObject = { size: 16, content: 32 } as const;
const threadsMax = 1000;
const framesMax = 32;
const nameLengthMax = 512;

/**
 * The interpreter frames of a thread of CPython 3.9 to 3.13, the innermost first: `pack fspack.py:482`.
 *
 * @param runtime the address of `_PyRuntime`
 * @param threadId the thread's `pthread_t`
 */
export function* pythonFrames(
	memory: MemorySnapshot,
	minor: number,
	runtime: number,
	threadId: number,
): Iterable<string> {
	const layout = layouts[minor];
	const state = layout && threadState(memory, layout, runtime, threadId);
	if (layout === undefined || state === undefined) return;
	let frame = layout.toFrame.reduce((at, offset) => memory.pointer(at + offset), state);
	for (let depth = 0; frame !== 0 && depth < framesMax; depth++) {
		const label = labelOf(memory, layout, frame);
		if (label !== undefined) yield label;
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
function labelOf(memory: MemorySnapshot, layout: Layout, frame: number): string | undefined {
	const code = memory.pointer(frame + layout.frame.code);
	// The type's name is in `ob_type->tp_name`.
	if (memory.text(memory.pointer(memory.pointer(code + 8) + 24), 5) !== 'code') return undefined;
	const textOf = (field: number): string => memory.text(memory.pointer(code + field) + layout.text, nameLengthMax);
	const [name, file] = [textOf(layout.code.name), basename(textOf(layout.code.file))];
	if (name === '<interpreter trampoline>') return undefined;
	const { lines } = layout;
	if (lines === undefined) return `${name} ${file}+${memory.int(frame + layout.frame.instruction)}`;
	const index = (memory.pointer(frame + layout.frame.instruction) - code - lines.bytecode) / 2;
	return `${name} ${file}:${memory.int(code + lines.first) + linesBefore(memory, memory.pointer(code + lines.table), index)}`;
}

/** How many lines below the function's first one an instruction is. Source: `Objects/locations.md` of CPython. */
function linesBefore(memory: MemorySnapshot, table: number, index: number): number {
	let at = table + bytesObject.content;
	const end = at + memory.int(table + bytesObject.size);
	let lines = 0;
	for (let covered = 0; covered <= index && at < end; ) {
		const head = memory.byte(at++);
		const kind = (head >> 3) & 15;
		covered += (head & 7) + 1;
		if (kind >= 10 && kind <= 12) lines += kind - 10;
		if (kind === 13 || kind === 14) lines += signedVarint(memory, at);
		while (at < end && memory.byte(at) < 0x80) at++;
	}
	return lines;
}

function signedVarint(memory: MemorySnapshot, from: number): number {
	let value = 0;
	for (let at = from, hasMore = true; hasMore; at++) {
		value |= (memory.byte(at) & 0x3f) << (6 * (at - from));
		hasMore = (memory.byte(at) & 0x40) !== 0;
	}
	return value & 1 ? -(value >> 1) : value >> 1;
}
