import { describe, expect, it } from 'vitest';
import { type FaultEvent, History, type JsonValue } from '../../model/index.ts';
import {
	columns,
	connection,
	httpRequest,
	httpResponse,
	message,
	postgresqlStartup,
	redisCommand,
	type TrafficRow,
	traceOf,
	values,
} from '../../wire/fixtures/traffic.ts';
import { trailOf } from './trail.ts';

interface Options {
	readonly type?: string;
	/** The first is the job of the anomaly, and the others have had their effect. */
	readonly jobs?: readonly number[];
	readonly crashes?: readonly (readonly [node: string, atMs: number])[];
	/** Whether the anomaly names no id, like that of a counter. */
	readonly isAnonymous?: boolean;
}

/** Each job is submitted to `api` in the first milliseconds. The effects are read at 900 ms. */
function storyOf(
	traffic: readonly TrafficRow[][],
	{ type = 'lost-effect', jobs = [7], crashes = [], isAnonymous }: Options = {},
) {
	const effects = Object.fromEntries(jobs.slice(1).map((job) => [job, ['charge']]));
	const event = (type: 'invoke' | 'ok', process: number, f: string, value: JsonValue, ms: number) => ({
		type,
		process,
		f,
		value,
		time: ms * 1e6,
	});
	const events = [
		...jobs.map((job, i) => event('invoke', i, 'submit', job, 1)),
		...jobs.map((job, i) => event('ok', i, 'submit', job, 9)),
		event('invoke', 0, 'final-effects', null, 900),
		event('ok', 0, 'final-effects', { effects }, 901),
	].map((one, index) => ({ ...one, index }));
	const faults = crashes.map(
		([node, ms], id): FaultEvent => ({
			id,
			time: ms * 1e6,
			type: 'inject',
			nemesis: 'crash',
			fault: { kind: 'crash', nodes: [node] },
		}),
	);
	const clients = jobs.map((job, i) => http(`c${i}`, 'api', `POST /orders/${job}`, 2, 200));
	const record = { history: History.of(events), faults, trace: () => traceOf(...clients, ...traffic) };
	const anomaly = {
		type,
		message: '',
		operations: [0, events.length - 2],
		...(!isAnonymous && { details: { id: String(jobs[0]) } }),
	};
	const { steps, likelyCause } = trailOf(anomaly, { record, calls: [], gapsOf: () => [] });
	return { steps: steps?.map(({ text }) => text), cause: likelyCause?.text };
}

function http(from: string, to: string, line: string, atMs: number, status?: number, headers = ''): TrafficRow[] {
	const request = ['client', httpRequest(line, '', headers), atMs] as const;
	return connection(from, to, status === undefined ? [request] : [request, ['server', httpResponse(status)]]);
}

const charge = (job: number, atMs: number, status?: number, key?: string) =>
	http('worker', 'payments', `POST /charges/${job}`, atMs, status, key && `Idempotency-Key: ${key}\r\n`);

function redis(from: string, command: string, atMs: number, reply: number | readonly string[]): TrafficRow[] {
	const answer =
		typeof reply === 'number' ? `:${reply}\r\n` : reply.length === 0 ? '*0\r\n' : redisCommand(reply.join(' '));
	return connection(from, 'redis', [
		['client', redisCommand(command), atMs],
		['server', answer],
	]);
}

function sql(from: string, statement: string, atMs: number, rows?: readonly Record<string, number>[]): TrafficRow[] {
	const described = columns(...Object.keys(rows?.[0] ?? {}).map((name) => [name, 23] as const));
	const data = rows?.map((row) => message('D', values(...Object.values(row).map(String)))).join('');
	const result = rows ? described + data + message('C', `SELECT ${rows.length}\0`) : message('C', 'UPDATE 1\0');
	return connection(from, 'db', [
		...postgresqlStartup,
		['client', message('Q', `${statement}\0`), atMs],
		['server', result + message('Z', 'I')],
	]);
}

