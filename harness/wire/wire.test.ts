import { readFileSync } from 'node:fs';
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { maskTrace } from '../controller/store/secrets/mask-trace.ts';
import {
	columns,
	connection,
	httpRequest,
	httpResponse,
	integer,
	message,
	postgresqlStartup,
	redisCommand,
	type TrafficRow,
	type TrafficWrite,
	traceOf,
	values,
} from './fixtures/traffic.ts';
import { routeOf } from './route.ts';
import { wireOf } from './wire-reader.ts';

/** What the packages `pg` and `mysql2` exchanged with PostgreSQL 15 and MariaDB 10.11. */
const recorded: Record<'postgresql' | 'mysql', [TrafficWrite[0], string][]> = JSON.parse(
	readFileSync(new URL('fixtures/recorded.json', import.meta.url), 'utf8'),
);
const replayed = (name: keyof typeof recorded): TrafficWrite[] =>
	recorded[name].map(([side, bytes]) => [side, atob(bytes)]);

function wordsIn(trace: Iterable<string>): string[][] {
	return wireOf(trace).conversations.map(({ exchanges }) =>
		exchanges.map(({ request, response }) => `${request.text} → ${response?.text}`),
	);
}
const wordsOf = (writes: readonly TrafficWrite[]): string[][] => wordsIn(traceOf(connection('a', 'b', writes)));

const mysqlPacket = (number: number, body: string): string =>
	[...integer(body.length, 3)].reverse().join('') + integer(number, 1) + body;
const mysqlPackets = (...bodies: readonly string[]): string =>
	bodies.map((body, i) => mysqlPacket(i + 1, body)).join('');
/** The handshake of MySQL 8, with query attributes and without EOF packets. */
const mysqlLogin = (flags = '\x01\x02\0\x09'): TrafficWrite[] => [
	['server', mysqlPacket(0, `\x0a8.0.36\0${'x'.repeat(12)}\0\xff\xff\x21\x02\0\xff\xff${'\0'.repeat(11)}`)],
	['client', mysqlPacket(1, `${flags}${'\0'.repeat(28)}root\0`)],
	['server', mysqlPacket(2, '\x01\x03') + mysqlPacket(3, '\0\0\0\x02\0')],
];
const mysqlColumn = (name: string, type: string): string =>
	`\x03def\0\0\0${integer(name.length, 1)}${name}\0\x0c${'\0'.repeat(6)}${type}${'\0'.repeat(5)}`;

