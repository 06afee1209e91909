import { fstatSync, readSync } from 'node:fs';

/** Positions in a file. */
export interface FileRange {
	readonly from: number;
	readonly to: number;
}

export interface ElfSection extends FileRange {
	readonly name: string;
	readonly address: number;
	readonly isCode: boolean;
}

const magic = Buffer.from('\x7fELF\x02', 'latin1');
const headerSize = 64;
const executableFlag = 4;
const noBitsType = 8;
/** Bounds what a damaged file makes the tracer allocate. */
const readMax = 1 << 28;
/** Go aligns its functions to at least this, and pads them with `int3`. */
const goAlignment = 16;
const goPadding = Buffer.from([0xcc, 0xcc]);
const goLookBehind = 4096;
const instructionMax = 15;

/** The code of a 64-bit ELF file: see elf(5). Other files have no code. */
export class ElfFile {
	readonly #fd: number;
	readonly #size: number;
	readonly #sections: readonly ElfSection[];

	constructor(fd: number) {
		this.#fd = fd;
		this.#size = fstatSync(fd).size;
		this.#sections = this.#readSections();
	}

	get code(): readonly ElfSection[] {
		return this.#sections.filter(({ isCode }) => isCode);
	}

	section(name: string): ElfSection | undefined {
		return this.#sections.find((section) => section.name === name);
	}

	/** The result is shorter at the end of the file. */
	read({ from, to }: FileRange, into?: Buffer): Buffer {
		const size = Math.min(to - from, this.#size - from, readMax);
		if (size <= 0) return Buffer.alloc(0);
		const bytes = into ?? Buffer.allocUnsafe(size);
		return bytes.subarray(0, readSync(this.#fd, bytes, 0, size, from));
	}

	/**
	 * Returns the functions that contain one of the positions, according to the unwind table. Source: Linux Standard Base, "Exception Frames".
	 *
	 * @param positions in ascending order
	 */
	functionsAt(positions: readonly number[]): readonly FileRange[] {
		const table = this.#sections.find(({ name }) => name === '.eh_frame');
		if (table === undefined || positions.length === 0) return [];
		const bytes = this.read(table);
		const code = this.#sections.filter(({ isCode }) => isCode);
		const found: FileRange[] = [];
		for (let at = 0; at + 16 <= bytes.length; at += 4 + bytes.readUInt32LE(at)) {
			const isFunction = bytes.readUInt32LE(at) >= 12 && bytes.readUInt32LE(at + 4) !== 0;
			if (!isFunction) continue;
			// Compilers encode the start as 32 bits relative to this field. With another encoding, the range is empty or not code.
			const address = table.address + at + 8 + bytes.readInt32LE(at + 8);
			const size = bytes.readUInt32LE(at + 12);
			const section = code.find((one) => address >= one.address && address + size <= one.address + one.to - one.from);
			if (section === undefined) continue;
			const from = section.from + address - section.address;
			if (firstAtLeast(positions, from) < from + size) found.push({ from, to: from + size });
		}
		return found;
	}

	/** Go has no unwind table, and no data in its code. Returns a range that begins with a function and includes the instruction at `position`. */
	goCodeAt(position: number): FileRange | undefined {
		if (this.section('.go.buildinfo') === undefined) return undefined;
		const first = Math.max(0, position - (position % goAlignment) - goLookBehind);
		const bytes = this.read({ from: first, to: position });
		for (let at = bytes.length - (bytes.length % goAlignment); at > 0; at -= goAlignment) {
			if (goPadding.equals(bytes.subarray(at - 2, at))) return { from: first + at, to: position + instructionMax };
		}
		return undefined;
	}

	#readSections(): readonly ElfSection[] {
		const header = this.read({ from: 0, to: headerSize });
		if (header.length < headerSize || !magic.equals(header.subarray(0, magic.length))) return [];
		const from = Number(header.readBigUInt64LE(40));
		const table = this.read({ from, to: from + header.readUInt16LE(60) * headerSize });
		const entries = Array.from({ length: Math.floor(table.length / headerSize) }, (_, i) => {
			const field = (offset: number): number => Number(table.readBigUInt64LE(i * headerSize + offset));
			const size = table.readUInt32LE(i * headerSize + 4) === noBitsType ? 0 : field(32);
			const range = { from: field(24), to: Math.min(field(24) + size, this.#size) };
			const isCode = (field(8) & executableFlag) !== 0;
			return { ...range, nameAt: table.readUInt32LE(i * headerSize), address: field(16), isCode };
		});
		const names = this.read(entries[header.readUInt16LE(62)] ?? { from: 0, to: 0 });
		return entries.map((entry) => ({
			...entry,
			name: names.toString('latin1', entry.nameAt, names.indexOf(0, entry.nameAt)),
		}));
	}
}

function firstAtLeast(sorted: readonly number[], value: number): number {
	let low = 0;
	let high = sorted.length;
	while (low < high) {
		const middle = (low + high) >> 1;
		if (sorted[middle]! < value) low = middle + 1;
		else high = middle;
	}
	return sorted[low] ?? Number.POSITIVE_INFINITY;
}
