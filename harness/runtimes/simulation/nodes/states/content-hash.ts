import { bytesOf, type ContentChange, lengthOf } from '../../os/files/changes.ts';
import { pageOf, pageSize } from '../../os/files/inode.ts';
import { Digest } from './digest.ts';

/** A page after some changes. States share their versions, so each is hashed once, and none keeps its bytes. */
interface PageVersion {
	readonly before: PageVersion | undefined;
	readonly change: ContentChange;
	/** Empty for a page of zeros, which equals a hole. */
	hash?: string;
}

/** The version that each change has produced most recently. */
const versions = new WeakMap<ContentChange, PageVersion>();
const words = new Int32Array(pageSize / 4);
const bytes = new Uint8Array(words.buffer);

/** The hash of the file that these changes produce. It does not depend on the way in which the bytes were written. */
export function contentHashOf(changes: readonly ContentChange[]): string {
	const { size, pages } = layoutOf(changes);
	const digest = new Digest().text(String(size));
	for (const index of Float64Array.from(pages.keys()).sort()) {
		const page = pages.get(index)!;
		page.hash ??= hashOf(page, index * pageSize);
		if (page.hash !== '') digest.text(`${index} ${page.hash}`);
	}
	return digest.toString();
}

function layoutOf(changes: readonly ContentChange[]): { size: number; pages: ReadonlyMap<number, PageVersion> } {
	const pages = new Map<number, PageVersion>();
	let size = 0;
	for (const change of changes) {
		if ('at' in change) {
			const length = lengthOf(change);
			if (length > 0) pages.set(pageOf(change.at), after(pages.get(pageOf(change.at)), change));
			size = Math.max(size, change.at + length, change.end ?? 0);
			continue;
		}
		const [from, to] = zeroedBy(change);
		for (const [index, page] of from < size ? pages : []) {
			const start = index * pageSize;
			if (from <= start && to >= start + pageSize) pages.delete(index);
			else if (from < start + pageSize && to > start) pages.set(index, after(page, change));
		}
		if ('size' in change) size = change.size;
	}
	return { size, pages };
}

function after(before: PageVersion | undefined, change: ContentChange): PageVersion {
	const known = versions.get(change);
	if (known !== undefined && known.before === before) return known;
	const version = { before, change };
	versions.set(change, version);
	return version;
}

/** @param start the position of the page in its file */
function hashOf(page: PageVersion, start: number): string {
	const changes: ContentChange[] = [];
	for (let version: PageVersion | undefined = page; version; version = version.before) changes.push(version.change);
	bytes.fill(0);
	for (const change of changes.reverse()) {
		const [from, to] = zeroedBy(change);
		if ('at' in change) bytes.set(bytesOf(change), change.at - start);
		else bytes.fill(0, Math.max(0, from - start), Math.min(pageSize, to - start));
	}
	const digest = new Digest();
	let bits = 0;
	for (const word of words) {
		digest.word(word);
		bits |= word;
	}
	return bits === 0 ? '' : digest.toString();
}

function zeroedBy(change: ContentChange): readonly [from: number, to: number] {
	if ('hole' in change) return [change.hole, change.hole + change.length];
	return ['size' in change ? change.size : Infinity, Infinity];
}