const samples: Record<string, readonly [writes: readonly TrafficWrite[], words: readonly (readonly string[])[]]> = {
	'HTTP with pipelining, chunks, an interim response and a body until the end': [
		[
			['client', `${httpRequest('POST /orders/17', '{"n": 1}', 'Idempotency-Key: o17\r\n')}HEAD / HTTP/1.1\r\n\r\n`],
			[
				'server',
				'HTTP/1.1 100 Continue\r\n\r\nHTTP/1.1 201 Created\r\nTransfer-Encoding: chunked\r\n\r\n2\r\nok\r\n1\r\n!\r\n0\r\n\r\n',
			],
			['server', 'HTTP/1.1 200 OK\r\nContent-Length: 99\r\n\r\n'],
			['client', httpRequest('GET /a')],
			['server', 'HTTP/1.0 500 Error\r\n\r\nbroken'],
		],
		[['POST /orders/17 (Idempotency-Key: o17) {"n": 1} → 201 ok!'], ['HEAD / → 200'], ['GET /a → 500 broken']],
	],
	'PostgreSQL, recorded': [
		replayed('postgresql'),
		[
			[
				'BEGIN → BEGIN',
				'SELECT value FROM counters WHERE id = 1 → value=0',
				'UPDATE counters SET value = 3 WHERE id = 1 → 1 row',
				'COMMIT → COMMIT',
			],
			['SELECT value FROM counters WHERE id = 1 → value=22'],
			['SELECT value FROM counters WHERE id = 1 → value=30'],
		],
	],
	'PostgreSQL with a named statement, binary values and errors': [
		[
			['client', message('', integer(80_877_103, 4))],
			['server', 'N'],
			...postgresqlStartup.map(([side, bytes]): TrafficWrite => [side, bytes]),
			[
				'client',
				message('P', "s\0SELECT n, '$1' FROM t WHERE id = $1 AND x = $2\0\0\0") + message('D', 'Ss\0') + message('H'),
			],
			['server', message('1') + message('t', integer(2, 2), integer(23, 4), integer(25, 4)) + columns(['n', 21])],
			[
				'client',
				message('B', '\0s\0\0\x01\0\x01', values(integer(-7, 4), null), '\0\x01\0\x01') +
					message('E', '\0\0\0\0\0') +
					message('S'),
			],
			[
				'server',
				message('2') +
					message('N', '\0') +
					message('D', values(integer(300, 2))) +
					message('C', 'SELECT 1\0') +
					message('Z', 'I'),
			],
			[
				'client',
				message('P', '\0SELEC 1\0\0\0') + message('B', '\0\0\0\0\0\0\0\0') + message('E', '\0\0\0\0\0') + message('S'),
			],
			['server', message('E', 'C42601\0Msyntax error\0\0') + message('Z', 'I')],
			['client', message('Q', 'DELETE FROM t; SELECT 1/0\0')],
			['server', message('C', 'DELETE 2\0') + message('E', 'C22012\0Mdivision by zero\0\0') + message('Z', 'I')],
		],
		[
			["SELECT n, '$1' FROM t WHERE id = -7 AND x = NULL → n=300"],
			['SELEC 1 → ERROR 42601: syntax error'],
			['DELETE FROM t; SELECT 1/0 → 2 rows; ERROR 22012: division by zero'],
		],
	],
	'MariaDB, recorded': [
		replayed('mysql'),
		[
			[
				'START TRANSACTION → OK',
				'SELECT value FROM counters WHERE id = 1 → value=13',
				'UPDATE counters SET value = 18 WHERE id = 1 → 1 row changed',
				'COMMIT → OK',
			],
			['SELECT value FROM counters → value=15'],
		],
	],
	'MySQL 8 with a deadlock': [
		[
			...mysqlLogin(),
			['client', mysqlPacket(0, '\x03\0\x01SELECT a FROM t')],
			['server', mysqlPackets('\x01', mysqlColumn('a', '\xfd'), '\x01x', '\xfb', '\xfe\0\0\x01\0\0\0')],
			['client', mysqlPacket(0, "\x16UPDATE t SET a = '?', b = ?")],
			['server', mysqlPackets('\0\x05\0\0\0\0\0\x01\0\0\0\0', mysqlColumn('?', '\xfd'))],
			['client', mysqlPacket(0, '\x17\x05\0\0\0\0\x01\0\0\0\x01\0\x01\x02\0\0\xfe\xff')],
			['server', mysqlPackets('\xff\xbd\x04#40001Deadlock found')],
			['client', mysqlPacket(0, '\x03\0\x01ROLLBACK')],
			['server', mysqlPackets('\0\0\0\x02\0')],
		],
		[
			["SELECT a FROM t → 2 rows: ('x'), (NULL)", "UPDATE t SET a = '?', b = -2 → ERROR 1213: Deadlock found"],
			['ROLLBACK → OK'],
		],
	],
	'Redis with a transaction, a push and a map': [
		[
			['client', ['WATCH k', 'GET k', 'MULTI', 'SET k 5', 'EXEC', 'hgetall h', 'INCR h'].map(redisCommand).join('')],
			['server', '+OK\r\n$1\r\n4\r\n+OK\r\n+QUEUED\r\n*-1\r\n>1\r\n+invalidate\r\n%1\r\n+a\r\n_\r\n-WRONGTYPE no\r\n'],
		],
		[
			['WATCH k → OK', 'GET k → 4', 'MULTI → OK', 'SET k 5 → QUEUED', 'EXEC → nil'],
			['HGETALL h → [a, nil]'],
			['INCR h → WRONGTYPE no'],
		],
	],
};

