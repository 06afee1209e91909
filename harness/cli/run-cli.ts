import yargs, { type Argv, type Options } from 'yargs';
import { assertWritable } from '../controller/store/output-folder.ts';
import { versions } from '../controller/store/versions.ts';
import { standardInput } from '../histories/text/file-source.ts';
import {
	argumentsWithoutSecrets,
	didYouMean,
	maskError,
	outcomeWith,
	textOfError,
	UsageError,
} from '../model/index.ts';
import { type CliEnvironment, type Command, commonOptions, helpOf } from './command.ts';
import { commands } from './commands/index.ts';
import { exitCodeOfError, exitCodes } from './exit-codes.ts';
import { sweepLeftovers } from './lifecycle/sweep.ts';
import { createOutput } from './print/output.ts';
import { printError } from './print/print-error.ts';

const programName = 'npx faultline';

/**
 * Runs a command. Never throws: it prints an error and returns the exit code.
 *
 * @param words the arguments, without the program name
 */
export async function runCli(words: readonly string[], environment: CliEnvironment): Promise<number> {
	const { argv, programArguments } = splitAtDashes(askForHelp(words));
	let isCallRight = false;
	try {
		checkCommandName(argv);
		const call = await parse(argv);
		if (call === undefined) return exitCodes.valid;
		isCallRight = true;
		const { command, args } = call;
		const output = createOutput({ json: args['json'] === true, color: args['color'] as boolean | undefined });
		refuseRepeated(command, args);
		refuseUnusedArguments(command, programArguments);
		refuseUnwritable(args);
		await sweepLeftovers(output);
		// yargs parsed `args` with the options from which `defineCommand` inferred their type.
		return await command.run(args as never, { ...environment, output, programArguments });
	} catch (cause) {
		// The error may quote arguments before the command has found the secrets in them.
		argumentsWithoutSecrets(words);
		const error = maskError(isCallRight ? cause : explainUsageError(cause, argv));
		printError(error, { debug: argv.includes('--debug') });
		if (argv.includes('--json')) printAsJson(error);
		return exitCodeOfError(error);
	}
}

function printAsJson(error: unknown): void {
	const reason = error instanceof Error ? error.message : textOfError(error);
	process.stdout.write(`${JSON.stringify({ outcomes: [outcomeWith({ verdict: 'error', reason })] })}\n`);
}

/** `faultline` and `faultline help` print the general help, `faultline help run` that of a command. */
function askForHelp(words: readonly string[]): readonly string[] {
	if (words.length === 0) return ['--help'];
	return words[0] === 'help' ? [...words.slice(1), '--help'] : words;
}

/** Arguments after `--` belong to the executable under test, or are a command. */
function splitAtDashes(words: readonly string[]) {
	const dashes = words.indexOf('--');
	if (dashes < 0) return { argv: words, programArguments: [] };
	return { argv: words.slice(0, dashes), programArguments: words.slice(dashes + 1) };
}

function refuseUnusedArguments(command: Command, programArguments: readonly string[]): void {
	if (command.passesArguments || programArguments.length === 0) return;
	const got = programArguments.join(' ');
	throw new UsageError(
		`Expected no arguments after \`--\`, because \`faultline ${nameOf(command)}\` does not test executables, got \`${got}\``,
	);
}

/** A command with valid arguments. */
class Call extends Error {
	readonly command: Command;
	readonly args: Readonly<Record<string, unknown>>;

	constructor(command: Command, args: Readonly<Record<string, unknown>>) {
		super(`call of ${command.usage}`);
		this.command = command;
		this.args = args;
	}
}

/** Returns undefined if yargs has printed the help or the version. */
async function parse(argv: readonly string[]): Promise<Call | undefined> {
	try {
		await createParser(argv).parseAsync();
		return undefined;
	} catch (thrown) {
		if (thrown instanceof Call) return thrown;
		throw thrown;
	}
}

function createParser(argv: readonly string[]): Argv {
	// yargs drops the argument `-`, which means standard input.
	const words = argv.map((word) => (word === '-' ? standardInput : word === '--help-all' ? '--help' : word));
	const isShortHelp = !argv.includes('--help-all');
	let parser: Argv = withoutTypeLabels(yargs(words))
		.scriptName(programName)
		.usage('$0 <command>\n\nFault-injection testing for distributed systems. Start with `init` or `run`.')
		.locale('en')
		// After an error no handler runs. Only `runCli` sets the exit code.
		.exitProcess(false)
		.fail(false)
		.strict()
		.version(versions.faultline)
		.help('help', 'Show the usual options')
		.alias('h', 'help')
		.option('help-all', { type: 'boolean', describe: 'Show all options' })
		.wrap(Math.min(120, process.stdout.columns ?? 100))
		.options(commonOptions)
		.demandCommand(1, 'Expected a command, got none');
	for (const command of commands) {
		parser = parser.command(
			command.usage,
			command.description,
			(builder) => build(builder, command, isShortHelp),
			(args) => {
				// After a handler returns, yargs formats the help of the command, which takes longer than all the rest.
				throw new Call(command, args);
			},
		);
	}
	return parser;
}

