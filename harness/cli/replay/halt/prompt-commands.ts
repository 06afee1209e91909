import { activeFaults, pendingOperations, stateOf, viewOf } from '../../../controller/replay/halt-state.ts';
import { compare } from '../../../controller/replay/replay.ts';
import { didYouMean, type NodeId, type Registry, type RunRecord, UsageError } from '../../../model/index.ts';
import { parseDurationMs } from '../../../options/parse.ts';
import { exitCodeOf, exitCodes } from '../../exit-codes.ts';
import type { Output } from '../../print/output.ts';
import { startProgress } from '../../print/progress.ts';
import {
	formatExactSeconds,
	formatFaults,
	formatHaltState,
	formatOperations,
	formatProcesses,
	formatSocket,
} from './format-state.ts';
import type { ReplaySession } from './session.ts';

/** What the commands of the prompt use. */
export interface PromptEnvironment {
	readonly session: ReplaySession;
	readonly recorded: RunRecord;
	readonly registry: Registry;
	readonly output: Output;
}

interface PromptCommand {
	readonly usage: string;
	readonly description: string;
	/** Its groups are the arguments of `run`. */
	readonly pattern: RegExp;
	/** Returns the exit code if it ends the session. */
	run(environment: PromptEnvironment, argument: string): Promise<number | undefined> | undefined;
}

/** Applies on a terminal only; piped output gets all lines. */
const logLines = 20;

const commands: readonly PromptCommand[] = [
	{
		usage: 'nodes',
		description: 'the state of all nodes, with faults and operations',
		pattern: /^nodes$/,
		run: ({ session, output }) => print(output, formatHaltState(stateOf(session.halt))),
	},
	{
		usage: 'ps n1',
		description: 'the processes of a node',
		pattern: /^ps (\S+)$/,
		run: ({ session, output }, name) => {
			const { condition, machine } = viewOf(session.halt, nodeOf(session, name));
			if (condition === 'down') return print(output, [`${name} is down`]);
			const none = `${name} has no processes: its program runs inside the simulation`;
			return print(output, machine?.processes === undefined ? [none] : formatProcesses(machine.processes));
		},
	},
	{
		usage: 'files n1',
		description: 'the files that a node has created or modified, with their sizes',
		pattern: /^files (\S+)$/,
		run: ({ session, output }, name) => {
			using files = session.halt.cluster.openFiles(nodeOf(session, name));
			const lines = files.changed.map(({ path, size }) => `${String(size).padStart(10)}  ${path}`);
			return print(output, lines.length === 0 ? [`${name} has changed no file`] : lines);
		},
	},
	{
		usage: 'cat n1:/file',
		description: 'the content of a file',
		pattern: /^cat (\S+:\S+)$/,
		run: async ({ session }, place) => {
			const [, name = '', path = ''] = /^([^:]+):(.*)$/.exec(place) ?? [];
			using files = session.halt.cluster.openFiles(nodeOf(session, name));
			await files.execute(['cat', '--', files.pathOf(path)]);
			return undefined;
		},
	},
	{
		usage: 'log n1',
		description: 'the latest output of a node',
		pattern: /^log (\S+)$/,
		run: ({ session, output }, name) => {
			const length = output.live ? logLines : Number.POSITIVE_INFINITY;
			const lines = session.halt.cluster.logTail(nodeOf(session, name), length);
			return print(output, lines.length === 0 ? [`${name} has printed nothing`] : lines);
		},
	},
	{
		usage: 'connections n1',
		description: 'the sockets of a node',
		pattern: /^connections (\S+)$/,
		run: ({ session, output }, name) => {
			const { condition, machine } = viewOf(session.halt, nodeOf(session, name));
			if (condition === 'down') return print(output, [`${name} is down`]);
			const none = `${name} has no connections: its program sends single messages`;
			return print(output, machine?.sockets === undefined ? [none] : machine.sockets.map(formatSocket));
		},
	},
	{
		usage: 'operations',
		description: 'the pending operations',
		pattern: /^operations$/,
		run: ({ session, output }) => print(output, formatOperations(pendingOperations(session.halt))),
	},
	{
		usage: 'shell n1',
		description: "a shell with a copy of a node's files",
		pattern: /^shell (\S+)$/,
		run: async ({ session }, name) => {
			using files = session.halt.cluster.openFiles(nodeOf(session, name));
			await files.execute([process.env['SHELL'] ?? '/bin/sh']);
			return undefined;
		},
	},
	{
		usage: 'step 10ms',
		description: 'continue for this long',
		pattern: /^step (\S+)$/,
		run: ({ session, output }, text) => goTo(session, session.halt.time + nanosOf('step', text), output),
	},
	{
		usage: 'until 33s',
		description: 'jump to this time, forwards or backwards',
		pattern: /^(?:continue )?until (\S+)$/,
		run: ({ session, output }, text) => goTo(session, nanosOf('until', text), output),
	},
	{
		usage: 'fault cut n1 from n2',
		description: 'inject a fault now: an action as in --schedule, such as `crash n1 for 2s`',
		pattern: /^fault (.+)$/,
		run: async ({ session, output }, action) => {
			await withProgressLine(output, 'replaying the run with the fault', () => session.inject(action));
			const { cluster } = session.halt;
			return print(output, formatFaults(activeFaults(session.halt), cluster.nodes));
		},
	},
	{
		usage: 'go on',
		description: 'continue to the end and check the history',
		pattern: /^go on$/,
		run: continueFor,
	},
	{
		usage: 'quit',
		description: 'end the run here',
		pattern: /^(?:quit|exit)$/,
		run: async () => exitCodes.valid,
	},
	{
		usage: 'help',
		description: 'this list',
		pattern: /^help$/,
		run: ({ output }) =>
			print(
				output,
				commands.map(({ usage, description }) => `  ${usage.padEnd(22)}${description}`),
			),
	},
];

