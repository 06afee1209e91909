import { type Cursor, undecodable } from './decoder.ts';
import { type SqlValue, sqlValueOf } from './sql.ts';

/** A message after the startup: a letter, a length and a body. */
export interface PostgresqlMessage {
	readonly type: string;
	readonly body: Buffer;
	readonly start: number;
	readonly end: number;
}

export interface PostgresqlColumn {
	readonly name: string;
	/** The OID of its type. */
	readonly type: number;
}

/** The complete messages of a stream, from an offset on. */
export function* messagesOf(bytes: Buffer, offset: number): Generator<PostgresqlMessage, undefined> {
	for (let start = offset; start + 5 <= bytes.length;) {
		const type = String.fromCharCode(bytes[start]!);
		const length = bytes.readInt32BE(start + 1);
		if (length < 4 || !/\w/.test(type)) undecodable();
		const end = start + 1 + length;
		if (end > bytes.length) return;
		yield { type, body: bytes.subarray(start + 5, end), start, end };
		start = end;
	}
}

/** A list that starts with its length. */
export function listIn<Item>(cursor: Cursor, read: (index: number) => Item): Item[] {
	return cursor.list(cursor.take(2).readUInt16BE(), read);
}

export function typesIn(cursor: Cursor): number[] {
	return listIn(cursor, () => cursor.take(4).readUInt32BE());
}

/** Whether each value is binary. A single code applies to all values. */
export function formatsIn(cursor: Cursor): (index: number) => boolean {
	const codes = listIn(cursor, () => cursor.take(2).readUInt16BE());
	return (index) => codes[codes.length === 1 ? 0 : index] === 1;
}

export function fieldsIn(cursor: Cursor): (Buffer | null)[] {
	return listIn(cursor, () => {
		const length = cursor.take(4).readInt32BE();
		return length === -1 ? null : cursor.take(length);
	});
}

/** Reads a RowDescription. */
export function columnsIn(cursor: Cursor): PostgresqlColumn[] {
	return listIn(cursor, () => ({ name: cursor.string(), type: cursor.take(18).readUInt32BE(6) }));
}

/** Reads an ErrorResponse. */
export function errorIn(cursor: Cursor): { readonly code: string; readonly message: string } {
	const fields = new Map<string, string>();
	for (let field = cursor.string(); field !== ''; field = cursor.string()) fields.set(field[0]!, field.slice(1));
	return { code: fields.get('C') ?? '', message: fields.get('M') ?? '' };
}

/** The binary formats of common types, by the OIDs in `pg_type`. */
const binaryFormats: Readonly<Record<number, (bytes: Buffer) => SqlValue>> = {
	16: (bytes) => (bytes[0] === 0 ? 'f' : 't'),
	19: sqlValueOf,
	20: (bytes) => String(bytes.readBigInt64BE()),
	21: (bytes) => String(bytes.readInt16BE()),
	23: (bytes) => String(bytes.readInt32BE()),
	25: sqlValueOf,
	114: sqlValueOf,
	701: (bytes) => String(bytes.readDoubleBE()),
	1042: sqlValueOf,
	1043: sqlValueOf,
	2950: (bytes) => bytes.toString('hex').replace(/^(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-'),
	3802: (bytes) => sqlValueOf(bytes.subarray(1)),
};

export function valueOfField(field: Buffer | null, isBinary: boolean, type: number | undefined): SqlValue {
	if (field === null) return null;
	return isBinary ? (binaryFormats[type ?? 0]?.(field) ?? field) : sqlValueOf(field);
}