/** The help then has no `[string]` and `[default: false]`. The types of yargs lack this method. */
function withoutTypeLabels(parser: Argv & { usageConfiguration?(settings: object): Argv }): Argv {
	return parser.usageConfiguration!({ 'hide-types': true });
}

function build(builder: Argv, command: Command, isShortHelp: boolean): Argv {
	const { options, usual = Object.keys(options) } = command;
	const all: Readonly<Record<string, Options>> = { ...options, ...commonOptions };
	let built = builder;
	for (const [name, positional] of Object.entries(command.positionals)) built = built.positional(name, positional);
	built = built.group([...usual], 'Options:');
	for (const [name, option] of Object.entries(all)) built = built.option(name, { ...option, describe: helpOf(option) });
	const others = [...Object.keys(all), 'version'].filter((name) => !usual.includes(name));
	if (isShortHelp) for (const name of others) built = built.hide(name);
	else built = built.group(others, 'More options:');
	// yargs replaces `$0` in the example, but not in its description.
	for (const [example, description] of command.examples)
		built = built.example(example, description.replaceAll('$0', programName));
	return built;
}

/** Rejects repeated options, which yargs would silently collect into a list. */
function refuseRepeated(command: Command, args: Readonly<Record<string, unknown>>): void {
	for (const name of Object.keys({ ...command.options, ...commonOptions })) {
		const value = args[name];
		if (!Array.isArray(value) || command.repeatable.includes(name)) continue;
		throw new UsageError(`Expected \`--${name}\` once, got ${value.map((one) => `\`${one}\``).join(' and ')}`);
	}
}

/** Every command that writes has one of these options. Without this check, an hour of work may be lost at the end. */
function refuseUnwritable({ out, output }: Readonly<Record<string, unknown>>): void {
	if (typeof out === 'string') assertWritable('--out', out, 'folder');
	if (typeof output === 'string') assertWritable('--output', output, 'file');
}

/** Former commands, and the form that replaces each. */
const replacedCommands: ReadonlyMap<string, string> = new Map([
	['show-report', 'report --open'],
	['merge-reports', 'report --merge'],
]);

function checkCommandName(argv: readonly string[]): void {
	const [first] = argv;
	if (first === undefined || first.startsWith('-')) return;
	const replacement = replacedCommands.get(first);
	if (replacement !== undefined) throw new UsageError(`\`${first}\` is now \`${programName} ${replacement}\``);
	const names = commands.map(nameOf);
	if (!names.includes(first)) throw new UsageError(`Expected a command, got \`${first}\`.${didYouMean(first, names)}`);
}

/** Rewrites a yargs error to add a "did you mean" suggestion. */
function explainUsageError(cause: unknown, argv: readonly string[]): Error {
	if (cause instanceof UsageError) return cause;
	const message = cause instanceof Error ? cause.message : String(cause);
	const command = commands.find((candidate) => nameOf(candidate) === argv[0]);
	const unknown = /^Unknown arguments?: ([^,]*)/.exec(message)?.[1];
	if (unknown !== undefined) return new UsageError(explainUnknown(unknown, command, argv), { cause });
	if (command !== undefined && message.startsWith('Not enough non-option arguments')) {
		const call = `Expected \`faultline ${command.usage}\`, got \`faultline ${argv.join(' ')}\``;
		return new UsageError(call, { cause });
	}
	return new UsageError(`${message}. See \`npx faultline --help\`.`, { cause });
}

function explainUnknown(word: string, command: Command | undefined, argv: readonly string[]): string {
	const where = command === undefined ? '`faultline`' : `\`faultline ${nameOf(command)}\``;
	const option = argv
		.map((given) => given.split('=')[0]!)
		.find((given) => /^--?/.test(given) && given.replace(/^-+/, '') === word);
	const hint = argv[0] === 'exec' ? '. Put the command after `--`' : '';
	if (option === undefined) return `Expected no further argument of ${where}, got \`${word}\`${hint}`;
	const known = Object.keys({ ...command?.options, ...commonOptions }).map((name) => `--${name}`);
	return `Expected an option of ${where}, got \`${option}\`${hint}.${didYouMean(option, known)}`;
}

function nameOf(command: Command): string {
	return command.usage.split(' ')[0]!;
}
