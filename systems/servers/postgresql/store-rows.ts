import type { Client } from 'pg';
import type { Random, Workload } from '../../../harness/model/index.ts';
import { type Documents, storeRowsWorkload } from '../shared/store-rows.ts';
import { transact } from './client.ts';
import { connect, disconnect } from './connection.ts';
import { completionOf } from './errors.ts';

/** Each kind of index, and a condition that only this index supports: https://www.postgresql.org/docs/15/indexes-types.html. */
const kinds: Readonly<Record<string, readonly [definition: string, condition: string]>> = {
	hash: [
		"hash ((key || ':' || place % 100))",
		"key || ':' || place % 100 = ANY (ARRAY(SELECT $1 || ':' || generate_series(0, 99)))",
	],
	gist: [
		'gist (point(hashtext(key), place))',
		'point(hashtext(key), place) <@ box(point(hashtext($1), 0), point(hashtext($1), 1e6))',
	],
	spgist: ['spgist (reverse(key))', 'reverse(key) = reverse($1)'],
	brin: ['brin (upper(key)) WITH (pages_per_range = 2)', 'upper(key) = upper($1)'],
	gin: ['gin ((ARRAY[key, letter])) WITH (gin_pending_list_limit = 64)', 'ARRAY[key, letter] @> ARRAY[$1]'],
	'gin-direct': ['gin ((ARRAY[key])) WITH (fastupdate = off)', 'ARRAY[key] @> ARRAY[$1]'],
};
/** Each further index makes every write slower. */
const kindsPerRun = 2;

const lettersWhere = (condition: string): string =>
	`SELECT string_agg(letter, '' ORDER BY place) AS value FROM letters WHERE ${condition}`;

/** By the name of an index. */
const reads: Readonly<Record<string, string>> = {
	documents_pkey: 'SELECT value FROM documents WHERE key = $1',
	letters_pkey: lettersWhere('key = $1'),
	...Object.fromEntries(Object.entries(kinds).map(([name, [, condition]]) => [name, lettersWhere(condition)])),
};

export const storeRows: Workload = storeRowsWorkload({ connect, disconnect, completionOf, open });

/** The lock on the row of a document orders the changes of its letters, so `read committed` is enough. */
async function open(client: Client, random: Random): Promise<Documents> {
	await client.query("SET default_transaction_isolation = 'read committed'; SET enable_seqscan = off");
	await createTables(client, random);
	const { rows } = await client.query('SELECT relname FROM pg_class WHERE relname = ANY ($1) ORDER BY 1', [
		Object.keys(reads),
	]);
	const deleteLetters = (key: string) => client.query('DELETE FROM letters WHERE key = $1', [key]);
	return {
		indexes: rows.map(({ relname }) => relname),
		put: (key, value) =>
			transact(client, async () => {
				await client.query('INSERT INTO documents VALUES ($1, $2) ON CONFLICT (key) DO UPDATE SET value = $2', [
					key,
					value,
				]);
				await deleteLetters(key);
				await client.query(
					'INSERT INTO letters SELECT $1::text, * FROM unnest(string_to_array($2, NULL)) WITH ORDINALITY',
					[key, value],
				);
			}),
		delete: (key) =>
			transact(client, async () => {
				if ((await client.query('DELETE FROM documents WHERE key = $1', [key])).rowCount) await deleteLetters(key);
			}),
		get: async (key, index) => (await client.query(reads[index]!, [key])).rows[0]?.value ?? null,
		compact: () => client.query('VACUUM letters'),
	};
}

function createTables(client: Client, random: Random): Promise<unknown> {
	const drawn = random.shuffle(Object.entries(kinds)).slice(0, kindsPerRun);
	return client.query(`SELECT pg_advisory_xact_lock(0); DO $$ BEGIN
		IF EXISTS (SELECT FROM pg_class WHERE relname = 'letters') THEN RETURN; END IF;
		CREATE TABLE documents (key text PRIMARY KEY, value text);
		CREATE TABLE letters (key text, letter text, place int, PRIMARY KEY (key, place));
		${drawn.map(([name, [definition]]) => `CREATE INDEX "${name}" ON letters USING ${definition};`).join('\n')}
	END $$`);
}
