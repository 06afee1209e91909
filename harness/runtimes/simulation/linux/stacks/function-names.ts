import type { ElfFile } from '../instructions/elf-file.ts';
import { lastAtMost, numberAt, textAt } from './byte-reader.ts';

/** Returns the name of the function at an address of the ELF file. */
export type FunctionNames = (address: number) => string | undefined;

/** Go 1.18 and 1.20 */
const goMagics = [0xfffffff0, 0xfffffff1];
/** Offsets in `pcHeader` of runtime/symtab.go. */
const goHeader = { count: 8, textStart: 24, names: 32, functions: 64, sizeof: 72 } as const;
/** Offsets in `Elf64_Sym`: see elf(5). */
const symbol = { name: 0, value: 8, size: 16, sizeof: 24 } as const;

/** Reads Go's own table of functions, which a stripped executable has too. */
export function goFunctionNames(elf: ElfFile): FunctionNames | undefined {
	const section = elf.section('.gopclntab') ?? elf.section('.data.rel.ro.gopclntab');
	const table = section && elf.read(section);
	if (table === undefined || table.length < goHeader.sizeof || !goMagics.includes(table.readUInt32LE(0)))
		return undefined;
	const textStart = numberAt(table, goHeader.textStart) || (elf.section('.text')?.address ?? 0);
	const [count, functions] = [numberAt(table, goHeader.count), numberAt(table, goHeader.functions)];
	return (address) => {
		// The entry after the last one has the end of the code.
		const index = lastAtMost(count + 1, (i) => table.readUInt32LE(functions + 8 * i), address - textStart);
		if (index < 0 || index === count) return undefined;
		const entry = functions + table.readUInt32LE(functions + 8 * index + 4);
		return textAt(table, numberAt(table, goHeader.names) + table.readInt32LE(entry + 4));
	};
}

/** The symbols of a module. */
export class Symbols {
	readonly #table: Buffer;
	readonly #names: Buffer;

	/** @param kind `dynsym` has the exported symbols, and `symtab` all, unless the file is stripped */
	constructor(elf: ElfFile, kind: 'symtab' | 'dynsym') {
		const read = (name: string): Buffer => elf.read(elf.section(name) ?? { from: 0, to: 0 });
		this.#table = read(`.${kind}`);
		this.#names = read(kind === 'symtab' ? '.strtab' : '.dynstr');
	}

	nameAt(address: number): string | undefined {
		const at = this.#find((entry) => {
			const from = this.#table.readUIntLE(entry + symbol.value, 6);
			return address >= from && address < from + this.#table.readUInt32LE(entry + symbol.size);
		});
		return at === undefined ? undefined : this.#nameOf(at);
	}

	addressOf(name: string): number | undefined {
		const at = this.#find((entry) => this.#nameOf(entry) === name);
		return at === undefined ? undefined : numberAt(this.#table, at + symbol.value) || undefined;
	}

	#nameOf(entry: number): string {
		return textAt(this.#names, this.#table.readUInt32LE(entry + symbol.name));
	}

	#find(matches: (entry: number) => boolean): number | undefined {
		for (let at = 0; at + symbol.sizeof <= this.#table.length; at += symbol.sizeof) if (matches(at)) return at;
		return undefined;
	}
}
