/** What `run` and `campaign` test if they are given no system. */
import { readdirSync } from 'node:fs';
import { relative } from 'node:path';
import { resolveOptions } from '../../controller/prepare/resolve-options.ts';
import { runTest } from '../../controller/run-test.ts';
import { versions } from '../../controller/store/versions.ts';
import { type Registry, type SystemChoice, UsageError } from '../../model/index.ts';
import { settingArguments, withoutDecisions } from '../../options/campaign-arguments.ts';
import { type LoadedConfig, namedSystems, withConfig } from '../../options/config.ts';
import { singleTestOptions } from '../../options/test-options.ts';
import { createRuntime } from '../../runtimes/index.ts';
import { RuntimeError } from '../../runtimes/runtime-error.ts';
import {
	chooseSystem,
	clientModuleOf,
	isServer,
	isSystemModule,
	type ServerArguments,
} from '../arguments/program-name.ts';
import type { CommandEnvironment } from '../command.ts';
import { runShown } from '../lifecycle/run-shown.ts';
import { composeFileHere, withoutServices } from './project/find-compose.ts';
import { findStart } from './start/find-start.ts';
import { describeStart, type FoundStart } from './start/found-start.ts';

/** A file that names or defines systems. */
export interface DetectedFile {
	readonly file: string;
	readonly loaded: LoadedConfig;
	/** It is `faultline.config.ts`, which commands need not name. */
	readonly isDefaultConfig?: boolean;
}

/** A service that a command starts. */
export interface DetectedService extends FoundStart {
	/** Neither the user nor the command line of the service names the port. */
	readonly isPortGuessed: boolean;
}

type Arguments = ServerArguments & { readonly config?: string | undefined };

/**
 * Returns the first of these in the current folder: a config that names systems, a Compose file, a service, the only definition.
 * Compiles a service in Go.
 */
export async function detectProject(
	args: Arguments,
	{ registry, output }: CommandEnvironment,
): Promise<DetectedFile | DetectedService | undefined> {
	// The options of a server describe a service, whatever the config names.
	const config = isServer(args) ? undefined : await withConfig(registry, args.config);
	if (config?.file && namedSystems(config.config) !== undefined)
		return {
			file: args.config ?? relative('.', config.file),
			loaded: config,
			isDefaultConfig: args.config === undefined,
		};
	const compose = composeFileHere();
	if (compose !== undefined) {
		const loaded = await withConfig(registry, compose);
		if (loaded.parts?.length !== 0) return { file: compose, loaded };
		output.line(withoutServices(compose));
	}
	const found = await findStart();
	if (found !== undefined) {
		const start = { ...found, port: args.port ?? found.port, openapi: args.openapi ?? found.openapi };
		output.line(`${describeStart(start)}\n`);
		const hasPort = new RegExp(`[ :]${start.port}\\b`).test(start.command);
		return { ...start, isPortGuessed: args.port === undefined && !hasPort };
	}
	const [file, ...others] = definitionsHere();
	if (file === undefined || others.length > 0) return undefined;
	return { file, loaded: await withConfig(registry, file, 'system') };
}

function definitionsHere(): readonly string[] {
	const modules = readdirSync('.').filter((name) => name.includes('.faultline.') && isSystemModule(name));
	return modules.sort().map((name) => `./${name}`);
}

/** The error for when no system is given and `detectProject` finds none. */
export function nothingToTest({ systems }: Pick<Registry, 'systems'>): UsageError {
	const own = definitionsHere();
	if (own.length > 1) return new UsageError(`Expected one of the definitions in this folder: ${own.join(', ')}`);
	return new UsageError(
		[
			'Expected a system, or in this folder a config with `systems`, a compose.yaml, or a service with an OpenAPI description.',
			`Systems: ${systems.map(({ name }) => name).join(', ')}, or an executable like ./node.py`,
			'For a server, give its command and its port: "./shop" --port 8080. `npx faultline init` writes a config and an example.',
		].join('\n'),
	);
}

/** Calls a task that starts the service, and calls it again with the right port if a guessed one was wrong. */
export async function withRightPort<T>(
	service: DetectedService,
	{ output }: CommandEnvironment,
	task: (service: DetectedService) => Promise<T>,
): Promise<T> {
	try {
		return await task(service);
	} catch (error) {
		const port = service.isPortGuessed ? otherPortIn(error) : undefined;
		if (port === undefined) throw error;
		output.line(`It listens on port ${port}.\n`);
		return task({ ...service, port: String(port), isPortGuessed: false });
	}
}

function otherPortIn(error: unknown): number | undefined {
	return error instanceof RuntimeError ? error.details.otherPorts?.[0] : undefined;
}

type TestWords = Parameters<typeof singleTestOptions>[1];

/**
 * Returns the system of a service for a campaign. It starts the service once if its port is a guess: the port is part of the plan,
 * which must be the same in each shard and after an interruption.
 */
export function systemOfService(
	service: DetectedService,
	args: Arguments & Pick<TestWords, 'runtime' | 'env' | 'env-file'>,
	environment: CommandEnvironment,
): Promise<SystemChoice> {
	const words = { runtime: args.runtime?.split(',')[0], env: args.env, 'env-file': args['env-file'] };
	return withRightPort(service, environment, async (start) => {
		const choice = chooseSystem(start.command, environment.programArguments, { ...args, ...start });
		if (start.isPortGuessed)
			await startOnce(
				chooseSystem(start.command, environment.programArguments, { ...args, ...start, 'learn-from': undefined }),
				words,
				environment,
			).catch((error) => {
				// The first run of the campaign reports every other reason.
				const isOther = error instanceof UsageError || error instanceof RuntimeError;
				if (!isOther || otherPortIn(error) !== undefined) throw error;
			});
		return choice;
	});
}

async function startOnce(choice: SystemChoice, words: TestWords, environment: CommandEnvironment): Promise<void> {
	const client = clientModuleOf(choice);
	const loaded = await withConfig(environment.registry, client, client ? 'client' : 'config');
	const { registry } = loaded;
	const given = singleTestOptions(choice, withInherited(words, loaded), registry);
	const options = resolveOptions({ ...given, nemeses: [] }, registry, () => '1');
	const started = new AbortController();
	const common = { registry, versions, runtime: createRuntime(options), onDeployed: () => started.abort() };
	await runShown(environment.output, 'trying the command', (signal) =>
		runTest(options, { ...common, signal: AbortSignal.any([signal, started.signal]) }).catch((error) => {
			if (!started.signal.aborted) throw error;
		}),
	);
}

/** The other settings of a config describe campaigns, but a program has its variables and its promise in every run. */
export function withInherited<Words extends TestWords>(words: Words, { config }: LoadedConfig): Words {
	const settings = settingArguments(withoutDecisions(config));
	const names = ['env', 'env-file', 'include-faults', 'exclude-faults'] as const;
	return { ...words, ...Object.fromEntries(names.map((name) => [name, words[name] ?? settings[name]])) };
}
