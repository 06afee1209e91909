import { createHash } from 'node:crypto';
import type { Client } from 'pg';
import type { Dialect, SqlSession } from '../shared/sql-mix.ts';

export const createTable = 'CREATE TABLE IF NOT EXISTS items (key text PRIMARY KEY, value jsonb NOT NULL)';
/** It does not contain the value, because no update would then be heap-only. The action `build-index` adds one that does. */
export const createIndex = 'CREATE INDEX items_by_reversed_key ON items (reverse(key))';

const byIndex = 'reverse(key) = reverse($1)';
const number = 'to_jsonb($2::int)';
const list = 'jsonb_build_array($2::int)';

/** From https://www.postgresql.org/docs/15/sql-insert.html, queries-with.html, indexes-expressional.html and explicit-locking.html. */
export const dialect: Dialect = {
	prepares: true,
	reads: [
		'SELECT value FROM items WHERE key = $1',
		`SELECT value FROM items WHERE ${byIndex}`,
		'SELECT value FROM items WHERE key >= $1 AND key <= $1 ORDER BY key DESC',
		'SELECT value FROM unnest(ARRAY[$1::text]) AS wanted (key) JOIN items USING (key)',
	],
	locks: ['FOR UPDATE OF items', 'FOR NO KEY UPDATE OF items', 'FOR SHARE OF items', 'FOR KEY SHARE OF items'],
	upserts: { w: upserts(number, 'EXCLUDED.value'), append: upserts(list, 'items.value || EXCLUDED.value') },
	updates: { w: updates(number), append: updates(`value || ${list}`) },
};

function upserts(first: string, next: string): readonly [string, string] {
	const onConflict = `ON CONFLICT (key) DO UPDATE SET value = ${next}`;
	return [
		`INSERT INTO items VALUES ($1, ${first}) ${onConflict}`,
		`INSERT INTO items SELECT $1::text, ${first} FROM pg_advisory_xact_lock_shared(hashtext($1)) ${onConflict}`,
	];
}

function updates(next: string): readonly string[] {
	return [
		`UPDATE items SET value = ${next} WHERE key = $1`,
		`UPDATE items SET value = ${next} WHERE ${byIndex} RETURNING value`,
		`WITH locked AS (SELECT key FROM items WHERE key = $1 FOR UPDATE) UPDATE items SET value = ${next} FROM locked WHERE items.key = locked.key`,
	];
}

/** A session prepares each statement once, under a name that is derived from its text. */
export function sessionOf(client: Client): SqlSession {
	return {
		command: (text) => client.query(text),
		async execute(text, values, isPrepared) {
			const name = isPrepared && { name: createHash('sha256').update(text).digest('hex').slice(0, 8) };
			const { rows, rowCount } = await client.query({ ...name, text, values: [...values] });
			return { value: rows[0]?.value ?? null, count: rowCount ?? 0 };
		},
	};
}
