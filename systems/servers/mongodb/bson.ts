/** The BSON values that commands and responses need (https://bsonspec.org/spec.html). Other types are read as bytes. */
export type BsonValue = null | boolean | number | string | Uint8Array | readonly BsonValue[] | Document;
export type Document = { readonly [name: string]: BsonValue };

const types = {
	double: 1,
	string: 2,
	document: 3,
	array: 4,
	binary: 5,
	boolean: 8,
	null: 10,
	int32: 16,
	int64: 18,
} as const;
/** The sizes of ObjectId, date and timestamp, by type. */
const opaqueSizes: Readonly<Record<number, number>> = { 7: 12, 9: 8, 17: 8 };

/** Encodes a little-endian 32-bit integer, as in BSON and the wire protocol. */
export function int32(value: number): Buffer {
	const bytes = Buffer.alloc(4);
	bytes.writeInt32LE(value);
	return bytes;
}

/** The bytes of a document. An array is a document whose names are its indices. */
export function encode(document: Document | readonly BsonValue[]): Buffer {
	const elements = Object.entries(document).flatMap(([name, value]) => {
		const [type, ...bytes] = encodeValue(value);
		return [Buffer.of(type), Buffer.from(`${name}\0`), ...bytes];
	});
	const body = Buffer.concat([...elements, Buffer.of(0)]);
	return Buffer.concat([int32(4 + body.length), body]);
}

function encodeValue(value: BsonValue): readonly [type: number, ...Uint8Array[]] {
	if (value === null) return [types.null];
	if (typeof value === 'boolean') return [types.boolean, Buffer.of(Number(value))];
	if (typeof value === 'string') return [types.string, int32(Buffer.byteLength(value) + 1), Buffer.from(`${value}\0`)];
	if (value instanceof Uint8Array) return [types.binary, int32(value.length), Buffer.of(0), value];
	if (typeof value === 'object') return [Array.isArray(value) ? types.array : types.document, encode(value)];
	if (value === (value | 0)) return [types.int32, int32(value)];
	const bytes = Buffer.alloc(8);
	bytes.writeDoubleLE(value);
	return [types.double, bytes];
}

/** The document that begins at `start`. Throws for a type that it does not know. */
export function decode(bytes: Buffer, start = 0): Document {
	const document: Record<string, BsonValue> = {};
	for (let at = start + 4; bytes[at] !== 0;) {
		const end = bytes.indexOf(0, at + 1);
		const [value, size] = decodeValue(bytes.readUInt8(at), bytes, end + 1);
		document[bytes.toString('utf8', at + 1, end)] = value;
		at = end + 1 + size;
	}
	return document;
}

function decodeValue(type: number, bytes: Buffer, at: number): readonly [value: BsonValue, size: number] {
	const length = (): number => bytes.readInt32LE(at);
	switch (type) {
		case types.double:
			return [bytes.readDoubleLE(at), 8];
		case types.string:
			return [bytes.toString('utf8', at + 4, at + 3 + length()), 4 + length()];
		case types.document:
			return [decode(bytes, at), length()];
		case types.array:
			return [Object.values(decode(bytes, at)), length()];
		case types.binary:
			return [bytes.subarray(at + 5, at + 5 + length()), 5 + length()];
		case types.boolean:
			return [bytes[at] === 1, 1];
		case types.null:
			return [null, 0];
		case types.int32:
			return [length(), 4];
		case types.int64:
			return [Number(bytes.readBigInt64LE(at)), 8];
		default: {
			const size = opaqueSizes[type];
			if (size === undefined) throw new Error(`Expected a known type of BSON, got ${type}`);
			return [bytes.subarray(at, at + size), size];
		}
	}
}
