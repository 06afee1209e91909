import { BufferReader, fromZigzag } from './byte-reader.ts';
import type { V8Heap } from './v8-heap.ts';

/** The bytecodes `Wide`, `ExtraWide` and their variants for the debugger. They precede a bytecode with larger operands. */
const prefixCount = 4;

/** A frame of a JavaScript function. */
export interface V8Frame {
	readonly rbp: number;
	readonly pc: number;
	/** The function's `SharedFunctionInfo`. */
	readonly shared: number;
}

/**
 * The index of the character in its script at which a frame makes a call. Returns undefined for optimized code, whose
 * position may belong to an inlined function.
 *
 * @param bytecodeSizes V8's table `kBytecodeSizes`, if it has a symbol
 */
export function positionOf(heap: V8Heap, frame: V8Frame, bytecodeSizes: Buffer | undefined): number | undefined {
	const slot = (name: string): number => frame.rbp + heap.constant(`off_fp_${name}`);
	const bytecode = heap.memory.pointer(slot('bytecode_array'));
	// The function's data has the offset 8 in all versions, but only some export it.
	const data = heap.field(frame.shared, 8);
	const code = heap.is(data, 'Code') ? data : undefined;
	if (code === undefined ? data !== bytecode : !fieldsOf(heap, code).includes(bytecode)) return undefined;
	const start = heap.constant('class_BytecodeArray__data') - 1;
	const length = heap.integer(bytecode, 8);
	const isInterpreted = heap.memory.int(slot('bytecode_offset')) === 0;
	const offset = isInterpreted
		? heap.memory.int(slot('bytecode_offset') + 4) - start
		: code &&
			bytecodeSizes &&
			offsetInBaseline(heap, code, frame.pc, heap.memory.bytes(bytecode + start, length), bytecodeSizes);
	// The positions follow the handler table up to Node.js 20, and precede it later.
	const table = heap.byteArray(heap.field(bytecode, heap.has('class_BytecodeArray__wrapper') ? 24 : 32));
	return offset === undefined || offset < 0 || offset >= length || table === undefined
		? undefined
		: lookUp(table, offset, heap.version);
}

/** The first three fields of a `Code`. In baseline code, one has the bytecode, and the next one the table of its offsets. */
const fieldsOf = (heap: V8Heap, code: number): readonly number[] => [8, 16, 24].map((at) => heap.field(code, at));

/** The table has the size of the prologue, and then that of each bytecode's machine code. Source: `bytecode-offset-iterator.h`. */
function offsetInBaseline(heap: V8Heap, code: number, pc: number, bytecode: Buffer, sizes: Buffer): number | undefined {
	const fields = fieldsOf(heap, code);
	const table = heap.byteArray(fields[fields.findIndex((field) => heap.is(field, 'BytecodeArray')) + 1] ?? 0);
	if (table === undefined) return undefined;
	const reader = new BufferReader(table, 0);
	let end = heap.field(code, 40) + reader.leb();
	for (let offset = 0; pc >= end && reader.at < table.length;) {
		end += reader.leb();
		if (pc < end) return offset;
		const first = bytecode.readUInt8(offset);
		const scale = first < prefixCount ? 1 + (first % 2) : 0;
		const row = (scale * sizes.length) / 3;
		offset += scale === 0 ? sizes.readUInt8(first) : 1 + sizes.readUInt8(row + bytecode.readUInt8(offset + 1));
	}
	return undefined;
}

/** Source: `source-position-table.cc` and `source-position.h`. */
function lookUp(table: Buffer, offset: number, version: number): number | undefined {
	const reader = new BufferReader(table, 0);
	let found: number | undefined;
	// The first entry may be for the function's entry, at the offset -1.
	for (let at = -1, position = 0; reader.at < table.length;) {
		// The distance to the next entry also has flags: one in its lowest bit, and two from V8 14 on.
		at += reader.leb() >> (version >= 14 ? 2 : 1);
		position += fromZigzag(reader.leb());
		if (at > offset) break;
		found = Math.floor(position / 2) - 1;
	}
	return found;
}
