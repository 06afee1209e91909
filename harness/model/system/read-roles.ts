import { didYouMean, UsageError } from '../support/errors.ts';
import { upgradedCommand } from './changed-commands.ts';
import { nodesOfService } from './compose.ts';
import { assertRoleFields } from './known-fields.ts';
import { programOf, type Role, type RolesProgram, type ServerContext, type ServerProgram } from './program.ts';
import {
	type CommandRole,
	type KnownServerSystem,
	longFormOf,
	type RoleDefinitions,
	type ServerRole,
} from './role-definition.ts';

type Definitions = ReadonlyMap<string, CommandRole | ServerRole>;

/** The report's page imports this module too, and has no types of Node.js. */
declare const process: { cwd(): string };

const replicasMax = 64;

/** Reads the `nodes` of a definition. Throws a `UsageError` that names the role and the field. */
export function readRoles(nodes: RoleDefinitions): RolesProgram {
	const definitions = definitionsOf(nodes);
	assertStartOrder(definitions);
	const nodesOf = (name: string) => nodesOfService({ name, replicas: replicasOf(name, definitions.get(name)!) });
	const contacts = contactsOf(definitions);
	const roles = [...definitions].map(
		([name, role]): Role => ({
			name,
			nodes: nodesOf(name),
			server: 'server' in role ? knownServer(name, role.server, nodesOf(name).length) : commandServer(name, role),
			...('server' in role && { isBuiltIn: true, ...withStandby(name, role) }),
			after: (role.dependsOn ?? []).flatMap(nodesOf),
			isExternal: role.external === true,
			isContact: contacts.includes(name),
		}),
	);
	assertDistinctNames(roles);
	if (roles.every(({ isExternal }) => isExternal))
		throw new UsageError('Expected a role in `nodes` that is not external');
	return { kind: 'roles', roles };
}

/** The built-in servers among the roles, by the name of the role. */
export function knownServersOf(nodes: RoleDefinitions): ReadonlyMap<string, KnownServerSystem> {
	const entries = [...definitionsOf(nodes)];
	return new Map(entries.flatMap(([name, role]) => ('server' in role ? [[name, role.server] as const] : [])));
}

function definitionsOf(nodes: RoleDefinitions): Definitions {
	if (typeof nodes !== 'object' || nodes === null || Array.isArray(nodes))
		throw new UsageError('Expected `nodes` to be an object with a field for each role. For a number, use `nodeCount`');
	return new Map(
		Object.entries(nodes).map(([name, given]) => {
			// Clients are named `c0`, `c1`, …
			if (!/^[a-z]([a-z\d-]*[a-z\d])?$/.test(name) || /^(c\d+|localhost)$/.test(name))
				throw new UsageError(`Expected the name of a role to be a host name such as \`api\`, got \`${name}\``);
			if (typeof given !== 'object' || given === null)
				throw new UsageError(`Expected the role \`${name}\` to be an object or a built-in server, got ${typeof given}`);
			const role = longFormOf(given);
			assertRoleFields(name, role);
			return [name, role];
		}),
	);
}

function replicasOf(name: string, role: CommandRole | ServerRole): number {
	const { nodeCountMin: min = 1, nodeCountMax: max = replicasMax } = 'server' in role ? role.server : {};
	const { replicas = 'server' in role && role.standby ? 2 : min } = role;
	if (Number.isInteger(replicas) && replicas >= min && replicas <= max) return replicas;
	const range = min === max ? min : `from ${min} to ${max}`;
	throw new UsageError(`Expected \`replicas\` of the role \`${name}\` to be ${range}, got ${replicas}`);
}

function assertStartOrder(definitions: Definitions): void {
	const visit = (name: string, path: readonly string[]): void => {
		if (path.includes(name))
			throw new UsageError(`Expected no cycle in \`dependsOn\`, got ${[...path, name].join(' → ')}`);
		const { dependsOn = [] } = definitions.get(name)!;
		if (!Array.isArray(dependsOn))
			throw new UsageError(`Expected \`dependsOn\` of the role \`${name}\` to be a list of roles`);
		for (const other of dependsOn) {
			if (!definitions.has(other)) {
				const hint = didYouMean(other, [...definitions.keys()]);
				throw new UsageError(`Expected \`dependsOn\` of the role \`${name}\` to name a role, got \`${other}\`.${hint}`);
			}
			visit(other, [...path, name]);
		}
	};
	for (const name of definitions.keys()) visit(name, []);
}

