import { type ByteConnection, ConnectionError, type NodeId } from '../../../model/index.ts';
import type { Dialer, Stream } from './stream.ts';

/** Opens a TCP connection. Resolves when it is open, and rejects with a `ConnectionError`. */
export function openConnection(dialer: Dialer, node: NodeId, port: number): Promise<ByteConnection> {
	return new Promise((resolve, reject) => {
		const connection = new PromisedConnection(dialer);
		connection.stream = dialer.dial(node, port, {
			opened() {
				resolve(connection);
				dialer.promisesResolved();
			},
			data: (bytes) => connection.arrived(bytes),
			// The last line of a server that has died may be incomplete.
			ended: (hasPeerDied) => connection.finished(hasPeerDied ? new ConnectionError('ECONNRESET') : undefined),
			failed(error) {
				reject(error);
				connection.finished(error);
			},
		});
	});
}

class PromisedConnection implements ByteConnection {
	stream: Stream | undefined;
	readonly #dialer: Dialer;
	#received: Buffer = Buffer.alloc(0);
	#end: { readonly error: ConnectionError | undefined } | undefined;
	#wake: () => void = () => {};

	constructor(dialer: Dialer) {
		this.#dialer = dialer;
	}

	write(bytes: Uint8Array | string): void {
		this.stream?.write(Buffer.from(bytes));
	}

	async read(): Promise<Uint8Array | undefined> {
		await this.#until(() => this.#received.length > 0);
		return this.#received.length === 0 ? undefined : this.#take(this.#received.length);
	}

	async readLine(): Promise<string | undefined> {
		await this.#until(() => this.#received.includes('\n'));
		const end = this.#received.indexOf('\n');
		if (end === -1 && this.#received.length === 0) return undefined;
		const line = this.#take(end === -1 ? this.#received.length : end + 1).toString();
		return line.replace(/\r?\n$/, '');
	}

	end(): void {
		this.stream?.end();
	}

	close(): void {
		this.stream?.close();
		this.#end ??= { error: undefined };
		this.#wake();
	}

	arrived(bytes: Uint8Array): void {
		this.#received = Buffer.concat([this.#received, bytes]);
		this.#continue();
	}

	finished(error: ConnectionError | undefined): void {
		this.#end ??= { error };
		this.#continue();
	}

	#continue(): void {
		this.#wake();
		this.#dialer.promisesResolved();
	}

	/** Waits until a condition holds or the stream ends. Rejects if the connection has failed. */
	async #until(isMet: () => boolean): Promise<void> {
		while (!isMet() && this.#end === undefined) {
			await new Promise<void>((resolve) => {
				this.#wake = resolve;
			});
		}
		if (!isMet() && this.#end?.error !== undefined) throw this.#end.error;
	}

	#take(count: number): Buffer {
		const taken = this.#received.subarray(0, count);
		this.#received = this.#received.subarray(count);
		return taken;
	}
}
