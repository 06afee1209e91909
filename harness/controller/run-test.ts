import { nameAnsweringNodes } from '../explain/nodes/answering-nodes.ts';
import { firstFailureOf, type StorySetup } from '../explain/subject.ts';
import { storyOf } from '../explain/tell-story.ts';
import {
	type CheckerResult,
	contactsOf,
	hasFailure,
	knownBugOf,
	learn,
	maskError,
	programTraitsOf,
	type RunRecord,
	serversOf,
	type TestOptions,
	traitsOf,
	type Verdict,
	worst,
} from '../model/index.ts';
import { replayCommand } from '../model/run/replay-command.ts';
import { enterPhase } from '../model/support/phases.ts';
import { countOf } from '../model/support/words.ts';
import { loadForClients } from '../runtimes/clients/virtual-time/install.ts';
import { claimOwnException, withBugReport } from '../runtimes/defect.ts';
import { cached, type RunEnvironment, unobserved } from './execute/environment.ts';
import { execute, type RecordedRun, withoutCluster } from './execute/execute.ts';
import { withSeparateLearning } from './execute/learning-run.ts';
import { RunCache } from './execute/run-cache.ts';
import { enterWithoutModel } from './execute/run-phases.ts';
import type { Results } from './judge/check.ts';
import type { JudgeEnvironment } from './judge/control-runs.ts';
import type { RuleContext } from './judge/finding.ts';
import { judge, judgeHistory } from './judge/judge.ts';
import { unusualErrorsOf } from './judge/unusual-logs.ts';
import type { RunSpec } from './plan/run-spec.ts';
import { type PreparedTest, prepareTest } from './prepare/prepare-test.ts';
import { withHostFiles } from './store/identity/host-files.ts';
import { hasHashes, identifyProgram } from './store/identity/program-identity.ts';
import { RunFolder } from './store/run-folder.ts';
import { maskRun } from './store/secrets/mask-run.ts';

export { AbortedError } from '../runtimes/runtime-error.ts';
export type { RecordedEvents, RunEnvironment } from './execute/environment.ts';

/**
 * Runs a test: prepare, execute, judge, explain, store. Secrets are masked in the result and in errors. Rejects with a `UsageError`
 * for an invalid name or option. After any other error, the run's folder has what was recorded.
 */
export function runTest(run: TestOptions | RunSpec, environment: RunEnvironment): Promise<RunRecord> {
	return cached(runOnce, 'options' in run ? run : { options: run }, environment, ({ history }) => history.length);
}

async function runOnce(spec: RunSpec, given: RunEnvironment): Promise<RunRecord> {
	// Further runs have the same learning run.
	const environment = { ...given, cache: given.cache ?? new RunCache() };
	let folder: RunFolder | undefined;
	try {
		const test = await prepare(spec, environment);
		const { storesIf } = environment;
		if (storesIf === undefined) folder = await openFolder(spec.options, environment);
		const startedAt = performance.now();
		const run = await executeTest(spec, test, environment, folder);
		environment.onRemoved?.();
		using _ = enterPhase({
			kind: 'check',
			describe: () => `checking ${countOf(run.history.length >> 1, 'operation')}`,
		});
		const files = new Map<string, string>();
		const forJudge = judgeEnvironmentOf(environment, files);
		const results = await judge(run, forJudge);
		if (storesIf !== undefined) {
			const record = recordOf(run, verdictOf(run, results, startedAt), environment);
			const untraced = maskRun(withStory(record, { ...run, trace: () => [] }));
			if (!storesIf(untraced)) return untraced;
			folder = await openFolder(spec.options, environment);
			folder?.writeRecording(run);
		}
		for (const [name, content] of files) folder?.writeFile(name, content);
		// They may cost a further run, so only a stored verdict has them. It is kept if that run is interrupted.
		const loggedErrors =
			folder === undefined
				? []
				: await unusualErrorsOf(results, run, storesIf === undefined ? forJudge : undefined).catch((error) =>
						environment.signal?.aborted ? [] : Promise.reject(error),
					);
		const checkers = nameAnsweringNodes(results, run.history, run.trace);
		const verdict = { ...verdictOf(run, checkers, startedAt), ...(loggedErrors.length > 0 && { loggedErrors }) };
		return await store(withStory(recordOf(run, verdict, environment), run), run, environment, folder);
	} catch (error) {
		const run = environment.callOf?.(spec.options) ?? replayCommand(spec.options);
		const facts = { version: environment.versions.faultline, run, logs: folder?.path };
		throw maskError(withBugReport(claimOwnException(error), facts));
	} finally {
		folder?.close();
	}
}

