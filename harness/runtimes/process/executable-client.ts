import { randomUUID } from 'node:crypto';
import {
	type Address,
	type AsyncClient,
	asyncClient,
	type ClientContext,
	type ClientProgram,
	type ClientProgramEvents,
	type Completion,
	type CreateClient,
	type Invocation,
	type JsonValue,
	type NodeId,
	type OutcomeFields,
	UsageError,
} from '../../model/index.ts';
import { quoteLargeIntegers } from '../../model/support/large-integers.ts';
import { RuntimeError } from '../runtime-error.ts';
import { canStart } from '../shared/host/executable.ts';
import { RunState } from '../shared/host/run-state.ts';
import { excerpt } from '../shared/node-runner/transport.ts';
import { ProgramProcess } from './program-process.ts';

/** A program's file and its arguments. A relative path is resolved against Faultline's working directory. */
export type ClientCommand = readonly [string, ...string[]];

/**
 * Creates clients that are programs, in any language. Each process of the history starts one. It reads lines of JSON on stdin, and writes
 * lines of JSON on stdout: first `{"process", "home", "addresses", "operationTimeoutMs"}`, then one operation `{"id", "f", "key", "value"}`
 * at a time. It answers with the same `id`, and with `"type": "ok"` and a `value`, or with `fail` or `info` and an `error`.
 * It may add an `outcome` or an HTTP `status`: see `Completion`.
 *
 * In the simulation the program runs in virtual time, and the same seed gives the same run.
 *
 * An operation ends in `info` if the program exits before it answers. An answer that breaks the protocol ends the run with a `RuntimeError`.
 *
 * ```ts
 * createClient: executableClient(['python3', 'client.py'])
 * ```
 */
export function executableClient(command: ClientCommand): CreateClient {
	const processes = new ClientProcesses(command);
	return asyncClient((context) => new ExecutableClient(context, processes));
}

/** One program. It gets one operation at a time. */
class ExecutableClient implements AsyncClient {
	readonly #context: ClientContext;
	readonly #name: string;
	readonly #program: ClientProgram;
	#open: { readonly id: number; readonly complete: (completion: Completion) => void } | undefined;
	#lastId = 0;
	#lastLogLine = '';
	/** How it ended, if it did. */
	#end: string | undefined;
	#isClosed = false;

	constructor(context: ClientContext, processes: ClientProcesses) {
		this.#context = context;
		this.#name = processes.command.join(' ');
		const events: ClientProgramEvents = {
			output: (line) => this.#receive(line),
			log: (line) => {
				this.#lastLogLine = line;
			},
			ended: (how) => this.#died(how),
		};
		const support = canStart({ kind: 'executable', command: processes.command });
		if (!support.supported) throw new UsageError(`The client cannot start: ${support.reason}`);
		this.#program = context.startProgram?.(processes.command, events) ?? processes.start(events);
		this.#program.send(describeContext(context));
	}

	invoke(invocation: Invocation): Promise<Completion> {
		if (this.#end !== undefined) return Promise.reject(new Error(this.#end));
		const id = ++this.#lastId;
		return new Promise((complete) => {
			this.#open = { id, complete };
			this.#program.send({ id, ...invocation });
		});
	}

	close(): void {
		this.#isClosed = true;
		this.#program.close();
	}

	#receive(line: string): void {
		if (this.#isClosed) return;
		try {
			this.#complete(parseAnswer(line, this.#open?.id));
		} catch (error) {
			const message = `The client \`${this.#name}\` broke the protocol. ${(error as Error).message}, got ${excerpt(line)}`;
			this.#context.stopRun(new RuntimeError('protocol-broken', message));
		}
	}

	#died(how: string): void {
		this.#end = `the client ${how}${this.#lastLogLine && `: ${this.#lastLogLine}`}`;
		this.#complete({ type: 'info', error: this.#end });
	}

	#complete(completion: Completion): void {
		const open = this.#open;
		this.#open = undefined;
		open?.complete(completion);
	}
}

/**
 * The client processes of one test. They are recorded, so that the next command can kill them if the controller dies.
 */
class ClientProcesses {
	readonly command: ClientCommand;
	#state: RunState | undefined;
	#count = 0;

	constructor(command: ClientCommand) {
		this.command = command;
	}

	start({ output, log, ended }: ClientProgramEvents): ClientProgram {
		this.#state ??= RunState.create(`clients-${randomUUID()}`);
		const state = this.#state;
		const [file, ...parameters] = this.command;
		const program = new ProgramProcess({
			command: { file, arguments: parameters, directory: process.cwd(), environment: {} },
			receive: output,
			log,
			spawned: (pid) => state.recordProcess(pid),
		});
		this.#count++;
		void program.death.then(({ how }) => {
			this.#ended();
			ended(how);
		});
		return { send: (message) => void program.send(message), close: () => void program.kill() };
	}

	#ended(): void {
		this.#count--;
		if (this.#count > 0) return;
		this.#state?.remove();
		this.#state = undefined;
	}
}

/** The first line that a client reads. */
function describeContext({ process, home, nodes, operationTimeoutMs, address }: ClientContext): object {
	return { process, home, addresses: addressesOf(nodes, address), operationTimeoutMs };
}

/** Services without clients have no address. Throws a `UsageError` if no node has one. */
function addressesOf(nodes: readonly NodeId[], address: ClientContext['address']): Readonly<Record<NodeId, Address>> {
	const addresses: Record<NodeId, Address> = {};
	let reason: unknown;
	for (const node of nodes) {
		try {
			addresses[node] = address(node);
		} catch (error) {
			reason = error;
		}
	}
	if (Object.keys(addresses).length === 0) throw reason;
	return addresses;
}

/**
 * Reads the answer of a client program: the operation's `id`, `type`, and `value` or `error`. Other fields are ignored,
 * so that a client can return the operation itself. Throws an error that says what is wrong.
 *
 * @param id the id of the pending operation; undefined if none is
 */
function parseAnswer(line: string, id: number | undefined): Completion {
	const answer = parseObject(line);
	if (answer === undefined) throw new Error('Expected one JSON object per line. Logs belong on stderr');
	if (id === undefined) throw new Error('Expected no answer, because no operation is open');
	if (answer['id'] !== id) throw new Error(`Expected the answer to the operation with the id ${id}`);
	const { type, value, error } = answer;
	const { outcome, status } = answer as OutcomeFields;
	if (type === 'ok' && value !== undefined) return { type, value };
	if (type === 'fail' || type === 'info')
		return { type, outcome, status, error: typeof error === 'string' ? error : 'no `error`' };
	throw new Error('Expected `type` to be `ok` with a `value`, or `fail` or `info` with an `error`');
}

function parseObject(line: string): Readonly<Record<string, JsonValue>> | undefined {
	try {
		const value = JSON.parse(quoteLargeIntegers(line));
		return typeof value === 'object' && value !== null && !Array.isArray(value) ? value : undefined;
	} catch {
		return undefined;
	}
}
