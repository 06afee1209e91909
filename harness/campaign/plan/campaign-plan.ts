import { strategies } from '../../controller/prepare/exploration/strategies.ts';
import { swarmName } from '../../controller/prepare/exploration/swarm.ts';
import { prepareTest } from '../../controller/prepare/prepare-test.ts';
import { defaultRuntimeOf, resolveOptions } from '../../controller/prepare/resolve-options.ts';
import {
	defaultThresholds,
	type FaultPointsMode,
	findByName,
	type PlannedRun,
	programOf,
	type Registry,
	type RuntimeName,
	runtimeNames,
	type System,
	type SystemChoice,
	systemOf,
	UsageError,
} from '../../model/index.ts';
import { argumentsOfConfig, type CampaignArguments, withoutMissing } from '../../options/campaign-arguments.ts';
import { type LoadedConfig, ownSystems } from '../../options/config.ts';
import { decisionsFor } from '../../options/decisions.ts';
import type { MatrixConfig, ProjectConfig } from '../../options/define-config.ts';
import {
	parseChoice,
	parseCount,
	parseDurationMs,
	parseList,
	parseNemeses,
	parseSeeds,
	parseShard,
} from '../../options/parse.ts';
import { choiceOf } from '../../options/system-choice.ts';
import { commonTestOptions, refuseImageWithout } from '../../options/test-options.ts';
import { createRuntime } from '../../runtimes/index.ts';
import { type CampaignMatrix, planRuns, runtimesOf, type SeedRange } from './plan.ts';
import { jobsMax, type ResolvedCampaign, runTimeoutMsDefault } from './resolved-campaign.ts';

/** Without `--seeds` and `--budget`. Most runs of the default mix are short, and the last of these is 32 times as long. */
const seedCounts = { ofChosenFaults: 20n, ofDefaultMix: 63n };

/** The command line overrides the config, option by option. Only `allow` and `forbid` add up. */
export function planFrom(args: CampaignArguments, loaded: LoadedConfig, named?: string): ResolvedCampaign {
	const { config } = loaded;
	const given = withoutMissing(args) as CampaignArguments;
	const course = replayPlanFrom(args, loaded);
	const matrices = projectsOf(loaded, args.project).flatMap((project) => {
		const own: CampaignArguments = { ...argumentsOfConfig(config, project), ...given };
		return groupsOf(systemsOf(own, loaded), [config, project]).flatMap((group) =>
			matricesOf(own, group, project, course.budgetMs, loaded, named),
		);
	});
	refuseImageWithout(
		args.image,
		matrices.flatMap(({ runtimes }) => runtimes),
	);
	return { ...course, matrices };
}

/** The plan of a campaign that repeats recorded runs. The runs, not a matrix, define their options. */
export function replayPlanFrom(args: CampaignArguments, { config }: LoadedConfig): ResolvedCampaign {
	const words: CampaignArguments = { ...argumentsOfConfig(config), ...(withoutMissing(args) as CampaignArguments) };
	return {
		matrices: [],
		jobs: parsed(words.jobs, (text) => parseCount('--jobs', text, 1, jobsMax)),
		budgetMs: parsed(words.budget, (text) => parseDurationMs('--budget', text)),
		bail: parsed(words.bail, (text) => (text === '' ? 1 : parseCount('--bail', text))),
		runTimeoutMs: parsed(words['run-timeout'], (text) => parseDurationMs('--run-timeout', text)) ?? runTimeoutMsDefault,
		shard: parsed(words.shard, parseShard),
		thresholds: {
			...defaultThresholds,
			...config.thresholds,
			...(words['fail-on-unreached'] && { reachedShareMin: 1 }),
		},
		reporters: words.reporter === undefined ? [] : parseList('--reporter', words.reporter),
		out: words.out ?? 'runs',
	};
}

/**
 * Checks every name and the support of every fault before the first run, so that a typo does not abort a long
 * campaign.
 */
export function checkPlan({ matrices }: ResolvedCampaign, loaded: LoadedConfig): void {
	const { registry } = loaded;
	// A single seed has faults, also in the default mix.
	const firstSeeds = matrices.map((matrix) => ({ ...matrix, seeds: matrix.seeds.slice(0, 1).map(firstOf) }));
	const runtimeOf = (name: RuntimeName) => createRuntime({ runtime: name });
	for (const name of runtimesOf(matrices)) checkRuns(planRuns(firstSeeds, name, { registry, runtimeOf }), loaded);
}

