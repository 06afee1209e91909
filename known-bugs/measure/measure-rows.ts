import { execFileSync } from 'node:child_process';
import { aims } from '../aims.ts';
import type { Bug, KnownBugRow, ReleasedProgram } from '../program.ts';
import { type RowSearchResult, readResult, writeAimedResult, writeResult } from './results.ts';
import { type ReleaseSearch, search } from './search.ts';

/** The CPU seconds for a version with a bug. */
const faultySeconds = 300;
/** The same for a corrected version, for an aimed search, and for a hunt. */
const correctedSeconds = 120;
const aimedSeconds = 120;
const huntSeconds = 900;
const firstSeed = Number(process.env['FAULTLINE_BENCH_FIRST_SEED'] ?? 1);

/** Measures the faulty versions of these rows, and stores the results. Rows of one version share a search. */
export async function measureFaulty(program: ReleasedProgram, rows: readonly KnownBugRow[]): Promise<void> {
	for (const version of new Set(rows.map((row) => row.version))) {
		const own = rows.filter((row) => row.version === version);
		const isHunt = own.some(({ kind }) => kind === 'hunt');
		const bugs = isHunt ? [] : bugsIn(own);
		const commit = currentCommit();
		const result = await reported(program, version, bugs, isHunt ? huntSeconds : faultySeconds);
		for (const row of own)
			writeResult(program, row, { ...readResult(program, row), commit, faulty: resultOf(result, row.id, version) });
	}
}

/** The same for the corrected versions of rows whose faulty version has a result. */
export async function measureCorrected(program: ReleasedProgram, rows: readonly KnownBugRow[]): Promise<void> {
	const bugs = bugsIn(rows).filter((bug) => readResult(program, bug) !== undefined);
	for (const version of new Set(bugs.flatMap(({ corrected }) => corrected ?? []))) {
		const own = bugs.filter(({ corrected }) => corrected === version);
		const result = await reported(program, version, own, correctedSeconds);
		for (const bug of own)
			writeResult(program, bug, { ...readResult(program, bug)!, corrected: resultOf(result, bug.id, version) });
	}
}

/** The same for the faulty versions with the options in `aims.ts`. */
export async function measureAimed(program: ReleasedProgram, rows: readonly KnownBugRow[]): Promise<void> {
	for (const bug of bugsIn(rows)) {
		const aim = aims[bug.id];
		const commit = currentCommit();
		if (aim === undefined) continue;
		const result = await reported(program, bug.version, [bug], aimedSeconds, [
			...aim,
			'--fault-points=off',
			'--shrink-budget=0s',
		]);
		writeAimedResult(bug, { aim, commit, ...resultOf(result, bug.id, bug.version) });
	}
}

function currentCommit(): string {
	return execFileSync('git', ['rev-parse', '--short', 'HEAD'], { encoding: 'utf8' }).trim();
}

async function reported(
	program: ReleasedProgram,
	version: string,
	bugs: readonly Bug[],
	cpuSecondsMax: number,
	aim: readonly string[] = [],
): Promise<ReleaseSearch> {
	const result = await search(program, { version, bugs, cpuSecondsMax, firstSeed, aim });
	console.error(`The runs of ${program.name} ${version} are in ${result.folder}`);
	return result;
}

function bugsIn(rows: readonly KnownBugRow[]): readonly Bug[] {
	return rows.filter((row) => row.kind !== 'hunt');
}

function resultOf(
	{ cpuSeconds, found, validRuns, faultPoints, others }: ReleaseSearch,
	id: string,
	version: string,
): RowSearchResult {
	const own = found.get(id);
	return {
		version,
		firstSeed,
		cpuSeconds: own?.cpuSeconds ?? cpuSeconds,
		found: own?.run ?? null,
		...(own?.isToReview && { isToReview: true }),
		validRuns,
		faultPoints,
		others,
	};
}
