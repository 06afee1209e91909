import type { ClientContext, ServerContext } from '../../../harness/model/index.ts';
import { ZookeeperSession } from './session.ts';

export interface ZookeeperConnection {
	readonly session: ZookeeperSession;
	/** Ends the session and its connection, even during a request. */
	close(): void;
}

export interface ZookeeperSessionOptions {
	/** After this time without a request or a ping, the session expires, and its ephemeral nodes disappear. */
	readonly timeoutMs: number;
	/** Whether the connection keeps the session alive. */
	readonly pings: boolean;
}

const connectTimeoutMs = 1_000;
/** The number of pings per session timeout. */
const pingsPerTimeout = 3;

/** Opens a session at the client's own server. Rejects if the server does not accept it; then nothing was sent. */
export async function connect(
	{ connect: open, home }: Pick<ClientContext, 'connect' | 'home'>,
	{ timeoutMs, pings }: ZookeeperSessionOptions,
): Promise<ZookeeperConnection> {
	const connection = await open(home);
	const timer = setTimeout(() => connection.close(), connectTimeoutMs);
	try {
		const session = await ZookeeperSession.open(connection, timeoutMs);
		const pinging = pings ? setInterval(() => session.ping(), timeoutMs / pingsPerTimeout) : undefined;
		const close = (): void => {
			clearInterval(pinging);
			session.close();
			connection.close();
		};
		return { session, close };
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
	const { session, close } = await connect(context, { timeoutMs: 10_000, pings: false });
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
