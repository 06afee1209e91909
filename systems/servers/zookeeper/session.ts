import type { ByteConnection } from '../../../harness/model/index.ts';
import { SocketReader } from '../shared/byte-reader.ts';
import { JuteReader, Writer } from './jute.ts';
import {
	anyVersion,
	type CreateOptions,
	changes,
	openAccess,
	operations,
	readStat,
	type Stat,
	type ZnodeChange,
} from './requests.ts';

/** The ids of unsolicited responses. */
const pingId = -2;
const authId = -4;
/** The type of the header that ends a `multi`, and of each of its results if it has failed. */
const noOperation = -1;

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

/** A read may leave a watch. Its notification is ignored. */
interface ReadOptions {
	readonly watches?: boolean;
}

/**
 * A session on one connection to one server, without retries, queueing or reconnects. It speaks ZooKeeper's protocol
 * itself, because clients for Node.js have no `sync`. One request at a time.
 */
export class ZookeeperSession {
	readonly #connection: ByteConnection;
	readonly #reader: SocketReader;
	#lastId = 0;

	/** Resolves when the server has accepted the session. It expires after `timeoutMs` without a request. */
	static async open(connection: ByteConnection, timeoutMs: number): Promise<ZookeeperSession> {
		const session = new ZookeeperSession(connection);
		const noSession = new Writer().long(0n).bytes(new Uint8Array(16));
		session.#send(new Writer().int(0).long(0n).int(timeoutMs).append(noSession));
		const answer = await session.#receive();
		answer.int();
		if (answer.int() <= 0) throw new Error('the server refused the session');
		return session;
	}

	private constructor(connection: ByteConnection) {
		this.#connection = connection;
		this.#reader = new SocketReader(connection);
	}

	/** Resolves with the path of the new znode too, which differs for a sequential one. */
	async create(path: string, data: string, options?: CreateOptions): Promise<Stat & { readonly path: string }> {
		const answer = await this.#request('create2', changes.create(path, data, options).body);
		return { path: answer.text(), ...readStat(answer) };
	}

	/** The server answers from its local state. */
	async getData(path: string, { watches = false }: ReadOptions = {}): Promise<Stat & { readonly data: string }> {
		const answer = await this.#request('getData', new Writer().text(path).boolean(watches));
		return { data: answer.text(), ...readStat(answer) };
	}

	async getChildren(path: string, { watches = false }: ReadOptions = {}): Promise<string[]> {
		const answer = await this.#request('getChildren', new Writer().text(path).boolean(watches));
		return Array.from({ length: answer.int() }, () => answer.text());
	}

	/** @param version the expected version. Default: any */
	async setData(path: string, data: string, version?: number): Promise<Stat> {
		return readStat(await this.#request('setData', changes.setData(path, data, version).body));
	}

	async delete(path: string): Promise<void> {
		await this.#request('delete', changes.delete(path).body);
	}

	/** Sets the ACL that each znode of this client has already. */
	async openToEverybody(path: string): Promise<void> {
		await this.#request('setACL', new Writer().text(path).append(openAccess).int(anyVersion));
	}

	/** Makes all changes or none. Resolves with the results of those that set data, and rejects with the first error. */
	async multi(...all: readonly ZnodeChange[]): Promise<readonly Stat[]> {
		const request = new Writer();
		for (const { name, body } of all) request.int(operations[name]).boolean(false).int(-1).append(body);
		const answer = await this.#request('multi', request.int(noOperation).boolean(true).int(-1));
		return all.flatMap(() => {
			const type = answer.int();
			answer.skip(5);
			if (type === noOperation) throwIfError(answer.int());
			if (type === operations.create) answer.text();
			return type === operations.setData ? [readStat(answer)] : [];
		});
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

	async #request(name: keyof typeof operations, body: Writer): Promise<JuteReader> {
		const id = ++this.#lastId;
		this.#send(new Writer().int(id).int(operations[name]).append(body));
		let answer = await this.#receive();
		while (answer.int() !== id) answer = await this.#receive();
		throwIfError(answer.skip(8).int());
		return answer;
	}

	#send(message: Writer): void {
		const bytes = message.toBytes();
		this.#connection.write(new Writer().int(bytes.length).append(message).toBytes());
	}

	async #receive(): Promise<JuteReader> {
		const length = new JuteReader(await this.#reader.take(4)).int();
		return new JuteReader(await this.#reader.take(length));
	}
}

function throwIfError(code: number): void {
	if (code === 0) return;
	const [reason = `error ${code}`] = Object.entries(errorCodes).find(([, known]) => known === code) ?? [];
	throw new ZookeeperError(code, reason);
}
