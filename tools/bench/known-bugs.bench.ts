import { findByName } from '../../harness/model/index.ts';
import { whyNoLinuxSimulation } from '../../harness/runtimes/simulation/linux/index.ts';
import { measureAimed, measureCorrected, measureFaulty } from '../../known-bugs/measure/measure-rows.ts';
import {
	linesOf,
	type RowResult,
	readAimedResult,
	readFirstResult,
	readResult,
} from '../../known-bugs/measure/results.ts';
import type { KnownBugRow, ReleasedProgram } from '../../known-bugs/program.ts';
import { programs } from '../../known-bugs/programs/index.ts';
import { type Measurement, median } from './measurement.ts';

const all = programs.flatMap((program) => program.rows.map((row) => ({ name: row.id, program, row })));
const published = all.filter(({ row }) => row.kind === 'published');
const blind = all.filter(({ row }) => row.kind === 'blind');
const secondBlind = all.filter(({ row }) => row.kind === 'second-blind');

/** The bugs of released programs that the default campaign finds: known-bugs/README.md. */
export async function* bench(): AsyncGenerator<Measurement> {
	const reason = whyNoLinuxSimulation();
	if (reason !== undefined) throw new Error(reason);
	const named = process.env['FAULTLINE_BENCH_SYSTEMS']?.split(',').map((name) => findByName(all, name, 'row'));
	const versions = process.env['FAULTLINE_BENCH_VERSIONS']?.split(',') ?? ['faulty', 'corrected'];
	for (const program of programs) {
		const rows = (named ?? [...blind, ...secondBlind, ...published])
			.filter((one) => one.program === program)
			.map(({ row }) => row);
		const lacking = (part: 'faulty' | 'corrected'): readonly KnownBugRow[] =>
			rows.filter((row) => versions.includes(part) && (named !== undefined || !readResult(program, row)?.[part]));
		await measureFaulty(program, lacking('faulty'));
		await measureCorrected(program, lacking('corrected'));
		if (versions.includes('aimed')) await measureAimed(program, rows);
		yield* rows.map((row) => measurementOf(program, row));
	}
	yield scoreOf('blind-score', blind);
	yield scoreOf('second-blind-score', secondBlind);
	yield scoreOf('score', published);
}

function measurementOf(program: ReleasedProgram, row: KnownBugRow): Measurement {
	const { faulty, corrected } = readResult(program, row) ?? {};
	return {
		bench: `known-bugs/${row.id}`,
		value: faulty?.cpuSeconds ?? Number.NaN,
		unit: 'CPU seconds',
		found: faulty?.found ?? null,
		definitionLines: linesOf(program),
		others: faulty?.others ?? null,
		corrected: corrected ? { version: corrected.version, found: corrected.found, others: corrected.others } : null,
	};
}

/** Only the first search of a row counts. The other lists have the misses that a later or an aimed search has found. */
function scoreOf(name: string, rows: typeof all): Measurement {
	const namesOf = (some: typeof all): readonly string[] => some.map((one) => one.name);
	const first = (state: State) => rows.filter((one) => stateOf(one, readFirstResult(one.row)) === state);
	const missed = first('missed');
	return {
		bench: `known-bugs/${name}`,
		value: first('found').length,
		unit: `of ${rows.length} bugs`,
		toReview: namesOf(first('found').filter(({ row }) => readFirstResult(row)!.faulty.isToReview)),
		missed: namesOf(missed),
		foundLater: namesOf(missed.filter((one) => stateOf(one, readResult(one.program, one.row)) === 'found')),
		foundWhenAimed: namesOf(missed.filter(({ row }) => readAimedResult(row)?.found)),
		notMeasured: namesOf(first('not measured')),
		// Built-in servers have no lines, and do not count.
		medianDefinitionLines: median([...new Set(rows.map(({ program }) => program))].map(linesOf).filter(Boolean)),
	};
}

type State = 'found' | 'missed' | 'not measured';

/** A bug counts only if its corrected version, where one exists, was searched and lacks the symptom. */
function stateOf({ program, row }: (typeof all)[number], result: RowResult | undefined): State {
	if (result === undefined) return 'not measured';
	const corrected = readResult(program, row)?.corrected ?? result.corrected;
	if (result.faulty.found === null || corrected?.found) return 'missed';
	return 'corrected' in row && corrected === undefined ? 'not measured' : 'found';
}
