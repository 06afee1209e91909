/**
 * The line tables of CPython. Each function returns how many lines below the first line of a code object an instruction
 * is, or undefined if it has no line.
 */

/** Source: `Objects/lnotab_notes.txt` of CPython 3.9. */
export function linesIn39(table: Buffer, byteOffset: number): number {
	let lines = 0;
	for (let at = 0, covered = 0; at < table.length; at += 2) {
		covered += table.readUInt8(at);
		if (covered > byteOffset) break;
		lines += table.readInt8(at + 1);
	}
	return lines;
}

/** Source: `Objects/lnotab_notes.txt` of CPython 3.10. */
export function linesIn310(table: Buffer, index: number): number | undefined {
	const noLine = -128;
	let [lines, step] = [0, 0];
	for (let at = 0, covered = 0; covered <= 2 * index && at < table.length; at += 2) {
		covered += table.readUInt8(at);
		step = table.readInt8(at + 1);
		if (step !== noLine) lines += step;
	}
	return step === noLine ? undefined : lines;
}

/** Source: `Objects/locations.md` of CPython 3.11. */
export function linesSince311(table: Buffer, index: number): number | undefined {
	const noLine = 15;
	let [lines, kind] = [0, 0];
	for (let at = 0, covered = 0; covered <= index && at < table.length; ) {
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
