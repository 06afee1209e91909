/** The ways to publish a message once, from https://docs.nats.io/nats-concepts/jetstream/headers. Each resolves with its sequence number. */
import type { JsonValue, Random } from '../../../harness/model/index.ts';
import { loadClient } from './connection.ts';
import { streamName } from './program.ts';
import type { NatsStore } from './store.ts';

type Publish = (store: NatsStore, subject: string, value: JsonValue) => Promise<number>;

const waysToPublish: readonly Publish[] = [
	(store, subject, value) => store.publish(subject, value),
	(store, subject, value) => store.publish(subject, value, { expect: { streamName } }),
	publishTwice,
];

/** Publishes the only message of a subject, perhaps as `create` of a key-value bucket does. */
export function publishFirst(store: NatsStore, subject: string, value: JsonValue, random: Random): Promise<number> {
	const create: Publish = () => store.publishAfter(0, subject, value);
	return random.pick([...waysToPublish, create])(store, subject, value);
}

/** Publishes the next message of a subject, perhaps with a rollup, which removes the earlier ones. */
export function publishNext(store: NatsStore, subject: string, value: JsonValue, random: Random): Promise<number> {
	return random.pick([...waysToPublish, publishRollup])(store, subject, value);
}

/** The stream must drop the second message, because it has the same id. The first has taken effect whatever happens to the second. */
async function publishTwice(store: NatsStore, subject: string, value: JsonValue): Promise<number> {
	const options = { msgID: `${subject}.${value}` };
	const sequence = await store.publish(subject, value, options);
	await store.publish(subject, value, options).catch(() => {});
	return sequence;
}

async function publishRollup(store: NatsStore, subject: string, value: JsonValue): Promise<number> {
	const headers = (await loadClient()).headers();
	headers.set('Nats-Rollup', 'sub');
	return store.publish(subject, value, { headers });
}
