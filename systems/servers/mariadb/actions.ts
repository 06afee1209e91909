import type { Connection, RowDataPacket } from 'mysql2/promise';
import type { Action, Actions } from '../../../harness/model/index.ts';
import { backup } from './backup.ts';
import { withConnection } from './connection.ts';

const common: Actions = {
	'flush-logs': onNode((connection) => connection.query('FLUSH LOCAL LOGS')),
	'flush-tables': onNode((connection) => connection.query('FLUSH LOCAL TABLES')),
	backup,
};

/** From https://mariadb.com/kb/en/flush/ and optimize-table/. */
export const mariadbActions: Actions = { ...common, optimize: onNode(optimize) };

/** From https://mariadb.com/kb/en/flush/, whose read lock desynchronizes a node of a cluster. */
export const galeraActions: Actions = { ...common, desync: { run: onNode(desync), nodeCountMin: 2 } };

function onNode(task: (connection: Connection) => Promise<unknown>): Action['run'] {
	return (context) => withConnection(context, task);
}

/** Rebuilds each table. The statement reports its errors as rows. */
async function optimize(connection: Connection): Promise<void> {
	const [tables] = await connection.query<RowDataPacket[]>(
		"SELECT table_schema AS db, table_name AS name FROM information_schema.tables WHERE table_schema NOT IN ('information_schema', 'mysql', 'performance_schema', 'sys') AND table_type = 'BASE TABLE' ORDER BY 1, 2",
	);
	for (const { db, name } of tables) {
		const [rows] = await connection.query<RowDataPacket[]>('OPTIMIZE LOCAL TABLE ??.?? WAIT 1', [db, name]);
		const error = rows.find((row) => row['Msg_type'] === 'error');
		if (error !== undefined) throw new Error(error['Msg_text']);
	}
}

/** The node leaves flow control and applies nothing for half a second, as during a backup of its files. Then it catches up. */
async function desync(connection: Connection): Promise<void> {
	await connection.query('FLUSH TABLES WITH READ LOCK');
	await connection.query('DO SLEEP(0.5)');
	await connection.query('UNLOCK TABLES');
}
