import type { Client } from 'pg';
import type { Action, Actions } from '../../../harness/model/index.ts';
import { dump, restore } from './backup.ts';
import { withConnection } from './connection.ts';

/** From https://www.postgresql.org/docs/15/maintenance.html, backup-dump.html and wal-configuration.html. */
export const postgresqlActions: Actions = {
	checkpoint: onPrimary((client) => client.query('CHECKPOINT')),
	vacuum: onPrimary((client) => onEachTable(client, 'VACUUM (FREEZE, ANALYZE)')),
	'vacuum-full': onPrimary((client) => onEachTable(client, 'VACUUM FULL')),
	reindex: onPrimary((client) => onEachTable(client, 'REINDEX TABLE')),
	backup: { ...onPrimary(dump), restore },
};

/** The first node is the primary. Replicas refuse maintenance, and replay that of the primary. */
function onPrimary(task: (client: Client) => Promise<unknown>): Action {
	return {
		among: (nodes) => nodes.slice(0, 1),
		run: ({ address, node, signal }) => withConnection(address(node), signal, task),
	};
}

async function onEachTable(client: Client, command: string): Promise<void> {
	const { rows } = await client.query(
		"SELECT relid::regclass::text AS name FROM pg_stat_user_tables WHERE schemaname NOT LIKE 'pg_temp%' ORDER BY 1",
	);
	for (const { name } of rows) await client.query(`${command} ${name}`);
}
