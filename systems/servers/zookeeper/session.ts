import type { ByteConnection } from '../../../harness/model/index.ts';
import { ByteReader } from '../shared/byte-reader.ts';
import { Reader, Writer } from './jute.ts';

/** Request opcodes, and the ids of unsolicited responses. */
const operations = {
	create: 1,
	delete: 2,
	getData: 4,
	setData: 5,
	getChildren: 8,
	sync: 9,
	ping: 11,
	reconfig: 16,
	auth: 100,
	closeSession: -11,
} as const;
const pingId = -2;
const authId = -4;
const everybody = { permissions: 31, scheme: 'world', id: 'anyone' };
const ephemeral = 1;
/** The offset of the data version in a `Stat`. */
const versionOffset = 32;

/** An error response from ZooKeeper. */
export class ZookeeperError extends Error {
	override readonly name = 'ZookeeperError';
	readonly code: number;
	constructor(code: number, message: string) {
		super(message);
		this.code = code;
	}
}

/** Codes of errors, as in `KeeperException.Code`. */
export const errorCodes: Readonly<Record<'noNode' | 'noAuth' | 'badVersion' | 'nodeExists', number>> = {
	noNode: -101,
	noAuth: -102,
	badVersion: -103,
	nodeExists: -110,
};

/** Whether ZooKeeper has answered with this error. */
export function hasCode(error: unknown, code: number): boolean {
	return error instanceof ZookeeperError && error.code === code;
}

/** The data of a znode, and its version. */
export interface NodeData {
	readonly data: string;
	readonly version: number;
}

/**
 * A session on one connection to one server, without retries, queueing or reconnects. It speaks ZooKeeper's protocol
 * itself, because clients for Node.js have no `sync`. One request at a time.
 */
export class Session {
	readonly #connection: ByteConnection;
	readonly #reader: ByteReader;
	#lastId = 0;

	/** Resolves when the server has accepted the session. It expires after `timeoutMs` without a request. */
	static async open(connection: ByteConnection, timeoutMs: number): Promise<Session> {
		const session = new Session(connection);
		const noSession = new Writer().long(0n).bytes(new Uint8Array(16));
		session.#send(new Writer().int(0).long(0n).int(timeoutMs).append(noSession));
		const answer = await session.#receive();
		answer.int();
		if (answer.int() <= 0) throw new Error('the server refused the session');
		return session;
	}

	private constructor(connection: ByteConnection) {
		this.#connection = connection;
		this.#reader = new ByteReader(connection);
	}

	/** Creates a znode. An ephemeral one disappears with the session. */
	async create(
		path: string,
		data: string,
		{ isEphemeral = false }: { readonly isEphemeral?: boolean } = {},
	): Promise<void> {
		const { permissions, scheme, id } = everybody;
		const access = new Writer().int(1).int(permissions).text(scheme).text(id);
		const flags = isEphemeral ? ephemeral : 0;
		await this.#request('create', new Writer().text(path).text(data).append(access).int(flags));
	}

	/** The server answers from its local state. */
	async getData(path: string): Promise<NodeData> {
		const answer = await this.#request('getData', new Writer().text(path).boolean(false));
		return { data: answer.text(), version: answer.skip(versionOffset).int() };
	}

	async getChildren(path: string): Promise<string[]> {
		const answer = await this.#request('getChildren', new Writer().text(path).boolean(false));
		return Array.from({ length: answer.int() }, () => answer.text());
	}

	/** @param version the expected version; -1 for any */
	async setData(path: string, data: string, version = -1): Promise<void> {
		await this.#request('setData', new Writer().text(path).text(data).int(version));
	}

	async delete(path: string): Promise<void> {
		await this.#request('delete', new Writer().text(path).int(-1));
	}

	/**
	 * A follower replies once it has caught up with what the leader had committed. The leader answers at once, even
	 * before it has applied that.
	 */
	async sync(path: string): Promise<void> {
		await this.#request('sync', new Writer().text(path));
	}

	/** Authenticates with `user:password`. The server closes the connection if it refuses. */
	authenticate(credentials: string): void {
		this.#send(new Writer().int(authId).int(operations.auth).int(0).text('digest').text(credentials));
	}

	/** Adds a server (`server.4=host:2888:3888`) to the ensemble or changes it, or removes the one with an id. */
	async reconfig({
		joining = '',
		leaving = '',
	}: {
		readonly joining?: string;
		readonly leaving?: string;
	}): Promise<void> {
		const absent = -1;
		const request = new Writer();
		for (const list of [joining, leaving, '']) list === '' ? request.int(absent) : request.text(list);
		await this.#request('reconfig', request.long(BigInt(absent)));
	}

	/** Keeps the session alive. */
	ping(): void {
		this.#send(new Writer().int(pingId).int(operations.ping));
	}

	/** Ends the session, with its ephemeral nodes. Does not wait for an answer. */
	close(): void {
		this.#send(new Writer().int(++this.#lastId).int(operations.closeSession));
		this.#connection.end();
	}

	async #request(name: keyof typeof operations, body: Writer): Promise<Reader> {
		const id = ++this.#lastId;
		this.#send(new Writer().int(id).int(operations[name]).append(body));
		let answer = await this.#receive();
		while (answer.int() !== id) answer = await this.#receive();
		answer.skip(8);
		const code = answer.int();
		if (code === 0) return answer;
		const [reason = `error ${code}`] = Object.entries(errorCodes).find(([, known]) => known === code) ?? [];
		throw new ZookeeperError(code, reason);
	}

	#send(message: Writer): void {
		const bytes = message.toBytes();
		this.#connection.write(new Writer().int(bytes.length).append(message).toBytes());
	}

	async #receive(): Promise<Reader> {
		const length = new Reader(await this.#reader.take(4)).int();
		return new Reader(await this.#reader.take(length));
	}
}
