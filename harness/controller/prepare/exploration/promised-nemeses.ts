/** The nemeses that a test may draw: the system promises to survive them, and the runtime can inject them. */
import {
	actionOf,
	allowsNemesis,
	externalNodesOf,
	familyOf,
	finalChecksOf,
	findNemesis,
	isPossibleWith,
	listsFault,
	type Nemesis,
	needsPeer,
	nemesesFor,
	nodesOfAction,
	ownNodesOf,
	type Program,
	programOf,
	programTraitsOf,
	promiseOf,
	type Registry,
	type ServerContext,
	type ServerProgram,
	type System,
	serversOf,
	type Workload,
} from '../../../model/index.ts';
import { type Runtime, supportOf } from '../../../runtimes/runtime.ts';
import { whyNoRestart } from '../deployment-faults.ts';
import { findsTarget } from './finds-target.ts';

/** All nemeses for a cluster of this size, except those that wait for a fault point. */
export function promisedNemeses(
	system: System,
	registry: Registry,
	runtime: Runtime,
	nodeCount: number,
): readonly Nemesis[] {
	const known = nemesesFor(system, registry.nemeses);
	return [
		...servedNemeses(system, registry, runtime).filter((nemesis) => fitsCluster(nemesis, system, nodeCount)),
		...deploymentNemeses(system, registry, runtime, nodeCount),
		...possibleActions(system, nodeCount).map((name) => findNemesis(known, name)),
	];
}

/** The nemeses that the runtime supports and the system tolerates, except those of deployments and fault points, which have their own draws. */
export function servedNemeses(system: System, registry: Registry, runtime: Runtime): readonly Nemesis[] {
	const program = programOf(system);
	return registry.nemeses
		.filter(({ deployment, waitForCall, needsLongPace }) => (deployment ?? waitForCall ?? needsLongPace) === undefined)
		.filter((nemesis) => canServe(runtime, program, nemesis) && isFor(system, nemesis));
}

/** Each makes one node miss what the others do. */
export const absences: readonly string[] = ['partition-node', 'crash-one'];
/** One nemesis for each way in which a program can be kept waiting. */
const waits: readonly string[] = [
	...absences,
	'partition',
	'partition-reject',
	'pause-one',
	'pause-under-load',
	'clock-skew',
	'connection-outage',
	'fault-point-slow',
	'fault-point-late-answer',
	'fault-point-late-request',
];

/** The nemeses of a run with long faults. */
export function longNemeses(
	system: System,
	registry: Registry,
	runtime: Runtime,
	nodeCount: number,
): readonly Nemesis[] {
	const program = programOf(system);
	const hasTarget = (nemesis: Nemesis): boolean => {
		if (nemesis.waitForCall === undefined) return fitsCluster(nemesis, system, nodeCount);
		return programTraitsOf(program).isLinuxProgram && (nodeCount > 1 || !hitsConnections(nemesis));
	};
	return registry.nemeses
		.filter((nemesis) => waits.includes(nemesis.name) && whyNoRestart(nemesis, program, runtime) === undefined)
		.filter((nemesis) => canServe(runtime, program, nemesis) && isFor(system, nemesis) && hasTarget(nemesis));
}

/** Whether a cluster of this size has a target for the nemesis, and tolerates its traitors. */
export function fitsCluster(nemesis: Nemesis, system: System, nodeCount: number): boolean {
	if (hitsConnections(nemesis)) return nodeCount > 1 || !nemesis.kinds.every(needsPeer);
	const toleratesTraitors = (system.traitorsMax?.(nodeCount) ?? 0) > 0;
	return findsTarget(nemesis, targetCountOf(system, nodeCount)) && (toleratesTraitors || !needsTraitors(nemesis));
}

/** The number of nodes that faults may hit. */
export function targetCountOf(system: System, nodeCount: number): number {
	return nodeCount - externalNodesOf(programOf(system)).length;
}

/** The faults of deployments, which only Linux programs get. */
export function deploymentNemeses(
	system: System,
	registry: Registry,
	runtime: Runtime,
	nodeCount: number,
): readonly Nemesis[] {
	const program = programOf(system);
	if (!programTraitsOf(program).isLinuxProgram) return [];
	return registry.nemeses
		.filter((nemesis) => nemesis.deployment !== undefined && whyNoRestart(nemesis, program, runtime) === undefined)
		.filter(
			(nemesis) =>
				canServe(runtime, program, nemesis) && isFor(system, nemesis) && isPromised(nemesis, system, nodeCount),
		);
}

