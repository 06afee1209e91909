import { createRpcClient } from '../client/rpc-client.ts';
import type { Generator } from '../generator.ts';
import type { CreateNode, NodeContext, NodeProgram } from '../node/node.ts';
import { UsageError } from '../support/errors.ts';
import { actionsOfRole, assertActions, assertEnoughNodes } from './actions.ts';
import { finalChecksOf } from './final-check.ts';
import { assertMutantFields, assertProgramFields, assertSystemFields } from './known-fields.ts';
import { type HasProgram, programOf } from './program.ts';
import { ownNodesOf } from './program-traits.ts';
import { promiseOf } from './promise.ts';
import { knownServersOf, readRoles } from './read-roles.ts';
import type { RoleDefinitions } from './role-definition.ts';
import { actionsWithStandby } from './standby.ts';
import type { System, Workload } from './system.ts';
import type { SimpleNode, SystemDefinition } from './system-definition.ts';

/**
 * Defines a system by its node program and its operations. Nodes with different jobs are the roles in `nodes`: see docs/deployments.md.
 *
 * The defaults: three nodes; a client for Maelstrom's protocol (`createRpcClient`); and a swarm, which draws a new
 * mix of faults for each seed. These fields configure the faults:
 *
 * - `excludeFaults` and `includeFaults` change what the system promises to survive. By default that is every fault, except
 *   damage to synced data. `tolerates` replaces the whole list.
 * - `hasLeader: false` leaves out the nemeses that target a leader. A leader is a node whose `inspect()` returns
 *   `role: 'leader'`. By default a swarm draws both kinds of nemeses.
 * - `nemeses` sets a fixed mix instead, for `run` and for campaigns; `[]` injects no faults.
 *
 * `finalOperations` run after every fault is healed and the recovery time is over. Checkers use these last reads to
 * find out which earlier writes survived. A system that has only background work needs `finalChecks`, and no `operations`.
 *
 * ```ts
 * defineSystem({
 * 	name: 'counter',
 * 	createNode,
 * 	operations: () => repeat({ f: 'increment', value: null }),
 * 	finalOperations: () => limit(3, repeat({ f: 'read', value: null })),
 * 	check: [{ checker: 'linearizability', options: { model: 'counter' } }],
 * });
 * ```
 */
export function defineSystem(definition: SystemDefinition): System {
	assertSystemFields(definition);
	if ('nodes' in definition) return defineSystem(withRoles(definition));
	if ('program' in definition) assertProgramFields(programOf({ name: definition.name, program: definition.program }));
	assertActions(definition);
	if (!Array.isArray(definition.workloads ?? []))
		throw new UsageError(`Expected the \`workloads\` of \`${definition.name}\` to be an array`);
	for (const mutant of definition.mutants ?? []) {
		assertMutantFields(mutant);
		assertProgramFields(programOf(mutant));
	}
	const { operations, finalOperations, mayAlwaysFail, successMin, check, ...given } = definition;
	const rest = 'createNode' in given ? { ...given, createNode: withDefaults(given.createNode) } : given;
	const hasFinalChecks = finalChecksOf(definition).length > 0;
	const workloads = withOwnDefaults(definition) ?? [
		operations === undefined
			? withoutClients(definition, hasFinalChecks)
			: {
					name: 'default',
					description: "The operations of the system's definition.",
					operations,
					// The type requires it with `operations`.
					checkers: check!,
					...(finalOperations && { finalOperations }),
					...(mayAlwaysFail && { mayAlwaysFail }),
					...(successMin !== undefined && { successMin }),
				},
	];
	const system: System = {
		description: rest.name,
		nodeCount: 3,
		createClient: createRpcClient,
		defaultWorkload: workloads[0]?.name ?? 'default',
		nemeses: ['swarm'],
		mutants: [],
		// A swarm draws its load from the defaults of the system.
		...(workloads.length === 1 && workloads[0]?.defaults && { defaults: workloads[0].defaults }),
		...rest,
		...(workloads[0]?.hasNoClients && { defaults: { timeMs: timeWithoutClientsMs, ...rest.defaults } }),
		...ownSizeOf(rest),
		workloads,
	};
	const keepsUsualNemeses = rest.nemeses === undefined && promiseOf(system).has('crash');
	return keepsUsualNemeses ? system : { ...system, workloads: workloads.map(withoutUsualNemeses) };
}

