import {
	type ByteConnection,
	type Completion,
	ConnectionError,
	type CreateClient,
	type Invocation,
	isConnectionFailure,
	type JsonValue,
	refusal,
	textOfError,
	unknownOperation,
} from '../../../harness/model/index.ts';
import { connectedClient } from '../shared/connected-client.ts';

/** Prepended to each key, so that no application key is touched. */
const prefix = 'faultline:';

/** Speaks the text protocol: https://github.com/memcached/memcached/blob/master/doc/protocol.txt */
export const memcachedClient: CreateClient = connectedClient<ByteConnection>({
	connect: (_, { connect, home }) => connect(home),
	disconnect: (connection) => connection.close(),
	completionOf: (error) => ({
		type: 'info',
		outcome: isConnectionFailure(error) ? 'unavailable' : 'error',
		error: textOfError(error),
	}),
	perform,
});

async function perform(connection: ByteConnection, { f, key, value }: Invocation): Promise<Completion> {
	const name = prefix + (key ?? 'set');
	const done = (isStored: boolean, error: string): Completion => (isStored ? { type: 'ok', value } : refusal(error));
	switch (f) {
		case 'read': {
			const text = (await get(connection, name))?.text;
			return { type: 'ok', value: JSON.parse(key === undefined ? `[${text?.slice(1) ?? ''}]` : (text ?? 'null')) };
		}
		case 'write':
			return done(await store(connection, 'set', name, JSON.stringify(value)), 'not stored');
		case 'cas': {
			const [from, to] = value as readonly JsonValue[];
			const item = await get(connection, name);
			const isSame = item?.text === JSON.stringify(from);
			return done(isSame && (await store(connection, 'cas', name, JSON.stringify(to), item?.version)), 'another value');
		}
		case 'add':
			// `append` needs an item, and `add` creates it only if there is none.
			await store(connection, 'add', name, '');
			return done(await store(connection, 'append', name, `,${JSON.stringify(value)}`), 'not stored');
		default:
			throw unknownOperation(f, ['read', 'write', 'cas', 'add']);
	}
}

async function get(connection: ByteConnection, name: string): Promise<{ text: string; version: string } | undefined> {
	connection.write(`gets ${name}\r\n`);
	const header = await expectLine(connection, /^(END$|VALUE )/);
	if (header === 'END') return undefined;
	const text = await expectLine(connection, /^/);
	await expectLine(connection, /^END$/);
	return { text, version: header.split(' ')[4] as string };
}

/** Resolves with whether the server has stored the text. */
async function store(
	connection: ByteConnection,
	command: string,
	name: string,
	text: string,
	version?: string,
): Promise<boolean> {
	connection.write(`${command} ${name} 0 0 ${text.length}${version === undefined ? '' : ` ${version}`}\r\n${text}\r\n`);
	return (await expectLine(connection, /^(STORED|NOT_STORED|EXISTS|NOT_FOUND)$/)) === 'STORED';
}

/** Rejects if the next line does not match. */
export async function expectLine(connection: ByteConnection, expected: RegExp): Promise<string> {
	const line = await connection.readLine();
	if (line === undefined) throw new ConnectionError('ECONNRESET', 'disconnected');
	if (!expected.test(line)) throw new Error(line);
	return line;
}
