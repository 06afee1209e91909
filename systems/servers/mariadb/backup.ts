import type { Connection, RowDataPacket } from 'mysql2/promise';
import type { Action, ReplicaState } from '../../../harness/model/index.ts';
import { withConnection } from './connection.ts';

interface Dump {
	/** The statement that creates the table. */
	readonly definition: string;
	readonly rows: readonly unknown[];
}

/** The statements of `mariadb-dump --single-transaction`, and a restore into another database of the server. */
export const backup: Action = {
	run: (context) => withConnection(context, dump),
	restore: (context, saved) => withConnection(context, (connection) => restore(connection, saved as Dump)),
};

async function dump(connection: Connection): Promise<Dump> {
	await connection.query('SET SESSION TRANSACTION ISOLATION LEVEL REPEATABLE READ');
	await connection.query('START TRANSACTION WITH CONSISTENT SNAPSHOT');
	const [[table]] = await connection.query<RowDataPacket[]>('SHOW CREATE TABLE test.items');
	const [rows] = await connection.query<RowDataPacket[]>({ sql: 'SELECT * FROM test.items', rowsAsArray: true });
	return { definition: table?.['Create Table'], rows };
}

async function restore(connection: Connection, { definition, rows }: Dump): Promise<ReplicaState['data']> {
	await connection.query('CREATE OR REPLACE DATABASE restored');
	await connection.query('USE restored');
	await connection.query(definition);
	if (rows.length > 0) await connection.query('INSERT INTO items VALUES ?', [rows]);
	const [items] = await connection.query<RowDataPacket[]>('SELECT name, value FROM items');
	return Object.fromEntries(items.map(({ name, value }) => [name, JSON.parse(value)]));
}
