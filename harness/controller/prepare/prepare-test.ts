import {
	actionOf,
	addSecretVariables,
	type CreateClient,
	externalNodesOf,
	type FaultKind,
	type FaultName,
	familyOf,
	findByName,
	findNemesis,
	isAimed,
	type Nemesis,
	type NodeId,
	nemesesFor,
	nodesOf,
	nodesOfAction,
	programTraitsOf,
	promiseOf,
	type Registry,
	type ReviewDecisions,
	type System,
	systemOf,
	type TestOptions,
	UsageError,
	type Workload,
	withFaultOptions,
	withOptions,
} from '../../model/index.ts';
import { type DeployedProgram, deployedProgram } from '../../runtimes/deployment.ts';
import { type Runtime, supportOf } from '../../runtimes/runtime.ts';
import { assertTriggers } from './assert-triggers.ts';
import { assertUpgradeFirst, whyNoRestart, withUpgrade } from './deployment-faults.ts';
import { adviseOtherRuntimes, lacksModule } from './other-runtimes.ts';
import { type PreparedCheck, prepareChecks } from './prepare-checks.ts';
import { withSecrets } from './program-secrets.ts';
import { whyNoQuorum } from './quorum.ts';
import {
	expectedRecoveryOf,
	isQuiet,
	recoveryLimitOf,
	withExpectedRecovery,
	withRecoveryLimit,
} from './recovery-limit.ts';
import { parseSchedule } from './schedule/parse-schedule.ts';
import { type PlannedSchedule, planSchedule } from './schedule/plan-schedule.ts';
import { withSetting } from './settings.ts';
import { passedVariables, type Variables, withVariables } from './variables.ts';

/** A test with all names resolved and all parts validated. */
export interface PreparedTest {
	readonly options: TestOptions;
	readonly system: System;
	/** The program of the system, or of the selected mutant. */
	readonly program: DeployedProgram;
	/** The values of `--env` and `--env-file`, which `program` already has. They must not be recorded or printed. */
	readonly variables: Variables;
	readonly nodes: readonly NodeId[];
	readonly workload: Workload;
	readonly createClient: CreateClient;
	/** The selected nemeses, without those of the schedule. */
	readonly nemeses: readonly Nemesis[];
	readonly schedule: PlannedSchedule | undefined;
	readonly checks: readonly PreparedCheck[];
	/** The faults that the system must survive in this test. */
	readonly promise: ReadonlySet<FaultName>;
	/** What the definition and the options allow and forbid. */
	readonly decisions: ReviewDecisions;
	/** The required time for a recovery, in milliseconds: `--recovery-limit`, or `boundMs` of the checker `progress`. */
	readonly recoveryLimitMs: number | undefined;
	/** How long a recovery may take before it is to review, in milliseconds. */
	readonly expectedRecoveryMs: number;
}

/**
 * Resolves a test for a runtime. Throws a `UsageError` for a wrong name or option, and for everything that the
 * runtime does not support.
 */
