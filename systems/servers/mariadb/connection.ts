import type { Connection } from 'mysql2/promise';
import type { ActionContext, Address } from '../../../harness/model/index.ts';
import { clientLibrary } from '../shared/client-library.ts';

const connectTimeoutMs = 1_000;

/** Rejects if the package is not installed. */
export function loadClient(): Promise<typeof import('mysql2/promise')> {
	return clientLibrary('mariadb', 'mysql2', () => import('mysql2/promise'));
}

/** Opens one connection to the test database, without reconnects. Rejects if the server refuses it. */
export function connect(address: Address): Promise<Connection> {
	return connectTo(address, address.login?.database ?? 'test');
}

/** @param database undefined if the server has no database yet */
export async function connectTo({ host, port, login }: Address, database?: string): Promise<Connection> {
	const { createConnection } = await loadClient();
	const connection = await createConnection({
		host,
		port,
		user: 'root',
		...(login?.password !== undefined && { password: login.password }),
		...(database !== undefined && { database }),
		connectTimeout: connectTimeoutMs,
	});
	// The promise of each query reports the error.
	connection.on('error', () => {});
	return connection;
}

/** Closes the connection immediately, even during a query. */
export function disconnect(connection: Connection): void {
	connection.destroy();
}

/** Runs the task of an action on a new connection to its node, which is closed when the action ends. */
export async function withConnection<Result>(
	{ address, node, signal }: ActionContext,
	task: (connection: Connection) => Promise<Result>,
): Promise<Result> {
	const connection = await connectTo(address(node));
	if (signal.aborted) disconnect(connection);
	signal.throwIfAborted();
	signal.addEventListener('abort', () => disconnect(connection));
	return task(connection);
}
