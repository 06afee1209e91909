import type { Channel, ChannelModel, ConfirmChannel } from 'amqplib';
import type { Address } from '../../../harness/model/index.ts';
import { clientLibrary } from '../shared/client-library.ts';

const connectTimeoutMs = 1_000;

/** Rejects if the package is not installed. */
export function loadClient(): Promise<typeof import('amqplib')> {
	return clientLibrary('rabbitmq', 'amqplib', () => import('amqplib'));
}

/** A connection with one channel. */
export interface RabbitmqConnection {
	readonly channel: ConfirmChannel;
	/** Opens another channel. It closes with the connection. */
	openChannel(): Promise<Channel>;
	/** Closes the socket immediately. All pending requests reject. */
	destroy(): void;
}

/** Opens a connection and prepares its channel, without retries. After a rejection the connection is closed. */
export async function connect(
	{ host, port, login }: Address,
	prepare: (channel: ConfirmChannel) => Promise<unknown>,
): Promise<RabbitmqConnection> {
	const { connect: open } = await loadClient();
	const closing = new AbortController();
	const destroy = (): void => closing.abort(new Error('the client closed the connection'));
	const timer = setTimeout(destroy, connectTimeoutMs);
	try {
		const socketOptions = { signal: closing.signal, noDelay: true };
		const connection = await open(
			{ hostname: host, port, ...(login && { username: login.user, password: login.password }) },
			socketOptions,
		);
		// The promise of each operation reports the error.
		connection.on('error', () => {});
		const channel = await connection.createConfirmChannel();
		channel.on('error', () => {});
		await prepare(channel);
		return { channel, destroy, openChannel: () => openChannel(connection) };
	} catch (error) {
		destroy();
		throw error;
	} finally {
		clearTimeout(timer);
	}
}

async function openChannel(connection: ChannelModel): Promise<Channel> {
	const channel = await connection.createChannel();
	channel.on('error', () => {});
	return channel;
}
