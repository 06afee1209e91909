import type { SystemChoice } from '../../model/index.ts';
import { type LoadedConfig, withConfig } from '../../options/config.ts';
import { isFaultline } from '../../runtimes/shared/host/user-code.ts';
import { chooseSystem, clientModuleOf, isServer, isSystemName, refuseUnusedHints } from '../arguments/program-name.ts';
import type { CommandEnvironment } from '../command.ts';
import { detectProject, systemOfService } from '../run/detect-project.ts';

type Arguments = Parameters<typeof systemOfService>[1] & {
	readonly system?: string | undefined;
	readonly repros?: string | undefined;
	readonly 'last-failed': boolean;
};

/** What a campaign tests. */
export interface CampaignSubject {
	/** Absent if the config or `--system` lists the systems. */
	readonly program?: SystemChoice | undefined;
	/** The file that each run names. Absent for the default config. */
	readonly config: string | undefined;
	load(): Promise<LoadedConfig>;
	/** No system is given, and the current folder has none. */
	readonly isEmpty?: boolean;
}

/** Returns what the arguments name, or else the project in the current folder. */
export async function chooseSubject(args: Arguments, environment: CommandEnvironment): Promise<CampaignSubject> {
	const { registry, programArguments } = environment;
	const ofProgram = (program: SystemChoice, other?: string): CampaignSubject => {
		const client = clientModuleOf(program);
		const config = client ?? other;
		return { program, config, load: () => withConfig(registry, config, client ? 'client' : 'config') };
	};
	const ofFile = (config: string | undefined, loaded?: LoadedConfig): CampaignSubject => {
		refuseUnusedHints(args, config ?? 'a config');
		return { config, load: async () => loaded ?? withConfig(registry, config) };
	};
	if (args.config !== undefined && isSystemName(args.config))
		return ofProgram(chooseSystem(args.config, programArguments, args));
	// With the options of a server, `--system` is one command and no list.
	if (args.system !== undefined && isServer(args))
		return ofProgram(chooseSystem(args.system, programArguments, args), args.config);
	if ((args.config ?? args.system ?? args.repros) !== undefined) return ofFile(args.config);
	// In a checkout of Faultline, a campaign tests the built-in systems, and not the package's own start script.
	if (isFaultline(process.cwd())) return ofFile(undefined);
	const found = await detectProject(args, environment);
	if (found === undefined) return { ...ofFile(undefined), isEmpty: true };
	if ('loaded' in found) return ofFile(found.isDefaultConfig ? undefined : found.file, found.loaded);
	// The failed runs name their command and their port.
	return args['last-failed'] ? ofFile(undefined) : ofProgram(await systemOfService(found, args, environment));
}
