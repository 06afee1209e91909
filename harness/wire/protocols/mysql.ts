import { Cursor, type DecodedExchange, type DecodedResponse, type Decoder, undecodable } from './decoder.ts';
import {
	binaryValueIn,
	hasBit,
	integerIn,
	type MysqlPacket,
	packetsOf,
	stringIn,
	type ValueType,
} from './mysql-packets.ts';
import { type Capabilities, MysqlResponses, type PreparedShape } from './mysql-responses.ts';
import { SqlStatement, type SqlValue } from './sql.ts';

const protocolVersion = 10;
const flags = {
	mysql: 0x1,
	protocol41: 0x200,
	deprecateEof: 1 << 24,
	queryAttributes: 1 << 27,
	/** Compression, TLS, and results without metadata. */
	unsupported: 0x20 | 0x800 | (1 << 25) | (1 << 26),
	mariadbCacheMetadata: 0x10,
} as const;
const commands = { query: 0x03, prepare: 0x16, execute: 0x17 } as const;
/** Quit, and the closing of a statement. */
const withoutResponse = [0x01, 0x19];
/** The choice of a database, ping, and the resets of a statement and of the connection. */
const withoutStatement = [0x02, 0x0e, 0x1a, 0x1f];
/** With this id, MariaDB executes the statement that was prepared last. */
const lastStatementId = 0xffff_ffff;

/**
 * The text protocol and the prepared statements of MySQL and MariaDB (https://mariadb.com/kb/en/clientserver-protocol/). It never reads
 * the user and the password.
 */
export const mysql: Decoder = {
	protocol: 'mysql',
	recognizes: (client, server) =>
		client[3] === 1 &&
		server[3] === 0 &&
		server[4] === protocolVersion &&
		/^\d+\.\d+/.test(server.toString('latin1', 5, 12)),
	*decode(client, server) {
		const requests = packetsOf(client);
		const replies = packetsOf(server);
		const login = requests.next().value;
		const greeting = replies.next().value;
		if (login === undefined || greeting === undefined) return;
		const capabilities = capabilitiesOf(login.body, greeting.body);
		const session = new Session(new MysqlResponses(replies, capabilities), capabilities);
		// Other packets of the client belong to the authentication.
		for (const packet of requests) if (packet.number === 0) yield* session.take(packet);
	},
};

function capabilitiesOf(login: Buffer, greeting: Buffer): Capabilities {
	// The flags follow the version, the id of the connection, and the first part of the challenge.
	const at = greeting.indexOf(0) + 14;
	const offered = greeting.readUInt16LE(at) | (greeting.readUInt16LE(at + 5) << 16);
	const common = login.readUInt32LE() & offered;
	if ((common & flags.protocol41) === 0 || (common & flags.unsupported) !== 0) undecodable();
	const isMariadb = ((offered | login.readUInt32LE()) & flags.mysql) === 0;
	const extended = isMariadb ? login.readUInt32LE(28) & greeting.readUInt32LE(at + 14) : 0;
	return {
		deprecatesEof: (common & flags.deprecateEof) !== 0,
		hasQueryAttributes: (common & flags.queryAttributes) !== 0,
		cachesMetadata: (extended & flags.mariadbCacheMetadata) !== 0,
	};
}

interface Prepared extends PreparedShape {
	readonly sql: string;
	/** An execution sends the types only if they have changed. */
	types: readonly ValueType[];
}

class Session {
	readonly #responses: MysqlResponses;
	readonly #hasAttributes: boolean;
	readonly #prepared = new Map<number, Prepared>();

	constructor(responses: MysqlResponses, { hasQueryAttributes }: Capabilities) {
		this.#responses = responses;
		this.#hasAttributes = hasQueryAttributes;
	}

	take(packet: MysqlPacket): readonly DecodedExchange[] {
		const cursor = new Cursor(packet.body);
		const command = cursor.byte();
		if (command === commands.query) return [this.#query(cursor, packet)];
		if (command === commands.prepare) return this.#prepare(cursor.rest().toString(), packet);
		if (command === commands.execute) return [this.#execute(cursor, packet)];
		if (withoutStatement.includes(command)) this.#responses.results(new SqlStatement('mysql', ''));
		else if (!withoutResponse.includes(command)) undecodable();
		return [];
	}

	#query(cursor: Cursor, packet: MysqlPacket): DecodedExchange {
		if (this.#hasAttributes) {
			const count = integerIn(cursor);
			integerIn(cursor); // The number of parameter sets.
			this.#parameters(cursor, count ?? 0, { types: [] });
		}
		const statement = new SqlStatement('mysql', cursor.rest().toString());
		return this.#exchange(statement, packet, this.#responses.results(statement));
	}

	/** Only a preparation that fails is shown. */
	#prepare(sql: string, packet: MysqlPacket): readonly DecodedExchange[] {
		const statement = new SqlStatement('mysql', sql);
		const response = this.#responses.preparation(statement);
		this.#prepared.delete(lastStatementId);
		if (response === undefined) return [];
		if ('isError' in response) return [this.#exchange(statement, packet, response)];
		const prepared = { ...response, sql, types: [] };
		this.#prepared.set(response.id, prepared).set(lastStatementId, prepared);
		return [];
	}

	#execute(cursor: Cursor, packet: MysqlPacket): DecodedExchange {
		const prepared = this.#prepared.get(cursor.take(4).readUInt32LE()) ?? undecodable();
		const announcesCount = (cursor.take(5)[0]! & 0x08) !== 0;
		const hasCount = this.#hasAttributes && (prepared.parameterCount > 0 || announcesCount);
		const count = hasCount ? (integerIn(cursor) ?? 0) : prepared.parameterCount;
		const statement = new SqlStatement('mysql', prepared.sql, this.#parameters(cursor, count, prepared));
		return this.#exchange(statement, packet, this.#responses.results(statement, prepared));
	}

	#parameters(cursor: Cursor, count: number, known: Pick<Prepared, 'types'>): readonly SqlValue[] {
		if (count === 0) return [];
		const nulls = cursor.take((count + 7) >> 3);
		if (cursor.byte() === 1)
			known.types = cursor.list(count, () => {
				const type = { code: cursor.byte(), isUnsigned: cursor.byte() >= 0x80 };
				if (this.#hasAttributes) stringIn(cursor);
				return type;
			});
		return known.types.map((type, i) => (hasBit(nulls, i) ? null : binaryValueIn(cursor, type)));
	}

	#exchange({ text, route }: SqlStatement, { start, end }: MysqlPacket, response?: DecodedResponse): DecodedExchange {
		return { request: { text, start, end }, route, response, continues: this.#responses.isInTransaction };
	}
}