/** The first word of each command. */
export const commandWords: readonly string[] = commands.map(({ usage }) => usage.split(' ')[0]!);

/** Executes a line of the prompt. Returns the exit code if it ends the session. Throws a `UsageError` for an invalid line. */
export async function perform(line: string, environment: PromptEnvironment): Promise<number | undefined> {
	const text = line.trim().replaceAll(/\s+/g, ' ');
	for (const command of commands) {
		const match = command.pattern.exec(text);
		if (match !== null) return command.run(environment, match[1] ?? '');
	}
	const [word = ''] = text.split(' ');
	const known = commands.find(({ usage }) => usage.split(' ')[0] === word);
	if (known !== undefined) throw new UsageError(`Expected \`${known.usage}\`, got \`${text}\``);
	throw new UsageError(`Expected a command, got \`${text}\`.${didYouMean(word, commandWords)}`);
}

function print(output: Output, lines: readonly string[]): undefined {
	for (const line of lines) output.line(line);
}

async function goTo(session: ReplaySession, time: number, output: Output): Promise<undefined> {
	await withProgressLine(output, `going to ${formatExactSeconds(time)}`, () => session.goTo(time));
	return print(output, formatHaltState(stateOf(session.halt)));
}

async function continueFor({ session, recorded, registry, output }: PromptEnvironment): Promise<number> {
	const { repro } = recorded;
	const ended = await withProgressLine(output, 'continuing to the end', () => session.end());
	const run = { ...ended, ...(repro !== undefined && { repro }) };
	output.line(registry.reports.terminal(run, { color: output.color }));
	output.line();
	if (session.isAnother) {
		output.line(
			'This run differs from the recorded one because of the fault that you injected. The command above replays it.',
		);
		return exitCodeOf(run.verdict.valid);
	}
	const difference = compare(recorded, run);
	if (difference === null) output.line(`Identical: ${run.history.length} events, trace hash ${run.verdict.traceHash}`);
	else output.note(`The replay differs from the original run. ${difference}`);
	return difference === null ? exitCodeOf(run.verdict.valid) : exitCodes.failed;
}

/** Shows a progress line on a terminal while the run advances. */
export async function withProgressLine<Result>(
	output: Output,
	what: string,
	move: () => Promise<Result>,
): Promise<Result> {
	const progress = output.live ? startProgress(output, () => what) : undefined;
	return move().finally(() => progress?.stop());
}

/** Throws a `UsageError` if there is no such node. */
export function nodeOf({ halt: { cluster } }: ReplaySession, name: string): NodeId {
	if (cluster.nodes.includes(name)) return name;
	throw new UsageError(`Expected a node, got \`${name}\`. Nodes: ${cluster.nodes.join(', ')}`);
}

function nanosOf(command: string, text: string): number {
	return Math.round(parseDurationMs(command, text) * 1e6);
}
