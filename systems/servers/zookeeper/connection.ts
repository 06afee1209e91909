import type { ClientContext, ServerContext } from '../../../harness/model/index.ts';
import { ZookeeperSession } from './session.ts';

export interface ZookeeperConnection {
	readonly session: ZookeeperSession;
	/** Sends no pings until `wait` has settled, as a client that is paused. */
	whilePaused(wait: Promise<void>): Promise<void>;
	/** Ends the session and its connection, even during a request. */
	close(): void;
}

const connectTimeoutMs = 1_000;
/** The number of pings per session timeout. */
const pingsPerTimeout = 3;

/**
 * Opens a session at the client's own server. Rejects if the server does not accept it; then nothing was sent.
 *
 * @param timeoutMs after this time without a request or a ping, the session expires, and its ephemeral nodes disappear
 */
export async function connect(
	{ connect: open, home }: Pick<ClientContext, 'connect' | 'home'>,
	timeoutMs: number,
): Promise<ZookeeperConnection> {
	const connection = await open(home);
	const timer = setTimeout(() => connection.close(), connectTimeoutMs);
	try {
		const session = await ZookeeperSession.open(connection, timeoutMs);
		let isPaused = false;
		const pinging = setInterval(() => {
			if (!isPaused) session.ping();
		}, timeoutMs / pingsPerTimeout);
		const whilePaused = async (wait: Promise<void>): Promise<void> => {
			isPaused = true;
			await wait;
			isPaused = false;
		};
		const close = (): void => {
			clearInterval(pinging);
			session.close();
			connection.close();
		};
		return { session, whilePaused, close };
	} catch (error) {
		connection.close();
		throw error;
	} finally {
		clearTimeout(timer);
	}
}

/** Runs a script in a session of its own. */
export async function inSession<Result>(
	context: Pick<ClientContext, 'connect' | 'home'>,
	script: (session: ZookeeperSession) => Promise<Result>,
): Promise<Result> {
	const { session, close } = await connect(context, 10_000);
	try {
		return await script(session);
	} finally {
		close();
	}
}

/** Sends one of the four-letter commands, and returns its output. */
export async function askCommand(
	{ connect: open, node }: Pick<ServerContext, 'connect' | 'node'>,
	command: string,
): Promise<string> {
	const connection = await open(node);
	try {
		connection.write(command);
		const lines: string[] = [];
		for (let line = await connection.readLine(); line !== undefined; line = await connection.readLine())
			lines.push(line);
		return lines.join('\n');
	} finally {
		connection.close();
	}
}
