import type { SourceFrame } from '../../../../model/index.ts';
import type { ElfFile, ElfSection } from '../instructions/elf-file.ts';
import { BufferReader, fromZigzag, lastAtMost, numberAt, textAt } from './byte-reader.ts';
import type { MemorySnapshot } from './memory-snapshot.ts';
import { originInGo } from './origins.ts';
import { type FrameRule, framePointerRule } from './unwind-table.ts';

/** Offsets in `pcHeader` and `_func`. */
const header = { count: 8, textStart: 24, names: 32, units: 40, files: 48, values: 56, functions: 64, sizeof: 72 };
const func = { name: 4, stackSizes: 16, files: 20, lines: 24, tableCount: 28, unit: 32 } as const;
const from120 = { magic: 0xfffffff1, flags: 41, tables: 44, inlined: { name: 4, parent: 8, sizeof: 16 } };
/** Offsets in `_func`, `moduledata` and `inlinedCall`, by the first minor version of Go that has them. */
const versions = [
	{ since: 18, magic: 0xfffffff0, flags: 37, tables: 40, gofunc: 304, inlined: { name: 12, parent: 16, sizeof: 20 } },
	{ ...from120, since: 20, gofunc: 320 },
	{ ...from120, since: 27, gofunc: 344 },
];
const moduleData = { names: 8, text: 176 } as const;
/** `PCDATA_InlTreeIndex` and `FUNCDATA_InlTree` */
const inlinedIndexes = 2;
const inlinedCalls = 3;
/** `FuncFlagTopFrame` and `FuncFlagSPWrite` */
const endsStack = 1 | 2;
/** These change the stack, but keep the frame pointer. */
const keepsFramePointer = /^(runtime\.(asmcgocall|nanotime1)|time\.now)$/;
/** The caller of these was interrupted, so it has no return address. */
const interrupts = /^runtime\.(asyncPreempt|sigpanic0?)$/;
const inliningMax = 32;

type Version = (typeof versions)[number];

/** Go's own table of functions and lines, which a stripped executable has too. Source: `runtime/symtab.go`. */
export class GoTable {
	readonly #table: Buffer;
	readonly #version: Version;
	readonly #address: number;
	readonly #data: ElfSection | undefined;
	readonly #mainModule: string | undefined;
	readonly #likelyText: number;
	/** Addresses in the ELF file, from `moduledata`. Null if it was not found. */
	#module: { readonly text: number; readonly gofunc: number } | null | undefined;

	/** Returns undefined unless the file was built by Go 1.18 or later. */
	static of(elf: ElfFile): GoTable | undefined {
		const section = elf.section('.gopclntab') ?? elf.section('.data.rel.ro.gopclntab');
		if (section === undefined) return undefined;
		const table = elf.read(section);
		const build = elf.read(elf.section('.go.buildinfo') ?? { from: 0, to: 0 }).toString('latin1');
		const minor = Number(/go1\.(\d+)/.exec(build)?.[1] ?? Number.POSITIVE_INFINITY);
		const magic = table.length >= header.sizeof ? table.readUInt32LE(0) : undefined;
		const version = versions.findLast((one) => one.magic === magic && one.since <= minor);
		return version && new GoTable(elf, table, section.address, version, build);
	}

	private constructor(elf: ElfFile, table: Buffer, address: number, version: Version, build: string) {
		this.#table = table;
		this.#address = address;
		this.#version = version;
		this.#data = elf.section('.go.module') ?? elf.section('.noptrdata');
		this.#likelyText = numberAt(table, header.textStart) || (elf.section('.text')?.address ?? 0);
		this.#mainModule = /\nmod\t([^\t]+)\t/.exec(build)?.[1];
	}

	/** Needs no process. It may be off in a program that also has C code. */
	likelyNameAt(address: number): string | undefined {
		const found = this.#functionAt(address - this.#likelyText);
		return found && this.#name(this.#table.readInt32LE(found.entry + func.name));
	}

