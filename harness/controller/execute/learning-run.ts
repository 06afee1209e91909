/** `--learning separate`: one run learns how a system behaves, and the others recall it. */
import { History, type LearningRun, type RunRecord, type TestOptions, type Verdict } from '../../model/index.ts';
import { createRandom } from '../../model/support/seeded-random.ts';
import { type Runtime, supportOf } from '../../runtimes/runtime.ts';
import { RuntimeError } from '../../runtimes/runtime-error.ts';
import { idleKill, idlePowerFailure } from '../faults/idle-crashes.ts';
import type { PreparedTest } from '../prepare/prepare-test.ts';
import { resolveOptions } from '../prepare/resolve-options.ts';
import { type RecordedEvents, type RunEnvironment, unobserved } from './environment.ts';
import type { RunCache } from './run-cache.ts';
import type { RunSpec } from './run-spec.ts';

type RunTest = (spec: RunSpec, environment: RunEnvironment) => Promise<RunRecord>;

/** The options that decide how the system behaves, or how that is judged. Runs that agree in them share a learning run. */
const sharedOptions = [
	...(['system', 'server', 'config', 'workload', 'workloadOptions', 'mutant', 'setting', 'nodeCount'] as const),
	...(['firstNode', 'runtime', 'image', 'compose', 'env', 'envFile', 'envFileNames', 'operationTimeoutMs'] as const),
	...(['fileSystem', 'sectorSize', 'initialSync', 'includeFaults', 'excludeFaults', 'allow', 'forbid'] as const),
	'invariants',
] as const satisfies readonly (keyof TestOptions)[];

/**
 * Returns the test with a preparation that recalls its learning run, and has no idle crashes. The learning run follows from the options,
 * so a replay gets the same one. If it has found a problem, the test learns by itself, and so shows the problem in its own history.
 */
export async function withSeparateLearning(
	spec: RunSpec,
	test: PreparedTest,
	environment: RunEnvironment & { readonly cache: RunCache },
	runTest: RunTest,
): Promise<PreparedTest> {
	const { options, workload } = test;
	const { afterCrash: _, separate, ...kept } = workload.preparation ?? {};
	const hasOwnOperations = (options.scenario ?? spec.controlOf) !== undefined;
	if (options.learning !== 'separate' || separate === undefined || hasOwnOperations) return test;
	const { cache, registry, signal } = environment;
	const learning = learningSpecOf(test, environment);
	const learned = await cache.once(
		learning,
		{ identities: [learn, registry], settings: {}, signal },
		() => learn(learning, test, environment, runTest),
		(run) => run?.history.length ?? 0,
	);
	if (learned === undefined) return test;
	const operations = () => separate.recall(learned, options.timeMs, createRandom(options.seed, 'recall'));
	return { ...test, workload: { ...workload, preparation: { ...kept, operations } } };
}

function learningSpecOf(test: PreparedTest, { registry, runtime }: RunEnvironment): RunSpec {
	const shared = Object.fromEntries(sharedOptions.map((name) => [name, test.options[name]]));
	const given = { ...shared, system: test.options.system, nemeses: [], learning: 'complete' } as const;
	return { options: resolveOptions(given, registry, () => '1'), learnsWith: idleCrashNames(test, runtime) };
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
	const onDeployed = (_: unknown, recording: RecordedEvents): void => {
		history = recording.history;
	};
	try {
		const { verdict } = await runTest(spec, { ...whole, onDeployed });
		return hasProblem(verdict, test) ? undefined : { history, checkers: verdict.checkers };
	} catch (error) {
		if (error instanceof RuntimeError && error.reason !== 'defect') return undefined;
		throw error;
	}
}

/** The workload's checkers may have nothing to judge, such as after a crash of a service that keeps its data in memory. */
function hasProblem({ checkers }: Verdict, { checks }: PreparedTest): boolean {
	return Object.entries(checkers).some(([name, { valid, toReview, unconfirmed }]) => {
		if (valid !== 'unknown') return !valid;
		return (toReview ?? unconfirmed) !== undefined || !checks.some((check) => check.name === name);
	});
}
