import type { Client } from 'pg';
import type { ActionContext, ReplicaState } from '../../../harness/model/index.ts';
import { withConnection } from './connection.ts';
import { readItems } from './replicas.ts';

const login = '--host=/tmp --username=postgres';
const scratchDatabase = 'restored';

/** Runs `pg_dump` on the server, and returns its archive as lines of Base64. */
export async function dump(client: Client): Promise<readonly string[]> {
	const command = `${await programOf(client, 'pg_dump')} ${login} --format=custom postgres | base64`;
	await client.query('CREATE TEMPORARY TABLE archive (number serial, line text)');
	await client.query(`COPY archive (line) FROM PROGRAM $$bash -o pipefail -c '${command}'$$`);
	return (await client.query('SELECT line FROM archive ORDER BY number')).rows.map(({ line }) => line);
}

/** Runs `pg_restore` into another database of the server, and returns its items. */
export async function restore({ address, node, signal }: ActionContext, lines: unknown): Promise<ReplicaState['data']> {
	const server = address(node);
	await withConnection(server, signal, async (client) => {
		const { rowCount } = await client.query('SELECT FROM pg_database WHERE datname = $1', [scratchDatabase]);
		if (rowCount === 0) await client.query(`CREATE DATABASE ${scratchDatabase}`);
		const options = `${login} --dbname=${scratchDatabase} --clean --if-exists --single-transaction`;
		const command = `base64 --decode | ${await programOf(client, 'pg_restore')} ${options}`;
		await client.query(`COPY (SELECT '${(lines as readonly string[]).join('')}') TO PROGRAM $$${command}$$`);
	});
	return withConnection({ ...server, login: { ...server.login, database: scratchDatabase } }, signal, readItems);
}

/** The path of a program that has the version of the server. */
async function programOf(client: Client, name: string): Promise<string> {
	const { rows } = await client.query("SELECT setting FROM pg_config WHERE name = 'BINDIR'");
	return `${rows[0].setting}/${name}`;
}
