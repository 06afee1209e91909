import { countOf } from '../../model/support/words.ts';
import { Cursor, type DecodedExchange, type DecodedResponse, type Decoder, joined, undecodable } from './decoder.ts';
import {
	columnsIn,
	errorIn,
	fieldsIn,
	formatsIn,
	messagesOf,
	type PostgresqlColumn,
	type PostgresqlMessage,
	typesIn,
	valueOfField,
} from './postgresql-messages.ts';
import { SqlStatement, type SqlValue } from './sql.ts';

/** The codes of the messages that ask for TLS or GSSAPI, and of a request to cancel a query. */
const encryptionCodes = [80_877_103, 80_877_104];
const cancelCode = 80_877_102;

/**
 * The simple and the extended query protocol of PostgreSQL (https://www.postgresql.org/docs/current/protocol.html). The server answers
 * messages in order, so the decoder reads both streams in step. It never reads the startup and the password.
 */
export const postgresql: Decoder = {
	protocol: 'postgresql',
	recognizes(client) {
		if (client.length < 8 || client.readUInt32BE(0) > 10_000) return false;
		return client.readUInt16BE(4) === 3 || [...encryptionCodes, cancelCode].includes(client.readUInt32BE(4));
	},
	*decode(client, server) {
		let refusals = 0;
		while (client.length >= 8 * refusals + 8 && encryptionCodes.includes(client.readUInt32BE(8 * refusals + 4))) {
			if (refusals === server.length) return;
			if (server.toString('latin1', refusals, ++refusals) !== 'N') undecodable();
		}
		if (client.length < 8 * refusals + 8) return;
		const session = new Session(messagesOf(server, refusals));
		for (const message of messagesOf(client, 8 * refusals + client.readUInt32BE(8 * refusals)))
			yield* session.take(message);
		yield* session.flush(false);
	},
};

interface Prepared {
	readonly sql: string;
	types: readonly number[];
	columns: readonly PostgresqlColumn[];
}

interface Portal {
	readonly prepared: Prepared;
	readonly statement: SqlStatement;
	readonly isBinary: (column: number) => boolean;
}

class Session {
	readonly #replies: Iterator<PostgresqlMessage, undefined>;
	readonly #prepared = new Map<string, Prepared>();
	readonly #portals = new Map<string, Portal>();
	/** The statements since the last ReadyForQuery. They are one transaction. */
	#batch: Omit<DecodedExchange, 'continues'>[] = [];
	/** After an error, the server ignores messages until the next Sync. */
	#error: PostgresqlMessage | undefined;
	/** The statement of the last Parse or Bind. An error may precede its execution. */
	#pending: { readonly statement: SqlStatement; readonly message: PostgresqlMessage } | undefined;

	constructor(replies: Iterator<PostgresqlMessage, undefined>) {
		this.#replies = replies;
		while (this.#reply('RKvZ')?.type.match(/[RKv]/));
	}

	/** Returns the exchanges that this message of the client completes. */
	take(message: PostgresqlMessage): readonly DecodedExchange[] {
		const cursor = new Cursor(message.body);
		if (message.type === 'Q') return this.#query(cursor.string(), message);
		if (message.type === 'S') return this.#sync();
		if (message.type === 'P') this.#parse(cursor, message);
		else if (message.type === 'B') this.#bind(cursor, message);
		else if (message.type === 'D') this.#describe(cursor);
		else if (message.type === 'E') this.#execute(this.#portals.get(cursor.string()) ?? undecodable(), message);
		else if (message.type === 'C') this.#reply('3');
		else if (!'pHXdcf'.includes(message.type)) undecodable();
		return [];
	}

	flush(isInTransaction: boolean): readonly DecodedExchange[] {
		const batch = this.#batch;
		this.#batch = [];
		return batch.map((exchange, i) => ({ ...exchange, continues: isInTransaction || i < batch.length - 1 }));
	}

	/** A query may have several statements. Its response shows all their results. */
	#query(sql: string, message: PostgresqlMessage): readonly DecodedExchange[] {
		const statement = new SqlStatement('postgresql', sql);
		const portal = { statement, prepared: { sql, types: [], columns: [] }, isBinary: () => false };
		const results: DecodedResponse[] = [];
		let result = this.#result(portal, 'TDCIGHdcZ');
		for (; result !== undefined && !('status' in result); result = this.#result(portal, 'TDCIGHdcZ')) {
			results.push(result);
			this.#error = undefined;
		}
		const first = results[0];
		const last = results.at(-1);
		this.#add(statement, message, first && last && { ...last, start: first.start, ...joined(results) });
		return this.flush(result?.status !== 'I');
	}

	#parse(cursor: Cursor, message: PostgresqlMessage): void {
		const name = cursor.string();
		const sql = cursor.string();
		this.#prepared.set(name, { sql, types: typesIn(cursor), columns: [] });
		if (this.#error === undefined) this.#pending = { statement: new SqlStatement('postgresql', sql), message };
		this.#reply('1');
	}

