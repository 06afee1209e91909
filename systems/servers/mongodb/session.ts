import { createHash, createHmac, pbkdf2Sync } from 'node:crypto';
import {
	type ActionContext,
	type ByteConnection,
	ConnectionError,
	type Login,
	type ServerContext,
} from '../../../harness/model/index.ts';
import { type Document, decode, encode, int32 } from './bson.ts';

const opMsg = 2_013;
/** The size of a message's header, flags and section kind. */
const bytesBeforeDocument = 21;

/** One connection, without retries or reconnects. It runs one command at a time. */
export class MongodbSession {
	readonly #connection: ByteConnection;

	/** Connects to a node, and authenticates if its address has a login. */
	static async open(
		{ connect, address }: Pick<ServerContext, 'connect' | 'address'>,
		node: string,
	): Promise<MongodbSession> {
		const session = new MongodbSession(await connect(node));
		try {
			const { login } = address(node);
			if (login !== undefined) await session.#signIn(login);
			return session;
		} catch (error) {
			session.close();
			throw error;
		}
	}

	private constructor(connection: ByteConnection) {
		this.#connection = connection;
	}

	/** Resolves with the response. Rejects if it reports an error, including a write error or a write concern error. */
	async run(database: string, command: Document): Promise<Document> {
		const document = encode({ ...command, $db: database });
		const header = [bytesBeforeDocument + document.length, 1, 0, opMsg, 0].map(int32);
		this.#connection.write(Buffer.concat([...header, Buffer.of(0), document]));
		const answer = decode(await this.#receive(), bytesBeforeDocument);
		const [writeError] = (answer['writeErrors'] ?? []) as readonly Document[];
		const error = answer['ok'] === 1 ? (writeError ?? (answer['writeConcernError'] as Document | undefined)) : answer;
		if (error !== undefined) throw new Error(`${error['errmsg']} (${error['code']})`);
		return answer;
	}

	close(): void {
		this.#connection.close();
	}

	async #receive(): Promise<Buffer> {
		let received = Buffer.alloc(0);
		while (received.length < 4 || received.length < received.readInt32LE(0)) {
			const bytes = await this.#connection.read();
			if (bytes === undefined) throw new ConnectionError('ECONNRESET', 'disconnected');
			received = Buffer.concat([received, bytes]);
		}
		return received;
	}

	/**
	 * SCRAM-SHA-256 (RFC 7677). The nonce is fixed, to keep runs deterministic, which is safe because the server is a throwaway copy.
	 */
	async #signIn({ user = '', password = '' }: Login): Promise<void> {
		const first = `n=${user.replaceAll('=', '=3D').replaceAll(',', '=2C')},r=faultline`;
		const started = await this.run('admin', {
			saslStart: 1,
			mechanism: 'SCRAM-SHA-256',
			payload: Buffer.from(`n,,${first}`),
			options: { skipEmptyExchange: true },
		});
		const challenge = String(started['payload']);
		const [nonce, salt = '', iterations] = challenge.split(',').map((field) => field.slice(2));
		const last = `c=biws,r=${nonce}`;
		const key = hmac(pbkdf2Sync(password, Buffer.from(salt, 'base64'), Number(iterations), 32, 'sha256'), 'Client Key');
		const signature = hmac(createHash('sha256').update(key).digest(), `${first},${challenge},${last}`);
		const proof = Buffer.from(key.map((byte, index) => byte ^ signature[index]!)).toString('base64');
		const { conversationId = null } = started;
		await this.run('admin', { saslContinue: 1, conversationId, payload: Buffer.from(`${last},p=${proof}`) });
	}
}

/** Runs the task of an action on a new connection to its node. */
export async function withSession<Result>(
	context: ActionContext,
	task: (session: MongodbSession) => Promise<Result>,
): Promise<Result> {
	const session = await MongodbSession.open(context, context.node);
	return task(session).finally(() => session.close());
}

function hmac(key: Buffer, text: string): Buffer {
	return createHmac('sha256', key).update(text).digest();
}
