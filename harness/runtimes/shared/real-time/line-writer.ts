import type { Writable } from 'node:stream';
import { lineOf } from '../node-runner/transport.ts';

/**
 * The maximum amount of unread data. Further messages are lost, as with a full network buffer, so a paused node does
 * not fill the memory.
 */
const backlogMax = 64 * 1024 * 1024;

/** Writes values as lines of JSON. All writes of one event of the controller use one system call. */
export class LineWriter {
	readonly #stream: Writable;
	#waiting = '';

	constructor(stream: Writable) {
		this.#stream = stream;
		// The reader may die at any time. Later writes are lost, like every message to a dead node.
		stream.on('error', () => {});
	}

	/** Returns false if the value is lost. */
	write(value: object): boolean {
		return this.writeLine(lineOf(value));
	}

	/** Like `write`, for a line that is not JSON. */
	writeLine(line: string): boolean {
		const stream = this.#stream;
		if (!stream.writable || stream.writableLength + this.#waiting.length > backlogMax) return false;
		if (this.#waiting === '') setImmediate(() => this.#flush());
		this.#waiting += `${line}\n`;
		return true;
	}

	#flush(): void {
		if (this.#stream.writable) this.#stream.write(this.#waiting);
		this.#waiting = '';
	}
}
