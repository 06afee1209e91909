/** `learning: 'separate'`: one run learns how a system behaves, and the others recall it. */
import {
	History,
	type JsonValue,
	type Learn,
	type LearningRun,
	learn as learnOperation,
	type Registry,
	type RunRecord,
	type TestOptions,
	UsageError,
	type Verdict,
} from '../../model/index.ts';
import { enterPhase } from '../../model/support/phases.ts';
import { createRandom } from '../../model/support/seeded-random.ts';
import type { Cluster } from '../../runtimes/cluster.ts';
import { crashOf, type Exit } from '../../runtimes/exits.ts';
import { type Runtime, supportOf } from '../../runtimes/runtime.ts';
import { RuntimeError } from '../../runtimes/runtime-error.ts';
import { idleKill, idlePowerFailure } from '../plan/idle-crashes.ts';
import type { RunSpec } from '../plan/run-spec.ts';
import type { PreparedTest } from '../prepare/prepare-test.ts';
import { resolveOptions } from '../prepare/resolve-options.ts';
import { type RecordedEvents, type RunEnvironment, unobserved } from './environment.ts';
import type { RunCache } from './run-cache.ts';

type RunTest = (spec: RunSpec, environment: RunEnvironment) => Promise<RunRecord>;

/** The options that decide how the system behaves, or how that is judged. Runs that agree in them share a learning run. */
const sharedOptions = [
	...(['system', 'server', 'config', 'workload', 'workloadOptions', 'mutant', 'setting', 'nodeCount'] as const),
	...(['firstNode', 'runtime', 'image', 'compose', 'env', 'envFile', 'envFileNames', 'operationTimeoutMs'] as const),
	...(['fileSystem', 'sectorSize', 'initialSync', 'includeFaults', 'excludeFaults', 'allow', 'forbid'] as const),
	'invariants',
] as const satisfies readonly (keyof TestOptions)[];

/**
 * Returns the test with a preparation that recalls its learning runs, and has no idle crashes. They follow from the options, so a replay
 * gets the same ones. If one has found a problem, the test learns by itself, and so shows the problem in its own history.
 *
 * @param own the run in which the test has already learned by itself, if any
 */
export async function withSeparateLearning(
	spec: RunSpec,
	test: PreparedTest,
	environment: RunEnvironment & { readonly cache: RunCache },
	runTest: RunTest,
	own?: OwnLearning,
): Promise<PreparedTest> {
	const { options, workload } = test;
	const { afterCrash: _, separate, ...kept } = workload.preparation ?? {};
	if (separate === undefined || (options.scenario ?? spec.controlOf ?? spec.learnsWith) !== undefined) return test;
	const { program } = test;
	const isUsersOwn = program.kind === 'compose' && !program.isOwnCopy && !environment.runtime.traits.deterministic;
	const isSeparate = options.learning === 'separate' || separate.isRequired;
	const isDisturbed = own !== undefined && hasLearnedUnderFault(own);
	if (isDisturbed && isUsersOwn)
		throw new UsageError('A trigger has fired while the API was being learned. Schedule the fault by time instead');
	const lacksModel = own !== undefined && !isUsersOwn && separate.isNeededAfter(own.history);
	if (own === undefined ? !isSeparate : isSeparate || !(isDisturbed || lacksModel)) return test;
	const { cache, registry, signal } = environment;
	const learnOnce: Learn = (task) => {
		if (task !== undefined && isUsersOwn)
			throw new UsageError(
				'Expected a copy of the service for calls, which may delete any data, got your own containers',
			);
		const learning = learningSpecOf(test, environment, task);
		const context = { identities: [learn, registry], settings: {}, signal };
		return cache.once(
			learning,
			context,
			() => learn(learning, test, environment, runTest),
			(run) => run?.history.length ?? 0,
		);
	};
	const operations = await separate.recall(learnOnce, options, createRandom(options.seed, 'recall'));
	return operations === undefined ? test : { ...test, workload: { ...workload, preparation: { ...kept, operations } } };
}

