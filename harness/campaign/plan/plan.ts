import { resolveDrawn } from '../../controller/prepare/exploration/resolve-drawn.ts';
import type { PartialTestOptions } from '../../controller/prepare/resolve-options.ts';
import {
	defaultMix,
	type FaultPointsMode,
	type PlannedRun,
	type Registry,
	type RuntimeName,
	runtimeNames,
	type Shard,
	type TestOptions,
} from '../../model/index.ts';
import type { Runtime } from '../../runtimes/runtime.ts';
import { type Experience, RunVariation } from './vary-runs.ts';

/** A matrix of tests. Every list is one dimension; a run is one choice from each. */
export interface CampaignMatrix {
	/** The name of the project in the config; `null` without projects. */
	readonly project: string | null;
	readonly systems: readonly string[];
	/** `null` selects each system's default workload. */
	readonly workloads: readonly (string | null)[];
	/** Mixes of nemeses. `['swarm']` draws a mix for each seed; `null` selects each system's own mix. */
	readonly nemeses: readonly (readonly string[] | null)[];
	/** The exploration strategy; `null` without one. Applies to swarms only. */
	readonly strategy?: string | null;
	/** Absent if no triggered faults are tried. */
	readonly faultPoints?: FaultPointsMode;
	/** `null` means no mutant. */
	readonly mutants: readonly (string | null)[];
	readonly runtimes: readonly RuntimeName[];
	readonly seeds: readonly SeedRange[];
	/** Options that are the same in every run. */
	readonly common: Omit<PartialTestOptions, 'system' | 'workload' | 'nemeses' | 'mutant' | 'runtime' | 'seed'>;
	/** Set if the user has left the choice of faults to Faultline. Its runs then vary: see `vary-runs.ts`. */
	readonly isDefault?: true;
}

/** The first and the last seed, inclusive. Without a last seed, only the budget ends the campaign. */
export interface SeedRange {
	readonly first: bigint;
	readonly last: bigint | null;
}

/** What planning needs from its caller. */
export interface PlanEnvironment {
	readonly registry: Registry;
	readonly runtimeOf: (name: RuntimeName) => Runtime;
	/** Selects a shard of the plan; all runs by default. */
	readonly shard?: Shard | null;
	/** Called before each run with its `testKey`. By default, planning knows nothing of earlier runs. */
	readonly experienceOf?: (test: string) => Experience;
}

const noExperience: Experience = {
	triedFaults: new Set(),
	durationsMs: new Map(),
	leftMs: Number.POSITIVE_INFINITY,
	cannotStart: false,
};

/**
 * Yields every run of the matrices in one runtime. The order is seed by seed, so that even a short campaign covers
 * every combination. Everything except the seed is checked before the first run.
 */
export function* planRuns(
	matrices: readonly CampaignMatrix[],
	runtime: RuntimeName,
	environment: PlanEnvironment,
): Generator<PlannedRun> {
	let rows = combinationsOf(matrices)
		.filter((combination) => combination.runtime === runtime)
		.map((combination) => new RowPlanner(combination, environment));
	for (let round = 0; rows.length > 0; round++) {
		for (const row of rows) {
			const planned = row.next(isInShard(round + row.position, environment.shard));
			if (planned !== undefined) yield planned;
		}
		rows = rows.filter(({ hasEnded }) => !hasEnded);
	}
}

/** The tests of one matrix in one runtime, for callers without a campaign. */
export function* planTests(
	matrix: Omit<CampaignMatrix, 'project' | 'runtimes'>,
	registry: Registry,
	runtime: Runtime,
): Generator<TestOptions> {
	const whole = { ...matrix, project: null, runtimes: [runtime.name] };
	for (const { options } of planRuns([whole], runtime.name, { registry, runtimeOf: () => runtime })) yield options;
}

/** The number of runs that `planRuns` yields for all runtimes; `null` if only the budget limits it. */
export function countRuns(matrices: readonly CampaignMatrix[], shard?: Shard | null): number | null {
	let count = 0;
	for (const { matrix, position } of combinationsOf(matrices)) {
		const rounds = countSeeds(matrix.seeds);
		if (rounds === null) return null;
		if (shard == null) count += rounds;
		// Counts the rounds r below `rounds` with (r + position) mod `of` = index - 1.
		else count += Math.ceil((rounds - mod(shard.index - 1 - position, shard.of)) / shard.of);
	}
	return count;
}

/** The runtimes of a campaign, in order of execution. */
export function runtimesOf(
	matrices: readonly CampaignMatrix[],
	only: readonly PlannedRun[] | null = null,
): readonly RuntimeName[] {
	const named = only?.map(({ options }) => options.runtime) ?? matrices.flatMap(({ runtimes }) => runtimes);
	return runtimeNames.filter((name) => named.includes(name));
}

/**
 * Identifies a run within its campaign. The mix is part of it, because a swarm may draw the same nemeses as a fixed
 * mix.
 */
