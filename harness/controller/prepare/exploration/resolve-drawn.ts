import { findByName, type Registry, type TestOptions, traitsOf, UsageError } from '../../../model/index.ts';
import { createRandom } from '../../../model/support/seeded-random.ts';
import type { Runtime } from '../../../runtimes/runtime.ts';
import { partsOf } from '../prepare-test.ts';
import { nemesesOf, type PartialTestOptions, resolveOptions } from '../resolve-options.ts';
import { hasBackgroundWork } from './promised-nemeses.ts';
import { type Strategy, strategies } from './strategies.ts';
import { swarmName } from './swarm.ts';

export interface DrawEnvironment {
	readonly registry: Registry;
	readonly runtimeOf: (name: TestOptions['runtime']) => Runtime;
	/** Called if no seed is given. */
	drawSeed(): string;
	/** The name of the drawing strategy. Default: `swarm` if the mix of nemeses is `swarm`, otherwise none. */
	readonly strategy?: string | null;
}

export interface DrawnOptions {
	readonly options: TestOptions;
	/** Absent if nothing was drawn. */
	readonly strategy?: Strategy;
	/** Whether the strategy chose the nemeses. */
	readonly drewNemeses: boolean;
}

/**
 * Resolves the options of a test. If its mix of nemeses is `swarm`, or if a strategy is given, the seed determines
 * all options that the caller did not set: the nemeses, the size of the cluster, the load and the delays. If the caller
 * has not chosen the faults, it also determines whether a run with background work goes quiet. The same
 * options and seed give the same test, in `run` and in a campaign. Throws a `UsageError`.
 */
export function resolveDrawn(given: PartialTestOptions, environment: DrawEnvironment): DrawnOptions {
	const drawn = withDrawnSilence(given, draw(given, environment), environment.registry);
	const { options } = drawn;
	// `--upgrade` implies its nemesis, unless the user has chosen the faults.
	if (given.upgrade === undefined || (!drawn.drewNemeses && choosesFaults(given))) return drawn;
	return { ...drawn, options: { ...options, nemeses: [...new Set([...options.nemeses, 'upgrade'])] } };
}

/** One seed in three goes quiet after its faults: new jobs would wake a worker that hangs. */
function withDrawnSilence(given: PartialTestOptions, drawn: DrawnOptions, registry: Registry): DrawnOptions {
	const { options, drewNemeses } = drawn;
	const isOpen =
		(drewNemeses || !choosesFaults(given)) &&
		(options.scenario ?? options.recoveryLoad ?? options.recoveryLimitMs) === undefined;
	if (!isOpen || options.nemeses.length === 0) return drawn;
	const parts = partsOf(options, registry);
	const isQuiet =
		hasBackgroundWork(parts) && !parts.workload.hasNoClients && createRandom(options.seed, 'quiet').chance(1 / 3);
	return isQuiet ? { ...drawn, options: { ...options, recoveryLoad: 'off' } } : drawn;
}

function choosesFaults({ nemeses, schedule, steps, scenario }: PartialTestOptions): boolean {
	return [nemeses, schedule, steps, scenario].some((option) => option !== undefined);
}

function draw(given: PartialTestOptions, environment: DrawEnvironment): DrawnOptions {
	const { registry, runtimeOf, drawSeed } = environment;
	const checked = resolveOptions({ ...given, nemeses: [] }, registry, drawSeed);
	const { system, workload } = partsOf(checked, registry);
	const nemeses = nemesesOf(given, system, workload);
	assertSwarmAlone(nemeses);
	const isSwarm = nemeses.includes(swarmName);
	const name = environment.strategy ?? (isSwarm ? swarmName : null);
	const { seed } = checked;
	if (name === null) return { options: resolveOptions({ ...given, seed }, registry, drawSeed), drewNemeses: false };

	const strategy = strategyFor(name, checked.runtime);
	// A strategy does not draw a cluster size if the program or the workload fixes it.
	const nodeCount = given.nodeCount ?? checked.nodeNames?.length ?? workload.nodeCount;
	const drawn = strategy.draw(system, registry, runtimeOf(checked.runtime), seed, nodeCount);
	const drewNemeses = isSwarm || (given.nemeses === undefined && given.steps === undefined);
	const options = resolveOptions(
		{
			...given,
			seed,
			nemeses: drewNemeses ? drawn.nemeses : nemeses,
			...(drewNemeses && { idleNemeses: 'allowed' }),
			nodeCount: nodeCount ?? drawn.nodeCount,
			concurrency: given.concurrency ?? drawn.concurrency,
			rate: given.rate ?? drawn.rate,
			delays: given.delays ?? drawn.delays,
		},
		registry,
		drawSeed,
	);
	return { options, strategy, drewNemeses };
}

function assertSwarmAlone(nemeses: readonly string[]): void {
	const other = nemeses.find((name) => name !== swarmName);
	if (other === undefined || !nemeses.includes(swarmName)) return;
	throw new UsageError(
		`Expected \`${swarmName}\` alone, got it with \`${other}\`: a swarm draws all nemeses of a run from its seed`,
	);
}

function strategyFor(name: string, runtime: TestOptions['runtime']): Strategy {
	const strategy = findByName(strategies, name, 'strategy');
	if (traitsOf(runtime).deterministic || !strategy.simulationOnly) return strategy;
	throw new UsageError(
		`The strategy \`${name}\` controls message delays, which is only possible in the simulation: omit --strategy, or use --runtime sim`,
	);
}