type CachingEnvironment = RunEnvironment & { readonly cache: RunCache };

/** A run must not depend on what earlier runs have left in a definition or in a client library. */
async function prepare(spec: RunSpec, environment: CachingEnvironment): Promise<PreparedTest> {
	const { registry, runtime } = environment;
	const reload = registry.withFreshParts;
	const test = prepareTest(spec.options, reload ? await loadForClients(() => reload(registry)) : registry, runtime);
	await loadForClients(async () => test.system.loadClient?.());
	return withSeparateLearning(spec, test, environment, runTest);
}

/** A run that could learn no model of its API is executed again with calls, and one that learned under a fault with sound rules. */
async function executeTest(
	spec: RunSpec,
	test: PreparedTest,
	environment: CachingEnvironment,
	folder?: RunFolder,
): Promise<RecordedRun> {
	const forExecutor = { ...environment, isAlreadyInvalid: (soFar: RecordedRun) => hasNewAnomaly(soFar, environment) };
	const run = await execute(spec, test, forExecutor, folder);
	using _ = enterWithoutModel(test, run.history);
	const other = await withSeparateLearning(spec, test, environment, runTest, run);
	if (other === test) return run;
	folder?.restart();
	return execute(spec, other, forExecutor, folder);
}

/** A known bug must not hide another failure. */
async function hasNewAnomaly(run: RecordedRun, context: RuleContext): Promise<boolean> {
	const results = await judgeHistory(run, context);
	return Object.values(results).some(({ valid }) => valid === false) && knownBugIn(run, results) === undefined;
}

/** Executes a control run. The result may stay in a cache, so it keeps no reference to the cluster. */
async function observe(spec: RunSpec, environment: CachingEnvironment): Promise<RecordedRun> {
	using _ = enterPhase({ describe: () => 'control run' });
	const run = await executeTest(spec, await prepare(spec, environment), environment);
	if (run.abandonedWait !== undefined) throw run.abandonedWait.error;
	return withoutCluster(run);
}

/** Identifies the program only for a run that is stored: no other run is compared with a later build. */
async function openFolder(options: TestOptions, environment: RunEnvironment): Promise<RunFolder | undefined> {
	const { out, registry, versions, runtime } = environment;
	if (out === undefined) return undefined;
	const build = await identifyProgram(options, registry);
	const folder = RunFolder.create(
		out,
		{ options, versions, ...(hasHashes(build) && { build }) },
		!runtime.traits.deterministic,
	);
	environment.onFolder?.(folder.path);
	return folder;
}

function judgeEnvironmentOf(environment: CachingEnvironment, files: Map<string, string>): JudgeEnvironment {
	const { registry, runtime, checkers, patience, signal } = environment;
	const further = { ...unobserved(environment), cache: environment.cache };
	// In real time, only the rules of one run share a control run.
	const cache = runtime.traits.deterministic ? environment.cache : new RunCache();
	return {
		registry,
		checkers,
		observe(spec, steps) {
			const context = { identities: [observe, registry, runtime], settings: { checkers: steps, patience }, signal };
			return cache.once(
				spec,
				context,
				() => observe(spec, { ...further, checkers: steps }),
				({ history }) => history.length,
			);
		},
		repeat: async (spec) => (await runTest(spec, further)).verdict.checkers,
		writeFile: (name, content) => void files.set(name, content),
	};
}

function withStory(run: RunRecord, { test, trace }: RecordedRun): RunRecord {
	const failure = hasFailure(run.verdict) ? firstFailureOf(run) : undefined;
	if (failure === undefined) return run;
	return { ...run, story: storyOf({ run, ...failure, setup: setupOf(test), needsAllFaults: false }, trace) };
}

