import { createHash } from 'node:crypto';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { type Program, pathOf, type Row } from '../program.ts';

/** What one search has shown about one row. */
export type SearchResult = {
	readonly version: string;
	/** Default: 1. */
	readonly firstSeed?: number;
	/** The CPU seconds until the finding, or of the whole search. */
	readonly cpuSeconds: number;
	/** The run that showed the bug, or `null`. */
	readonly found: string | null;
	readonly validRuns: number;
	readonly faultPoints: readonly string[];
	readonly others: readonly string[];
};

/** The content of `results/ID.json`. */
export type RowResult = {
	/** A hash of the row and of its program's definition. */
	readonly definition: string;
	/** The commit of Faultline that was measured. */
	readonly commit: string;
	readonly faulty: SearchResult;
	readonly corrected?: SearchResult;
};

/** Returns undefined if the row was not measured, or if it or its definition has changed since. */
export function readResult(program: Program, row: Row): RowResult | undefined {
	const result = read<RowResult>(fileOf(row));
	return result?.definition === hashOf(program, row) ? result : undefined;
}

export function writeResult(program: Program, row: Row, result: Omit<RowResult, 'definition'>): void {
	const text = jsonOf({ ...result, definition: hashOf(program, row) });
	writeFileSync(fileOf(row), text);
	if (isScored(row) && readFirstResult(row) === undefined) writeFileSync(fileOf(row, 'first'), text);
}

/** The result that counts for a score. No later search replaces it, because that search may be tuned. */
export function readFirstResult(row: Row): RowResult | undefined {
	return read(fileOf(row, 'first'));
}

/** The content of `results/ID.aimed.json`. */
export type AimedResult = SearchResult & { readonly aim: readonly string[]; readonly commit: string };

export function readAimedResult(row: Row): AimedResult | undefined {
	return read(fileOf(row, 'aimed'));
}

export function writeAimedResult(row: Row, result: AimedResult): void {
	writeFileSync(fileOf(row, 'aimed'), jsonOf(result));
}

/** The lines of a program's definition that are not empty. */
export function linesOf(program: Program): number {
	return textsOf(program)
		.flatMap((text) => text.split('\n'))
		.filter((line) => line.trim() !== '').length;
}

function isScored({ kind }: Row): boolean {
	return kind === 'blind' || kind === 'published';
}

function fileOf({ id }: Row, search?: 'first' | 'aimed'): string {
	return `known-bugs/results/${id}${search ? `.${search}` : ''}.json`;
}

function read<Result>(file: string): Result | undefined {
	return existsSync(file) ? JSON.parse(readFileSync(file, 'utf8')) : undefined;
}

function jsonOf(result: RowResult | AimedResult): string {
	return `${JSON.stringify(result, null, '\t')}\n`;
}

/** White space does not count, so that a formatter keeps results valid. */
function hashOf(program: Program, row: Row): string {
	const campaign = program.campaign.map((word) => word.replaceAll(pathOf('.'), ''));
	const symptoms = row.kind === 'hunt' ? [] : [row.upgrade ?? [], row.symptoms.map(String)].flat();
	const text = [row.version, ...symptoms, ...campaign, ...textsOf(program)].join('\0').replace(/\s+/g, '');
	return createHash('sha256').update(text).digest('hex').slice(0, 16);
}

function textsOf({ name, definition }: Program): readonly string[] {
	return definition.map((file) => readFileSync(pathOf(`${name}/${file}`), 'utf8'));
}