type OwnLearning = Pick<RunRecord, 'history' | 'faults'>;

/** Only a trigger can fire that early. The rules may then describe a bug as the normal behavior. */
function hasLearnedUnderFault({ history, faults }: OwnLearning): boolean {
	const learnedAt = [...history.events()].findLast(({ f }) => f === learnOperation)?.time ?? 0;
	return faults.some(({ type, time }) => type === 'inject' && time >= 0 && time < learnedAt);
}

/** The options of a run without faults that is the same for all seeds of a test, so that a campaign needs it only once. */
export function sharedRunOf(options: TestOptions, own: Partial<TestOptions>, registry: Registry): TestOptions {
	const shared = Object.fromEntries(sharedOptions.map((name) => [name, options[name]]));
	return resolveOptions({ ...shared, ...own, system: options.system, nemeses: [] }, registry, () => '1');
}

function learningSpecOf(
	test: PreparedTest,
	{ registry, runtime }: RunEnvironment,
	task: JsonValue | undefined,
): RunSpec {
	const options = sharedRunOf(test.options, { learning: 'complete' }, registry);
	if (task === undefined) return { options, learnsWith: idleCrashNames(test, runtime) };
	return { options, learnsWith: [], learningTask: task };
}

/** They do not depend on the nemeses of a run, so that one learning run serves every mix. */
function idleCrashNames({ program, promise }: PreparedTest, runtime: Runtime): readonly string[] {
	if (!supportOf(runtime, 'crash', program).supported) return [];
	const cutsPower = promise.has('power-failure') && runtime.supportsPowerFailure(program).supported;
	return cutsPower ? [idleKill.name, idlePowerFailure.name] : [idleKill.name];
}

/** Undefined if the run has found a problem. */
async function learn(
	spec: RunSpec,
	test: PreparedTest,
	environment: RunEnvironment,
	runTest: RunTest,
): Promise<LearningRun | undefined> {
	const { checkers: _, patience: __, ...whole } = unobserved(environment);
	// Requests need the real values, and the record of a run has masked ones.
	let history = new History();
	let exits = (): readonly Exit[] => [];
	const onDeployed = (cluster: Cluster, recording: RecordedEvents): void => {
		history = recording.history;
		exits = () => cluster.exits();
	};
	const isJudged = spec.learningTask === undefined;
	using _phase = enterPhase({ describe: () => 'learning run' });
	try {
		const { verdict } = await runTest(spec, { ...whole, onDeployed, ...(!isJudged && { checkers: [] }) });
		if (isJudged && hasProblem(verdict, test)) return undefined;
		const ends = exits().filter((exit) => exit.process === 'server' || crashOf(exit) !== undefined);
		return {
			history,
			checkers: verdict.checkers,
			exits: ends.map((exit) => ({ time: exit.time, isClean: isClean(exit) })),
		};
	} catch (error) {
		if (error instanceof RuntimeError && error.reason !== 'defect') return undefined;
		throw error;
	}
}

/** A server that shuts down exits with code 0, or sends itself SIGINT or SIGTERM. */
function isClean(exit: Exit): boolean {
	return crashOf(exit) === undefined && [0, 130, 143].includes(exit.code ?? -1);
}

/** A service that keeps its data in memory leaves the checkers little to judge after a crash. Each run with a crash shows that loss itself. */
function hasProblem({ checkers }: Verdict, { checks }: PreparedTest): boolean {
	return Object.entries(checkers).some(([name, { valid, toReview = [], unconfirmed }]) => {
		if (valid !== 'unknown') return !valid;
		const isSuspect = unconfirmed !== undefined || toReview.some(({ anomaly }) => anomaly.type !== 'lost-data');
		return isSuspect || !checks.some((check) => check.name === name);
	});
}