export function prepareTest(options: TestOptions, registry: Registry, runtime: Runtime): PreparedTest {
	const { system, workload } = partsOf(options, registry);
	const mutant =
		options.mutant === null ? undefined : findByName(system.mutants, options.mutant, `mutant of ${system.name}`);
	const variables = passedVariables(options);
	addSecretVariables(variables, () => true);
	const program = withVariables(
		withSecrets(withUpgrade(withSetting(deployedProgram(system, mutant), options.setting), options.upgrade), options),
		variables,
		options.setting,
	);
	assertRuns(system, program, registry, runtime);
	const checkers = withRecoveryLimit(workload.checkers, options.recoveryLimitMs);
	const decisions = {
		allow: [...(system.allow ?? []), ...(options.allow ?? [])],
		forbid: [...(system.forbid ?? []), ...(options.forbid ?? [])],
	};
	const expectedRecoveryMs = expectedRecoveryOf(checkers, decisions.allow);
	const createClient = workload.createClient ?? system.createClient;
	const known = nemesesFor(system, registry.nemeses);
	const served = (nemesis: Nemesis): Nemesis => servedPart(nemesis, system, program, runtime);
	const chosen = options.nemeses.map((name) => served(findNemesis(known, name, nodesOf(options))));
	const schedule = scheduleOf(options, known.map(served), runtime);
	const nemeses = [...chosen, ...(schedule?.nemeses ?? [])];
	const test: PreparedTest = {
		options,
		system,
		program,
		variables,
		nodes: nodesOf(options),
		workload,
		createClient: workload.wrapClient?.(createClient) ?? createClient,
		nemeses: chosen,
		schedule,
		promise: promiseOf(system, requestedKinds(options, nemeses)),
		// `progress` judges the operations after the healing.
		checks: prepareChecks(withExpectedRecovery(checkers, expectedRecoveryMs), registry).filter(
			({ name }) => name !== 'progress' || !(isQuiet(options) || workload.hasNoClients),
		),
		decisions,
		recoveryLimitMs: recoveryLimitOf(checkers),
		expectedRecoveryMs,
	};
	assertTime(test, runtime, registry);
	assertActions(test);
	assertClients(test);
	if (options.pace === 'long') assertLongPace(options, runtime);
	if (options.steps !== undefined) assertSteps(test, runtime);
	assertQuorum(test);
	assertFaultPoints(test, runtime);
	if (test.schedule !== undefined) assertTriggers(test.schedule, test.nodes, program, runtime);
	assertKills(test);
	for (const nemesis of nemeses) assertServed(nemesis, test, runtime);
	if (options.scenario === undefined) assertUpgradeFirst(nemeses);
	return test;
}

/** The parts of the registry that a test uses. */
export function partsOf(options: TestOptions, registry: Registry): { system: System; workload: Workload } {
	const system = withFaultOptions(systemOf(registry, options), options);
	const workload = findByName(system.workloads, options.workload, `workload of ${system.name}`);
	return { system, workload: withOptions(workload, options.workloadOptions) };
}

function scheduleOf(options: TestOptions, nemeses: readonly Nemesis[], runtime: Runtime): PlannedSchedule | undefined {
	const { schedule, scenario, timeMs } = options;
	if (schedule === undefined || scenario !== undefined) return undefined;
	const names = nemeses.map(({ name }) => name);
	const actions = nemeses.filter(({ kinds }) => kinds.includes('action')).map(({ name }) => name);
	const statements = parseSchedule(schedule, nodesOf(options), names, actions);
	return planSchedule(statements, nemeses, timeMs, runtime.traits.deterministic);
}

function requestedKinds({ scenario, steps }: TestOptions, nemeses: readonly Nemesis[]): readonly FaultKind[] {
	return [
		...nemeses.flatMap(({ kinds }) => kinds),
		...(scenario?.faults.map(({ fault }) => fault.kind) ?? []),
		...(steps === undefined ? [] : (['crash', 'stop'] as const)),
	];
}

/**
 * Restricts a nemesis that chooses among faults. `crash` only kills nodes whose power cannot fail, and `disk` omits the
 * faults that the program cannot notice. Both omit the faults that the system does not promise to survive.
 */
function servedPart(nemesis: Nemesis, system: System, program: DeployedProgram, runtime: Runtime): Nemesis {
	const promise = promiseOf(system, nemesis.kinds);
	const fits = (member: Nemesis): boolean =>
		member.kinds.every((kind) => promise.has(kind)) &&
		member.kinds.map((kind) => supportOf(runtime, kind, program)).every((one) => one.supported || !one.isUnnoticed);
	if (nemesis.restrictedTo !== undefined && !fits(nemesis)) {
		const restricted = nemesis.restrictedTo(fits);
		if (restricted.kinds.length > 0) return restricted;
	}
	const cutsPower = promise.has('power-failure') && runtime.supportsPowerFailure(program).supported;
	return cutsPower ? nemesis : (nemesis.withoutPowerFailures ?? nemesis);
}

