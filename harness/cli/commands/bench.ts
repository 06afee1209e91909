import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { type BaselineComparison, compareBenchmarks } from '../../campaign/benchmark/compare.ts';
import { readBenchmark } from '../../campaign/benchmark/read-benchmark.ts';
import { type BenchmarkOptions, defaultPhasesMs, runBenchmark } from '../../campaign/benchmark/run-benchmark.ts';
import { runRepetition } from '../../campaign/benchmark/run-repetition.ts';
import { jobsDefault, jobsMax, runTimeoutMsDefault } from '../../campaign/plan/resolved-campaign.ts';
import { writeFileOf } from '../../campaign/write-file.ts';
import { defaultRuntimeOf } from '../../controller/prepare/resolve-options.ts';
import { makeOutputFolder } from '../../controller/store/output-folder.ts';
import { versions } from '../../controller/store/versions.ts';
import {
	type Benchmark,
	defaultWorkloadOf,
	figureKinds,
	findByName,
	findSystem,
	programOf,
	type Registry,
	type RuntimeName,
	runtimeNames,
	type System,
	traitsOf,
	UsageError,
} from '../../model/index.ts';
import { withConfig } from '../../options/config.ts';
import { expected, parseChoice, parseCount, parseDurationMs, parseList, parseSeeds } from '../../options/parse.ts';
import { refuseImageWithout } from '../../options/test-options.ts';
import { createRuntime } from '../../runtimes/index.ts';
import { chooseSystem } from '../arguments/program-name.ts';
import { outOption } from '../arguments/test-options.ts';
import {
	type Command,
	type CommandEnvironment,
	configOption,
	defineCommand,
	flag,
	jsonOption,
	text,
	textWithDefault,
} from '../command.ts';
import { type ExitCode, exitCodes } from '../exit-codes.ts';
import { interruptible } from '../lifecycle/interrupt.ts';
import type { Output } from '../print/output.ts';
import { startProgress } from '../print/progress.ts';

const repetitionsMax = 1_000;

export const bench: Command = defineCommand({
	usage: 'bench [program]',
	description: 'Measure availability, latency and recovery under each fault',
	positionals: { program: { type: 'string', describe: 'An executable; requires --workload' } },
	passesArguments: true,
	options: {
		workload: text('Workload for the executable'),
		system: text('Which systems: a,b [default: all]'),
		fault: text('Faults to measure: a,b [default: all that the runtime supports]'),
		runtime: text('sim, process or docker [default: sim]'),
		repetitions: text('Repetitions for each system and fault [default: 5, or 3 outside sim if the budget allows]'),
		budget: text('Time budget; repetitions that would exceed it are skipped [default outside sim: 270s per system]'),
		seed: textWithDefault('1', 'Seed of the first repetition, incremented for each later one'),
		before: text('Duration before the fault [default: 10s, or 3s outside sim]'),
		during: text('Duration of the fault [default: 10s, or 3s outside sim]'),
		after: text('Duration after the fault [default: 10s, or 3s outside sim]'),
		compare: text('Baseline benchmark.json to compare with'),
		'max-regression': textWithDefault('10%', 'Exit with code 1 if a median regresses by more than this'),
		jobs: text('Parallel repetitions [default: one per core in sim, 1 elsewhere]'),
		keep: flag('Keep the folder and report of each run'),
		image: text('Container image for --runtime docker'),
		...outOption,
		...jsonOption,
		...configOption,
	},
	usual: [
		'system',
		'workload',
		'fault',
		'runtime',
		'repetitions',
		'budget',
		'compare',
		'max-regression',
		'out',
		'json',
	],
	examples: [
		['$0 bench', 'every system under every fault, in the simulation'],
		['$0 bench --system raft,paxos --fault crash-primary', 'two systems side by side'],
		['$0 bench --compare baseline.json --max-regression 10%', 'in CI'],
	],
	async run(args, environment) {
		const { output } = environment;
		const loaded = await withConfig(environment.registry, args.config);
		const { registry, file: configFile } = loaded;
		const given = { ...args, program: programOfCall(args, environment) };
		const options = optionsOf(given, registry);
		const maxRegression = parseShare('--max-regression', args['max-regression']);
		// Read it first, so that a malformed file fails at once.
		const baseline = args.compare === undefined ? undefined : readBaseline(args.compare, options, given);
		const runsFolder = args.keep ? args.out : null;
		const benchmark = await interruptible(output.note, (signal) =>
			execute(options, { ...environment, registry, configFile, runsFolder, signal }),
		);
		const page = store(benchmark, args.out, registry);
		const comparison = baseline && compareBenchmarks(baseline, benchmark, maxRegression);
		if (args.json) output.json({ ...benchmark, ...(comparison && { comparison }) });
		output.line(registry.reports.benchmark.text(benchmark, { color: output.color }));
		if (benchmark.repetitions < options.repetitions) output.note(budgetWarning(benchmark, options));
		if (comparison !== undefined) printComparison(comparison, args['max-regression'], output);
		output.line(page);
		return exitCodeOf(benchmark, comparison);
	},
});

