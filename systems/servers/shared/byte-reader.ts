import type { ByteConnection } from '../../../harness/model/index.ts';

/** Reads exact numbers of bytes from a connection, however they are split into packets. */
export class SocketReader {
	readonly #connection: ByteConnection;
	#received = Buffer.alloc(0);

	constructor(connection: ByteConnection) {
		this.#connection = connection;
	}

	/** Rejects if the connection ends first. */
	async take(count: number): Promise<Buffer> {
		while (this.#received.length < count) {
			const more = await this.#connection.read();
			if (more === undefined) throw new Error('the server closed the connection');
			this.#received = Buffer.concat([this.#received, more]);
		}
		const taken = this.#received.subarray(0, count);
		this.#received = this.#received.subarray(count);
		return taken;
	}
}