function assertClients({ options, system, workload }: PreparedTest): void {
	if (isQuiet(options) && options.recoveryLimitMs !== undefined)
		throw new UsageError(
			'Expected no `--recovery-limit` with `--recovery-load off`: only clients can measure a recovery',
		);
	if (workload.hasNoClients && options.steps !== undefined)
		throw new UsageError(`Expected \`--time\` instead of \`--steps\`, because \`${system.name}\` has no operations`);
}

function assertKills({ system, program, promise }: PreparedTest): void {
	if (program.kind !== 'node' || promise.has('power-failure') || !promise.has('crash')) return;
	throw new UsageError(
		`Expected \`${system.name}\` not to exclude \`power-failure\`: each crash of a node that uses \`NodeContext\` loses its unsynced writes. Exclude \`crash\` instead`,
	);
}

function assertRuns({ name }: System, program: DeployedProgram, { builtIn }: Registry, runtime: Runtime): void {
	const support = runtime.runs(program);
	if (!support.supported) {
		const advice = adviseOtherRuntimes(program, runtime.name, builtIn);
		throw new UsageError(
			`The runtime \`${runtime.name}\` cannot run the system \`${name}\`: ${support.reason}.${advice}`,
		);
	}
	if (runtime.traits.deterministic || !lacksModule(program, builtIn)) return;
	throw new UsageError(
		`Expected the system \`${name}\` to name its \`module\`, because the nodes of the runtime \`${runtime.name}\` are separate processes that import it. Add \`module: import.meta.url\` to the system, or use \`--runtime sim\``,
	);
}

function assertTime(
	{ createClient, system, program }: PreparedTest,
	{ name, traits }: Runtime,
	{ builtIn }: Registry,
): void {
	if (!traits.deterministic || programTraitsOf(program).hasAddresses || createClient.needsRealTime === undefined)
		return;
	throw new UsageError(
		`The runtime \`${name}\` cannot run the system \`${system.name}\`: ${createClient.needsRealTime}.${adviseOtherRuntimes(program, name, builtIn)}`,
	);
}

function assertActions({ system, program, nodes, options }: PreparedTest): void {
	for (const { fault } of options.scenario?.faults ?? []) if (fault.kind === 'action') actionOf(system, fault.name);
	const replicas = system.replicaData;
	if (replicas !== undefined && nodesOfAction(replicas, nodes).length === 0)
		throw new UsageError(`Expected \`role\` of \`replicaData\` to name a role, got \`${replicas.role}\``);
	for (const name of Object.keys(system.actions ?? {})) {
		if (!programTraitsOf(program).hasAddresses)
			throw new UsageError(`The action \`${name}\` cannot reach \`${system.name}\`, because its nodes have no port`);
		const action = actionOf(system, name);
		if (nodesOfAction(action, nodes).length > 0) continue;
		throw new UsageError(
			`Expected \`role\` of the action \`${name}\` to name some of the nodes ${nodes.join(', ')}, got \`${action.role}\``,
		);
	}
}

function assertSteps({ options, program, system, schedule }: PreparedTest, { name, traits }: Runtime): void {
	if (!traits.deterministic)
		throw new UsageError(`Expected \`--steps\` only with the runtime \`sim\`, got \`${name}\``);
	if (!programTraitsOf(program).isLinuxProgram)
		throw new UsageError(`Expected \`--steps\` only for a Linux program, got \`${system.name}\``);
	const timed = [
		options.scenario === undefined && options.nemeses.length > 0 && `\`--nemesis ${options.nemeses.join()}\``,
		options.heal !== undefined && `\`--heal ${options.heal}\``,
		(schedule?.schedule !== undefined || (schedule?.triggers.length ?? 0) > 0) && 'other statements',
	].find(Boolean);
	if (timed === undefined) return;
	throw new UsageError(
		`Expected \`--steps\` only with triggered faults (\`when n1 reaches …\`), got ${timed}. Other faults need \`--time\``,
	);
}

function assertQuorum({ options, system, workload, nemeses, schedule }: PreparedTest): void {
	if (options.heal === undefined || options.scenario !== undefined) return;
	const obstacle = whyNoQuorum(options, system, workload, [...nemeses, ...(schedule?.nemeses ?? [])]);
	if (obstacle !== undefined) throw new UsageError(`\`--heal quorum\` cannot run: ${obstacle}`);
}

