import { constants, crc32, deflateRawSync } from 'node:zlib';

/** RFC 1952, section 2.3: deflate, no flags, no time, unknown system. */
const header = Buffer.from([0x1f, 0x8b, 8, 0, 0, 0, 0, 0, 0, 255]);
/** An empty last block with fixed codes, as defined in RFC 1951. */
const lastBlock = Buffer.from([3, 0]);

/**
 * Compresses texts into one gzip member. A file with several members would be valid too, but browsers read only the
 * first one.
 */
export function* gzipPieces(texts: Iterable<string>): Generator<Buffer> {
	yield header;
	let checksum = 0;
	let length = 0;
	for (const text of texts) {
		const bytes = Buffer.from(text);
		checksum = crc32(bytes, checksum);
		length += bytes.length;
		yield deflateRawSync(bytes, { level: 1, finishFlush: constants.Z_SYNC_FLUSH });
	}
	const trailer = Buffer.alloc(8);
	trailer.writeUInt32LE(checksum, 0);
	trailer.writeUInt32LE(length % 2 ** 32, 4);
	yield lastBlock;
	yield trailer;
}
