/**
 * Reads a snapshot of etcd, which is a bbolt database: a B+ tree of buckets, each of which is a B+ tree. The bucket `key` maps
 * each revision to a `KeyValue` message. See https://etcd.io/docs/v3.5/learning/persistent-storage-files/.
 */

/** The size of a page's header, of each of its elements, and of a bucket's header. */
const headerBytes = 16;
const offsets = { flags: 8, count: 10, pageSize: 24, root: 32 } as const;
const branchFlag = 1;
/** The revision of a deletion has one more byte. */
const revisionBytes = 17;
const fields = { key: 1, value: 5 } as const;

/** The newest value of each key. */
export function keysOfSnapshot(file: Buffer): ReadonlyMap<string, string> {
	const root = pageAt(file, file.readBigUInt64LE(offsets.root));
	const [, bucket] = [...entriesOf(file, root)].find(([name]) => String(name) === 'key') ?? [];
	if (bucket === undefined) throw new Error('the snapshot has no bucket `key`');
	const values = new Map<string, string>();
	for (const [revision, message] of entriesOf(file, rootOf(file, bucket))) {
		const texts = textFieldsOf(message);
		const key = texts.get(fields.key) ?? '';
		if (revision.length > revisionBytes) values.delete(key);
		else values.set(key, texts.get(fields.value) ?? '');
	}
	return values;
}

function pageAt(file: Buffer, id: bigint): Buffer {
	return file.subarray(Number(id) * file.readUInt32LE(offsets.pageSize));
}

/** A small bucket has its only page after its header. */
function rootOf(file: Buffer, bucket: Buffer): Buffer {
	const id = bucket.readBigUInt64LE(0);
	return id === 0n ? bucket.subarray(headerBytes) : pageAt(file, id);
}

/** The keys and values below a page, in the order of the keys. */
function* entriesOf(file: Buffer, page: Buffer): Generator<readonly [Buffer, Buffer]> {
	for (let index = 1; index <= page.readUInt16LE(offsets.count); index++) {
		const element = page.subarray(index * headerBytes);
		if (page.readUInt16LE(offsets.flags) === branchFlag) {
			yield* entriesOf(file, pageAt(file, element.readBigUInt64LE(8)));
			continue;
		}
		const keyStart = element.readUInt32LE(4);
		const keyEnd = keyStart + element.readUInt32LE(8);
		yield [element.subarray(keyStart, keyEnd), element.subarray(keyEnd, keyEnd + element.readUInt32LE(12))];
	}
}

/** The length-delimited fields of a Protocol Buffers message, by number. Its other fields must be varints. */
function textFieldsOf(message: Buffer): ReadonlyMap<number, string> {
	let offset = 0;
	const varint = (): number => {
		const byte = message.readUInt8(offset++);
		return byte < 128 ? byte : byte - 128 + 128 * varint();
	};
	const texts = new Map<number, string>();
	while (offset < message.length) {
		const tag = varint();
		const length = varint();
		if (tag % 8 === 0) continue;
		texts.set(tag >> 3, message.toString('utf8', offset, offset + length));
		offset += length;
	}
	return texts;
}