/** The time budget for one system under all faults, in real time. */
const realBudgetMs = 270_000;

interface BenchArguments {
	readonly program?: string | undefined;
	readonly workload?: string | undefined;
	readonly system?: string | undefined;
	readonly fault?: string | undefined;
	readonly runtime?: string | undefined;
	readonly repetitions?: string | undefined;
	readonly budget?: string | undefined;
	readonly seed: string;
	readonly before?: string | undefined;
	readonly during?: string | undefined;
	readonly after?: string | undefined;
	readonly jobs?: string | undefined;
	readonly image?: string | undefined;
}

function optionsOf(args: BenchArguments, registry: Registry): BenchmarkOptions {
	const systems =
		args.program === undefined
			? chosen(registry.systems, args.system, '--system', 'system')
			: [withWorkload(findSystem(registry, args.program), args.workload)];
	const runtime =
		args.runtime === undefined
			? defaultRuntimeOf(programOf(systems[0]!), args.image)
			: parseChoice('--runtime', args.runtime, runtimeNames);
	refuseImageWithout(args.image, [runtime]);
	const [seeds] = parseSeeds(args.seed);
	if (seeds === undefined || seeds.first !== seeds.last) throw expected('--seed', 'be a whole number', args.seed);
	return {
		systems,
		faults: chosen(registry.benchmarkFaults, args.fault, '--fault', 'fault of the benchmark'),
		runtime,
		seed: seeds.first,
		repetitions: parseCount(
			'--repetitions',
			args.repetitions ?? (traitsOf(runtime).deterministic ? '5' : '3'),
			1,
			repetitionsMax,
		),
		budgetMs: budgetOf(args, runtime, systems.length),
		phasesMs: phasesOf(args, defaultPhasesMs(runtime)),
		jobs: parseCount('--jobs', args.jobs ?? String(jobsDefault(runtime)), 1, jobsMax),
		...(args.image !== undefined && { image: args.image }),
	};
}

function withWorkload(system: System, workload: string | undefined): System {
	const defaultWorkload = workload ?? defaultWorkloadOf(system);
	findByName(system.workloads, defaultWorkload, `workload of ${system.name}`);
	return { ...system, defaultWorkload };
}

function programOfCall(
	{ program }: { readonly program?: string | undefined },
	{ programArguments }: CommandEnvironment,
): string | undefined {
	return program === undefined ? undefined : chooseSystem(program, programArguments).system;
}

function budgetWarning({ repetitions }: Benchmark, { repetitions: wanted }: BenchmarkOptions): string {
	return `bench: ${repetitions} of ${wanted} repetitions fitted into the budget. Use --repetitions or a longer --budget for more`;
}

/** The simulation has no default budget, and neither does a fixed number of repetitions. */
function budgetOf({ budget, repetitions }: BenchArguments, runtime: RuntimeName, systems: number): number | null {
	if (budget !== undefined) return parseDurationMs('--budget', budget);
	return traitsOf(runtime).deterministic || repetitions !== undefined ? null : systems * realBudgetMs;
}

function phasesOf({ before, during, after }: BenchArguments, usual: Benchmark['phasesMs']): Benchmark['phasesMs'] {
	return {
		before: before === undefined ? usual.before : parseDurationMs('--before', before),
		during: during === undefined ? usual.during : parseDurationMs('--during', during),
		after: after === undefined ? usual.after : parseDurationMs('--after', after),
	};
}

function chosen<T extends { readonly name: string }>(
	all: readonly T[],
	names: string | undefined,
	option: string,
	what: string,
): readonly T[] {
	return names === undefined ? all : parseList(option, names).map((name) => findByName(all, name, what));
}

/** Parses a share: `10%` is 0.1. */
function parseShare(option: string, text: string): number {
	const match = /^(\d+(?:\.\d+)?)%$/.exec(text.trim());
	if (match === null) throw expected(option, 'look like 10%', text);
	return Number(match[1]) / 100;
}

/**
 * Reads the baseline, without the rows of systems and faults that were not selected. Throws a `UsageError` if no row
 * remains, or if its runtime or phases differ, because its figures would not be comparable.
 */