const push = (job: number, atMs = 10) => redis('api', `LPUSH jobs ${job}`, atMs, 1);
const pop = (job: number, atMs: number) => redis('worker', 'BRPOP jobs 1', atMs, ['jobs', String(job)]);
const ends = (job: number) => `the trail of ${job} ends: no later request, statement or answer has it`;

describe('the trail of a lost job', () => {
	it('ends at a pop, if the worker crashes with the only job of the run', () => {
		expect(storyOf([push(7), pop(7, 20)], { crashes: [['worker', 30]] })).toEqual({
			steps: ['api → redis: LPUSH jobs 7 ⇒ 1', 'worker → redis: BRPOP jobs 1 ⇒ [jobs, 7]', ends(7)],
			cause: 'worker went down after `BRPOP jobs 1`, before its next step for 7, and no node took 7 up again.',
		});
	});

	describe('after a consumer has stored the position of a later message', () => {
		const id = (job: number) => `176722560000${job}-0`;
		const bulk = (text: string) => `$${text.length}\r\n${text}\r\n`;
		const talk = (from: string, command: string, atMs: number, answer: string) =>
			connection(from, 'redis', [
				['client', redisCommand(command), atMs],
				['server', answer],
			]);
		const poll = (after: number, job: number, atMs: number) =>
			talk(
				'worker',
				`XREAD streams jobs ${id(after)}`,
				atMs,
				`*1\r\n*2\r\n${bulk('jobs')}*1\r\n*2\r\n${bulk(id(job))}${redisCommand(`id ${job}`)}`,
			);
		const withCrashAt = (atMs: number) =>
			storyOf(
				[
					...[7, 8, 9].map((job) => talk('api', `XADD jobs * id ${job}`, 3 + job, bulk(id(job)))),
					poll(6, 7, 20),
					poll(7, 8, 22),
					charge(8, 40, 200),
					talk('worker', `SET position ${id(8)}`, 42, '+OK\r\n'),
					talk('worker', 'GET position', atMs + 10, bulk(id(8))),
					poll(8, 9, atMs + 12),
				],
				{ jobs: [7, 8, 9], crashes: [['worker', atMs]] },
			);

		it('has the commands that store and load it, and names them as the cause', () => {
			const { steps, cause } = withCrashAt(45);
			expect(steps).toEqual(
				expect.arrayContaining([`worker → redis: SET position ${id(8)}`, `worker → redis: GET position ⇒ ${id(8)}`]),
			);
			expect(cause).toContain(`\`SET position ${id(8)}\` stored the position of a later message`);
		});

		it('does not blame them if the consumer had dropped the job long before its crash', () => {
			expect(withCrashAt(800).cause).toBeUndefined();
		});
	});

	it('names the step of a finished job, and no crash that came after that', () => {
		const traffic = [push(7), push(8, 12), pop(7, 20), pop(8, 30), charge(8, 40, 200)];
		const { steps, cause } = storyOf(traffic, { jobs: [7, 8], crashes: [['worker', 50]] });
		expect(steps?.at(-1)).toBe(
			`${ends(7)}. It lacks a step that the finished job 8 had: worker → payments: \`POST /charges/8\``,
		);
		expect(cause).toBeUndefined();
	});

	it('has no cause if the server has crashed too', () => {
		const crashes = [
			['worker', 30],
			['redis', 30],
		] as const;
		expect(storyOf([push(7), pop(7, 20)], { crashes }).cause).toBeUndefined();
	});

	it('follows the id of a row, although it is also the id of another job', () => {
		const rows = [4, 3, 2, 1].map((item, i) => ({ id: i + 1, item }));
		const traffic = [
			...rows.map(({ item }, i) => sql('api', `INSERT INTO tasks (item) VALUES (${item})`, 10 + i)),
			sql('worker', 'SELECT id, item FROM tasks', 20, rows),
			...rows.flatMap(({ id, item }) => [
				charge(item, 20 + 10 * id, item === 1 ? 500 : 200),
				sql('worker', `DELETE FROM tasks WHERE id = ${id}`, 25 + 10 * id),
			]),
		];
		expect(storyOf(traffic, { jobs: [1, 2, 3, 4] })).toEqual({
			steps: [
				'api → db: INSERT INTO tasks (item) VALUES (1) ⇒ 1 row',
				'worker → db: SELECT id, item FROM tasks ⇒ id=4, item=1 and 3 more',
				'worker → payments: POST /charges/1 ⇒ 500',
				'worker → db: DELETE FROM tasks WHERE id = 4 ⇒ 1 row',
				ends(1),
			],
			cause: '`POST /charges/1` failed at payments, and no node sent 1 there again.',
		});
	});

	it('has the command that removes it without naming it', () => {
		const traffic = [redis('worker', 'LRANGE jobs 0 -1', 8, []), push(0), redis('worker', 'DEL jobs', 20, 1)];
		expect(storyOf(traffic, { jobs: [0] })).toEqual({
			steps: ['api → redis: LPUSH jobs 0 ⇒ 1', 'worker → redis: DEL jobs ⇒ 1', ends(0)],
			cause: '`DEL jobs` also removed 0, which no node had read yet.',
		});
	});

	it('does not have a constant that equals its id', () => {
		const traffic = [push(0), redis('worker', 'BZPOPMIN marker 0', 20, ['marker', '0', '0'])];
		expect(storyOf(traffic, { jobs: [0] }).steps).toEqual(['api → redis: LPUSH jobs 0 ⇒ 1', ends(0)]);
	});
});