	#bind(cursor: Cursor, message: PostgresqlMessage): void {
		const name = cursor.string();
		// The SQL command PREPARE creates statements too.
		const prepared = this.#prepared.get(cursor.string()) ?? undecodable();
		const isBinary = formatsIn(cursor);
		const values = fieldsIn(cursor).map((field, i) => valueOfField(field, isBinary(i), prepared.types[i]));
		const statement = new SqlStatement('postgresql', prepared.sql, values);
		this.#portals.set(name, { prepared, statement, isBinary: formatsIn(cursor) });
		if (this.#error === undefined) this.#pending = { statement, message };
		this.#reply('2');
	}

	#describe(cursor: Cursor): void {
		const isStatement = cursor.take(1).toString() === 'S';
		const name = cursor.string();
		const prepared = isStatement ? this.#prepared.get(name) : this.#portals.get(name)?.prepared;
		const parameters = isStatement ? this.#reply('t') : undefined;
		const row = this.#reply('Tn');
		if (prepared === undefined) return;
		if (parameters !== undefined) prepared.types = typesIn(new Cursor(parameters.body));
		if (row?.type === 'T') prepared.columns = columnsIn(new Cursor(row.body));
	}

	/** A statement that the server skips after the error of an earlier one is left out. */
	#execute(portal: Portal, message: PostgresqlMessage): void {
		if (this.#error !== undefined && this.#pending === undefined) return;
		const result = this.#result(portal, 'DCIs');
		this.#add(portal.statement, message, result !== undefined && 'status' in result ? undefined : result);
	}

	#sync(): readonly DecodedExchange[] {
		const pending = this.#pending;
		if (this.#error !== undefined && pending !== undefined)
			this.#add(pending.statement, pending.message, errorResponse(pending.statement, this.#error));
		this.#error = undefined;
		let ready = this.#reply('Z');
		if (this.#error !== undefined) {
			// The commit of an implicit transaction has failed.
			const last = this.#batch.pop();
			const response = errorResponse(new SqlStatement('postgresql', last?.request.text ?? ''), this.#error);
			if (last !== undefined) this.#batch.push({ ...last, response });
			this.#error = undefined;
			ready = this.#reply('Z');
		}
		this.#pending = undefined;
		return this.flush(ready?.body.toString() !== 'I');
	}

	#add(statement: SqlStatement, { start, end }: PostgresqlMessage, response: DecodedResponse | undefined): void {
		this.#batch.push({ request: { text: statement.text, start, end }, route: statement.route, response });
		this.#pending = undefined;
	}

	/** Reads the result of one statement, or a ReadyForQuery. Returns undefined if the stream ends before. */
	#result(
		{ statement, prepared, isBinary }: Portal,
		types: string,
	): DecodedResponse | { readonly status: string } | undefined {
		const rows: SqlValue[][] = [];
		for (let reply = this.#reply(types); reply !== undefined; reply = this.#reply(types)) {
			const { type, body, start, end } = reply;
			if (type === 'Z') return { status: body.toString() };
			if (type === 'T') prepared.columns = columnsIn(new Cursor(body));
			if (type === 'D')
				rows.push(
					fieldsIn(new Cursor(body)).map((one, i) => valueOfField(one, isBinary(i), prepared.columns[i]?.type)),
				);
			if (!'CIs'.includes(type)) continue;
			const tag = type === 'C' ? new Cursor(body).string() : '';
			const names = prepared.columns.map(({ name }) => name);
			const result =
				rows.length > 0 || tag === 'SELECT 0' ? statement.resultOf(names, rows) : { text: describeTag(tag) };
			return { ...result, start, end, isError: false };
		}
		return this.#error && errorResponse(statement, this.#error);
	}

	/** The next reply, which must have one of these types. Returns undefined after an error, and at the end of the stream. */
	#reply(types: string): PostgresqlMessage | undefined {
		while (this.#error === undefined) {
			const reply = this.#replies.next().value;
			if (reply === undefined || types.includes(reply.type)) return reply;
			if (reply.type === 'E') this.#error = reply;
			// Notices, parameters and notifications may come at any time.
			else if (!'NSA'.includes(reply.type)) undecodable();
		}
		return undefined;
	}
}

function errorResponse(statement: SqlStatement, { body, start, end }: PostgresqlMessage): DecodedResponse {
	const { code, message } = errorIn(new Cursor(body));
	return { text: statement.describeError(code, message), start, end, isError: true };
}

/** `1 row` for `INSERT 0 1`. */
function describeTag(tag: string): string {
	const [, count] = /^(?:INSERT \d+|UPDATE|DELETE|MERGE) (\d+)$/.exec(tag) ?? [];
	return count === undefined ? tag : countOf(Number(count), 'row');
}
