import type { JetStreamClient, NatsError, StoredMsg, StreamAPI } from 'nats';
import { hasErrorCode, noMessage, noResponders, noStream } from './errors.ts';

/** The stream of the workload `store`. */
export const bucketName = 'bucket';

/**
 * A stream that works like a key-value bucket with a history of one: each key has a subject with one message, and a
 * deletion is a marker. The first write creates the stream.
 */
export class Bucket {
	readonly #publisher: JetStreamClient;
	readonly #streams: StreamAPI;

	constructor(publisher: JetStreamClient, streams: StreamAPI) {
		this.#publisher = publisher;
		this.#streams = streams;
	}

	async put(key: string, value: string): Promise<void> {
		const publish = () => this.#publisher.publish(`${bucketName}.${key}`, value);
		await publish().catch(async (error: NatsError) => {
			// No stream has received the message.
			if (error.code !== noResponders) throw error;
			await this.#streams.add({ name: bucketName, subjects: [`${bucketName}.*`], max_msgs_per_subject: 1 });
			await publish();
		});
	}

	/** The marker is an empty message. */
	delete(key: string): Promise<void> {
		return this.put(key, '');
	}

	async get(key: string): Promise<string | null> {
		return (await this.#last(`${bucketName}.${key}`))?.string() || null;
	}

	/** Removes the markers, as `nats kv compact` does. */
	async purgeDeletes(): Promise<void> {
		const { state } = await this.#streams.info(bucketName, { subjects_filter: `${bucketName}.*` });
		for (const filter of Object.keys(state.subjects ?? {})) {
			const last = await this.#last(filter);
			if (last?.data.length === 0) await this.#streams.purge(bucketName, { filter, seq: last.seq + 1 });
		}
	}

	async #last(subject: string): Promise<StoredMsg | undefined> {
		try {
			return await this.#streams.getMessage(bucketName, { last_by_subj: subject });
		} catch (error) {
			if (hasErrorCode(error, noMessage) || hasErrorCode(error, noStream)) return undefined;
			throw error;
		}
	}
}
