import { type JsonValue, UsageError } from '../../../harness/model/index.ts';
import { ValueMap } from '../../shared/values-by-key.ts';

/** A message of a log, with its evidence in the history. */
export interface LogRecord {
	readonly message: JsonValue;
	/** The index of its send; -1 without one. */
	send: number;
	sendFailed: boolean;
	/** The position at which the send was acknowledged; `Infinity` if it was not. */
	acknowledged: number;
	/** The first known offset of the message; -1 if there is none. */
	offset: number;
	/** The index of the first poll that returned it; -1 if there is none. */
	poll: number;
}

/** A message at a second offset, or an offset with a second message. */
export interface Conflict {
	readonly record: LogRecord;
	readonly offset: number;
	/** The index of the operation that revealed it. */
	readonly operation: number;
	/** The other message at this offset; `undefined` for a message at a second offset. */
	readonly other: LogRecord | undefined;
}

/** The log of one key, reconstructed from the results of all sends and polls. */
export class Log {
	readonly key: string;
	/** One for each affected message or offset. */
	readonly conflicts: Conflict[] = [];
	readonly #records = new ValueMap<LogRecord>();
	readonly #byOffset = new Map<number, LogRecord>();
	readonly #disputed = new Set<number>();
	#offsets: Float64Array | undefined;

	constructor(key: string) {
		this.key = key;
	}

	get records(): Iterable<LogRecord> {
		return this.#records.entries();
	}

	/** All known offsets, ascending. Only for a log that is complete. */
	get offsets(): Float64Array {
		this.#offsets ??= Float64Array.from(this.#byOffset.keys()).sort();
		return this.#offsets;
	}

	at(offset: number): LogRecord {
		return this.#byOffset.get(offset)!;
	}

	/** The index of the operation that sent a message; -1 if there is none. */
	senderOf(message: JsonValue): number {
		return this.#find(message).send;
	}

	/** @param sent the index of the send, and whether it failed */
	sent(message: JsonValue, { send, sendFailed }: Pick<LogRecord, 'send' | 'sendFailed'>): void {
		const record = this.#find(message);
		if (record.send !== -1) {
			const text = `Expected every message of a log to be sent once, got ${JSON.stringify(message)} twice`;
			throw new UsageError(`${text} (key ${this.key}, index ${send})`);
		}
		record.send = send;
		record.sendFailed = sendFailed;
	}

	/** A send returned an offset, at this position of the history. */
	acknowledged(message: JsonValue, offset: number, position: number): void {
		const record = this.#find(message);
		record.acknowledged = position;
		this.#place(record, offset, record.send);
	}

	polled(message: JsonValue, offset: number, poll: number): void {
		const known = this.#byOffset.get(offset);
		// Most records are polled by many clients.
		if (known !== undefined && known.poll !== -1 && known.message === message) return;
		const record = this.#find(message);
		if (record.poll === -1) record.poll = poll;
		this.#place(record, offset, poll);
	}

	#find(message: JsonValue): LogRecord {
		return this.#records.getOrCreate(message, recordOf);
	}

	#place(record: LogRecord, offset: number, operation: number): void {
		const other = this.#byOffset.get(offset);
		if (other === record) return;
		if (other === undefined) {
			this.#byOffset.set(offset, record);
			if (record.offset === -1) record.offset = offset;
			else this.conflicts.push({ record, offset, operation, other });
		} else if (!this.#disputed.has(offset)) {
			this.#disputed.add(offset);
			this.conflicts.push({ record, offset, operation, other });
		}
	}
}

function recordOf(message: JsonValue): LogRecord {
	return { message, send: -1, sendFailed: false, acknowledged: Number.POSITIVE_INFINITY, offset: -1, poll: -1 };
}
