import {
	allowedDelayMs,
	type Delays,
	defaultTestOptions,
	defaultWorkloadOf,
	familyOf,
	fieldOf,
	findByName,
	findNemesis,
	mayHaveOptionsInName,
	type Nemesis,
	nemesesFor,
	ownNodesOf,
	type Program,
	programOf,
	programTraitsOf,
	promiseOf,
	type Registry,
	type RunOptionFields,
	type RuntimeName,
	runOptionEntries,
	type Servers,
	type System,
	serversOf,
	systemOf,
	type TestOptions,
	traitsOf,
	UsageError,
	type Workload,
	withFaultOptions,
	withOptions,
	wordOf,
} from '../../model/index.ts';
import { simulation } from '../../runtimes/index.ts';
import { isMeantForHost, lacksImage, mayHaveEngine } from './other-runtimes.ts';

/** `TestOptions` with optional fields for callers. */
export type PartialTestOptions = Pick<TestOptions, 'system'> & {
	readonly [Option in keyof Omit<TestOptions, 'system' | 'firstNode'>]?: TestOptions[Option] | undefined;
} & {
	/** The number in the first node's name. */
	readonly firstNode?: 0 | 1 | undefined;
};

/**
 * Fills in every default, and validates every name and number. Throws a `UsageError`.
 *
 * @param drawSeed called if no seed is given
 */
export function resolveOptions(given: PartialTestOptions, registry: Registry, drawSeed: () => string): TestOptions {
	const system = withFaultOptions(systemOf(registry, given), given);
	const mutant =
		given.mutant == null ? undefined : findByName(system.mutants, given.mutant, `mutant of ${system.name}`);
	const workloadName = given.workload ?? mutant?.workload ?? defaultWorkloadOf(system);
	const workload = withOptions(
		findByName(system.workloads, workloadName, `workload of ${system.name}`),
		given.workloadOptions,
	);
	const program = programOf(system);
	const nodes = nodesOfProgram(program, given);
	const runtime = given.runtime ?? (given.steps === undefined ? defaultRuntimeOf(program, given.image) : 'sim');
	const named = nemesesOf(given, system, workload);
	const nodeCount = nodes?.length ?? nodeCountOf(given, system, workload);
	const fitsTest = (name: string): boolean => {
		const nemesis = findNemesis(nemesesFor(system, registry.nemeses), name, nodes);
		const { kinds } = nemesis;
		const needsPeers = kinds.length > 0 && kinds.every((kind) => familyOf(kind) === 'network');
		// The default mix is meant for the system's own cluster size.
		if (needsPeers && nodeCount === 1 && system.nodeCount > 1) return false;
		return !isExcluded(nemesis, system);
	};
	const nemeses = named.filter((name) => fitsTest(name) || given.nemeses !== undefined);
	assertSimulation({ ...given, runtime });
	assertSimulatedDisk({ ...given, runtime }, program);
	const defaults = { ...defaultTestOptions, ...system.defaults, ...workload.defaults };
	// Clients continue long enough to see a recovery at the limit.
	const limitMs =
		given.recoveryLimitMs ?? allowedDelayMs('recovery', [...(system.allow ?? []), ...(given.allow ?? [])]);
	const recoveryMs =
		limitMs === undefined
			? defaults.recoveryMs
			: Math.max(defaults.recoveryMs, atLeast(1, limitMs, 'recovery limit (in milliseconds)') + 2_000);
	const common = resolveRunOptions(given, { ...defaults, recoveryMs });
	return {
		system: system.name,
		...((given.server || mayHaveOptionsInName(system.name)) && { server: given.server ?? null }),
		workload: workload.name,
		runtime,
		...(runtime === 'sim' && mayRunElsewhere(program) && { choosesSimulation: true as const }),
		nemeses: [...new Set(nemeses)],
		mutant: mutant?.name ?? null,
		nodeCount,
		...(nodes !== undefined && { nodeNames: nodes }),
		...((given.firstNode ?? system.firstNode) === 0 && { firstNode: 0 as const }),
		...common,
		...(given.envFileNames !== undefined && { envFileNames: given.envFileNames }),
		seed: checkSeed(given.seed ?? drawSeed()),
		...(given.scenario !== undefined && { scenario: given.scenario }),
		...(given.delays !== undefined && { delays: endingWith(given.delays, common.timeMs) }),
		...(given.branches !== undefined && { branches: given.branches }),
		...(given.config !== undefined && { config: given.config }),
	};
}