function assertLongPace({ schedule, scenario, steps }: TestOptions, { name, traits }: Runtime): void {
	if (scenario !== undefined) return;
	if (!traits.deterministic)
		throw new UsageError(
			`Expected \`--pace long\` only with the runtime \`sim\`, which skips idle time, got \`${name}\``,
		);
	if (schedule !== undefined)
		throw new UsageError(
			'Expected `--pace long` without `--schedule`. A statement has its own duration: `crash n1 for 2m`',
		);
	if (steps !== undefined) throw new UsageError('Expected `--pace long` without `--steps`, which has its own faults');
}

function assertFaultPoints({ schedule, nemeses, program, options }: PreparedTest, runtime: Runtime): void {
	const aimed = options.scenario?.faults.some(({ fault }) => isAimed(fault)) ? 'The scenario' : undefined;
	const [triggered] = schedule?.triggeredFaults ?? [];
	const waiting = [...nemeses, ...(schedule?.nemeses ?? [])].find(({ waitForCall }) => waitForCall !== undefined);
	const who =
		(triggered && `The statement \`${triggered.name}\``) ?? (waiting && `The nemesis \`${waiting.name}\``) ?? aimed;
	if (who === undefined || (runtime.traits.deterministic && programTraitsOf(program).isLinuxProgram)) return;
	throw new UsageError(
		runtime.traits.deterministic
			? `${who} waits for a fault point, but only Linux programs have fault points: a server, an executable or a Compose project`
			: `${who} waits for a fault point, but the runtime \`${runtime.name}\` does not see the syscalls of a program. Use \`--runtime sim\``,
	);
}

function assertServed(nemesis: Nemesis, { nodes, system, program, options }: PreparedTest, runtime: Runtime): void {
	const { name, kinds } = nemesis;
	const stranger = nemesis.nodes?.find((node) => !nodes.includes(node));
	if (stranger !== undefined) {
		throw new UsageError(
			`Expected the nodes of \`${name}\` to be among ${options.nodeNames?.join(', ') ?? `${nodes[0]} to ${nodes.at(-1)}`}, got \`${stranger}\``,
		);
	}
	const external = nemesis.nodes?.find((node) => externalNodesOf(program).includes(node));
	if (external !== undefined && kinds.some((kind) => ['process', 'disk', 'clock'].includes(familyOf(kind)))) {
		throw new UsageError(
			`Expected \`${name}\` not to hit \`${external}\`, which is external: only its connections can fail`,
		);
	}
	if (
		nodes.length === 1 &&
		options.idleNemeses !== 'allowed' &&
		options.scenario === undefined &&
		kinds.length > 0 &&
		kinds.every((kind) => familyOf(kind) === 'network')
	) {
		throw new UsageError(
			`The nemesis \`${name}\` affects the links between nodes, so a single node would not notice it. Use more --nodes, or another --nemesis`,
		);
	}
	if (system.membership === undefined && kinds.some((kind) => familyOf(kind) === 'membership')) {
		throw new UsageError(
			`The nemesis \`${name}\` changes the members of the cluster, but the system \`${system.name}\` has no operations for this`,
		);
	}
	for (const kind of kinds) {
		const support = supportOf(runtime, kind, program);
		if (support.supported) continue;
		throw new UsageError(
			`The nemesis \`${name}\` needs the fault \`${kind}\`, which the runtime \`${runtime.name}\` cannot inject: ${support.reason}. ` +
				'`npx faultline doctor --json` shows what each runtime can do.',
		);
	}
	const obstacle = whyNoRestart(nemesis, program, runtime);
	if (obstacle !== undefined) throw new UsageError(`The nemesis \`${name}\` cannot run: ${obstacle}`);
	const power = nemesis.cutsPower ? runtime.supportsPowerFailure(program) : undefined;
	if (power?.supported === false) {
		throw new UsageError(
			`The nemesis \`${name}\` needs a power failure, which the runtime \`${runtime.name}\` cannot inject: ${power.reason}`,
		);
	}
}
