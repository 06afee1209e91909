import { type ContentChange, contentChange, type PageWrite } from './changes.ts';
import { pageOf, pageSize, type RegularFile } from './inode.ts';

/** The number of bytes compared in one native call, which costs as much as a loop over 50 bytes. */
const comparedAtOnce = 256;
const zeros = new Uint8Array(pageSize);
const nothing = new Uint8Array();

/**
 * The records of a write, one for each page that it changes. Call it before the in-memory file changes.
 *
 * @param notesLayout whether the records say what they allocate: see `PageWrite`
 * @param stale the pages that a failed sync has not written. A write makes them dirty even if it changes nothing.
 */
export function writesOf(
	file: RegularFile,
	at: number,
	bytes: Uint8Array,
	notesLayout: boolean,
	stale?: { has(page: number): boolean },
): readonly PageWrite[] {
	const writes: PageWrite[] = [];
	for (let done = 0; done < bytes.length;) {
		const offset = (at + done) % pageSize;
		const part = bytes.subarray(done, done + pageSize - offset);
		const page = file.page(pageOf(at + done));
		const write = difference(
			at + done,
			part,
			(stale?.has(pageOf(at + done)) ? undefined : page?.subarray(offset)) ?? nothing,
		);
		if (write !== undefined) writes.push(notesLayout ? withLayout(write, file, at + done + part.length, page) : write);
		done += part.length;
	}
	return writes;
}

function withLayout(write: PageWrite, file: RegularFile, to: number, page: Uint8Array | undefined): PageWrite {
	if (page !== undefined) return to > file.size ? { ...write, grows: true } : write;
	if (to > file.size) return { ...write, allocates: true, grows: true };
	return { ...write, allocates: true, end: Math.min(file.size, (pageOf(write.at) + 1) * pageSize) };
}

/** The changes that give an empty file this content. */
export function contentOf(file: RegularFile): readonly ContentChange[] {
	return [{ size: file.size }, ...[...file.pages()].flatMap(({ at, bytes }) => difference(at, bytes, zeros) ?? [])];
}

/**
 * The write from the first to the last new byte, because databases write whole pages to change a few bytes.
 *
 * @param before the previous content; shorter where the file grows
 */
function difference(at: number, bytes: Uint8Array, before: Uint8Array): PageWrite | undefined {
	const old = Buffer.from(before.buffer, before.byteOffset, before.length);
	const from = firstChange(old, bytes);
	return from < bytes.length ? contentChange(at + from, bytes.subarray(from, lastChange(old, bytes, from))) : undefined;
}

/** The position of the first byte that differs, or the length. */
function firstChange(before: Buffer, bytes: Uint8Array): number {
	if (isEqual(before, bytes, 0, bytes.length)) return bytes.length;
	let at = 0;
	while (at + comparedAtOnce <= bytes.length && isEqual(before, bytes, at, at + comparedAtOnce)) at += comparedAtOnce;
	while (at < bytes.length && at < before.length && bytes[at] === before[at]) at++;
	return at;
}

/** The position after the last byte that differs. */
function lastChange(before: Buffer, bytes: Uint8Array, start: number): number {
	let at = bytes.length;
	while (at - comparedAtOnce >= start && isEqual(before, bytes, at - comparedAtOnce, at)) at -= comparedAtOnce;
	while (at > start && at <= before.length && bytes[at - 1] === before[at - 1]) at--;
	return at;
}

function isEqual(before: Buffer, bytes: Uint8Array, start: number, end: number): boolean {
	return end <= before.length && before.compare(bytes, start, end, start, end) === 0;
}
