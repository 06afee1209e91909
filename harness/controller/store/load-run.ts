import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import * as z from 'zod';
import { readHistory } from '../../histories/read-history.ts';
import {
	type FaultEvent,
	fieldOf,
	History,
	type RefusedFault,
	type RunOptionFields,
	type RunRecord,
	runOptionEntries,
	runtimeNames,
	type Story,
	UsageError,
	type Verdict,
} from '../../model/index.ts';
import { withCurrentNames } from '../../model/run/former-names.ts';
import { statusOf } from '../../runtimes/shared/host/status-of.ts';
import { branchesSchema, delaysSchema, scenarioSchema, schemaOf } from '../plan/scenario/scenario-schema.ts';
import { refuseOptionsInName, serverSchema } from '../plan/scenario/server-schema.ts';
import { identitySchema } from './identity/identity-schema.ts';
import { readVerdict } from './read-verdict.ts';
import type { TestRecord } from './run-folder.ts';

const testFile = z.object({
	options: z
		.object({
			system: z.string(),
			server: serverSchema.optional(),
			workload: z.string(),
			runtime: z.enum(runtimeNames),
			choosesSimulation: z.literal(true).optional(),
			nemeses: z.array(z.string()),
			mutant: z.string().nullable(),
			nodeCount: z.number().int(),
			firstNode: z.literal(0).optional(),
			seed: z.string(),
			scenario: scenarioSchema.optional(),
			delays: delaysSchema.optional(),
			branches: branchesSchema.optional(),
			nodeNames: z.array(z.string()).optional(),
			envFileNames: z.array(z.string()).optional(),
			config: z.string().optional(),
			...runOptionSchemas(),
		})
		.superRefine(refuseOptionsInName),
	versions: z.object({ faultline: z.string(), node: z.string() }),
	build: identitySchema.optional(),
});

/** The fields that `runOptions` declares. A run that is older than an option has its default. */
function runOptionSchemas(): { readonly [Field in keyof RunOptionFields]-?: z.ZodType<RunOptionFields[Field]> } {
	const schemas = Object.fromEntries(
		runOptionEntries()
			.filter(([, { type }]) => type !== 'nodes')
			.map(([name, option]) => [
				fieldOf(name, option),
				'default' in option ? schemaOf(option).default(option.default) : schemaOf(option),
			]),
	);
	return schemas as ReturnType<typeof runOptionSchemas>;
}

/** Reads the options of a run from its `test.json`. Throws a `UsageError` if the file is missing or malformed. */
export function loadTest(directory: string): TestRecord {
	assertFolder(directory);
	const parsed = testFile.safeParse(withCurrentNames(parseJson(join(directory, 'test.json'))));
	if (!parsed.success) {
		throw new UsageError(`${join(directory, 'test.json')} does not describe a run:\n${z.prettifyError(parsed.error)}`);
	}
	return parsed.data as TestRecord;
}

/** Throws a `UsageError` unless the path of a run is a folder. */
export function assertFolder(path: string): void {
	const found = statusOf(path);
	if (found?.isDirectory() === true) return;
	const reason = found === undefined ? 'the folder does not exist' : 'it is a file';
	throw new UsageError(`Expected a run's folder, got \`${path}\`: ${reason}`);
}

/** Loads a finished run from its folder. Throws a `UsageError` if a file is missing or damaged. */
export function loadRun(directory: string): RunRecord {
	const { options, versions, build } = loadTest(directory);
	return {
		options,
		versions,
		...(build && { build }),
		verdict: readVerdict(parseJson(join(directory, 'verdict.json')) as Verdict),
		history: loadHistory(join(directory, historyName)),
		...loadFaults(directory),
		...loadStory(directory),
		...(existsSync(join(directory, traceName)) && { trace: () => loadTrace(directory) }),
		directory,
	};
}

/** A run has no operations if its servers did not come up after a fault in their first start. */
function loadHistory(file: string): History {
	return statusOf(file)?.size === 0 ? new History() : readHistory(file, 'jsonl');
}

export const historyName = 'history.jsonl';
export const faultsName = 'faults.jsonl';
export const storyName = 'story.json';
const traceName = 'trace.jsonl.gz';

/** The faults of a run. Throws a `UsageError` if their file is missing. */
export function loadFaults(directory: string): Pick<RunRecord, 'faults' | 'refusedFaults'> {
	const events = readLines(join(directory, faultsName)).map((line) => JSON.parse(line) as FaultEvent | RefusedFault);
	const refusedFaults = events.filter((event) => event.type === 'refused');
	return {
		faults: events.filter((event) => event.type !== 'refused'),
		...(refusedFaults.length > 0 && { refusedFaults }),
	};
}

function loadStory(directory: string): Pick<RunRecord, 'story'> {
	const file = join(directory, storyName);
	return existsSync(file) ? { story: parseJson(file) as Story } : {};
}

/** The lines of a run's trace. */
export function loadTrace(directory: string): string[] {
	const path = join(directory, traceName);
	return gunzipSync(read(path)).toString().split('\n').slice(0, -1);
}

function readLines(path: string): string[] {
	return read(path)
		.toString()
		.split('\n')
		.filter((line) => line !== '');
}

function parseJson(path: string): unknown {
	const text = read(path).toString();
	try {
		return JSON.parse(text);
	} catch (error) {
		throw new UsageError(`${path} is not JSON: ${(error as Error).message}`);
	}
}

function read(path: string): Buffer {
	try {
		return readFileSync(path);
	} catch (error) {
		throw new UsageError(`Cannot read ${path}: ${(error as Error).message}. Did the run end?`);
	}
}