describe.each(Object.entries(samples))('%s', (_, [writes, words]) => {
	it('is decoded and grouped by transaction', () => {
		expect(wordsOf(writes)).toEqual(words);
		expect(wireOf(traceOf(connection('a', 'b', writes))).undecoded).toEqual([]);
	});

	it('is the same with single bytes in packets that are repeated and reordered', () => {
		const bytes = writes.flatMap(([side, text]) => [...String(text)].map((byte): TrafficWrite => [side, byte]));
		const rows = connection('a', 'b', bytes);
		const late = (row: TrafficRow): TrafficRow => ({ ...row, time: row.time + 2.5e6 });
		const moved = rows.map((row, i) =>
			row.kind === 'deliver' && row.body.kind === 'data' && i % 3 === 0 ? late(row) : row,
		);
		expect(wordsIn(traceOf(moved, rows.filter((__, i) => i % 5 < 2).map(late)))).toEqual(words);
	});

	it('has no other requests if the connection ends early', () => {
		const requests = words.flat().map((line) => line.split(' → ')[0]);
		const bytes = writes.flatMap(([side, text]) =>
			String(text)
				.match(/.{1,7}/gs)!
				.map((part): TrafficWrite => [side, part]),
		);
		for (let count = 1; count < bytes.length; count += 2) {
			const found = wordsOf(bytes.slice(0, count))
				.flat()
				.map((line) => line.split(' → ')[0]);
			expect(found).toEqual(requests.slice(0, found.length));
		}
	});

	it('survives garbage', () => {
		const damage = fc.array(
			fc.tuple(fc.nat(writes.length - 1), fc.nat(), fc.oneof(fc.nat(255), fc.constantFrom(0, 45, 255))),
			{ minLength: 1 },
		);
		const property = fc.property(damage, (changes) => {
			const buffers = writes.map(([, text]) => Buffer.from(String(text), 'latin1'));
			for (const [index, offset, byte] of changes) buffers[index]![offset % buffers[index]!.length] = byte;
			for (const line of wordsOf(writes.map(([side], i) => [side, buffers[i]!])).flat())
				expect(line).not.toMatch(/\p{Cc}/u);
		});
		fc.assert(property, { numRuns: Number(process.env['FAULTLINE_FUZZ_RUNS'] ?? 100), seed: 1 });
	});
});

it.each<readonly [string, readonly TrafficWrite[]]>([
	['TLS', [['client', '\x16\x03\x01\x02\0\x01\0\x01\xfc\x03\x03']]],
	['HTTP/2', [['client', 'PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n']]],
	[
		'PostgreSQL with TLS',
		[
			['client', message('', integer(80_877_103, 4))],
			['server', 'S'],
			['client', message('Q', 'x\0')],
		],
	],
	['MySQL with TLS', [...mysqlLogin('\x01\x0a\0\0'), ['client', mysqlPacket(0, '\x03x')]]],
	[
		'the replication of Redis',
		[
			['client', redisCommand('PSYNC ? -1')],
			['server', '+FULLRESYNC\r\n'],
		],
	],
	['a negative length', [['client', 'POST / HTTP/1.1\r\nContent-Length: -40\r\n\r\nGET / HTTP/1.1\r\n\r\n']]],
])('says nothing about %s', (_, writes) => {
	expect(wireOf(traceOf(connection('a', 'b', writes)))).toEqual({ conversations: [], undecoded: ['b:80'] });
});

it('tells a response that was lost from one that was never sent', () => {
	const rows = connection('a', 'b', [
		['client', httpRequest('GET /a') + httpRequest('GET /b')],
		['server', httpResponse(200)],
	]);
	const { conversations } = wireOf(traceOf(rows.filter(({ kind, src }) => kind === 'send' || src === 'a')));
	expect(
		conversations.flatMap(({ exchanges }) =>
			exchanges.map(({ request, response }) => [request.arrivedAt, response?.arrivedAt]),
		),
	).toEqual([
		[1.1e6, null],
		[1.1e6, undefined],
	]);
});

