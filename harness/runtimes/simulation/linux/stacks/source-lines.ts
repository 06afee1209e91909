import { readFileSync } from 'node:fs';
import { maskText, type SourceFrame, truncate } from '../../../../model/index.ts';
import { realPathOf, statIn } from '../../../shared/host/paths-in-root.ts';

/** A program chooses the names in its frames, so it could name any file. */
const sourceName = /^\/.*\.(py|go|rs|[ch](c|h|pp|xx|\+\+)?|[cm]?[jt]sx?)$/;
const sizeMax = 16_000_000n;
const linesAround = 4;
const lineLengthMax = 200;

/**
 * Returns the text of a regular source file, or undefined.
 *
 * @param root the root folder of the machine that has the file; empty for the host
 * @param builtAtMs for a compiled program, the time of its file. A later source may have other lines
 */
export function readSource(
	root: string,
	file: string,
	builtAtMs: number = Number.POSITIVE_INFINITY,
): string | undefined {
	try {
		const path = sourceName.test(file) ? realPathOf(root, file) : '';
		const facts = sourceName.test(path) ? statIn(root, path) : undefined;
		if (!facts?.isFile() || facts.size > sizeMax || facts.mtimeMs > builtAtMs) return undefined;
		return readFileSync(root + path, 'utf8');
	} catch {
		return undefined;
	}
}

/** Splits a source into lines without secrets. A secret may span lines, which keep their numbers. */
export function maskedLines(source: string): readonly string[] {
	const lines = source.split('\n');
	const masked = maskText(source).split('\n');
	return masked.length === lines.length ? masked : [];
}

export function linesAt(lines: readonly string[], line: number): SourceFrame['source'] {
	if (line > lines.length) return undefined;
	const firstLine = Math.max(1, line - linesAround);
	const cut = (text: string): string => truncate(text.trimEnd(), lineLengthMax);
	return { firstLine, lines: lines.slice(firstLine - 1, line + linesAround).map(cut) };
}
