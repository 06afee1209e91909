import type { InferredOptionTypes, Options, PositionalOptions } from 'yargs';
import type { ExecutorOptions, JobExecutor } from '../campaign/workers/executor.ts';
import type { Registry, RuntimeName } from '../model/index.ts';
import type { Output } from './print/output.ts';

/** What `bin/faultline.ts` gives to the command line. */
export interface CliEnvironment {
	readonly registry: Registry;
	/** The module that runs one simulation of a campaign in a thread: `bin/campaign-worker`. */
	readonly workerFile: string;
	createExecutor(runtime: RuntimeName, options: ExecutorOptions): JobExecutor;
}

/** The environment of a command. */
export interface CommandEnvironment extends CliEnvironment {
	readonly output: Output;
	/** Arguments after `--`: for the executable under test, or a command. */
	readonly programArguments: readonly string[];
}

/** One CLI command. */
export interface Command {
	/** The command with its positional arguments: `run <system>`. */
	readonly usage: string;
	/** One sentence. */
	readonly description: string;
	readonly positionals: Readonly<Record<string, PositionalOptions>>;
	readonly options: Readonly<Record<string, Options>>;
	/** The options that `--help` shows, in this order. `--help-all` shows the others too. Default: all. */
	readonly usual?: readonly string[];
	/** Options that may be given several times. */
	readonly repeatable: readonly string[];
	/** The command takes the arguments after `--`. */
	readonly passesArguments: boolean;
	readonly examples: readonly (readonly [command: string, description: string])[];
	/** Returns the exit code: one of `exitCodes`, or that of a user-supplied command. */
	run(args: never, environment: CommandEnvironment): Promise<number>;
}

/** Infers the argument types of `run` from the positionals and options in the same definition. */
export function defineCommand<
	const Positionals extends Readonly<Record<string, Options & PositionalOptions>>,
	const Declared extends Readonly<Record<string, Options>>,
>(command: {
	readonly usage: string;
	readonly description: string;
	readonly positionals?: Positionals;
	readonly options: Declared;
	readonly usual?: readonly NoInfer<keyof Declared & string>[];
	readonly repeatable?: readonly string[];
	readonly passesArguments?: boolean;
	readonly examples?: readonly (readonly [command: string, description: string])[];
	run(
		args: InferredOptionTypes<Positionals> & InferredOptionTypes<Declared>,
		environment: CommandEnvironment,
	): Promise<number>;
}): Command {
	return { positionals: {}, repeatable: [], passesArguments: false, examples: [], ...command };
}

/**
 * An option with a value. Every value is a string, so that 64-bit seeds stay exact and errors show the original text.
 */
export interface TextOption extends Options {
	readonly type: 'string';
}

/** An option without a value. */
export interface Flag extends Options {
	readonly type: 'boolean';
	readonly default: boolean;
}

export function text(describe: string): TextOption {
	return { type: 'string', requiresArg: true, describe };
}

export function textWithDefault(value: string, describe: string): TextOption & { readonly default: string } {
	return { ...text(describe), default: value };
}

export function flag(describe: string): Flag {
	return { type: 'boolean', default: false, describe };
}

/** The description of an option, with its default. */
export function helpOf({ describe = '', default: value }: Options): string {
	return value === undefined || value === false ? describe : `${describe} [default: ${value}]`;
}

export const jsonOption: { readonly json: Flag } = {
	json: flag('Print only JSON on stdout'),
};

export const configOption: { readonly config: TextOption } = {
	config: text('Config file [default: faultline.config.ts, if it exists]'),
};

/** Options that every command has. */
export const commonOptions: { readonly color: Options & { readonly type: 'boolean' }; readonly debug: Flag } = {
	color: { type: 'boolean', describe: 'Use colours [default: on a terminal, unless NO_COLOR or CI is set]' },
	debug: flag('Print stack traces of errors'),
};
