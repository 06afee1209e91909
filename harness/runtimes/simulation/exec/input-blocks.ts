/** The capacity of a pipe on Linux. */
const blockSize = 65_536;

/**
 * Splits input into blocks of 64 KiB, and a shorter last one. The chunks in which a pipe delivers its bytes depend on real time, so
 * they would change the run.
 */
export async function* inputBlocks(
	chunks: AsyncIterable<Uint8Array | string> | Iterable<Uint8Array | string>,
): AsyncGenerator<Uint8Array> {
	let rest = Buffer.alloc(0);
	for await (const chunk of chunks) {
		rest = Buffer.concat([rest, typeof chunk === 'string' ? Buffer.from(chunk) : chunk]);
		for (; rest.length >= blockSize; rest = rest.subarray(blockSize)) yield rest.subarray(0, blockSize);
	}
	if (rest.length > 0) yield rest;
}

/** Keeps what is read. Each reader that the result returns begins at the first block. */
export function repeatable<Block>(read: () => Promise<Block>): () => () => Promise<Block> {
	const kept: Promise<Block>[] = [];
	return () => {
		let next = 0;
		return () => {
			if (next === kept.length) kept.push(read());
			return kept[next++]!;
		};
	};
}
