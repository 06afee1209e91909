import { countOf } from '../../model/support/words.ts';
import { Cursor, type DecodedResponse, joined, type Result, undecodable } from './decoder.ts';
import {
	binaryValueIn,
	columnIn,
	hasBit,
	integerIn,
	type MysqlColumn,
	type MysqlPacket,
	stringIn,
} from './mysql-packets.ts';
import type { SqlStatement, SqlValue } from './sql.ts';

const markers = { ok: 0, eof: 0xfe, error: 0xff } as const;
const statusFlags = { inTransaction: 0x1, moreResults: 0x8, cursorExists: 0x40 } as const;
/** A deadlock rolls the transaction back. */
const deadlockCode = 1213;

/** The optional features that both ends have. */
export interface Capabilities {
	readonly deprecatesEof: boolean;
	readonly hasQueryAttributes: boolean;
	/** MariaDB may omit the columns of a prepared statement. */
	readonly cachesMetadata: boolean;
}

/** What the server has said about a prepared statement. */
export interface PreparedShape {
	readonly id: number;
	readonly parameterCount: number;
	columns: readonly MysqlColumn[];
}

/** The stream has ended in the middle of a response. */
class EndOfStream extends Error {}

/** Reads the responses of a MySQL server in order. Each method returns undefined if the stream ends before the response does. */
export class MysqlResponses {
	readonly #packets: Iterator<MysqlPacket, undefined>;
	readonly #capabilities: Capabilities;
	#status = 0;
	#last: MysqlPacket | undefined;

	/** @param packets the packets after the greeting */
	constructor(packets: Iterator<MysqlPacket, undefined>, capabilities: Capabilities) {
		this.#packets = packets;
		this.#capabilities = capabilities;
		this.#attempt(() => {
			while (this.#next().body[0] !== markers.ok);
		});
	}

	get isInTransaction(): boolean {
		return (this.#status & statusFlags.inTransaction) !== 0;
	}

	/** @param prepared set if the rows are in the binary protocol */
	results(statement: SqlStatement, prepared?: PreparedShape): DecodedResponse | undefined {
		return this.#attempt(() => {
			const first = this.#first();
			const results = [this.#result(first, statement, prepared)];
			while ((this.#status & statusFlags.moreResults) !== 0)
				results.push(this.#result(this.#next(), statement, prepared));
			const { body, end } = this.#last ?? first;
			return { ...joined(results), start: first.start, end, isError: body[0] === markers.error };
		});
	}

	/** The response to `COM_STMT_PREPARE`. */
	preparation(statement: SqlStatement): PreparedShape | DecodedResponse | undefined {
		return this.#attempt(() => {
			const { body, start, end } = this.#first();
			if (body[0] === markers.error) return { text: this.#error(body, statement), start, end, isError: true };
			const id = body.readUInt32LE(1);
			const columnCount = body.readUInt16LE(5);
			const parameterCount = body.readUInt16LE(7);
			if (parameterCount > 0) this.#columns(parameterCount);
			return { id, parameterCount, columns: columnCount > 0 ? this.#columns(columnCount) : [] };
		});
	}

	#result({ body }: MysqlPacket, statement: SqlStatement, prepared: PreparedShape | undefined): Result {
		if (body[0] === markers.error) return { text: this.#error(body, statement) };
		if (body[0] === markers.ok) {
			const count = this.#ok(body);
			const isChange = /^(INSERT|UPDATE|DELETE|REPLACE)/.test(statement.route);
			return { text: isChange ? `${countOf(count, 'row')} changed` : 'OK' };
		}
		const header = new Cursor(body);
		const count = integerIn(header) ?? undecodable();
		const isCached = this.#capabilities.cachesMetadata && header.byte() === 0;
		const columns = this.#columns(isCached ? 0 : count);
		if (prepared !== undefined && !isCached) prepared.columns = columns;
		return this.#rows(statement, prepared?.columns ?? columns, prepared !== undefined);
	}

	#rows(statement: SqlStatement, columns: readonly MysqlColumn[], isBinary: boolean): Result {
		const names = columns.map(({ name }) => name);
		const rows: SqlValue[][] = [];
		for (;;) {
			const { body } = this.#next();
			if (body[0] === markers.error) return { text: this.#error(body, statement) };
			if (body[0] === markers.eof) {
				this.#eof(body);
				return statement.resultOf(names, rows);
			}
			rows.push(rowIn(new Cursor(body), columns, isBinary));
		}
	}

	#columns(count: number): readonly MysqlColumn[] {
		const columns: MysqlColumn[] = [];
		while (columns.length < count) columns.push(columnIn(new Cursor(this.#next().body)));
		if (!this.#capabilities.deprecatesEof) this.#eof(this.#next().body);
		return columns;
	}

	/** Returns the number of affected rows. */
	#ok(body: Buffer): number {
		const cursor = new Cursor(body.subarray(1));
		const count = integerIn(cursor);
		integerIn(cursor); // The last insert id.
		this.#status = cursor.take(2).readUInt16LE();
		return count ?? 0;
	}

	#eof(body: Buffer): void {
		if (body[0] !== markers.eof) undecodable();
		if (this.#capabilities.deprecatesEof) this.#ok(body);
		else this.#status = body.readUInt16LE(3);
		if ((this.#status & statusFlags.cursorExists) !== 0) undecodable();
	}

	#error(body: Buffer, statement: SqlStatement): string {
		const code = body.readUInt16LE(1);
		// MariaDB reports progress in this form.
		if (code === 0xffff) undecodable();
		this.#status &= code === deadlockCode ? 0 : statusFlags.inTransaction;
		return statement.describeError(String(code), body.toString('utf8', 9));
	}

	#first(): MysqlPacket {
		const packet = this.#next();
		return packet.number === 1 ? packet : undecodable();
	}

	#next(): MysqlPacket {
		this.#last = this.#packets.next().value;
		if (this.#last === undefined) throw new EndOfStream();
		return this.#last;
	}

	#attempt<Result>(read: () => Result): Result | undefined {
		try {
			return read();
		} catch (error) {
			if (error instanceof EndOfStream) return undefined;
			throw error;
		}
	}
}

function rowIn(cursor: Cursor, columns: readonly MysqlColumn[], isBinary: boolean): SqlValue[] {
	if (!isBinary) return columns.map(() => stringIn(cursor));
	// The bitmap follows a zero byte, and its first two bits are unused.
	const nulls = cursor.take(1 + ((columns.length + 9) >> 3)).subarray(1);
	return columns.map((column, i) => (hasBit(nulls, i + 2) ? null : binaryValueIn(cursor, column)));
}