	/** Returns undefined for an address outside Go's code. */
	pointAt(
		address: number,
		memory: MemorySnapshot,
		bias: number,
	): { readonly frames: readonly SourceFrame[]; readonly rule: FrameRule | undefined } | undefined {
		if (this.#module === undefined) this.#module = this.#findModule(memory, bias);
		const found = this.#module && this.#functionAt(address - this.#module.text);
		if (!found) return undefined;
		const { entry, offset } = found;
		return {
			frames: this.#frames(entry, offset, memory, this.#module!.gofunc + bias),
			rule: this.#rule(entry, offset),
		};
	}

	/** `moduledata` begins with pointers to the table and to its names. Only a process has them relocated. */
	#findModule(memory: MemorySnapshot, bias: number): { text: number; gofunc: number } | null {
		const data = this.#data;
		const table = this.#address + bias;
		if (data === undefined) return null;
		const start = Buffer.alloc(16);
		start.writeBigUInt64LE(BigInt(table));
		start.writeBigUInt64LE(BigInt(table + numberAt(this.#table, header.names)), moduleData.names);
		const at = memory.bytes(data.address + bias, data.to - data.from).indexOf(start);
		const field = (offset: number): number => memory.pointer(data.address + bias + at + offset) - bias;
		return at === -1 ? null : { text: field(moduleData.text), gofunc: field(this.#version.gofunc) };
	}

	#functionAt(position: number): { entry: number; offset: number } | undefined {
		const table = this.#table;
		const count = numberAt(table, header.count);
		const functions = numberAt(table, header.functions);
		const startOf = (index: number): number => table.readUInt32LE(functions + 8 * index);
		// The entry after the last one has the end of the code.
		const index = lastAtMost(count + 1, startOf, position);
		if (index < 0 || index === count) return undefined;
		return { entry: functions + table.readUInt32LE(functions + 8 * index + 4), offset: position - startOf(index) };
	}

	/** The inlined functions at an instruction, and then the function itself. */
	#frames(entry: number, instruction: number, memory: MemorySnapshot, gofunc: number): readonly SourceFrame[] {
		const { tables, inlined } = this.#version;
		const word = (offset: number): number => this.#table.readUInt32LE(entry + offset);
		const count = word(func.tableCount);
		const frames: SourceFrame[] = [];
		for (let offset = instruction; frames.length < inliningMax;) {
			const index = count > inlinedIndexes ? this.#value(entry + tables + 4 * inlinedIndexes, offset) : -1;
			if (index < 0) return [...frames, this.#frame(word(func.name), entry, offset)];
			const call = gofunc + word(tables + 4 * (count + inlinedCalls)) + index * inlined.sizeof;
			frames.push(this.#frame(memory.int(call + inlined.name), entry, offset));
			offset = memory.int(call + inlined.parent);
		}
		return [];
	}

	#frame(nameAt: number, entry: number, offset: number): SourceFrame {
		const table = this.#table;
		const index = this.#value(entry + func.files, offset);
		const line = this.#value(entry + func.lines, offset);
		const fileAt = numberAt(table, header.units) + 4 * (table.readUInt32LE(entry + func.unit) + index);
		const name = this.#name(nameAt);
		const file = index < 0 ? '' : textAt(table, numberAt(table, header.files) + table.readUInt32LE(fileAt));
		const origin = originInGo(name, file, this.#mainModule);
		return {
			function: withoutImportPath(name),
			...(index >= 0 && line > 0 && { file, line }),
			...(origin && { origin }),
		};
	}

	#rule(entry: number, offset: number): FrameRule | undefined {
		const name = this.#name(this.#table.readInt32LE(entry + func.name));
		if (keepsFramePointer.test(name)) return framePointerRule;
		const size = this.#value(entry + func.stackSizes, offset);
		if (size < 0 || (this.#table[entry + this.#version.flags]! & endsStack) !== 0 || interrupts.test(name))
			return undefined;
		return { register: 'rsp', offset: size + 8, savedRbp: size > 0 ? -16 : undefined };
	}

	/** The value for an instruction in the table that a field of `_func` refers to; -1 if it has none. */
	#value(field: number, offset: number): number {
		const start = this.#table.readUInt32LE(field);
		if (start === 0) return -1;
		const reader = new BufferReader(this.#table, numberAt(this.#table, header.values) + start);
		for (let value = -1, end = 0; ;) {
			const step = reader.leb();
			if (step === 0 && end > 0) return -1;
			value += fromZigzag(step);
			end += reader.leb();
			if (offset < end) return value;
		}
	}

	#name(at: number): string {
		return textAt(this.#table, numberAt(this.#table, header.names) + at);
	}
}

/** `wal.(*WAL).sync` for `go.etcd.io/etcd/wal.(*WAL).sync`. */
export const withoutImportPath = (name: string): string => name.replace(/^[^[]*\//, '');