function assertDistinctNames(roles: readonly Role[]): void {
	const names = roles.flatMap(({ name, nodes }) => [...new Set([name, ...nodes])]);
	const twice = names.find((name, index) => names.indexOf(name) !== index);
	if (twice !== undefined)
		throw new UsageError(`Expected distinct names of roles and replicas, got \`${twice}\` twice`);
}

/** Clients contact the front of a deployment: the user's servers on which no other server with a port depends. */
function contactsOf(definitions: Definitions): readonly string[] {
	const listening = [...definitions].filter(
		([, role]) => !role.external && ('server' in role || role.port !== undefined),
	);
	const own = listening.filter(([, role]) => !('server' in role));
	const candidates = own.length > 0 ? own : listening;
	const isNeeded = (name: string): boolean => candidates.some(([, { dependsOn }]) => dependsOn?.includes(name));
	return candidates.map(([name]) => name).filter((name) => !isNeeded(name));
}

function knownServer(name: string, system: KnownServerSystem, replicas: number): ServerProgram {
	const program = system?.dependencyProgram ?? (system?.program && programOf(system));
	if (program?.kind !== 'server') {
		throw new UsageError(
			`Expected the role \`${name}\` to have a built-in server such as \`postgresql\`, got \`${system?.name}\``,
		);
	}
	// A single node is always the leader, and each poll costs CPU time.
	const { inspect: _, ...single } = program;
	return replicas === 1 ? single : program;
}

function withStandby(name: string, { server, standby = false, replicas }: ServerRole): Partial<Role> {
	if (standby === false) return {};
	if (standby !== true && standby !== 'asynchronous')
		throw new UsageError(
			`Expected \`standby\` of the role \`${name}\` to be true or 'asynchronous', got \`${standby}\``,
		);
	if (replicas !== undefined)
		throw new UsageError(`Expected the role \`${name}\` to have \`standby\` or \`replicas\`, got both`);
	if (server.standbySupport === undefined)
		throw new UsageError(`Expected \`standby\` only for \`postgresql\` and \`redis\`, got it for \`${server.name}\``);
	return { server: server.standbySupport.program, standby: standby === true ? 'synchronous' : standby };
}

function commandServer(name: string, role: CommandRole): ServerProgram {
	const { replicas: _, dependsOn: __, external: ___, command, sidecars = [], port, ...rest } = role;
	if (command === undefined && (rest.image === undefined || sidecars.length > 0))
		throw new UsageError(`Expected the role \`${name}\` to have a \`command\``);
	if (port !== undefined && !(Number.isInteger(port) && port > 0 && port < 65_536))
		throw new UsageError(`Expected \`port\` of the role \`${name}\` to be a number from 1 to 65535, got \`${port}\``);
	for (const words of typeof command === 'function' || command === undefined ? sidecars : [command, ...sidecars])
		assertWords(name, words);
	const ownAt = (context: ServerContext) => (typeof command === 'function' ? command(context) : command!);
	const commandAt = (context: ServerContext) => withSidecars(ownAt(context), sidecars);
	const { upgrade } = rest;
	const upgradedAt = (context: ServerContext) =>
		withSidecars(upgradedCommand(ownAt(context), upgrade!, context), sidecars);
	return {
		kind: 'server',
		port: port ?? 0,
		...(rest.image === undefined && { dataFolder: process.cwd() }),
		...(command !== undefined && { command: commandAt }),
		...rest,
		...(upgrade &&
			sidecars.length > 0 && { upgrade: { ...(upgrade.env && { env: upgrade.env }), command: upgradedAt } }),
	};
}

function assertWords(name: string, words: readonly string[]): void {
	if (Array.isArray(words) && words.length > 0 && words.every((word) => typeof word === 'string')) return;
	throw new UsageError(
		`Expected a command of the role \`${name}\` to be a list of strings such as ['node', 'api.js'], got ${JSON.stringify(words)}`,
	);
}

/** The words stay arguments of the shell, so that they need no quotes and their paths are resolved as in any command. */
function withSidecars(command: readonly string[], sidecars: readonly (readonly string[])[]): readonly string[] {
	if (sidecars.length === 0) return command;
	let count = 0;
	const parameters = (words: readonly string[]): string => words.map(() => `"\${${++count}}"`).join(' ');
	const started = sidecars.map(
		(words, index) => `(${parameters(words)}; echo "sidecar ${index + 1} exited with code $?" >&2; kill -KILL $$) &`,
	);
	return ['sh', '-c', [...started, `shift ${count}`, 'exec "$@"'].join('\n'), 'sh', ...sidecars.flat(), ...command];
}
