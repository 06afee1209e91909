import type { NodeId } from '../node/message.ts';
import type { Program, Role, RolesProgram, ServerProgram } from './program.ts';

/** The programs whose nodes are servers that Faultline starts. */
export type Servers = ServerProgram | RolesProgram;

/** The roles of a cluster. All nodes of a `ServerProgram` have the same one. */
export function rolesOf(program: Servers, nodes: readonly NodeId[]): readonly Role[] {
	if (program.kind === 'roles') return program.roles;
	return [{ nodes, server: program, after: [], isExternal: false, isContact: true }];
}

/** The role of one of `nodes`. */
export function roleOf(program: Servers, nodes: readonly NodeId[], node: NodeId): Role {
	const role = rolesOf(program, nodes).find((one) => one.nodes.includes(node));
	if (role === undefined) throw new Error(`Expected one of the nodes ${nodes.join(', ')}, got ${node}`);
	return role;
}

/** The nodes that must be ready before the first start of a node of this role. */
export function dependenciesOf(
	{ nodes, after }: Pick<Role, 'nodes' | 'after'>,
	{ startsInTurn }: Pick<ServerProgram, 'startsInTurn'>,
	node: NodeId,
): readonly NodeId[] {
	return startsInTurn ? [...after, ...nodes.slice(0, nodes.indexOf(node))] : after;
}

/** The groups of nodes that may hold copies of the same data: those of each role that is not external, or all. */
export function replicaGroupsOf(program: Program, nodes: readonly NodeId[]): readonly (readonly NodeId[])[] {
	if (program.kind !== 'roles') return [nodes];
	return program.roles.filter(({ isExternal }) => !isExternal).map((role) => role.nodes);
}

/** The server that a node runs. */
export function serverOf(program: Servers, node: NodeId): ServerProgram {
	return program.kind === 'server' ? program : roleOf(program, [], node).server;
}

/** The server of each role. Empty for other kinds of programs. */
export function serversOf(program: Program): readonly ServerProgram[] {
	if (program.kind === 'server') return [program];
	return program.kind === 'roles' ? program.roles.map(({ server }) => server) : [];
}

/** Replaces the server of each role. Other kinds of programs stay as they are. */
export function mapServers<Given extends Program>(
	program: Given,
	change: (server: ServerProgram) => ServerProgram,
): Given {
	const given: Program = program;
	if (given.kind === 'server') return change(given) as Given;
	if (given.kind !== 'roles') return program;
	return { ...program, roles: given.roles.map((role) => ({ ...role, server: change(role.server) })) };
}

/** The nodes that stand for third parties. Faults may hit only their connections. */
export function externalNodesOf(program: Program): readonly NodeId[] {
	return program.kind === 'roles'
		? program.roles.filter(({ isExternal }) => isExternal).flatMap(({ nodes }) => nodes)
		: [];
}

/** The nodes of the built-in servers that the user's programs use. Empty if the user has no program of their own. */
export function infrastructureOf(program: Program): readonly NodeId[] {
	if (program.kind === 'compose') return program.infrastructure ?? [];
	const roles = program.kind === 'roles' ? program.roles.filter(({ isExternal }) => !isExternal) : [];
	const builtIn = roles.filter(({ isBuiltIn }) => isBuiltIn);
	return builtIn.length === roles.length ? [] : builtIn.flatMap(({ nodes }) => nodes);
}

/** The nodes that nemeses choose from: all that are not external. */
export function targetsOf(program: Program, nodes: readonly NodeId[]): readonly NodeId[] {
	const external = externalNodesOf(program);
	return nodes.filter((node) => !external.includes(node));
}

/** The names under which each node is known to the others: its own, and that of its role. */
export function hostNamesOf(program: Servers, nodes: readonly NodeId[]): ReadonlyMap<NodeId, readonly string[]> {
	const entries = rolesOf(program, nodes).flatMap(({ name, nodes: members }) =>
		members.map((node) => [node, name === undefined || name === node ? [node] : [node, name]] as const),
	);
	return new Map(entries);
}
