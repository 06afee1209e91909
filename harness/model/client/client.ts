import type { Completion, Invocation } from '../history/operation.ts';
import type { ClientId, Message, MessageBody, NodeId } from '../node/message.ts';
import type { Random } from '../random.ts';
import type { JsonValue } from '../support/json.ts';
import type { Address } from './address.ts';
import type { ByteConnection, SendRequest } from './connection.ts';

/**
 * The client of a system, one for each process. It turns invocations into messages and replies into completions. It
 * gets one operation at a time and calls `complete` exactly once for each. It may retry only if the system makes
 * retries harmless; otherwise the operation ends in `info`.
 *
 * The controller has its own timeout for each operation. When it expires, the operation is `info`, the controller
 * closes the client, and retires its process.
 */
export interface Client {
	invoke(invocation: Invocation, complete: (completion: Completion) => void): void;
	receive(message: Message): void;
	/** Called once when the client is no longer needed. */
	close?(): void;
}

/** Creates the client of one process, before its first operation. */
export interface CreateClient {
	(context: ClientContext): Client;
	/** The reason why the client does not work with messages in the simulation; absent if it does. */
	readonly needsRealTime?: string;
	/** True if the client passes requests and replies through unchanged. A wrong reply is then the system's fault. */
	readonly repeatsReplies?: true;
	/** How many times `operationTimeoutMs` an operation may take, if it consists of many requests. Default: 1. */
	readonly timeoutFactorOf?: (invocation: Invocation) => number;
}

/** A subprocess of a client. */
export interface ClientProgram {
	/** Writes a line of JSON to its stdin. */
	send(message: object): void;
	/** Terminates the program. */
	close(): void;
}

/** Called when a client's program prints a line or ends. */
export interface ClientProgramEvents {
	/** A line on stdout. */
	output(line: string): void;
	/** A line on stderr. */
	log(line: string): void;
	/** @param how `exited with code 1` */
	ended(how: string): void;
}

/**
 * How many more looks must agree before a condition that was unmet counts as met. The workers of a node may each have their own copy
 * of the data, so one look does not show that all have caught up.
 */
export const confirmations = 30;

/** A condition that an operation waits for, such as the end of all jobs. */
export interface ClientWait {
	/** Its name in a behavior to review: `jobs` in `jobs within 30s`. */
	readonly subject: string;
	/** Replaces the deadline of the run, in milliseconds. Nothing before it is late. */
	readonly limitMs?: number | undefined;
	/** After a look that has missed things, a complete one counts only if this many more follow it. They have no pauses. Default: 0. */
	readonly confirmations?: number;
	/** Reports how many things are missing: 0 if the condition is met, and `Infinity` if the look has failed. */
	look(report: (missing: number) => void): void;
}

/** Everything that a client can use. No call blocks; each callback runs as a separate event. */
export interface ClientContext {
	readonly id: ClientId;
	readonly process: number;
	readonly nodes: readonly NodeId[];
	/** The node that this process contacts first. Processes are spread evenly over the nodes. */
	readonly home: NodeId;
	readonly random: Random;
	/** State that all clients of a run share; initially empty. */
	readonly notes: Map<string, JsonValue>;
	/** The controller's timeout for one operation, in milliseconds. */
	readonly operationTimeoutMs: number;
	/** Sends an HTTP request to a server (`ServerProgram`), in the simulation and in containers alike. */
	readonly http: SendRequest;
	/** Opens a TCP connection to a server, in the simulation and in containers alike. */
	connect(node: NodeId, port?: number): Promise<ByteConnection>;
	/** Resolves after a time on the controller's clock. */
	sleep(ms: number): Promise<void>;
	/**
	 * The address at which a node serves clients, for client libraries. Throws a `UsageError` if the nodes are not servers (`ServerProgram`).
	 */
	address(node: NodeId): Address;
	/**
	 * Starts a program from the host in virtual time. Absent in real time, where a client spawns processes itself.
	 * `executableClient` handles both cases.
	 */
	readonly startProgram?: (command: readonly [string, ...string[]], events: ClientProgramEvents) => ClientProgram;
	send<Body extends MessageBody>(dest: NodeId, body: Body): void;
	setTimer(name: string, delayMs: number, then: () => void): void;
	cancelTimer(name: string): void;
	/**
	 * Looks at a condition until it is met or the deadline of the run is over, and then calls `done`. The timeout of the operation
	 * applies to each look. It is meant for final operations.
	 */
	eventually(wait: ClientWait, done: () => void): void;
	/** The controller's clock in milliseconds: virtual in the simulation. */
	now(): number;
	/**
	 * Aborts the run with an error, because the client itself is broken. For an operation with an unknown outcome, return
	 * `info` instead.
	 */
	stopRun(error: Error): void;
	/**
	 * `asyncClient` opens its client through this function. The simulation then runs the client in virtual time, also if
	 * another `createClient` has wrapped it.
	 */
	readonly withPromises?: <Result>(open: () => Result) => Result;
}
