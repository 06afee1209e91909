import type { Connection, ResultSetHeader, RowDataPacket } from 'mysql2/promise';
import type { JsonValue } from '../../../harness/model/index.ts';
import { accounts, initialBalance } from '../../workloads/isolation/index.ts';

/** The table of the workloads: each item has a name and a JSON value. */
export class MariadbItems {
	readonly #connection: Connection;

	constructor(connection: Connection) {
		this.#connection = connection;
	}

	/** Creates the table and the accounts, unless they exist. */
	async create(): Promise<void> {
		await this.#connection.query(
			'CREATE TABLE IF NOT EXISTS items (name varchar(32) PRIMARY KEY, value longtext NOT NULL, INDEX by_name (name, value(16))) ENGINE = InnoDB',
		);
		const rows = accounts.map((account) => [account, String(initialBalance)]);
		await this.#connection.query('INSERT IGNORE INTO items VALUES ?', [rows]);
	}

	/** Creates items with the value null. Others keep their values. */
	async createMissing(names: readonly string[]): Promise<void> {
		await this.#connection.query('INSERT IGNORE INTO items VALUES ?', [names.map((name) => [name, 'null'])]);
	}

	async read(name: string): Promise<JsonValue> {
		const [row] = await this.#rows('SELECT value FROM items WHERE name = ?', name);
		return row === undefined ? null : JSON.parse(row['value']);
	}

	/** Returns the values of these items, by name. */
	async named(names: readonly string[]): Promise<Readonly<Record<string, JsonValue>>> {
		const rows = await this.#rows('SELECT name, value FROM items WHERE name IN (?)', names);
		return Object.fromEntries(rows.map((row) => [row['name'], JSON.parse(row['value'])]));
	}

	/** Returns the values of all items with this name prefix. */
	async startingWith(prefix: string): Promise<readonly JsonValue[]> {
		const rows = await this.#rows('SELECT value FROM items WHERE name LIKE ?', `${prefix}%`);
		return rows.map((row) => JSON.parse(row['value']));
	}

	async insert(name: string, value: JsonValue): Promise<void> {
		await this.#connection.query('INSERT INTO items VALUES (?, ?)', [name, JSON.stringify(value)]);
	}

	async write(name: string, value: JsonValue): Promise<void> {
		await this.#connection.query('INSERT INTO items VALUES (?, ?) ON DUPLICATE KEY UPDATE value = VALUES(value)', [
			name,
			JSON.stringify(value),
		]);
	}

	/** Compare-and-set: writes `to` if the value is `from`. Returns whether it did. */
	async replace(name: string, from: JsonValue, to: JsonValue): Promise<boolean> {
		const [{ affectedRows }] = await this.#connection.query<ResultSetHeader>(
			'UPDATE items SET value = ? WHERE name = ? AND value = ?',
			[JSON.stringify(to), name, JSON.stringify(from)],
		);
		return affectedRows === 1;
	}

	async #rows(statement: string, parameter: unknown): Promise<RowDataPacket[]> {
		const [rows] = await this.#connection.query<RowDataPacket[]>(statement, [parameter]);
		return rows;
	}
}
