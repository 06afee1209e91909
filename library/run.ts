import { resolveDrawn } from '../harness/controller/prepare/exploration/resolve-drawn.ts';
import { type RunEnvironment, runTest } from '../harness/controller/run-test.ts';
import { drawSeed, versions } from '../harness/controller/store/versions.ts';
import {
	type Checker,
	findByName,
	type Nemesis,
	type RuntimeName,
	runOptions,
	type ServerDefinition,
	type System,
	type TestOptions,
	type TestSettings,
} from '../harness/model/index.ts';
import { settingArguments } from '../harness/options/campaign-arguments.ts';
import { choiceOf, isOwnSystem } from '../harness/options/system-choice.ts';
import { singleTestOptions } from '../harness/options/test-options.ts';
import { createRuntime } from '../harness/runtimes/index.ts';
import { registryWith } from './own-parts.ts';
import { type TestRun, testRunOf } from './test-run.ts';

/** One test: the options of `faultline run`. */
export interface TestDefinition extends TestSettings {
	/** Your own system, the name of a built-in one, an executable (`'./node.py'`), or a server: `{ command: './shop', port: 8080 }`. */
	readonly system: System | string | ServerDefinition;
	/** The operations that clients perform. Default: the system's default workload. */
	readonly workload?: string;
	/**
	 * The mix of faults: `'partition,crash'`, `['partition', 'crash']`, your own nemesis, `'swarm'` for a random mix chosen by the
	 * seed, or `'none'`. Default: the system's own mix.
	 */
	readonly nemesis?: string | Nemesis | readonly (string | Nemesis)[];
	/** The name of a seeded bug to enable. */
	readonly mutant?: string;
	readonly runtime?: RuntimeName;
	/** The source of all random decisions. Default: a new seed for each run. Write seeds above 2^53 as strings. */
	readonly seed?: number | string;
	/** The mean message latency: `'5ms'`. In the simulation also `'priorities'` and `'adversary'`. */
	readonly delays?: string;
	/** In the simulation, switch to other seeds at these times: `'12s:77,14500ms:3'`. @internal */
	readonly branches?: string;
	/** Your own checkers, which workloads refer to by name. */
	readonly checkers?: readonly Checker[];
	/** The folder for the results of the run. By default nothing is written. */
	readonly out?: string;
	/** Aborts the run. The promise then rejects with an `AbortError`, after all nodes were removed. */
	readonly signal?: AbortSignal;
}

/**
 * Runs one test, and returns its verdict, history and faults. An anomaly is a result, not an error: pass the run to
 * `assertValid`.
 *
 * Rejects with a `UsageError` for an invalid definition, and with a `RuntimeError` if the test could not run.
 *
 * ```ts
 * assertValid(await run({ system: 'raft', nemesis: 'partition,crash', time: '10s', seed: 1 }));
 * ```
 */
export async function run(definition: TestDefinition): Promise<TestRun> {
	for (const name of Object.keys(definition)) findByName(optionNames, name, 'known option of `run`');
	const { system, nemesis, checkers = [], out, signal } = definition;
	const nemeses = nemesis === undefined ? undefined : [nemesis].flat();
	const registry = registryWith({
		systems: isOwnSystem(system) ? [system] : [],
		nemeses: nemeses?.filter((one) => typeof one !== 'string') ?? [],
		checkers,
	});
	const given = singleTestOptions(choiceOf(system), wordsOf(definition), registry);
	const runtimeOf = (runtime: TestOptions['runtime']) => createRuntime({ runtime });
	const { options } = resolveDrawn(given, { registry, runtimeOf, drawSeed });
	const environment: RunEnvironment = {
		registry,
		runtime: createRuntime(options),
		versions,
		callOf: hasOwnParts(definition) ? ({ seed }) => `run({ …, seed: '${seed}' })` : undefined,
		...(out !== undefined && { out }),
		...(signal !== undefined && { signal }),
	};
	return testRunOf(await runTest(options, environment), registry);
}

function hasOwnParts({ system, nemesis, checkers = [] }: TestDefinition): boolean {
	return isOwnSystem(system) || [nemesis ?? [], checkers].flat().some((part) => typeof part !== 'string');
}

/** TypeScript checks excess properties only in literals. A silently ignored option could be a fault that is never injected. */
const optionNames = [
	...Object.keys(runOptions),
	...Object.keys({
		system: true,
		workload: true,
		nemesis: true,
		mutant: true,
		runtime: true,
		seed: true,
		delays: true,
		branches: true,
		checkers: true,
		out: true,
		signal: true,
	} satisfies Record<Exclude<keyof TestDefinition, keyof TestSettings>, true>),
].map((name) => ({ name }));

function wordsOf(definition: TestDefinition): Parameters<typeof singleTestOptions>[1] {
	const { workload, nemesis, mutant, runtime, seed, delays, branches } = definition;
	const names =
		nemesis === undefined ? undefined : [nemesis].flat().map((one) => (typeof one === 'string' ? one : one.name));
	return {
		...settingArguments(definition),
		workload,
		nemesis: names?.length === 0 ? 'none' : names?.join(','),
		mutant,
		runtime,
		seed: seed === undefined ? undefined : String(seed),
		delays,
		branches,
	};
}
