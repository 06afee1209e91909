/** The user's decisions about behaviors to review, from configs and from the command line. */
import { existsSync } from 'node:fs';
import { basename, resolve } from 'node:path';
import { behaviorName, type ReviewDecisions } from '../model/index.ts';
import { checkConfig } from './check-config.ts';
import { configFiles, type LoadedConfig } from './config.ts';
import type { MatrixConfig } from './define-config.ts';
import { importModule } from './import-module.ts';

/** The path of the project's `faultline.config.*`, which may not exist: the loaded file if it has such a name, or else the one in the current folder. */
export function projectConfigFile({ file }: Pick<LoadedConfig, 'file'>): string {
	if (file !== null && configFiles.includes(basename(file))) return file;
	return resolve(configFiles.find((name) => existsSync(name)) ?? configFiles[0]!);
}

/**
 * Adds `allow` and `forbid` of the project's config to a file that was loaded in its place, such as a Compose file or the module of a system.
 * Throws a `UsageError` if that config is invalid.
 */
export async function withProjectDecisions(loaded: LoadedConfig): Promise<LoadedConfig> {
	const file = projectConfigFile(loaded);
	if (file === loaded.file || !existsSync(file)) return loaded;
	const configs = [checkConfig(await importModule(file, 'config'), file), loaded.config];
	const allow = configs.flatMap((config) => config.allow ?? []);
	const forbid = configs.flatMap((config) => config.forbid ?? []);
	return { ...loaded, config: { ...loaded.config, allow, forbid } };
}

/** Adds up what configs, their projects and the command line decide for one system. Empty lists are absent. */
export function decisionsFor(
	system: string,
	sources: readonly (Pick<MatrixConfig, 'allow' | 'forbid'> | ReviewDecisions | undefined)[],
): { readonly allow?: readonly string[]; readonly forbid?: readonly string[] } {
	const namesIn = (list: 'allow' | 'forbid'): readonly string[] => {
		const own = sources
			.flatMap((source) => source?.[list] ?? [])
			.flatMap((entry) => {
				if (typeof entry === 'string') return entry;
				return entry.system === system ? entry.behavior : [];
			});
		return [...new Set(own.map(behaviorName))];
	};
	const allow = namesIn('allow');
	const forbid = namesIn('forbid');
	return { ...(allow.length > 0 && { allow }), ...(forbid.length > 0 && { forbid }) };
}