export function runKey({ options, project, mix }: Pick<PlannedRun, 'options' | 'project' | 'mix'>): string {
	// A resumed campaign has other experience.
	const { timeMs: _, rate: __, delays: ___, triedFaults: ____, size: _____, ...chosen } = options;
	return JSON.stringify([project, mix, mix === defaultMix ? chosen : options]);
}

/** Identifies the runs of a campaign that test the same program with the same mix. */
export function testKey({ options, project, mix }: Pick<PlannedRun, 'options' | 'project' | 'mix'>): string {
	return JSON.stringify([project, mix, options.system, options.server, options.mutant, options.runtime]);
}

/**
 * Distributes the runs over the shards round-robin. Each round of seeds starts at the next shard, so that no shard gets
 * all runs of the slowest combination.
 */
function isInShard(card: number, shard: Shard | null | undefined): boolean {
	return shard == null || card % shard.of === shard.index - 1;
}

function mod(value: number, by: number): number {
	return ((value % by) + by) % by;
}

function countSeeds(ranges: readonly SeedRange[]): number | null {
	let count = 0n;
	for (const { first, last } of ranges) {
		if (last === null) return null;
		count += last - first + 1n;
	}
	return Number(count);
}

function* eachSeed(ranges: readonly SeedRange[]): Generator<bigint, undefined> {
	for (const { first, last } of ranges) {
		for (let seed = first; last === null || seed <= last; seed++) yield seed;
	}
}

/** One choice for each dimension except the seed, and its position among all combinations. */
export interface Combination {
	readonly matrix: CampaignMatrix;
	readonly position: number;
	readonly runtime: RuntimeName;
	readonly system: string;
	readonly workload: string | null;
	readonly nemeses: readonly string[] | null;
	readonly mutant: string | null;
}

export function combinationsOf(matrices: readonly CampaignMatrix[]): readonly Combination[] {
	return matrices
		.flatMap((matrix) =>
			matrix.runtimes.flatMap((runtime) =>
				matrix.systems.flatMap((system) =>
					matrix.workloads.flatMap((workload) =>
						matrix.nemeses.flatMap((nemeses) =>
							matrix.mutants.map((mutant) => ({ matrix, runtime, system, workload, nemeses, mutant })),
						),
					),
				),
			),
		)
		.map((combination, position) => ({ ...combination, position }));
}

/** Plans the runs of one combination, seed by seed. */
class RowPlanner {
	readonly position: number;
	hasEnded = false;
	readonly #row: Combination;
	readonly #environment: PlanEnvironment;
	readonly #given: PartialTestOptions;
	readonly #seeds: Iterator<bigint, undefined>;
	readonly #variation: RunVariation | undefined;
	/** Known from the first run on. */
	#testKey: string | undefined;

	constructor(row: Combination, environment: PlanEnvironment) {
		const { matrix, system, workload, nemeses, mutant, runtime } = row;
		const image = runtime === 'docker' ? matrix.common.image : undefined;
		const named = { system, workload: workload ?? undefined, nemeses: nemeses ?? undefined, mutant, runtime };
		const traits = { usesFaultPoints: matrix.faultPoints !== undefined, hasOneSeed: countSeeds(matrix.seeds) === 1 };
		this.position = row.position;
		this.#row = row;
		this.#environment = environment;
		this.#given = { ...matrix.common, image, ...named };
		this.#seeds = eachSeed(matrix.seeds);
		this.#variation = matrix.isDefault && new RunVariation(this.#given, traits, environment);
	}

	/** Goes on to the next seed. Returns its run, if there is one and it is wanted. */
	next(isWanted: boolean): PlannedRun | undefined {
		const experience = (this.#testKey && this.#environment.experienceOf?.(this.#testKey)) || noExperience;
		const { value: seed } = this.#seeds.next();
		this.hasEnded = seed === undefined || experience.cannotStart;
		if (this.hasEnded) return undefined;
		const varied = this.#variation?.next(String(seed), experience);
		if (!isWanted) return undefined;
		const run = varied === undefined ? this.#draw(String(seed)) : { options: varied, mix: defaultMix };
		const planned = { ...run, project: this.#row.matrix.project };
		this.#testKey = testKey(planned);
		return planned;
	}

	#draw(seed: string): Pick<PlannedRun, 'options' | 'mix'> {
		const { registry, runtimeOf } = this.#environment;
		const environment = { registry, runtimeOf, drawSeed: () => seed, strategy: this.#row.matrix.strategy ?? null };
		const { options, strategy, drewNemeses } = resolveDrawn({ ...this.#given, seed }, environment);
		const withoutNemeses = options.schedule === undefined ? 'none' : 'a schedule';
		return {
			options,
			mix: strategy !== undefined && drewNemeses ? strategy.name : options.nemeses.join(',') || withoutNemeses,
		};
	}
}
