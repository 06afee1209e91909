import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import {
	type ComposePart,
	type CreateClient,
	type Nemesis,
	type Registry,
	type System,
	UsageError,
} from '../model/index.ts';
import { isFaultline } from '../runtimes/shared/host/user-code.ts';
import { checkConfig } from './check-config.ts';
import type { FaultlineConfig, MatrixConfig } from './define-config.ts';
import { loadModule } from './import-module.ts';
import { type GivenSystem, isOwnSystem } from './system-choice.ts';

/** The names of the config in the current folder, in the order of precedence. */
export const configFiles: readonly string[] = [
	'faultline.config.ts',
	'faultline.config.mts',
	'faultline.config.js',
	'faultline.config.mjs',
];

export interface LoadedConfig {
	readonly config: FaultlineConfig;
	/** The registry with the config's own parts before the built-in ones. */
	readonly registry: Registry;
	/** The path of the config file, if there is one. */
	readonly file: string | null;
	/** The services of a Compose project, if that is the file. */
	readonly parts?: readonly ComposePart[];
}

/**
 * Reads the named config file, or the one in the current folder. Throws a `UsageError` if it is invalid.
 *
 * @param what the file must export, for errors
 */
export async function withConfig(
	registry: Registry,
	named: string | undefined,
	what: 'config' | 'client' | 'system' = 'config',
): Promise<LoadedConfig> {
	const file = named ?? configFiles.find((name) => existsSync(name));
	if (file === undefined) return { config: {}, registry, file: null };
	if (isComposeFile(file)) return withProject(registry, file);
	const { exported, reload } = await loadModule(file, what);
	if (what === 'client' && typeof exported !== 'function')
		throw new UsageError(`Expected ${file} to export a client as its default: export default asyncClient(…)`);
	const path = resolve(file);
	const join = (base: Registry, given: unknown): LoadedConfig =>
		typeof given === 'function'
			? withClient(base, given as CreateClient, path)
			: joinConfig(base, checkConfig(given, file), path);
	const loaded = join(registry, exported);
	let isUsed = false;
	const withFreshParts = async (base: Registry): Promise<Registry> => {
		if (isUsed) return join(base, await reload()).registry;
		isUsed = true;
		return base;
	};
	return { ...loaded, registry: { ...loaded.registry, withFreshParts } };
}

/** Whether a file describes a Docker Compose project: `compose.yaml`. */
export function isComposeFile(file: string): boolean {
	return /\.ya?ml$/.test(file);
}

/** The services of a Compose project that Faultline knows are systems. */
async function withProject(registry: Registry, file: string): Promise<LoadedConfig> {
	// Loaded lazily, so that other commands start faster.
	const { readProject } = await import('../runtimes/shared/compose/read-project.ts');
	const parts = registry.partsOfProject?.(await readProject(file)) ?? [];
	const systems = parts.flatMap(({ system }) => system ?? []);
	const others = parts
		.flatMap(({ alternatives = {} }) => Object.values(alternatives))
		.flatMap(({ system }) => system ?? []);
	const withOthers = { ...registry, servers: [...(registry.servers ?? []), ...others] };
	return { ...joinConfig(withOthers, { systems }, resolve(file)), parts };
}

/** A module may export only the client for a server that is given as a command line. */
function withClient(registry: Registry, client: CreateClient, file: string): LoadedConfig {
	return { config: {}, registry: { ...registry, client, config: file }, file };
}

/** Merges a config's systems, nemeses and checkers into the registry. */
export function joinConfig(registry: Registry, config: FaultlineConfig, file: string | null): LoadedConfig {
	const matrices: readonly MatrixConfig[] = [config, ...(config.projects ?? [])];
	return {
		config,
		registry: {
			...registry,
			systems: [...matrices.flatMap(ownSystems), ...registry.systems],
			nemeses: [...matrices.flatMap(ownNemeses), ...registry.nemeses],
			checkers: [...(config.checkers ?? []), ...registry.checkers],
			...(file !== null && { config: file }),
		},
		file,
	};
}

export function ownSystems({ systems = [] }: MatrixConfig): readonly System[] {
	return systems.filter(isOwnSystem);
}

function ownNemeses({ nemeses = [] }: MatrixConfig): readonly Nemesis[] {
	return nemeses.filter((nemesis): nemesis is Nemesis => typeof nemesis !== 'string' && !Array.isArray(nemesis));
}

/** The systems of a config and of its projects, each once. Undefined if it has no `systems`. */
export function namedSystems(config: FaultlineConfig): readonly GivenSystem[] | undefined {
	const lists = [config, ...(config.projects ?? [])].flatMap(({ systems }) => (systems === undefined ? [] : [systems]));
	return lists.length === 0 ? undefined : [...new Set(lists.flat())];
}

/**
 * Rejects a campaign that names no system outside a checkout of Faultline, because it would test only the built-in
 * systems and not the user's project. Throws a `UsageError`.
 */
export function assertSystemsNamed(named: string | undefined, { config, file }: LoadedConfig): void {
	if ((named ?? namedSystems(config)) !== undefined || isFaultline(process.cwd())) return;
	const where = file === null ? `there is no ${configFiles[0]} in ${process.cwd()}` : `${file} names no \`systems\``;
	throw new UsageError(
		`Expected a system to test: ${where}. Write \`export default defineConfig({ systems: [yourSystem] })\` there, or name a built-in system, as in \`--system raft\``,
	);
}
