import { isUtf8 } from 'node:buffer';
import { maskChunk } from '../../model/index.ts';
import { pageSize, type RegularFile } from '../../runtimes/simulation/os/files/inode.ts';

/** The bytes around the first difference that are read. A secret in them is masked before anything is cut. */
const windowBytes = 16_384;
const linesMax = 8;
const lineLengthMax = 90;
/** The characters of a long line that are shown before its first difference. */
const contextLength = 30;
const rowBytes = 16;

/**
 * The first difference between two versions of a file, as lines of a unified diff: of the text, or of a hex dump. A crash
 * moves no bytes, so both versions are compared at the same positions. Secrets are masked.
 */
export function differenceOf(before: RegularFile, after: RegularFile): readonly string[] {
	const at = firstDifference(before, after);
	if (at === undefined) return [];
	const start = Math.max(0, at - windowBytes / 2);
	const old = read(before, start, windowBytes);
	const left = read(after, start, windowBytes);
	const isText = looksLikeText(old) && looksLikeText(left);
	// The first bytes of a binary file say nothing that its size does not.
	if (!isText && (before.size === 0 || after.size === 0)) return [];
	const lines = isText ? textDifference(old, left) : hexDifference(old, left, start, at - start);
	return [`@@ from byte ${at} @@`, ...lines];
}

function firstDifference(before: RegularFile, after: RegularFile): number | undefined {
	const common = Math.min(before.size, after.size);
	const written = [before, after].flatMap((file) => [...file.pages()].map(({ at }) => at));
	for (const at of [...new Set(written)].filter((one) => one < common).sort((a, b) => a - b)) {
		const length = Math.min(pageSize, common - at);
		const old = read(before, at, length);
		const left = read(after, at, length);
		if (!old.equals(left)) return at + old.findIndex((byte, i) => byte !== left[i]);
	}
	return before.size === after.size ? undefined : common;
}

function read(file: RegularFile, at: number, length: number): Buffer {
	const bytes = Buffer.alloc(length);
	return bytes.subarray(0, file.read(at, bytes));
}

/** The window may cut a character in two. Zeros are shown in hex, because their number matters. */
function looksLikeText(bytes: Buffer): boolean {
	const hasControls = bytes.some((byte) => byte < 0x20 && !'\t\n\r'.includes(String.fromCharCode(byte)));
	let from = 0;
	let to = bytes.length;
	while (from < 3 && bytes[from]! >= 0x80 && bytes[from]! < 0xc0) from++;
	while (to > Math.max(from, bytes.length - 4) && bytes[to - 1]! >= 0x80) to--;
	return !hasControls && (to > from || bytes.length === 0) && isUtf8(bytes.subarray(from, to));
}

function textDifference(before: Buffer, after: Buffer): readonly string[] {
	const [old = [], left = []] = [before, after].map(
		(bytes) => maskChunk(bytes.toString()).match(/[^\n]*\n|[^\n]+/g) ?? [],
	);
	const first = commonLength(old, left);
	const tail = commonLength(old.slice(first).reverse(), left.slice(first).reverse());
	const from = Math.max(0, commonLength(old[first] ?? '', left[first] ?? '') - contextLength);
	const side = (sign: string, lines: readonly string[]): readonly string[] => {
		const changed = lines.slice(first, lines.length - tail);
		const shown = changed.slice(0, linesMax).map((line, i) => sign + clip(line, i === 0 ? from : 0));
		return changed.length > linesMax ? [...shown, `${sign}…`] : shown;
	};
	const isCut = old.at(-1)?.endsWith('\n') === true && left.at(-1)?.endsWith('\n') === false && tail === 0;
	return [
		...(first > 0 ? [` ${clip(old[first - 1]!, 0)}`] : []),
		...side('-', old),
		...side('+', left),
		...(isCut && after.length < windowBytes ? ['\\ No newline at end of file'] : []),
	];
}

function commonLength(a: ArrayLike<string>, b: ArrayLike<string>): number {
	let length = 0;
	while (length < a.length && a[length] === b[length]) length++;
	return length;
}

function clip(line: string, from: number): string {
	const text = line.replace(/\r?\n$/, '');
	const start = text.length > lineLengthMax ? from : 0;
	const end = start + lineLengthMax;
	return `${start > 0 ? '…' : ''}${text.slice(start, end)}${end < text.length ? '…' : ''}`;
}

/** A secret cannot be masked in place, so a dump is left out if there is one. @param first an index in the windows */
function hexDifference(before: Buffer, after: Buffer, start: number, first: number): readonly string[] {
	const texts = [before, after].flatMap((bytes) => [bytes.toString('latin1'), bytes.toString()]);
	if (texts.some((text) => maskChunk(text) !== text))
		return ['\\ The bytes are not shown, because they contain a secret'];
	const from = first - ((start + first) % rowBytes);
	return Array.from({ length: linesMax }, (_, row) => from + row * rowBytes).flatMap((at) => {
		const [old, left] = [before, after].map((bytes) => bytes.subarray(at, at + rowBytes)) as [Buffer, Buffer];
		return old.equals(left) ? [] : [...hexRow('-', start + at, old), ...hexRow('+', start + at, left)];
	});
}

/** A row as `xxd` prints it; none for no bytes. */
function hexRow(sign: string, at: number, bytes: Buffer): readonly string[] {
	if (bytes.length === 0) return [];
	const hex = bytes.toString('hex').replace(/.{4}(?=.)/g, '$& ');
	const text = bytes.toString('latin1').replace(/[^ -~]/g, '.');
	return [`${sign}${at.toString(16).padStart(8, '0')}: ${hex.padEnd(rowBytes * 2.5)} ${text}`];
}
