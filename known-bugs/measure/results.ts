import { createHash } from 'node:crypto';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { type KnownBugRow, pathOf, type ReleasedProgram } from '../program.ts';

/** What one search has shown about one row. */
export type RowSearchResult = {
	readonly version: string;
	/** Default: 1. */
	readonly firstSeed?: number;
	/** The CPU seconds until the finding, or of the whole search. */
	readonly cpuSeconds: number;
	/** The run that showed the bug, or `null`. */
	readonly found: string | null;
	/** Set if only the behaviors to review of that run have the symptom. */
	readonly isToReview?: true;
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
	readonly faulty: RowSearchResult;
	readonly corrected?: RowSearchResult;
};

/** Returns undefined if the row was not measured, or if it or its definition has changed since. */
export function readResult(program: ReleasedProgram, row: KnownBugRow): RowResult | undefined {
	const result = read<RowResult>(fileOf(row));
	return result?.definition === hashOf(program, row) ? result : undefined;
}

export function writeResult(program: ReleasedProgram, row: KnownBugRow, result: Omit<RowResult, 'definition'>): void {
	const text = jsonOf({ ...result, definition: hashOf(program, row) });
	writeFileSync(fileOf(row), text);
	if (isScored(row) && readFirstResult(row) === undefined) writeFileSync(fileOf(row, 'first'), text);
}

/** The result that counts for a score. No later search replaces it, because that search may be tuned. */
export function readFirstResult(row: KnownBugRow): RowResult | undefined {
	return read(fileOf(row, 'first'));
}

/** The content of `results/ID.aimed.json`. */
export type AimedResult = RowSearchResult & { readonly aim: readonly string[]; readonly commit: string };

export function readAimedResult(row: KnownBugRow): AimedResult | undefined {
	return read(fileOf(row, 'aimed'));
}

export function writeAimedResult(row: KnownBugRow, result: AimedResult): void {
	writeFileSync(fileOf(row, 'aimed'), jsonOf(result));
}

/** The lines of a program's definition that are not empty. */
export function linesOf(program: ReleasedProgram): number {
	return textsOf(program)
		.flatMap((text) => text.split('\n'))
		.filter((line) => line.trim() !== '').length;
}

function isScored({ kind }: KnownBugRow): boolean {
	return kind !== 'new' && kind !== 'hunt';
}

function fileOf({ id }: KnownBugRow, search?: 'first' | 'aimed'): string {
	return `known-bugs/results/${id}${search ? `.${search}` : ''}.json`;
}

function read<Result>(file: string): Result | undefined {
	return existsSync(file) ? JSON.parse(readFileSync(file, 'utf8')) : undefined;
}

function jsonOf(result: RowResult | AimedResult): string {
	return `${JSON.stringify(result, null, '\t')}\n`;
}

/** White space does not count, so that a formatter keeps results valid. */
function hashOf(program: ReleasedProgram, row: KnownBugRow): string {
	const campaign = program.campaign.map((word) => word.replaceAll(pathOf('.'), ''));
	const symptoms = row.kind === 'hunt' ? [] : [row.upgrade ?? [], row.symptoms.map(String)].flat();
	const text = [row.version, ...symptoms, ...campaign, ...textsOf(program)].join('\0').replace(/\s+/g, '');
	return createHash('sha256').update(text).digest('hex').slice(0, 16);
}

function textsOf({ name, definition }: ReleasedProgram): readonly string[] {
	return definition.map((file) => readFileSync(pathOf(`${name}/${file}`), 'utf8'));
}