/** Whether `excludeFaults` leaves none of the faults of a nemesis. */
function isExcluded({ kinds, cutsPower }: Nemesis, system: System): boolean {
	const promise = promiseOf({ ...system, includeFaults: kinds });
	if (cutsPower && !promise.has('power-failure')) return true;
	return kinds.length > 0 && !kinds.some((kind) => promise.has(kind));
}

/** A test with a schedule or with `steps` has no default nemeses. */
export function nemesesOf(given: PartialTestOptions, system: System, workload: Workload): readonly string[] {
	const hasOwnFaults = given.schedule !== undefined || given.steps !== undefined;
	return given.nemeses ?? (hasOwnFaults ? [] : (workload.nemeses ?? workload.usualNemeses ?? system.nemeses));
}

/** The fields that `runOptions` declares. Throws a `UsageError` for a number below its minimum. */
function resolveRunOptions(given: PartialTestOptions, defaults: Partial<TestOptions>): RunOptionFields {
	const fields = runOptionEntries().flatMap(([name, option]) => {
		const field = fieldOf(name, option) as keyof RunOptionFields;
		const value = given[field] ?? defaults[field];
		if (value === undefined) return [];
		if (!('min' in option)) return [[field, typeof value === 'string' ? value.trim() : value]];
		const unit = option.type === 'duration' ? ' (in milliseconds)' : '';
		const what = `${wordOf(name).replace('-', ' ')}${unit}`;
		const isCount = option.type === 'clients';
		return [
			[
				field,
				isCount
					? countWithin(option.min, concurrencyMax, Number(value), what)
					: atLeast(option.min, Number(value), what),
			],
		];
	});
	return Object.fromEntries(fields);
}

/**
 * Returns `sim` for every program that the simulation supports. A server runs there if the host has its programs.
 *
 * @param image the container image, if the caller names one
 */
export function defaultRuntimeOf(program: Program, image?: string): RuntimeName {
	switch (program.kind) {
		case 'node':
		case 'wasi':
			return 'sim';
		case 'executable':
			// Only the simulation can cut the power of a store.
			return program.protocol === 'store' ? 'sim' : 'process';
		case 'server':
		case 'roles':
			return lacksImage(program) || (image === undefined && prefersSimulation(program)) ? 'sim' : 'docker';
		case 'compose':
			return program.isOwnCopy && simulation.runs(program).supported ? 'sim' : 'docker';
	}
}

/** Whether `sim` is not the default everywhere. */
function mayRunElsewhere(program: Program): boolean {
	return programTraitsOf(program).isLinuxProgram && !lacksImage(program);
}

/** Without a Docker engine, choose the simulation, whose error says what to install. */
function prefersSimulation(program: Servers): boolean {
	return serversOf(program).every(isMeantForHost) && (simulation.runs(program).supported || !mayHaveEngine());
}

/** The nodes of roles, or the services of a Compose project; undefined for other programs, whose nodes are numbered. */
function nodesOfProgram(
	program: Program,
	{ compose, nodeCount, system }: PartialTestOptions,
): readonly string[] | undefined {
	const names = ownNodesOf(program);
	if (names !== undefined && (compose === undefined || program.kind === 'compose')) {
		if (names.length === 0)
			throw new UsageError(`Expected the program of \`${system}\` to name its \`services\`, got none`);
		if (nodeCount === undefined || nodeCount === names.length) return names;
		const which = `${program.kind === 'compose' ? 'the services ' : ''}${names.join(', ')}`;
		throw new UsageError(`Expected no \`--nodes\`: the nodes of \`${system}\` are ${which}`);
	}
	if (compose === undefined) return undefined;
	throw new UsageError(
		`Expected a system whose program names \`services\` with \`--compose ${compose}\`, got \`${system}\`. docs/deployments.md shows one`,
	);
}

