import { once } from 'node:events';
import { connect } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { type ServerContext, type ServerProgram, textOfError, UsageError } from '../../../model/index.ts';
import type { Deployment } from '../../deployment.ts';
import { serverNotReady } from '../real-time/node-errors.ts';
import type { NodeLog } from '../real-time/node-log.ts';
import { type StartingServer, StartWatch } from './start-watch.ts';

const pauseMs = 100;
/** The timeout for one readiness check. A server may accept a connection and never answer. */
const answerTimeoutMs = 2_000;

export interface ReadinessOptions {
	readonly context: ServerContext;
	readonly isReady?: ServerProgram['isReady'];
	/** Absent for a server without clients. */
	readonly server?: Omit<StartingServer, 'node' | 'log'>;
	readonly log: NodeLog;
	/** Resolves with `exited with code 1` when the server has exited permanently. */
	readonly exited: Promise<string>;
	readonly timeoutMs: number;
	readonly deployment: Pick<Deployment, 'signal'>;
}

/** Resolves when the server can serve clients. Rejects with the reason as soon as it is clear that it never will. */
export async function untilReady(options: ReadinessOptions): Promise<void> {
	const { context, isReady = acceptsConnections, server, log, exited, timeoutMs, deployment } = options;
	const { node } = context;
	const limit = AbortSignal.timeout(timeoutMs);
	const ending = new AbortController();
	const signal = AbortSignal.any([ending.signal, limit, ...(deployment.signal ? [deployment.signal] : [])]);
	const check = new ReadinessCheck(isReady, context);
	const watch = server && new StartWatch({ ...server, node, log });
	const never = new Promise<never>(() => {});
	try {
		const reason = await Promise.race([
			check.untilPassed(signal),
			exited.then((how) => `${how} before it was ready`),
			watch?.untilHopeless(signal).then((why) => `is not ready: ${why}`) ?? never,
		]);
		if (reason !== undefined) throw serverNotReady(node, reason, log, watch?.unreachable?.otherPorts);
	} catch (error) {
		if (!limit.aborted || error instanceof UsageError) throw error;
		const why = watch?.unreachable?.reason ?? check.failure;
		throw serverNotReady(
			node,
			`was not ready within ${timeoutMs / 1000} s: ${why}`,
			log,
			watch?.unreachable?.otherPorts,
		);
	} finally {
		ending.abort();
	}
}

/** The options of `untilReady` that depend on a server's definition. */
export function readinessOf(
	{ isReady, port }: ServerProgram,
	node: { readonly keepsRunning: boolean },
	seen: Pick<StartingServer, 'sockets' | 'cpuMs'>,
): Pick<ReadinessOptions, 'isReady' | 'server'> {
	if (port === 0) return { isReady: isReady ?? (async () => node.keepsRunning) };
	const server = { port, hasOwnCheck: isReady !== undefined, sockets: () => seen.sockets(), cpuMs: () => seen.cpuMs() };
	return { isReady, server };
}

/** Why a readiness check has not passed, from its answer or its error. It has neither after a timeout. */
export function readinessFailureOf(answer?: boolean, error?: unknown): string {
	if (error !== undefined) return `\`isReady\` of its program fails: ${textOfError(error)}`;
	return answer === undefined ? 'it does not answer' : '`isReady` of its program returns false';
}

/** Polls a server until it is ready. */
class ReadinessCheck {
	/** Why the last check did not pass. */
	failure = readinessFailureOf();
	readonly #ask: NonNullable<ServerProgram['isReady']>;
	readonly #context: ServerContext;

	constructor(ask: NonNullable<ServerProgram['isReady']>, context: ServerContext) {
		this.#ask = ask;
		this.#context = context;
	}

	async untilPassed(signal: AbortSignal): Promise<undefined> {
		while (!(await this.#passes(signal))) await sleep(pauseMs, undefined, { signal });
	}

	#passes(signal: AbortSignal): Promise<boolean> {
		signal.throwIfAborted();
		const limited = AbortSignal.any([signal, AbortSignal.timeout(answerTimeoutMs)]);
		const expired = new Promise<false>((resolve) => {
			limited.addEventListener('abort', () => resolve(false), { once: true });
		});
		return Promise.race([this.#answer(limited), expired]);
	}

	async #answer(signal: AbortSignal): Promise<boolean> {
		try {
			const isReady = await this.#ask(this.#context, signal);
			if (!isReady) this.failure = readinessFailureOf(isReady);
			return isReady;
		} catch (error) {
			// Retrying does not help if the client library is missing.
			if (error instanceof UsageError) throw error;
			if (!signal.aborted) this.failure = readinessFailureOf(undefined, error);
			return false;
		}
	}
}

/** Rejects if the server refuses the connection, or if `signal` aborts. */
export async function acceptsConnections({ node, address }: ServerContext, signal: AbortSignal): Promise<boolean> {
	const socket = connect(address(node));
	try {
		await once(socket, 'connect', { signal });
		return true;
	} finally {
		socket.destroy();
	}
}
