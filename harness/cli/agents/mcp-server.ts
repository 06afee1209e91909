/**
 * A Model Context Protocol server (https://modelcontextprotocol.io) over stdio. Each tool is a CLI command, and runs in
 * a separate process: the code under test may have changed since the last call.
 */
import { createInterface } from 'node:readline';
import type { Readable, Writable } from 'node:stream';
import { execa } from 'execa';
import type { Options } from 'yargs';
import { versions } from '../../controller/store/versions.ts';
import { didYouMean, textOfError, UsageError } from '../../model/index.ts';
import type { Command } from '../command.ts';
import { exitCodes } from '../exit-codes.ts';
import { workflow } from './skill.ts';

/** Newest first. The tools behave the same in all versions. */
const protocolVersions: readonly string[] = ['2025-11-25', '2025-06-18', '2025-03-26', '2024-11-05'];
/** JSON-RPC 2.0, section 5.1. */
const errorCodes = { parse: -32700, request: -32600, method: -32601, parameters: -32602 } as const;

type Fields = Readonly<Record<string, unknown>>;
type Reply = { readonly result: object } | { readonly error: { readonly code: number; readonly message: string } };

/** What the server offers, and how it starts a command. */
export interface McpOptions {
	readonly commands: readonly Command[];
	/** The executable and the arguments that start the CLI. */
	readonly program: readonly [string, ...string[]];
}

/** Handles requests until the input ends, then interrupts the commands that are still running and waits for them. */
export async function serveMcp(input: Readable, output: Writable, options: McpOptions): Promise<void> {
	const running = new Map<unknown, { readonly abort: AbortController; readonly ended: Promise<void> }>();
	const send = (id: unknown, reply: Reply): void =>
		void output.write(`${JSON.stringify({ jsonrpc: '2.0', id, ...reply })}\n`);
	for await (const line of createInterface({ input })) {
		if (line.trim() === '') continue;
		const message = parse(line);
		if (typeof message === 'number') {
			send(null, { error: { code: message, message: 'Expected a JSON-RPC message on each line' } });
			continue;
		}
		const { id, method } = message;
		const params = (message['params'] ?? {}) as Fields;
		if (method === 'notifications/cancelled') running.get(params['requestId'])?.abort.abort();
		if (id === undefined || method === undefined) continue;
		const abort = new AbortController();
		const ended = answer(method, params, options, abort.signal).then((reply) => {
			running.delete(id);
			if (method !== 'tools/call' || !abort.signal.aborted) send(id, reply);
		});
		running.set(id, { abort, ended });
	}
	for (const { abort } of running.values()) abort.abort();
	await Promise.all([...running.values()].map(({ ended }) => ended));
}

/** Returns an error code if the line is not a valid message. */
function parse(line: string): Fields | number {
	try {
		const value: unknown = JSON.parse(line);
		return typeof value === 'object' && value !== null && !Array.isArray(value)
			? (value as Fields)
			: errorCodes.request;
	} catch {
		return errorCodes.parse;
	}
}

async function answer(method: unknown, params: Fields, options: McpOptions, signal: AbortSignal): Promise<Reply> {
	switch (method) {
		case 'initialize': {
			const protocolVersion = protocolVersions.find((one) => one === params['protocolVersion']) ?? protocolVersions[0];
			const serverInfo = { name: 'faultline', version: versions.faultline };
			return { result: { protocolVersion, capabilities: { tools: {} }, serverInfo, instructions: workflow } };
		}
		case 'ping':
			return { result: {} };
		case 'tools/list':
			return { result: { tools: options.commands.map(toolOf) } };
		case 'tools/call':
			return callTool(params, options, signal);
		default:
			return { error: { code: errorCodes.method, message: `Expected a method of tools, got \`${method}\`` } };
	}
}

async function callTool(params: Fields, { commands, program }: McpOptions, signal: AbortSignal): Promise<Reply> {
	const command = commands.find((one) => toolOf(one).name === params['name']);
	if (command === undefined)
		return { error: { code: errorCodes.parameters, message: `Expected a tool, got \`${params['name']}\`` } };
	const resultOf = (text: string, isError: boolean): Reply => ({
		result: { content: [{ type: 'text', text }], isError },
	});
	try {
		const [executable, ...words] = [...program, ...commandLineOf(command, (params['arguments'] ?? {}) as Fields)];
		const { all, exitCode = exitCodes.failed } = await execa(executable, words, {
			all: true,
			reject: false,
			stdin: 'ignore',
			env: { FAULTLINE_OUTPUT: 'short' },
			// As with Ctrl-C, the command heals its faults and removes its nodes before it ends.
			cancelSignal: signal,
			killSignal: 'SIGINT',
			forceKillAfterDelay: false,
		});
		return resultOf(all, exitCode > exitCodes.unknown);
	} catch (error) {
		return resultOf(error instanceof UsageError ? error.message : textOfError(error), true);
	}
}

/** A CLI command as an MCP tool. */
interface Tool {
	readonly name: string;
	readonly description: string;
	/** A JSON Schema. */
	readonly inputSchema: object;
}

const programArguments = 'arguments';

/** The parameters of the tool are the arguments and options of the command, with their help texts. */
function toolOf(command: Command): Tool {
	const { usage, description, positionals } = command;
	const parameters = Object.entries(parametersOf(command));
	return {
		name: usage.split(' ')[0]!,
		description,
		inputSchema: {
			type: 'object',
			properties: Object.fromEntries(parameters.map(([name, option]) => [name, schemaOf(option)])),
			required: Object.keys(positionals).filter((name) => positionals[name]?.demandOption === true),
			additionalProperties: false,
		},
	};
}

/** Returns the command-line arguments for a tool call. Throws a `UsageError` for an unknown parameter. */
function commandLineOf(command: Command, given: Readonly<Record<string, unknown>>): readonly string[] {
	const known = Object.keys(parametersOf(command));
	const { name } = toolOf(command);
	const unknown = Object.keys(given).find((key) => !known.includes(key));
	if (unknown !== undefined)
		throw new UsageError(`Expected a parameter of \`${name}\`, got \`${unknown}\`.${didYouMean(unknown, known)}`);
	const valuesOf = (key: string): string[] =>
		[given[key] ?? []].flat().map((value) => (typeof value === 'object' ? JSON.stringify(value) : String(value)));
	const options = Object.entries(command.options).flatMap(([key, { type }]) => {
		if (type === 'boolean') return given[key] === true ? [`--${key}`] : [];
		return valuesOf(key).map((value) => `--${key}=${value}`);
	});
	const rest = valuesOf(programArguments);
	return [
		name,
		...Object.keys(command.positionals).flatMap(valuesOf),
		...options,
		...(rest.length > 0 ? ['--', ...rest] : []),
	];
}

function parametersOf({ positionals, options, passesArguments }: Command): Readonly<Record<string, Options>> {
	const rest: Options = { type: 'string', array: true, describe: 'The arguments after `--`' };
	return { ...positionals, ...options, ...(passesArguments && { [programArguments]: rest }) };
}

function schemaOf({ type, array, describe: description }: Options): object {
	if (array === true) return { type: 'array', items: { type: 'string' }, description };
	return { type: type === 'boolean' ? 'boolean' : 'string', description };
}