describe('the trail of a doubled job', () => {
	const type = 'doubled-effect';
	const twice = 'payments got `POST /charges/7` twice.';

	it('forks at a retry', () => {
		expect(storyOf([push(7), pop(7, 20), charge(7, 30), charge(7, 50, 200)], { type })).toEqual({
			steps: [
				'api → redis: LPUSH jobs 7 ⇒ 1',
				'worker → redis: BRPOP jobs 1 ⇒ [jobs, 7]',
				'worker → payments: POST /charges/7 ⇒ no answer',
				'worker → payments: POST /charges/7 ⇒ 200. The trail forks here: this is sent a second time',
			],
			cause: `${twice} worker sent it again before an answer to the first had arrived.`,
		});
	});

	const twoDeliveries = [pop(7, 20), charge(7, 30, 200), pop(7, 40), charge(7, 50, 200)];

	it('forks where the queue hands it out again', () => {
		expect(storyOf([push(7), ...twoDeliveries], { type }).cause).toBe(
			`${twice} \`BRPOP jobs 1\` returned 7 to worker, although worker had already got it from redis. If that is intended, the effect must be idempotent.`,
		);
	});

	it('does not blame a statement that has also returned it without an effect', () => {
		expect(storyOf([push(7), pop(7, 15), ...twoDeliveries], { type }).cause).toBe(`${twice} worker sent it again.`);
	});

	it('forks where it is enqueued again', () => {
		expect(storyOf([push(7), push(7, 15), ...twoDeliveries], { type }).cause).toBe(
			`${twice} api sent \`LPUSH jobs 7\` again.`,
		);
	});

	it.each([false, true])(
		'forks at a new idempotency key, but not at the same one; without an id: %s',
		(isAnonymous) => {
			const causeFor = (key: string) =>
				storyOf([charge(7, 10, 200, 'a'), charge(7, 50, 200, key), charge(8, 60, 200, 'c')], {
					type,
					jobs: [7, 8],
					isAnonymous,
				}).cause;
			expect(causeFor('b')).toMatch(
				/^payments got `POST \/charges\/7 \(Idempotency-Key: a\)` twice, with different ids\./,
			);
			expect(causeFor('a')).toBeUndefined();
		},
	);
});