it('takes a response for lost if a reset rejects it, as after a restart of the client', () => {
	const rows = connection('a', 'b', [
		['client', httpRequest('POST /charges')],
		['server', httpResponse(200)],
	]);
	const { time, body } = rows.findLast((row) => row.body.kind === 'data')!;
	const arrivalWithReset = (acknowledged: number, delay = 0) => {
		const reset = {
			kind: 'reset',
			from: body['to'],
			to: body['from'],
			seq: 0,
			ack: body.seq + acknowledged,
			window: 0,
		};
		const trace = traceOf(rows, [{ time: time + delay, kind: 'send', src: 'a', dest: 'b', body: reset }]);
		return wireOf(trace).conversations[0]?.exchanges[0]?.response?.arrivedAt;
	};
	expect(arrivalWithReset(1)).toBeNull();
	expect(arrivalWithReset(httpResponse(200).length)).toBe(time);
	expect(arrivalWithReset(1, 1e6)).toBe(time);
});

it('reads on after the masks in a trace', () => {
	const signIn = httpRequest('POST /a', '{"token": "abcdefgh12345678"}', 'Authorization: Bearer 0123456789\r\n');
	const rows = connection('a', 'b', [
		['client', signIn],
		['client', httpRequest('GET /b')],
		['server', httpResponse(200) + httpResponse(404)],
	]);
	expect(wordsIn(maskTrace(traceOf(rows)))).toEqual([['POST /a {"token": "***"} → 200'], ['GET /b → 404']]);
});

it.each<readonly [string, readonly TrafficWrite[]]>([
	['a query', [['client', httpRequest('GET /a?api_key=hunter2&key=7')]]],
	['a form', [['client', httpRequest('POST /a', 'user[password]=hunter2')]]],
	['a header', [['client', httpRequest('GET /a', '', 'X-Own: hunter2\r\n')]]],
	[
		'JSON',
		[
			['client', httpRequest('POST /a', '{"password": "a \\" hunter2"}')],
			['server', httpResponse(200, '{"accessToken":"hunter2"}')],
		],
	],
	['a URL', [['client', httpRequest('POST /a', '{"remote":"https://u:hunter2@h/"}')]]],
	['AUTH', [['client', redisCommand('AUTH hunter2') + redisCommand('HELLO 3 AUTH u hunter2')]]],
	[
		'a key',
		[
			['client', ['GET session:hunter2', 'HGETALL u'].map(redisCommand).join('')],
			['server', '$7\r\nhunter2\r\n*2\r\n+password\r\n+hunter2\r\n'],
		],
	],
	['a literal', [...postgresqlStartup, ['client', message('Q', "ALTER USER u PASSWORD 'it''s hunter2'\0")]]],
	[
		'a column',
		[
			...postgresqlStartup,
			['client', message('Q', 'SELECT * FROM u\0')],
			['server', columns(['passwd', 25]) + message('D', values('hunter2')) + message('C', 'SELECT 1\0')],
		],
	],
	[
		'a parameter',
		[
			...postgresqlStartup,
			[
				'client',
				message('P', '\0UPDATE u SET token = $1\0\0\0') +
					message('B', '\0\0\0\0', values('hunter2'), '\0\0') +
					message('E', '\0\0\0\0\0'),
			],
		],
	],
])('hides a secret in %s', (_, writes) => {
	const words = wordsOf(writes).flat();
	expect(words.length).toBeGreaterThan(0);
	expect(words.join()).not.toContain('hunter2');
});

it('a route has no identifiers', () => {
	expect(routeOf('POST', '/api/v1/orders/17/items/a%20b?force=1')).toBe('POST /api/v1/orders/{id}/items/{id}');
});