function readBaseline(path: string, options: BenchmarkOptions, given: BenchArguments): Benchmark {
	const { runtime, phasesMs, systems, faults } = options;
	const baseline = readBenchmark(readText(path), path);
	const there = `${baseline.runtime} ${JSON.stringify(baseline.phasesMs)}`;
	const here = `${runtime} ${JSON.stringify(phasesMs)}`;
	if (there === here) {
		const isWanted = isNamed(given.system ?? given.program, systems);
		const isWantedFault = isNamed(given.fault, faults);
		const rows = baseline.rows.filter(({ system, fault }) => isWanted(system) && isWantedFault(fault));
		if (rows.length > 0) return { ...baseline, rows };
		const [system, fault] = (['system', 'fault'] as const).map((part) =>
			[...new Set(baseline.rows.map((row) => row[part]))].join(', '),
		);
		throw new UsageError(`Expected ${path} to have a row of this benchmark, got ${system} under ${fault}`);
	}
	throw new UsageError(
		`Expected ${path} to have the same runtime and phases as this benchmark (${here}), got ${there}: use the same --runtime, --before, --during and --after`,
	);
}

/** Without names on the command line, every row counts, so that a row that disappeared is reported. */
function isNamed(names: string | undefined, all: readonly { readonly name: string }[]): (name: string) => boolean {
	return (name) => names === undefined || all.some((one) => one.name === name);
}

function readText(path: string): string {
	try {
		return readFileSync(path, 'utf8');
	} catch (error) {
		throw new UsageError(`Expected a benchmark at ${path}: ${(error as Error).message}`, { cause: error });
	}
}

interface ExecutionEnvironment extends CommandEnvironment {
	readonly configFile: string | null;
	readonly runsFolder: string | null;
	readonly signal: AbortSignal;
}

async function execute(options: BenchmarkOptions, environment: ExecutionEnvironment): Promise<Benchmark> {
	const { registry, signal, output, workerFile, configFile, runsFolder: out } = environment;
	const runtime = createRuntime({
		runtime: options.runtime,
		...(options.image !== undefined && { image: options.image }),
	});
	const executor = environment.createExecutor(options.runtime, {
		registry,
		versions,
		signal,
		workerFile,
		configFile,
		jobs: options.jobs,
		runTimeoutMs: runTimeoutMsDefault,
		...(out !== null && { out }),
	});
	let told = 'starting';
	const progress = startProgress(output, () => `bench: ${told}`);
	try {
		return await runBenchmark(options, {
			registry,
			runtime,
			version: versions.faultline,
			signal,
			now: () => performance.now(),
			run: (repetition) => executor.call({ name: 'repeat', run: runRepetition }, repetition),
			onProgress: (done, of) => {
				told = `${done} of ${of} repetitions`;
			},
		});
	} finally {
		progress.stop();
		await executor.close();
	}
}

/** @returns the path of the page */
function store(benchmark: Benchmark, out: string, registry: Registry): string {
	const page = join(out, 'benchmark.html');
	try {
		makeOutputFolder(out);
	} catch (error) {
		throw new UsageError(`Cannot create the folder ${out}: ${(error as Error).message}`, { cause: error });
	}
	writeFileOf('the benchmark', join(out, 'benchmark.json'), `${JSON.stringify(benchmark, null, '\t')}\n`);
	writeFileOf('the benchmark', page, registry.reports.benchmark.html(benchmark));
	return page;
}

function printComparison(
	{ regressions, missing, compared }: BaselineComparison,
	max: string,
	{ line, chalk }: Output,
): void {
	for (const { system, fault, figure, before, after, worseBy } of regressions) {
		const { unit } = figureKinds[figure];
		const how = Number.isFinite(worseBy) ? `${Math.round(worseBy * 100)}% worse` : 'worse';
		line(chalk.red(`${system} × ${fault}: ${figure} ${how}, ${before ?? 'never'} → ${after ?? 'never'} ${unit}`));
	}
	for (const name of missing) line(chalk.red(`${name}: no longer has measurements`));
	line(`${compared} figures compared, ${regressions.length} worse by more than ${max}`);
}

function exitCodeOf({ rows }: Benchmark, comparison: BaselineComparison | undefined): ExitCode {
	const isWorse = comparison !== undefined && comparison.regressions.length + comparison.missing.length > 0;
	if (isWorse || rows.some(({ runs }) => runs.invalid > 0)) return exitCodes.invalid;
	return rows.some(({ runs }) => runs.unknown > 0) ? exitCodes.unknown : exitCodes.valid;
}
