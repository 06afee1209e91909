/** The section ids of a WebAssembly binary. */
export const sections = { custom: 0, import: 2, function: 3, export: 7, element: 9, code: 10 } as const;

export interface WasmSection {
	readonly id: number;
	/** The section with its header. */
	readonly whole: Uint8Array;
	readonly content: Uint8Array;
}

const headerSize = 8;

export function* sectionsOf(binary: Uint8Array): Iterable<WasmSection> {
	let at = headerSize;
	while (at < binary.length) {
		const size = readNumber(binary, at + 1);
		const end = size.end + size.value;
		yield { id: binary[at]!, whole: binary.subarray(at, end), content: binary.subarray(size.end, end) };
		at = end;
	}
}

/** The content of a section; empty where the binary has none. */
export function sectionOf(binary: Uint8Array, id: number): Uint8Array {
	return [...sectionsOf(binary)].find((section) => section.id === id)?.content ?? Uint8Array.of(0);
}

/** A copy with other content for some sections. @param contentOf returns undefined for a section that stays as it is */
export function withSections(
	binary: Uint8Array,
	contentOf: (section: WasmSection) => Uint8Array | undefined,
): Uint8Array {
	const parts = [...sectionsOf(binary)].flatMap((section) => {
		const content = contentOf(section);
		if (content === undefined) return [section.whole];
		return [Uint8Array.from([section.id, ...encodeNumber(content.length)]), content];
	});
	return Buffer.concat([binary.subarray(0, headerSize), ...parts]);
}

/** Reads an unsigned number in LEB128, and returns it with the position after it. */
export function readNumber(bytes: Uint8Array, at: number): { readonly value: number; readonly end: number } {
	let value = 0;
	let end = at;
	for (let shift = 0; ; shift += 7) {
		const byte = bytes[end++];
		if (byte === undefined) throw new RangeError('Expected a number, got the end of the WebAssembly module');
		value |= (byte & 0x7f) << shift;
		if (byte < 0x80) return { value: value >>> 0, end };
	}
}

export function encodeNumber(value: number): number[] {
	const rest = value >>> 7;
	return rest === 0 ? [value] : [(value & 0x7f) | 0x80, ...encodeNumber(rest)];
}

/** A signed number in LEB128. @param value not negative, and at most 2⁵³ */
export function encodeSigned(value: number): number[] {
	const rest = Math.floor(value / 128);
	return value < 64 ? [value] : [(value % 128) | 0x80, ...encodeSigned(rest)];
}

/** The number of entries in a section. */
export function countIn(binary: Uint8Array, section: number): number {
	return readNumber(sectionOf(binary, section), 0).value;
}

const exportKinds = { function: 0, global: 3 } as const;

export interface Export {
	readonly name: string;
	readonly kind: keyof typeof exportKinds;
	readonly index: number;
}

/** The content of the export section, with additional exports. */
export function withExports(section: Uint8Array, added: readonly Export[]): Uint8Array {
	const count = readNumber(section, 0);
	const entries = added.flatMap(({ name, kind, index }) => {
		const text = Buffer.from(name);
		return [...encodeNumber(text.length), ...text, exportKinds[kind], ...encodeNumber(index)];
	});
	return Uint8Array.from([...encodeNumber(count.value + added.length), ...section.subarray(count.end), ...entries]);
}

/** The index of an exported function. */
export function exportedFunction(binary: Uint8Array, name: string): number {
	const section = sectionOf(binary, sections.export);
	let at = readNumber(section, 0).end;
	while (at < section.length) {
		const length = readNumber(section, at);
		const nameEnd = length.end + length.value;
		const index = readNumber(section, nameEnd + 1);
		if (Buffer.from(section.subarray(length.end, nameEnd)).toString() === name) return index.value;
		at = index.end;
	}
	throw new Error(`Expected a program that exports \`${name}\``);
}

/** The function bodies in the code section. */
export function functionsOf(code: Uint8Array): Uint8Array[] {
	const functions: Uint8Array[] = [];
	let at = readNumber(code, 0).end;
	while (at < code.length) {
		const size = readNumber(code, at);
		at = size.end + size.value;
		functions.push(code.subarray(size.end, at));
	}
	return functions;
}

/** The content of the code section: the inverse of `functionsOf`. */
export function codeOf(functions: readonly Uint8Array[]): Uint8Array {
	const parts = functions.flatMap((body) => [Uint8Array.from(encodeNumber(body.length)), body]);
	return Buffer.concat([Uint8Array.from(encodeNumber(functions.length)), ...parts]);
}

/** A length-prefixed list of numbers. */
export function numbersIn(section: Uint8Array, start: number): number[] {
	const count = readNumber(section, start);
	const numbers: number[] = [];
	for (let at = count.end; numbers.length < count.value;) {
		const { value, end } = readNumber(section, at);
		numbers.push(value);
		at = end;
	}
	return numbers;
}

/** The name of a custom section, and the position after it. */
export function customName({ content }: WasmSection): { readonly name: string; readonly end: number } {
	const length = readNumber(content, 0);
	const end = length.end + length.value;
	return { name: Buffer.from(content.subarray(length.end, end)).toString(), end };
}
