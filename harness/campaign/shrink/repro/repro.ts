import { readFileSync } from 'node:fs';
import * as z from 'zod';
import { commonResults } from '../../../controller/judge/judge.ts';
import {
	branchesSchema,
	delaysSchema,
	scenarioSchema,
	schemaOf,
} from '../../../controller/plan/scenario/scenario-schema.ts';
import { refuseOptionsInName, serverSchema } from '../../../controller/plan/scenario/server-schema.ts';
import { partsOf } from '../../../controller/prepare/prepare-test.ts';
import { resolveOptions } from '../../../controller/prepare/resolve-options.ts';
import { withHostFiles } from '../../../controller/store/identity/host-files.ts';
import { identitySchema } from '../../../controller/store/identity/identity-schema.ts';
import { hasHashes, identifyProgram } from '../../../controller/store/identity/program-identity.ts';
import {
	defaultTestOptions,
	fieldOf,
	nodesOf,
	type ProgramIdentity,
	type Registry,
	type RunOptionFields,
	type RunOptionName,
	type RunRecord,
	runOptionEntries,
	runtimeNames,
	type Signature,
	stepLinesOf,
	type TestOptions,
	traitsOf,
	UsageError,
} from '../../../model/index.ts';
import type { Candidate } from '../trials/candidate.ts';
import type { Extent } from '../trials/extent.ts';
import type { ReproductionRate } from '../trials/reproduction-rate.ts';
import { type FindingRecord, findingSchema } from './finding-record.ts';

/** The version of the file's format. */
const formatVersion = 1;

/** The content of `repro.json`: a failing run that a user can commit as a regression test. */
export interface Repro {
	/** The version of the file's format. */
	readonly repro: typeof formatVersion;
	/** The version of Faultline that wrote the file. In another version the same seed may give a different run. */
	readonly faultline: string;
	readonly found: Required<Pick<Signature, 'checker' | 'type' | 'f'>> & Pick<Signature, 'behavior'>;
	/** Set if shrinking ended early: whether it found no smaller run at all, or shrank the run only partly. */
	readonly shrunk?: Exclude<Extent, 'fully'>;
	/** The steps to the anomaly, as sentences. */
	readonly story: readonly string[];
	readonly options: ReproOptions;
	/**
	 * The hash of the run, valid as long as Faultline and the system do not change. `null` outside the simulation.
	 */
	readonly traceHash: string | null;
	/** The build that failed. A different build may behave differently with the same seed. Absent for a built-in system. */
	readonly build?: ProgramIdentity;
	/** Outside the simulation: how often the run failed when it was repeated. */
	readonly share?: ReproductionRate;
	/** Tracking metadata. Present only in a findings folder. */
	readonly finding?: FindingRecord;
}

type ReproOptions = Pick<
	Candidate,
	| 'system'
	| 'server'
	| 'workload'
	| 'workloadOptions'
	| 'mutant'
	| 'nodeCount'
	| 'firstNode'
	| 'nodeNames'
	| 'concurrency'
	| 'rate'
	| 'recoveryMs'
	| 'recoveryLoad'
	| 'operationTimeoutMs'
	| 'seed'
	| 'delays'
	| 'branches'
	| 'fileSystem'
	| 'sectorSize'
	| 'initialSync'
	| 'setting'
	| 'steps'
	| 'scenario'
	| 'image'
	| 'compose'
	| 'env'
	| 'envFile'
	| 'envFileNames'
	| 'config'
> & {
	/** Default: `sim`. */
	readonly runtime?: Candidate['runtime'];
};

/** Options that the scenario replaces, that concern only the verdict, or that a repro has only outside the simulation. */
const notKept: readonly RunOptionName[] = [
	'idleNemeses',
	'restarts',
	'learning',
	'schedule',
	'nodes',
	'time',
	'pace',
	'size',
	'triedFaults',
	'heal',
	'checkTimeout',
	'successMin',
	'invariants',
	'image',
	'compose',
];
const keptOptions = runOptionEntries()
	.filter(([name]) => !notKept.includes(name))
	.map(([name, option]) => [fieldOf(name, option) as keyof TestOptions, option] as const);