/** Checks runs of an earlier campaign: the systems and mutants that they name may no longer exist. */
export function checkRuns(runs: Iterable<PlannedRun>, loaded: LoadedConfig): void {
	const { registry } = loaded;
	for (const { options } of runs) {
		resolveOptions(options, registry, () => options.seed);
		prepareTest(options, registry, createRuntime({ runtime: options.runtime }));
	}
}

function firstOf({ first }: SeedRange): SeedRange {
	return { first, last: first };
}

/** Returns `undefined` as the only project if the config has none. */
function projectsOf(
	{ config, file }: LoadedConfig,
	wanted: string | undefined,
): readonly (ProjectConfig | undefined)[] {
	const { projects } = config;
	if (wanted === undefined) return projects ?? [undefined];
	if (projects === undefined) {
		throw new UsageError(
			`Expected a config with \`projects\` for \`--project ${wanted}\`, got ${file === null ? 'none' : file}`,
		);
	}
	return parseList('--project', wanted).map((name) => findByName(projects, name, 'project'));
}

/** Returns one matrix, or one for each system with `--mutant all`, because systems have different mutants. */
function matricesOf(
	words: CampaignArguments,
	group: SystemGroup,
	project: ProjectConfig | undefined,
	budgetMs: number | null,
	loaded: LoadedConfig,
	config: string | undefined,
): readonly CampaignMatrix[] {
	const { registry } = loaded;
	const { server } = group;
	const { runtime: _runtime, ...common } = commonTestOptions(
		{ ...words, runtime: undefined, nemesis: undefined },
		nodeCountOf(group, words, registry),
	);
	const isDefault = [words.nemesis, words.schedule, words.strategy, words.steps].every((word) => word === undefined);
	const shared = {
		project: project?.name ?? null,
		workloads: words.workload === undefined ? [null] : parseList('--workload', words.workload),
		nemeses: mixesOf(words.nemesis),
		strategy: strategyOf(words),
		...faultPointsOf(words),
		mutants: mutantsOf(words.mutant),
		seeds: seedsOf(words.seeds, budgetMs, isDefault ? seedCounts.ofDefaultMix : seedCounts.ofChosenFaults),
		common: {
			...common,
			...decisionsFor(group.systems[0]!, [loaded.config, project, common]),
			...(server && { server }),
			config,
		},
	};
	const matrices = byRuntimes(group, words, registry).map((part) => ({ ...shared, ...part }));
	const all = isDefault ? matrices.flatMap((matrix) => withDefaultMixes(matrix, loaded)) : matrices;
	if (words.mutant !== 'all') return all;
	return all.flatMap((one) =>
		one.systems.map((system) => ({ ...one, systems: [system], mutants: allMutants({ system, server }, registry) })),
	);
}

/**
 * Without `--nemesis`, the runs draw from all faults that a system promises to survive. A system of the user that has chosen its
 * `nemeses` keeps them, and so does a server of a Compose project, whose configuration decides what it survives.
 */
function withDefaultMixes(matrix: CampaignMatrix, { config, parts }: LoadedConfig): readonly CampaignMatrix[] {
	const defined = [
		...[config, ...(config.projects ?? [])].flatMap(ownSystems),
		...(parts ?? []).flatMap(({ system }) => system ?? []),
	];
	const hasChosen = ({ nemeses, usualNemeses = [swarmName] }: System): boolean =>
		String(nemeses) !== String(usualNemeses);
	const chosen = matrix.common.server ? [] : defined.filter(hasChosen).map(({ name }) => name);
	return [
		{ ...matrix, systems: matrix.systems.filter((name) => chosen.includes(name)) },
		{ ...matrix, systems: matrix.systems.filter((name) => !chosen.includes(name)), nemeses: [[swarmName]] },
	].flatMap((group) => (group.systems.length === 0 ? [] : { ...group, isDefault: true }));
}

/** Groups systems by their runtimes: the named ones, or each system's default. */
function byRuntimes(
	{ systems, server }: SystemGroup,
	{ runtime: named, image, workload }: CampaignArguments,
	registry: Registry,
): readonly Pick<CampaignMatrix, 'systems' | 'runtimes'>[] {
	if (named !== undefined) return [{ systems, runtimes: runtimesIn(named) }];
	const runtimeOf = (system: string): RuntimeName =>
		defaultRuntimeOf(programOf(systemOf(registry, { system, server, workload })), image);
	return [...new Set(systems.map(runtimeOf))].map((runtime) => ({
		systems: systems.filter((name) => runtimeOf(name) === runtime),
		runtimes: [runtime],
	}));
}