/** The names of the actions that are possible in a cluster of this size. */
export function possibleActions(system: System, nodeCount: number): readonly string[] {
	if (!promiseOf(system).has('action')) return [];
	const nodes = ownNodesOf(programOf(system));
	return Object.keys(system.actions ?? {}).filter((name) => {
		const action = actionOf(system, name);
		return isPossibleWith(action, nodes === undefined ? nodeCount : nodesOfAction(action, nodes).length);
	});
}

export function hitsConnections({ kinds }: Nemesis): boolean {
	return kinds.some((kind) => familyOf(kind) === 'connection');
}

export function needsTraitors({ kinds, helpsTraitors }: Nemesis): boolean {
	return helpsTraitors === true || kinds.some((kind) => familyOf(kind) === 'traitor');
}

/** Excludes nemeses that have no target in this system, or that violate its assumptions. */
function isFor(system: System, nemesis: Nemesis): boolean {
	const { hasLeader = true, membership, traitorsMax } = system;
	const { aim, kinds } = nemesis;
	if (needsTraitors(nemesis) && traitorsMax === undefined) return false;
	if (system.workloads.every(({ hasNoClients }) => hasNoClients) && kinds.some((kind) => familyOf(kind) === 'load'))
		return false;
	const hasMembers = membership !== undefined || !kinds.some((kind) => familyOf(kind) === 'membership');
	return (aim === undefined || hasLeader) && hasMembers && allowsNemesis(promiseOf(system), nemesis);
}

function canServe(runtime: Runtime, program: Program, nemesis: Nemesis): boolean {
	const isServed = nemesis.kinds.every((kind) => supportOf(runtime, kind, program).supported);
	return isServed && (nemesis.cutsPower === undefined || runtime.supportsPowerFailure(program).supported);
}

/**
 * Few systems promise a downgrade. `clock-leap` delays timers on the wall clock by days, so it needs an explicit promise. It ends with
 * a step back that stays, which other systems get from `clock-setback`, unless that would postpone their work beyond the run.
 */
function isPromised({ deployment }: Nemesis, system: System, nodeCount: number): boolean {
	if (deployment === 'new-address') return nodeCount > 1 && mayMove(system);
	if (deployment === 'reject') return targetCountOf(system, nodeCount) > 1;
	if (deployment === 'clock-leap') return listsFault(system, 'clock-step');
	if (deployment === 'clock-setback')
		return (
			!listsFault(system, 'clock-step') && !system.workloads.some((workload) => hasBackgroundWork({ system, workload }))
		);
	return deployment !== 'downgrade';
}

/** Whether the system promises to survive a new address, or its nodes know each other only by name. */
function mayMove(system: System): boolean {
	if (listsFault(system, 'new-address')) return true;
	// An image may contain addresses, or a proxy that resolves names only at its start.
	if (programOf(system).kind === 'compose') return false;
	// A bootstrap may tell a node the addresses of the others, as `CLUSTER MEET` does.
	return system.bootstrap === undefined && !serversOf(programOf(system)).some(holdsAddresses);
}

const unreachable = (): Promise<never> => Promise.reject(new Error('The nodes do not run yet'));

function holdsAddresses({ command, files, env, port }: ServerProgram): boolean {
	const nodes = ['n1', 'n2', 'n3'];
	const address = () => ({ host: '10.0.0.1', port });
	const contexts = nodes.map(
		(node): ServerContext => ({ node, nodes, address, http: unreachable, connect: unreachable }),
	);
	try {
		return /\b10(\.\d+){3}\b/.test(
			JSON.stringify([env, contexts.map((context) => [command?.(context), files?.(context)])]),
		);
	} catch {
		// The definition needs its real nodes, so nothing is known about it.
		return true;
	}
}

/** Whether the test checks work that a Linux program does after its answers. The timers of other programs ignore the wall clock. */
export function hasBackgroundWork({
	system,
	workload,
}: {
	readonly system: System;
	readonly workload: Workload;
}): boolean {
	const checksWork =
		finalChecksOf(system).some(({ kind }) => kind !== 'always') ||
		workload.checkers.some(({ checker }) => checker === 'exactly-once');
	return checksWork && programTraitsOf(programOf(system)).isLinuxProgram;
}