const schema = z.strictObject({
	repro: z.literal(formatVersion),
	faultline: z.string(),
	found: z.strictObject({
		checker: z.string(),
		type: z.string(),
		f: z.string().nullable(),
		behavior: z.string().optional(),
	}),
	shrunk: z.enum(['not', 'partly']).optional(),
	story: z.array(z.string()),
	options: z
		.strictObject({
			system: z.string(),
			server: serverSchema.optional(),
			workload: z.string(),
			...Object.fromEntries(keptOptions.map(([field, option]) => [field, schemaOf(option).optional()])),
			mutant: z.string().nullable(),
			nodeCount: z.number().int().positive(),
			firstNode: z.literal(0).optional(),
			nodeNames: z.array(z.string()).optional(),
			concurrency: z.number().int().positive(),
			rate: z.number().positive(),
			recoveryMs: z.number().nonnegative(),
			operationTimeoutMs: z.number().positive(),
			seed: z.string().regex(/^\d+$/),
			delays: delaysSchema.optional(),
			branches: branchesSchema.optional(),
			scenario: scenarioSchema,
			runtime: z.enum(runtimeNames).optional(),
			image: z.string().optional(),
			compose: z.string().optional(),
			envFileNames: z.array(z.string()).optional(),
			config: z.string().optional(),
		})
		.superRefine(refuseOptionsInName),
	traceHash: z
		.string()
		.regex(/^[0-9a-f]{16}$/)
		.nullable(),
	build: identitySchema.optional(),
	share: z.strictObject({ shown: z.number().int(), runs: z.number().int() }).optional(),
	finding: findingSchema.optional(),
});

/** @param record the run of a scenario, which the current build of the program has just run */
export async function reproOf(
	record: RunRecord,
	found: Signature,
	extent: Extent,
	registry: Registry,
	share?: ReproductionRate,
): Promise<Repro> {
	const { options, usedFiles = [], processor } = record;
	const program = await identifyProgram(options, registry);
	const build = await withHostFiles({ ...program, ...(processor && { processor }) }, usedFiles);
	return { ...reproWithoutBuild(record, found, extent), ...(hasHashes(build) && { build }), ...(share && { share }) };
}

function reproWithoutBuild(record: RunRecord, found: Signature, extent: Extent): Repro {
	const { checker, type, f = null, behavior } = found;
	const { system, server, workload, mutant, nodeCount, seed, envFileNames } = record.options;
	const { firstNode, nodeNames, delays, branches, scenario, runtime, image, compose, config } =
		record.options as Candidate;
	const kept = keptOptions.map(([field]) => [field, record.options[field]]).filter(([, value]) => value !== undefined);
	const isSimulation = traitsOf(runtime).deterministic;
	return {
		repro: formatVersion,
		faultline: record.versions.faultline,
		found: { checker, type, f, ...(behavior !== undefined && { behavior }) },
		...(extent !== 'fully' && { shrunk: extent }),
		story: stepLinesOf(record.story),
		options: {
			system,
			...(server !== undefined && { server }),
			workload,
			mutant,
			nodeCount,
			...(firstNode !== undefined && { firstNode }),
			...(nodeNames && { nodeNames }),
			...(Object.fromEntries(kept) as RunOptionFields),
			...(envFileNames && { envFileNames }),
			seed,
			...(delays && { delays }),
			...(branches && { branches }),
			...(!isSimulation && {
				runtime,
				...(image && { image }),
				...(compose && { compose }),
			}),
			...(config && { config }),
			scenario,
		},
		traceHash: record.verdict.traceHash,
	};
}

/** The options of a repro's run. */
export function optionsOf({ options }: Repro): TestOptions {
	return {
		...defaultTestOptions,
		...options,
		nemeses: [],
		timeMs: Math.max(1, Math.ceil(options.scenario.endMs)),
	};
}

/**
 * Reads a repro. Throws a `UsageError` with a remedy if it is malformed or from another version.
 *
 * @param version the running version of Faultline
 */
export function readRepro(file: string, version: string): Repro {
	const read = readAnyRepro(file);
	if (read.faultline !== version) throw versionMismatchError(file, read.faultline, version);
	return read;
}

/** Reads a repro of any version. Throws a `UsageError` if it is malformed. */
export function readAnyRepro(file: string): Repro {
	const content = parse(file);
	const { repro, faultline } = (content ?? {}) as { readonly repro?: unknown; readonly faultline?: unknown };
	if (repro === undefined) {
		throw new UsageError(
			`Expected ${file} to be a file from \`faultline shrink\`, got JSON without the field \`repro\``,
		);
	}
	if (repro !== formatVersion) {
		throw new UsageError(
			`${file} has format ${JSON.stringify(repro)}, but this Faultline reads format ${formatVersion}. Replay it with the version that wrote it (${String(faultline)})`,
		);
	}
	const parsed = schema.safeParse(content);
	if (!parsed.success) throw new UsageError(`${file} is damaged:\n${z.prettifyError(parsed.error)}`);
	const read = parsed.data as Repro;
	assertClientsExist(file, read);
	assertNodesExist(file, read);
	return read;
}

