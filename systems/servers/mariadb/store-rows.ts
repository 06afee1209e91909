import type { Connection, ResultSetHeader, RowDataPacket } from 'mysql2/promise';
import type { Random, Workload } from '../../../harness/model/index.ts';
import { type Documents, storeRowsWorkload } from '../shared/store-rows.ts';
import { transaction } from './client.ts';
import { connect, disconnect } from './connection.ts';
import { completionOf } from './errors.ts';

/** They store long values in different ways: https://mariadb.com/kb/en/innodb-row-formats-overview/. */
const rowFormats = ['DYNAMIC', 'COMPRESSED', 'COMPACT', 'REDUNDANT'];

const tables = [
	'documents (name varchar(32) PRIMARY KEY, value text, UNIQUE by_value (value(64)))',
	'letters (name varchar(32), place int, letter char, PRIMARY KEY (name, place), INDEX by_letter (name, letter))',
];

const lettersThrough = (index: string): string =>
	`SELECT GROUP_CONCAT(letter ORDER BY place SEPARATOR '') AS value FROM letters FORCE INDEX (${index}) WHERE name = ?`;

/** By the name of an index. */
const reads: Readonly<Record<string, string>> = {
	'documents.PRIMARY': 'SELECT value FROM documents WHERE name = ?',
	'documents.by_value': "SELECT value FROM documents FORCE INDEX (by_value) WHERE value > '' AND name = ?",
	'letters.PRIMARY': lettersThrough('PRIMARY'),
	'letters.by_letter': lettersThrough('by_letter'),
};

export const storeRows: Workload = storeRowsWorkload({ connect, disconnect, completionOf, open });

/** The lock on the row of a document orders the changes of its letters, so `READ COMMITTED` is enough. */
async function open(connection: Connection, random: Random): Promise<Documents> {
	await connection.query('SET SESSION TRANSACTION ISOLATION LEVEL READ COMMITTED');
	await connection.query('SET SESSION innodb_lock_wait_timeout = 50');
	for (const table of tables)
		await connection.query(`CREATE TABLE IF NOT EXISTS ${table} ROW_FORMAT = ${random.pick(rowFormats)}`);
	const change = async (statement: string, ...values: readonly string[]): Promise<number> =>
		(await connection.query<ResultSetHeader>(statement, [...values]))[0].affectedRows;
	const atomically = (work: () => Promise<void>) =>
		transaction(connection, () => work().then(() => ({ type: 'ok', value: null })));
	const deleteLetters = (key: string) => change('DELETE FROM letters WHERE name = ?', key);
	return {
		indexes: Object.keys(reads),
		put: (key, value) =>
			atomically(async () => {
				await change('INSERT INTO documents VALUES (?, ?) ON DUPLICATE KEY UPDATE value = VALUES(value)', key, value);
				await deleteLetters(key);
				await change(
					`INSERT INTO letters SELECT ?, seq, SUBSTR(_binary?, seq, 1) FROM seq_1_to_${value.length}`,
					key,
					value,
				);
			}),
		delete: (key) =>
			atomically(async () => {
				if ((await change('DELETE FROM documents WHERE name = ?', key)) > 0) await deleteLetters(key);
			}),
		get: async (key, index) => (await connection.query<RowDataPacket[]>(reads[index]!, [key]))[0][0]?.['value'] ?? null,
		// InnoDB purges deleted rows by itself, and the action `optimize` rebuilds the tables.
		compact: () => connection.query('ANALYZE TABLE letters'),
	};
}
