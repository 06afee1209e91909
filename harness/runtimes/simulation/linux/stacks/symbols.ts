import { closeSync, constants, openSync } from 'node:fs';
import { ElfFile } from '../instructions/elf-file.ts';
import { lastAtMost, textAt } from './byte-reader.ts';

/** Offsets in `Elf64_Sym`: see elf(5). */
const symbol = { name: 0, info: 4, value: 8, size: 16, sizeof: 24 } as const;
const functionType = 2;

/** The symbols of a module. */
export class Symbols {
	readonly #table: Buffer;
	readonly #names: Buffer;
	/** The entries of functions, by address. Of several names for one address, the first comes last. */
	#functions: readonly number[] | undefined;

	/** @param kind `dynsym` has the exported symbols, and `symtab` all, unless the file is stripped */
	constructor(elf: ElfFile, kind: 'symtab' | 'dynsym') {
		const read = (name: string): Buffer => elf.read(elf.section(name) ?? { from: 0, to: 0 });
		this.#table = read(`.${kind}`);
		this.#names = read(kind === 'symtab' ? '.strtab' : '.dynstr');
	}

	/** The function that contains the address. The nearest symbol would be wrong for a function that has none. */
	nameAt(address: number): string | undefined {
		this.#functions ??= this.#entries()
			.filter((entry) => (this.#table[entry + symbol.info]! & 15) === functionType && this.#sizeOf(entry) > 0)
			.sort((a, b) => this.#addressOf(a) - this.#addressOf(b) || b - a);
		const functions = this.#functions;
		const entry = functions[lastAtMost(functions.length, (i) => this.#addressOf(functions[i]!), address)];
		return entry !== undefined && address < this.#addressOf(entry) + this.#sizeOf(entry)
			? this.#nameOf(entry)
			: undefined;
	}

	/** The symbols that the module defines, by name. */
	startingWith(prefix: string): ReadonlyMap<string, { readonly address: number; readonly size: number }> {
		const starts = new Set<number>();
		for (let at = this.#names.indexOf(prefix); at !== -1; at = this.#names.indexOf(prefix, at + 1)) starts.add(at);
		const found = this.#entries().filter(
			(entry) => starts.has(this.#table.readUInt32LE(entry + symbol.name)) && this.#addressOf(entry) !== 0,
		);
		return new Map(
			found.map((entry) => [this.#nameOf(entry), { address: this.#addressOf(entry), size: this.#sizeOf(entry) }]),
		);
	}

	#entries(): number[] {
		return Array.from({ length: Math.floor(this.#table.length / symbol.sizeof) }, (_, i) => i * symbol.sizeof);
	}

	#addressOf(entry: number): number {
		return this.#table.readUIntLE(entry + symbol.value, 6);
	}

	#sizeOf(entry: number): number {
		return this.#table.readUInt32LE(entry + symbol.size);
	}

	#nameOf(entry: number): string {
		return textAt(this.#names, this.#table.readUInt32LE(entry + symbol.name));
	}
}

/** Throws if the file cannot be read. */
export function readSymbols(path: string, kind: 'symtab' | 'dynsym'): Symbols {
	const fd = openSync(path, constants.O_RDONLY | constants.O_NONBLOCK);
	try {
		return new Symbols(new ElfFile(fd), kind);
	} finally {
		closeSync(fd);
	}
}