function parse(file: string): unknown {
	let text: string;
	try {
		text = readFileSync(file, 'utf8');
	} catch (error) {
		throw new UsageError(`Cannot read ${file}: ${(error as Error).message}`);
	}
	try {
		return JSON.parse(text);
	} catch (error) {
		throw new UsageError(`${file} is not JSON: ${(error as Error).message}`);
	}
}

/** In another version the same seed gives a different run, so neither outcome of the replay would be reliable. */
function versionMismatchError(file: string, theirs: string, ours: string): UsageError {
	return new UsageError(
		`${file} was written by Faultline ${theirs}, but this is ${ours}, where the same seed gives a different run. ` +
			`Replay it with \`npx faultline@${theirs} replay ${file}\`, or find and shrink the failure again with this version`,
	);
}

function assertClientsExist(file: string, { options }: Repro): void {
	const { scenario, concurrency } = options;
	for (const { client } of [...scenario.operations, ...scenario.finalOperations]) {
		if (client < concurrency) continue;
		throw new UsageError(`${file}: expected clients from 0 to ${concurrency - 1}, got client ${client}`);
	}
}

function assertNodesExist(file: string, { options }: Repro): void {
	const named = options.scenario.faults.flatMap(({ fault, leader }) => [
		...(leader === undefined ? [] : [leader]),
		...('nodes' in fault ? fault.nodes : []),
		...('peers' in fault ? fault.peers : []),
		...('links' in fault ? fault.links.flatMap(({ from, to }) => [from, to]) : []),
	]);
	const nodes = nodesOf(options);
	const stranger = named.find((node) => !nodes.includes(node));
	if (stranger === undefined) return;
	throw new UsageError(`${file}: expected faults of the nodes ${nodes.join(', ')}, got a fault of ${stranger}`);
}

/** Throws a `UsageError` if the repro names unknown parts. Otherwise it would pass without being run or checked. */
export function assertRunnable(file: string, repro: Repro, registry: Registry): void {
	const { checker } = repro.found;
	try {
		const options = resolveOptions(optionsOf(repro), registry, () => repro.options.seed);
		const { system, workload } = partsOf(options, registry);
		const judges = [
			...workload.checkers.map((choice) => choice.checker),
			// A failed assertion, a crash of a program and a failed recovery are failures in every workload.
			'invariants',
			'final-checks',
			...commonResults,
		];
		if (judges.includes(checker)) return;
		throw new UsageError(
			`expected a checker of ${workload.name} of ${system.name}: ${judges.join(', ')}, got \`${checker}\``,
		);
	} catch (cause) {
		throw new UsageError(`${file} cannot be replayed here: ${(cause as Error).message}`, { cause });
	}
}

/** Formats a repro with one event per line, which is easy to read and to compare. */
export function formatRepro(repro: Repro): string {
	const { options, finding, ...rest } = repro;
	const { scenario, ...others } = options;
	const rows = (items: readonly unknown[]): string =>
		items.length === 0 ? '[]' : `[\n${items.map((item) => `\t\t\t\t${JSON.stringify(item)}`).join(',\n')}\n\t\t\t]`;
	const fields = (object: object, indent: string): string[] =>
		Object.entries(object).map(([name, value]) => `${indent}"${name}": ${JSON.stringify(value)}`);
	const course = Object.entries(scenario)
		.filter(([, value]) => value !== undefined)
		.map(([name, value]) => `\t\t\t"${name}": ${Array.isArray(value) ? rows(value) : JSON.stringify(value)}`);
	const story = `\t"story": [\n${repro.story.map((line) => `\t\t${JSON.stringify(line)}`).join(',\n')}\n\t]`;
	const head = fields(rest, '\t').map((line) =>
		line.startsWith('\t"story"') && repro.story.length > 0 ? story : line,
	);
	const inside = [...fields(others, '\t\t'), `\t\t"scenario": {\n${course.join(',\n')}\n\t\t}`];
	const about = finding === undefined ? [] : [`\t"finding": {\n${fields(finding, '\t\t').join(',\n')}\n\t}`];
	return `{\n${[...about, ...head, `\t"options": {\n${inside.join(',\n')}\n\t}`].join(',\n')}\n}\n`;
}