/** Throws a `UsageError` for options that other runtimes do not support. */
function assertSimulation({ runtime = defaultTestOptions.runtime, delays, branches }: PartialTestOptions): void {
	const { deterministic, setsDelays } = traitsOf(runtime);
	const isRefused = delays !== undefined && !(setsDelays && delays.kind === 'drawn');
	const what = [isRefused && 'these delays', branches && 'branches'].find(Boolean);
	if (deterministic || what === undefined) return;
	throw new UsageError(`Expected ${what} only with the runtime \`sim\`, got \`${runtime}\``);
}

/** Throws a `UsageError` for options of the simulated file system where there is none. */
function assertSimulatedDisk(
	{ runtime, system, fileSystem, sectorSize, initialSync }: PartialTestOptions,
	program: Program,
): void {
	const option =
		(fileSystem && `--file-system ${fileSystem}`) ??
		(sectorSize && `--sector-size ${sectorSize}`) ??
		(initialSync && 'initialSync');
	if (option === undefined) return;
	if (runtime !== 'sim')
		throw new UsageError(`Expected \`${option}\` only with the runtime \`sim\`, got \`${runtime}\``);
	if (!programTraitsOf(program).isLinuxProgram)
		throw new UsageError(
			`Expected \`${option}\` only for a Linux program, got \`${system}\`, which has no such file system`,
		);
	if (fileSystem === 'btrfs' && sectorSize !== undefined)
		throw new UsageError(
			'Expected no `--sector-size` with `--file-system btrfs`, which never overwrites a page in place',
		);
}

/** Delays set by the caller end with the faults, unless the caller sets an end. */
function endingWith(delays: Delays, timeMs: number): Delays {
	return delays.kind === 'constant' ? delays : { untilMs: timeMs, ...delays };
}

const seedMax = 2n ** 64n - 1n;

/** A seed as its decimal digits, without leading zeroes. Throws a `UsageError`. */
function checkSeed(seed: string): string {
	if (!/^\d+$/.test(seed) || BigInt(seed) > seedMax) {
		throw new UsageError(`Expected a seed to be a whole number from 0 to ${seedMax}, got \`${seed}\``);
	}
	return String(BigInt(seed));
}

function nodeCountOf({ nodeCount }: PartialTestOptions, system: System, workload: Workload): number {
	if (nodeCount === undefined || nodeCount === (workload.nodeCount ?? nodeCount))
		return checkNodeCount(nodeCount ?? workload.nodeCount ?? system.nodeCount, system);
	throw new UsageError(
		`Expected \`--nodes ${workload.nodeCount}\` for the workload \`${workload.name}\`, got \`${nodeCount}\``,
	);
}

function checkNodeCount(count: number, { name, nodeCountMin = 1, nodeCountMax = nodesMax }: System): number {
	return countWithin(nodeCountMin, nodeCountMax, count, 'nodes', ` for \`${name}\``);
}

/** More nodes would not fit into the host's memory. */
const nodesMax = 10_000;
const concurrencyMax = 1_000_000;

function countWithin(min: number, max: number, value: number, what: string, where = ''): number {
	if (value > max) throw new UsageError(`Expected ${what} to be at most ${max}${where}, got \`${value}\``);
	return atLeast(min, value, what, true);
}

function atLeast(min: number, value: number, what: string, whole = false): number {
	const kind = whole ? 'a whole number' : 'a number';
	if (!Number.isFinite(value) || value < min || (whole && !Number.isInteger(value))) {
		throw new UsageError(`Expected ${what} to be ${kind} of at least ${min}, got \`${value}\``);
	}
	return value;
}
