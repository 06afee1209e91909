import type { Client } from 'pg';
import type { Action, Actions, Random } from '../../../harness/model/index.ts';
import { dump, restore } from './backup.ts';
import { versionOf, withConnection } from './connection.ts';

type Task = (client: Client, random: Random) => Promise<unknown>;

/** From https://www.postgresql.org/docs/15/maintenance.html, backup-dump.html, wal-configuration.html and ddl-alter.html. */
export const postgresqlActions: Actions = {
	checkpoint: onPrimary((client) => client.query('CHECKPOINT')),
	vacuum: onPrimary((client) => onEachTable(client, 'VACUUM (FREEZE, ANALYZE)')),
	'vacuum-full': onPrimary((client) => onEachTable(client, 'VACUUM FULL')),
	reindex: onPrimary((client) => onEachTable(client, 'REINDEX TABLE')),
	'reindex-concurrently': ofOwnServer(reindexConcurrently),
	cluster: ofOwnServer((client) => client.query('CLUSTER items USING items_pkey')),
	'build-index': ofOwnServer(buildIndex),
	'alter-table': ofOwnServer(alterTable),
	// Replicas have no replication slot, so the next checkpoint may remove a segment that they still need.
	'switch-wal': { ...ofOwnServer((client) => client.query('SELECT pg_switch_wal()')), nodeCountMax: 1 },
	backup: { ...onPrimary(dump), restore },
};

/** The first node is the primary. Replicas refuse maintenance, and replay that of the primary. */
function onPrimary(task: Task): Action {
	return {
		among: (nodes) => nodes.slice(0, 1),
		run: ({ address, node, signal, random }) => withConnection(address(node), signal, (client) => task(client, random)),
	};
}

function ofOwnServer(task: Task): Action {
	return { ...onPrimary(task), isInherited: false };
}

async function onEachTable(client: Client, command: string): Promise<void> {
	const { rows } = await client.query(
		"SELECT relid::regclass::text AS name FROM pg_stat_user_tables WHERE schemaname NOT LIKE 'pg_temp%' ORDER BY 1",
	);
	for (const { name } of rows) await client.query(`${command} ${name}`);
}

/** It includes the indexes of TOAST tables. Versions before 12 can only block the writes meanwhile. */
async function reindexConcurrently(client: Client): Promise<void> {
	await onEachTable(client, (await versionOf(client)) < 12 ? 'REINDEX TABLE' : 'REINDEX TABLE CONCURRENTLY');
}

/** A value of `store` is too long for an entry of a B-tree. */
const indexKinds = [
	'btree (key, md5(value::text))',
	'hash (key)',
	'gin (value jsonb_path_ops)',
	'spgist (key)',
	'brin (key)',
];

/** Replaces an index while clients write, and then builds it again: https://www.postgresql.org/docs/15/sql-createindex.html. */
async function buildIndex(client: Client, random: Random): Promise<void> {
	await client.query('DROP INDEX CONCURRENTLY IF EXISTS items_extra');
	await client.query(`CREATE INDEX CONCURRENTLY items_extra ON items USING ${random.pick(indexKinds)}`);
	if ((await versionOf(client)) < 12) return;
	await client.query(`REINDEX INDEX CONCURRENTLY ${random.pick(['items_extra', 'items_by_reversed_key'])}`);
}

/**
 * Replaces a column and its constraint. No statement rewrites the table, because an older snapshot would then find it empty:
 * https://www.postgresql.org/docs/15/mvcc-caveats.html.
 */
async function alterTable(client: Client): Promise<void> {
	await client.query(`
		ALTER TABLE items DROP COLUMN IF EXISTS extra;
		ALTER TABLE items ADD COLUMN extra int, ADD CONSTRAINT positive CHECK (extra > 0) NOT VALID;
		ALTER TABLE items ALTER COLUMN extra SET DEFAULT 1`);
	await client.query('ALTER TABLE items VALIDATE CONSTRAINT positive');
}
