import { faultKinds } from '../fault/fault-traits.ts';
import { didYouMean, UsageError } from '../support/errors.ts';
import type { Action, ReplicaData } from './actions.ts';
import { noWasmServers, type Program, type Setting, type Upgrade } from './program.ts';
import { assertFaultNames } from './promise.ts';
import type { CommandRole, ServerRole } from './role-definition.ts';
import type { Mutant } from './system.ts';
import type { SystemDefinition } from './system-definition.ts';

/** The fields of any member of a union. */
type FieldOf<Union> = Union extends unknown ? keyof Union : never;
type Fields<Union> = Readonly<Record<FieldOf<Union>, true>>;

const system: Fields<SystemDefinition> = {
	name: true,
	description: true,
	nodeCount: true,
	nodeCountMin: true,
	nodeCountMax: true,
	module: true,
	program: true,
	dependencyProgram: true,
	standbySupport: true,
	nodes: true,
	createNode: true,
	bootstrap: true,
	finalChecks: true,
	createClient: true,
	loadClient: true,
	workloads: true,
	defaultWorkload: true,
	operations: true,
	finalOperations: true,
	mayAlwaysFail: true,
	successMin: true,
	check: true,
	nemeses: true,
	usualNemeses: true,
	mutants: true,
	invariants: true,
	assertions: true,
	describeChange: true,
	defaults: true,
	hasLeader: true,
	tolerates: true,
	includeFaults: true,
	excludeFaults: true,
	allow: true,
	forbid: true,
	hasChecksums: true,
	toleratesMinorityDamage: true,
	servesWithMajority: true,
	traitorsMax: true,
	membership: true,
	actions: true,
	replicaData: true,
	checkIntegrity: true,
	swarmNodeCounts: true,
	firstNode: true,
	services: true,
};

const mutant: Fields<Mutant> = {
	name: true,
	description: true,
	seenIn: true,
	breaks: true,
	workload: true,
	program: true,
	createNode: true,
};

const programs: { readonly [Kind in Program['kind']]: Fields<Extract<Program, { readonly kind: Kind }>> } = {
	node: { kind: true, createNode: true },
	executable: { kind: true, protocol: true, command: true, env: true },
	wasi: { kind: true, file: true, args: true, env: true },
	server: {
		kind: true,
		image: true,
		packages: true,
		executables: true,
		needs: true,
		alternatives: true,
		debianRelease: true,
		port: true,
		forwardsPort: true,
		dataFolder: true,
		command: true,
		setup: true,
		clonesSetup: true,
		startsInTurn: true,
		documentedExits: true,
		documentedDelays: true,
		knownBugs: true,
		upgrade: true,
		settings: true,
		env: true,
		files: true,
		isReady: true,
		inspect: true,
	},
	roles: { kind: true, roles: true },
	compose: {
		kind: true,
		compose: true,
		isOwnCopy: true,
		services: true,
		infrastructure: true,
		isReady: true,
		inspect: true,
	},
};

const upgrade: Fields<Upgrade> = { command: true, executable: true, env: true };
const setting: Fields<Setting> = { args: true, env: true, startsInTurn: true, isReady: true };
const replicaData: Fields<ReplicaData> = { role: true, read: true };
const action: Fields<Action> = {
	run: true,
	role: true,
	among: true,
	nodeCountMin: true,
	nodeCountMax: true,
	interruptsService: true,
	isInherited: true,
	timeoutMs: true,
	restore: true,
	writes: true,
};

const roleOptions = { replicas: true, dependsOn: true, external: true } as const;
const serverRole: Fields<ServerRole> = { ...roleOptions, server: true, standby: true };
const commandRole: Fields<CommandRole> = { ...roleOptions, ...programs.server, sidecars: true };

/** Throws a `UsageError` for a field that does not exist: many systems are written without a type checker. */
export function assertSystemFields(
	definition: Pick<SystemDefinition, 'actions' | 'replicaData' | 'tolerates' | 'includeFaults' | 'excludeFaults'>,
): void {
	assertFields(definition, system, 'a system');
	assertFaultNames('tolerates', definition.tolerates ?? [], faultKinds);
	for (const field of ['includeFaults', 'excludeFaults'] as const) assertFaultNames(field, definition[field] ?? []);
	assertFields(definition.replicaData ?? {}, replicaData, '`replicaData`');
	for (const [name, given] of Object.entries(definition.actions ?? {}))
		if (typeof given === 'object' && given !== null) assertFields(given, action, `the action \`${name}\``);
}

/** See `assertSystemFields`. */
export function assertMutantFields(given: Mutant): void {
	assertFields(given, mutant, `the mutant \`${given.name}\``);
}

/** See `assertSystemFields`. */
export function assertProgramFields(program: Program): void {
	if (program.kind === 'server' && ('wasi' in program || ('file' in program && String(program.file).endsWith('.wasm'))))
		throw new UsageError(`A program with a \`port\` cannot be a .wasm file. ${noWasmServers}`);
	assertFields(program, programs[program.kind], '`program`');
	if (program.kind === 'server') assertServerFields(program, '`program`');
}

/** See `assertSystemFields`. */
export function assertRoleFields(name: string, role: CommandRole | ServerRole): void {
	assertFields(role, 'server' in role ? serverRole : commandRole, `the role \`${name}\``);
	if (!('server' in role)) assertServerFields(role, `the role \`${name}\``);
}

function assertServerFields({ upgrade, settings = {} }: Pick<CommandRole, 'upgrade' | 'settings'>, of: string): void {
	assertUpgrade(upgrade, of);
	for (const [name, given] of Object.entries(settings)) assertSetting(given, `the setting \`${name}\` of ${of}`);
}

function assertSetting(given: Setting, of: string): void {
	assertFields(given, setting, of);
	if (given.args !== undefined && !Array.isArray(given.args) && typeof given.args !== 'function')
		throw new UsageError(`Expected \`args\` of ${of} to be a list or a function, got ${JSON.stringify(given.args)}`);
}

function assertUpgrade(given: Upgrade | undefined, of: string): void {
	if (given === undefined) return;
	assertFields(given, upgrade, `\`upgrade\` of ${of}`);
	if (Object.values(given).every((value) => value === undefined))
		throw new UsageError(`Expected \`upgrade\` of ${of} to have \`command\`, \`executable\` or \`env\``);
}

/** A text such as `'false'` would count as true. */
const switches = [
	'hasLeader',
	'hasChecksums',
	'toleratesMinorityDamage',
	'servesWithMajority',
	'startsInTurn',
	'clonesSetup',
	'external',
];

function assertTypes(given: object, of: string): void {
	for (const [name, value] of Object.entries(given)) {
		const expected = switches.includes(name) ? 'boolean' : name === 'isReady' ? 'function' : typeof value;
		if (value !== undefined && typeof value !== expected)
			throw new UsageError(`Expected \`${name}\` of ${of} to be a ${expected}, got ${JSON.stringify(value)}`);
	}
}

function assertFields(given: object, known: object, of: string): void {
	assertTypes(given, of);
	const names = Object.keys(known).filter((name) => name !== 'kind');
	const unknown = Object.keys(given).find((name) => !Object.hasOwn(known, name));
	if (unknown !== undefined) {
		throw new UsageError(`Expected a field of ${of}, got \`${unknown}\`.${didYouMean(unknown, names)}`);
	}
}