function systemsOf(
	{ system, systems }: CampaignArguments,
	{ config, registry }: LoadedConfig,
): readonly SystemChoice[] {
	if (system !== undefined) return parseList('--system', system).map(choiceOf);
	const own = ownSystems(config);
	return systems ?? (own.length > 0 ? own : registry.systems).map(choiceOf);
}

/** Systems that can share a matrix, because they have the same server options or none, and the same `allow` and `forbid`. */
interface SystemGroup {
	readonly systems: readonly string[];
	readonly server: SystemChoice['server'];
}

/** Removes duplicates too. */
function groupsOf(
	choices: readonly SystemChoice[],
	configs: readonly (MatrixConfig | undefined)[],
): readonly SystemGroup[] {
	const groups = new Map<string, SystemGroup>();
	for (const { system, server } of choices) {
		const key = JSON.stringify([server ?? null, decisionsFor(system, configs)]);
		groups.set(key, { server, systems: [...new Set([...(groups.get(key)?.systems ?? []), system])] });
	}
	return [...groups.values()];
}

/** The number of nodes, to resolve a value such as `3n`. */
function nodeCountOf({ systems, server }: SystemGroup, words: CampaignArguments, registry: Registry): number {
	const { workload } = words;
	const counts = new Set(systems.map((system) => systemOf(registry, { system, server, workload }).nodeCount));
	if (counts.size > 1 && words.nodes === undefined && words.concurrency?.endsWith('n')) {
		throw new UsageError(
			`Expected \`--nodes\` with \`--concurrency ${words.concurrency}\`, because the systems ${systems.join(', ')} have different numbers of nodes`,
		);
	}
	return Math.max(...counts);
}

/** Each occurrence of the option is one mix. Duplicates are removed. */
function mixesOf(given: string | readonly string[] | undefined): readonly (readonly string[] | null)[] {
	if (given === undefined) return [null];
	const mixes = (typeof given === 'string' ? [given] : given).map(parseNemeses);
	return [...new Map(mixes.map((mix) => [mix.join(','), mix])).values()];
}

/** Throws a `UsageError` for an unknown strategy, and for a swarm with another strategy. */
function strategyOf({ strategy, nemesis }: CampaignArguments): string | null {
	if (strategy === undefined) return null;
	findByName(strategies, strategy, 'strategy');
	if (strategy !== swarmName && [nemesis].flat().includes(swarmName)) {
		throw new UsageError(
			`Expected \`--nemesis ${swarmName}\` or \`--strategy ${strategy}\`, got both: leave out --nemesis`,
		);
	}
	return strategy;
}

/** By default, only a campaign that leaves the choice of faults to Faultline tries fault points. */
function faultPointsOf({ 'fault-points': faultPoints, nemesis, schedule, strategy }: CampaignArguments): {
	readonly faultPoints?: FaultPointsMode;
} {
	if (faultPoints !== undefined) {
		const mode = parseChoice('--fault-points', faultPoints, ['on', 'all', 'off'] as const);
		return mode === 'off' ? {} : { faultPoints: mode };
	}
	const isOpen = (nemesis === undefined || [nemesis].flat().includes(swarmName)) && schedule === undefined;
	return isOpen && (strategy ?? swarmName) === swarmName ? { faultPoints: 'default' } : {};
}

function mutantsOf(given: string | undefined): readonly (string | null)[] {
	return given === undefined ? [null] : parseList('--mutant', given).map((name) => (name === 'none' ? null : name));
}

function allMutants(choice: SystemChoice, registry: Registry): readonly string[] {
	const { mutants } = systemOf(registry, choice);
	if (mutants.length === 0)
		throw new UsageError(`Expected a system with mutants for \`--mutant all\`, got \`${choice.system}\``);
	return mutants.map(({ name }) => name);
}

function runtimesIn(given: string): readonly RuntimeName[] {
	return parseList('--runtime', given).map((name) => parseChoice('--runtime', name, runtimeNames));
}

function seedsOf(given: string | undefined, budgetMs: number | null, count: bigint): readonly SeedRange[] {
	const seeds = given === undefined ? [{ first: 1n, last: budgetMs === null ? count : null }] : parseSeeds(given);
	if (seeds.at(-1)?.last === null && budgetMs === null) {
		throw new UsageError(`Expected \`--budget\` with the open-ended \`--seeds ${given}\`, got none`);
	}
	return seeds;
}

function parsed<T>(text: string | undefined, parse: (text: string) => T): T | null {
	return text === undefined ? null : parse(text);
}