/** A job that runs once a minute meets faults several times. */
const timeWithoutClientsMs = 180_000;

const noOperations: Generator = { next: () => ({ type: 'exhausted' }), update: () => noOperations };

/** The defaults of a workload override those of its system, which would never apply if it has no other workload. */
function withOwnDefaults({ workloads, defaults }: SystemDefinition): readonly Workload[] | undefined {
	const [only, other] = workloads ?? [];
	if (only?.defaults === undefined || other !== undefined || defaults === undefined) return workloads;
	return [{ ...only, defaults: { ...only.defaults, ...defaults } }];
}

function withoutClients(definition: SystemDefinition, hasFinalChecks: boolean): Workload {
	const field = (['createClient', 'finalOperations', 'check'] as const).find((one) => definition[one] !== undefined);
	if (field !== undefined)
		throw new UsageError(`Expected \`${definition.name}\` to have \`operations\`, because it has \`${field}\``);
	if (!hasFinalChecks)
		throw new UsageError(`Expected \`${definition.name}\` to have \`operations\`, \`workloads\` or \`finalChecks\``);
	return {
		name: 'default',
		description: 'No operations. The final checks judge the background work.',
		hasNoClients: true,
		operations: () => noOperations,
		checkers: [],
	};
}

function withoutUsualNemeses(workload: Workload): Workload {
	const { usualNemeses, ...rest } = workload;
	return usualNemeses === undefined ? workload : rest;
}

/** Replaces `nodes` by a program, and adds what its built-in servers need. */
function withRoles({ nodes, ...definition }: SystemDefinition & { readonly nodes: RoleDefinitions }): SystemDefinition {
	const other = ['program', 'createNode', 'nodeCount', 'swarmNodeCounts'].find((field) => field in definition);
	if (other !== undefined)
		throw new UsageError(`Expected \`${definition.name}\` to have either \`nodes\` or \`${other}\`, got both`);
	const program = readRoles(nodes);
	assertEnoughNodes(
		definition,
		program.roles.flatMap((role) => role.nodes),
	);
	const inherited = [...knownServersOf(nodes)]
		.filter(([role]) => program.roles.some(({ name, isExternal }) => name === role && !isExternal))
		.map(([role, server]) => {
			const { standby, nodes } = program.roles.find(({ name }) => name === role)!;
			return standby === undefined
				? actionsOfRole(role, server, nodes.length)
				: actionsWithStandby(role, server, standby);
		});
	const withClients = [definition, ...knownServersOf(nodes).values()];
	return {
		swarmNodeCounts: [program.roles.flatMap((role) => role.nodes).length],
		...(program.roles.every(({ server }) => server.inspect === undefined) && { hasLeader: false }),
		...definition,
		program,
		actions: Object.assign({}, ...inherited, definition.actions),
		loadClient: () => Promise.all(withClients.map((one) => one.loadClient?.())),
	};
}

function ownSizeOf(system: HasProgram & { readonly name: string }): Partial<Pick<System, 'nodeCount'>> {
	const nodes = ownNodesOf(programOf(system));
	return nodes === undefined ? {} : { nodeCount: nodes.length };
}

function withDefaults(create: (node: NodeContext) => SimpleNode): CreateNode {
	return (node) => {
		const program = create(node);
		if (typeof program === 'function') return { start() {}, receive: program, inspect: () => ({}) };
		const { start, inspect } = program;
		if (start !== undefined && inspect !== undefined) return program as NodeProgram;
		// The node may be an instance of a class, so its methods are called on the object itself.
		program.start ??= () => {};
		program.inspect ??= () => ({});
		return program as NodeProgram;
	};
}
