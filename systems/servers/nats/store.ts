import type { JetStreamClient, JetStreamPublishOptions, NatsConnection, NatsError, StoredMsg, StreamAPI } from 'nats';
import type { JsonValue } from '../../../harness/model/index.ts';
import { streamsOf } from './connection.ts';
import { hasErrorCode, noStream } from './errors.ts';
import { streamName, subjects } from './program.ts';

const notFound = 404;

/** The stream as a set and as registers: each element and each register has its own subject. */
export class NatsStore {
	readonly #connection: NatsConnection;
	readonly #publisher: JetStreamClient;
	readonly #streams: StreamAPI;
	readonly #timeoutMs: number;

	private constructor(connection: NatsConnection, streams: StreamAPI, timeoutMs: number) {
		this.#connection = connection;
		this.#publisher = connection.jetstream({ timeout: timeoutMs });
		this.#streams = streams;
		this.#timeoutMs = timeoutMs;
	}

	/** Requests through this connection time out after `timeoutMs`. */
	static async of(connection: NatsConnection, timeoutMs: number): Promise<NatsStore> {
		return new NatsStore(connection, await streamsOf(connection, timeoutMs), timeoutMs);
	}

	/** Resolves with the sequence number of the message when the stream has acknowledged it. */
	async publish(subject: string, value: JsonValue, options?: Partial<JetStreamPublishOptions>): Promise<number> {
		return (await this.#publisher.publish(subject, JSON.stringify(value), options)).seq;
	}

	/** The stream rejects the message unless the subject's last message has this sequence number. 0 stands for none. */
	publishAfter(lastSubjectSequence: number, subject: string, value: JsonValue): Promise<number> {
		return this.publish(subject, value, { expect: { lastSubjectSequence } });
	}

	/** Reads the subject's last message from the stream's leader. */
	async last(subject: string): Promise<StoredMsg | null> {
		try {
			return await this.#streams.getMessage(streamName, { last_by_subj: subject });
		} catch (error) {
			if ((error as Partial<NatsError>).code === String(notFound)) return null;
			throw error;
		}
	}

	/** Reads the value of the subject's last message from any replica (`allow_direct`). */
	async lastOfAnyReplica(subject: string): Promise<JsonValue> {
		const request = `$JS.API.DIRECT.GET.${streamName}.${subject}`;
		const answer = await this.#connection.request(request, '', { timeout: this.#timeoutMs });
		return answer.headers?.code === notFound ? null : answer.json();
	}

	/** Reads an element for each message from the stream's leader. Empty if the servers have lost the whole stream. */
	async elements(): Promise<readonly number[]> {
		const prefix = `${subjects.element}.`;
		try {
			const { state } = await this.#streams.info(streamName, { subjects_filter: `${prefix}*` });
			return Object.entries(state.subjects ?? {}).flatMap(([subject, count]) =>
				Array<number>(count).fill(Number(subject.slice(prefix.length))),
			);
		} catch (error) {
			if (hasErrorCode(error, noStream)) return [];
			throw error;
		}
	}
}
