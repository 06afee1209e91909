import { type Cursor, undecodable } from './decoder.ts';
import { type SqlValue, sqlValueOf } from './sql.ts';

export interface MysqlPacket {
	/** 0 for a command, and then counting up. */
	readonly number: number;
	readonly body: Buffer;
	readonly start: number;
	readonly end: number;
}

/** The type of a column or a parameter. */
export interface ValueType {
	readonly code: number;
	readonly isUnsigned: boolean;
}

export interface MysqlColumn extends ValueType {
	readonly name: string;
}

/** A packet of this length continues in the next one. */
const lengthMax = 0xff_ffff;

/** The complete packets of a stream. */
export function* packetsOf(bytes: Buffer): Generator<MysqlPacket, undefined> {
	for (let start = 0; start + 4 <= bytes.length;) {
		const length = bytes.readUIntLE(start, 3);
		if (length === lengthMax) undecodable();
		const end = start + 4 + length;
		if (end > bytes.length) return;
		yield { number: bytes[start + 3]!, body: bytes.subarray(start + 4, end), start, end };
		start = end;
	}
}

/** Reads a length-encoded integer. Returns null for the marker of NULL. */
export function integerIn(cursor: Cursor): number | null {
	const first = cursor.byte();
	if (first <= 0xfb) return first === 0xfb ? null : first;
	if (first === 0xff) undecodable();
	const bytes = cursor.take([2, 3, 8][first - 0xfc]!);
	return bytes.readUIntLE(0, Math.min(bytes.length, 6));
}

/** Reads a length-encoded string. All values of the text protocol have this form. */
export function stringIn(cursor: Cursor): SqlValue {
	const length = integerIn(cursor);
	return length === null ? null : sqlValueOf(cursor.take(length));
}

/** Reads a column definition. Its last 12 bytes have a fixed layout. */
export function columnIn(cursor: Cursor): MysqlColumn {
	const name = cursor.list(6, () => stringIn(cursor))[4];
	const fixed = cursor.rest().subarray(-12);
	return {
		name: typeof name === 'string' ? name : '?',
		code: fixed.readUInt8(6),
		isUnsigned: (fixed.readUInt8(7) & 0x20) !== 0,
	};
}

/** The sizes of integers, by the code of their type. */
const integerSizes: Readonly<Record<number, number>> = { 1: 1, 2: 2, 3: 4, 8: 8, 9: 4, 13: 2 };
const codes = { float: 4, double: 5, null: 6, time: 11, dates: [7, 10, 12] };

/** Reads a value of the binary protocol. */
export function binaryValueIn(cursor: Cursor, { code, isUnsigned }: ValueType): SqlValue {
	const size = integerSizes[code];
	if (size !== undefined) {
		const bits = BigInt(`0x${Buffer.from(cursor.take(size)).reverse().toString('hex')}`);
		return String(isUnsigned ? bits : BigInt.asIntN(8 * size, bits));
	}
	if (code === codes.float) return String(cursor.take(4).readFloatLE());
	if (code === codes.double) return String(cursor.take(8).readDoubleLE());
	if (code === codes.time) return cursor.take(cursor.byte());
	if (codes.dates.includes(code)) return dateOf(cursor.take(cursor.byte()));
	return code === codes.null ? null : stringIn(cursor);
}

/** Whether a bitmap has this bit. */
export function hasBit(bitmap: Buffer, index: number): boolean {
	return (bitmap.readUInt8(index >> 3) & (1 << (index & 7))) !== 0;
}

function dateOf(bytes: Buffer): SqlValue {
	if (bytes.length < 4) return bytes;
	const [month, day, ...time] = [...bytes.subarray(2, 7)].map((part) => String(part).padStart(2, '0'));
	const fraction = bytes.length === 11 ? `.${String(bytes.readUInt32LE(7)).padStart(6, '0')}` : '';
	return `${bytes.readUInt16LE()}-${month}-${day} ${time.join(':')}${fraction}`.trim();
}