/** What a story needs to know of a test. */
export function setupOf({ system, program, nodes, options }: PreparedTest): StorySetup {
	const contacts = contactsOf(program, nodes);
	return {
		system,
		nodes,
		backends: nodes.filter((node) => !contacts.includes(node)),
		isLinuxProgram: traitsOf(options.runtime).deterministic && programTraitsOf(program).isLinuxProgram,
		isScenario: options.scenario !== undefined,
	};
}

/** Throws if requested damage did not work, unless the system has failed, which may be the reason and matters more. */
function verdictOf(run: RecordedRun, checkers: Results, startedAt: number): Verdict {
	const { spec, end, history, traceHash, unsimulated } = run;
	const { system, workload, runtime, nemeses, mutant, seed } = spec.options;
	const valid = worst(Object.values(checkers).map((result) => result.valid));
	if ('idle' in end && end.missedDamage !== undefined && valid !== false) throw end.missedDamage;
	const knownBug = knownBugIn(run, checkers);
	return {
		valid,
		system,
		workload,
		runtime,
		nemeses,
		mutant,
		seed: Number.isSafeInteger(Number(seed)) ? Number(seed) : seed,
		traceHash,
		operations: history.count(learn),
		...('idle' in end && end.faultsEndedAt !== undefined && { faultsEndedAt: end.faultsEndedAt }),
		...('idle' in end && end.idle.length > 0 && { nemesesWithoutTarget: end.idle }),
		...(unsimulated.length > 0 && { unsimulated }),
		checkers: mapResults(checkers, ({ omitted: _, ...listed }) => listed),
		...(knownBug && { knownBug }),
		millis: Math.round(performance.now() - startedAt),
	};
}

/** The anomalies that a checker has omitted may have another cause. They are expensive, so they come last. */
function knownBugIn({ test, history, faults, logs, trace }: RecordedRun, checkers: Results): Verdict['knownBug'] {
	const bugs = serversOf(test.program).flatMap(({ knownBugs = [] }) => knownBugs);
	const evidence = { workload: test.options.workload, history, faults, logs };
	const bug = knownBugOf(bugs, checkers, evidence);
	if (bug === undefined || Object.values(checkers).every(({ omitted }) => omitted === undefined)) return bug;
	const others = mapResults(checkers, (result) => ({ ...result, anomalies: result.omitted?.() ?? [] }));
	return knownBugOf(bugs, nameAnsweringNodes(others, history, trace), evidence) && bug;
}

function mapResults(results: Results, map: (result: CheckerResult) => CheckerResult): Results {
	return Object.fromEntries(Object.entries(results).map(([name, result]) => [name, map(result)]));
}

function recordOf(run: RecordedRun, verdict: Verdict, { versions, callOf }: RunEnvironment): RunRecord {
	const { spec, history, faults, refusedFaults, usedFiles, processor, postponedCrashAt } = run;
	const assertions = run.assertions.reached;
	return {
		options: spec.options,
		versions,
		verdict,
		history,
		faults,
		...(refusedFaults.length > 0 && { refusedFaults }),
		...(usedFiles.length > 0 && { usedFiles }),
		...(processor && { processor }),
		...(assertions && { assertions }),
		...(postponedCrashAt !== undefined && { postponedCrashAt }),
		...(callOf && { call: callOf(spec.options) }),
	};
}

async function store(
	record: RunRecord,
	{ usedFiles, processor, trace }: RecordedRun,
	{ registry }: RunEnvironment,
	folder: RunFolder | undefined,
): Promise<RunRecord> {
	if (folder === undefined) return maskRun(record);
	const known = { program: {}, definition: {}, ...folder.test.build, ...(processor && { processor }) };
	const build = await withHostFiles(known, usedFiles);
	if (build.computer ?? build.processor) folder.updateTest({ build });
	const stored = maskRun({ ...record, ...(hasHashes(build) && { build }), directory: folder.path, trace });
	folder.writeVerdict(stored.verdict);
	if (stored.story) folder.writeStory(stored.story);
	folder.writeFile('report.html', registry.reports.html(stored));
	return stored;
}
