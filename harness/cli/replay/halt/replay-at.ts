import { createInterface } from 'node:readline';
import { stateOf } from '../../../controller/replay/halt-state.ts';
import { compareHistories } from '../../../controller/replay/replay.ts';
import { versions } from '../../../controller/store/versions.ts';
import { type Registry, type RunRecord, UsageError } from '../../../model/index.ts';
import { simulation } from '../../../runtimes/index.ts';
import { exitCodes } from '../../exit-codes.ts';
import { type Output, withoutSecrets } from '../../print/output.ts';
import { findTime } from './find-time.ts';
import { formatExactSeconds, formatHaltState } from './format-state.ts';
import { commandWords, nodeOf, type PromptEnvironment, perform, withProgressLine } from './prompt-commands.ts';
import { ReplaySession } from './session.ts';

export interface ReplayAtOptions {
	readonly recorded: RunRecord;
	/** See `findTime`. */
	readonly at: string;
	/** The node whose files the shell works on. */
	readonly shell: string | undefined;
	/** The command to run in the shell or at the prompt. */
	readonly command: readonly string[];
	readonly json: boolean;
	readonly registry: Registry;
	readonly output: Output;
	readonly signal: AbortSignal;
}

/**
 * Replays a simulation up to a given time and lets the user inspect it with a command, a shell or a prompt. Returns the exit
 * code, which is the command's own if one was given.
 */
export async function replayAt(options: ReplayAtOptions): Promise<number> {
	const { recorded, at, registry, output, signal, json, shell, command } = options;
	if (json && (shell !== undefined || command.length > 0)) {
		throw new UsageError('Expected no command with `--json`, which prints the state of all nodes');
	}
	const { time, event } = findTime(at, recorded);
	const session = new ReplaySession(recorded.options, { registry, runtime: simulation, versions, signal });
	try {
		await withProgressLine(output, `going to ${formatExactSeconds(time)}`, () => session.goTo(time));
		const { history } = session.halt;
		const difference = compareHistories(recorded.history, history, history.length);
		if (difference !== null) output.note(`The replay differs from the recorded run before this time. ${difference}`);
		if (event !== undefined) output.note(`${formatExactSeconds(time)}: ${event}`);
		return await inspect({ session, recorded, registry, output: withoutSecrets(output) }, options);
	} finally {
		await session.close();
	}
}

async function inspect(environment: PromptEnvironment, options: ReplayAtOptions): Promise<number> {
	const { session, output } = environment;
	const { shell, command, json } = options;
	if (shell !== undefined) return openShell(session, shell, command);
	if (command.length > 0) return performAll(command.join(' '), environment);
	const state = stateOf(session.halt);
	if (json) output.json(state);
	const { system, seed } = session.options;
	output.line(output.chalk.bold(`${system} · seed ${seed} · ${formatExactSeconds(state.time)} after the start`));
	for (const line of formatHaltState(state)) output.line(line);
	if (!output.live || !process.stdin.isTTY) return exitCodes.valid;
	output.line('`help` lists the commands.');
	return prompt(environment);
}

async function performAll(text: string, environment: PromptEnvironment): Promise<number> {
	for (const line of text.split(';')) {
		const exitCode = await perform(line, environment);
		if (exitCode !== undefined) return exitCode;
	}
	return exitCodes.valid;
}

/** A single argument is a command line for `sh`; several are a program and its arguments. */
async function openShell(session: ReplaySession, name: string, command: readonly string[]): Promise<number> {
	const node = nodeOf(session, name);
	const [first, ...others] = command;
	if (first === undefined && !process.stdin.isTTY) {
		throw new UsageError(`Expected a command, because there is no terminal: \`--shell ${name} -- ls\``);
	}
	using files = session.halt.cluster.openFiles(node);
	if (first === undefined) process.stderr.write(`A copy of the files of ${node}. \`exit\` ends the shell.\n`);
	if (first === undefined) return await files.execute([process.env['SHELL'] ?? '/bin/sh']);
	return await files.execute(others.length === 0 ? ['sh', '-c', first] : [first, ...others]);
}

/** Reads commands from the terminal until one ends the session. Returns the exit code. */
async function prompt(environment: PromptEnvironment): Promise<number> {
	const { session, output } = environment;
	let history: string[] = [];
	for (;;) {
		const line = await readLine(`${formatExactSeconds(session.halt.time)}> `, history);
		if (line === undefined) return exitCodes.valid;
		if (line.trim() === '') continue;
		history = [line, ...history];
		try {
			const exitCode = await perform(line, environment);
			if (exitCode !== undefined) return exitCode;
		} catch (error) {
			if (!(error instanceof UsageError)) throw error;
			output.note(error.message);
		}
	}
}

/** Returns undefined on Ctrl-C or Ctrl-D. Holds the terminal only while it reads. */
function readLine(question: string, history: readonly string[]): Promise<string | undefined> {
	const { stdin: input, stdout } = process;
	const completer = (line: string): [string[], string] => [commandWords.filter((word) => word.startsWith(line)), line];
	const lines = createInterface({ input, output: stdout, history: [...history], completer });
	return new Promise((resolve) => {
		lines.on('close', () => resolve(undefined));
		lines.question(question, (line) => {
			resolve(line);
			lines.close();
		});
	});
}
