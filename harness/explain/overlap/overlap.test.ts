import { describe, expect, it } from 'vitest';
import { type Anomaly, type FaultEvent, History, type JsonValue, type TracedCall } from '../../model/index.ts';
import {
	columns,
	connection,
	httpRequest,
	httpResponse,
	message,
	postgresqlStartup,
	type TrafficRow,
	type TrafficWrite,
	traceOf,
	values,
} from '../../wire/fixtures/traffic.ts';
import { overlapOf } from './overlap.ts';

/** A request of a client to `api`, from its first byte to the response, in milliseconds. */
type Request = readonly [line: string, fromMs: number, toMs: number, value?: JsonValue];

interface Options {
	readonly type?: string;
	/** The positions of the requests that prove the anomaly. */
	readonly proof?: readonly number[];
	readonly faults?: readonly FaultEvent[];
	readonly calls?: (clients: readonly TrafficRow[][]) => readonly TracedCall[];
}

/** Returns the titles and steps of both sides. */
function sidesOf(requests: readonly Request[], backend: readonly TrafficRow[][], options: Options = {}) {
	const { type = 'lost-update', proof = [0, requests.length - 1], faults = [], calls = () => [] } = options;
	const events = requests
		.flatMap(([line, fromMs, toMs, value = null], process) => {
			const [f = '', key = ''] = line.split(' ');
			const event = { process, f, key, value };
			return [
				{ ...event, type: 'invoke', time: fromMs * 1e6 } as const,
				{ ...event, type: 'ok', time: (toMs + 0.1) * 1e6 } as const,
			];
		})
		.sort((a, b) => a.time - b.time)
		.map((event, index) => ({ ...event, index }));
	const clients = requests.map(([line, fromMs, toMs], i) =>
		connection(`c${i}`, 'api', [
			['client', httpRequest(line), fromMs],
			['server', httpResponse(200), toMs],
		]),
	);
	const anomaly: Anomaly = {
		type,
		message: '',
		operations: proof.map((i) => events.findIndex(({ process }) => process === i)),
	};
	const record = { history: History.of(events), faults, trace: () => traceOf(...clients, ...backend) };
	return overlapOf(anomaly, { record, calls: calls(clients), stalls: [] }).overlapping?.sides.map(
		({ title, steps }) => [title, ...steps.map(({ text, isDecisive }) => (isDecisive ? `* ${text}` : text))],
	);
}

/** Statements without a transaction. Each is answered 1 ms after it was sent, so a reaction follows after 1.1 ms. */
function statements(...sent: readonly (readonly [sql: string, atMs: number])[]): TrafficRow[] {
	const writes = sent.flatMap(([sql, atMs]): TrafficWrite[] => {
		const result = sql.startsWith('SELECT')
			? columns(['n', 23]) + message('D', values('4')) + message('C', 'SELECT 1\0')
			: message('C', 'UPDATE 1\0');
		return [
			['client', message('Q', `${sql}\0`), atMs],
			['server', result + message('Z', 'I'), atMs + 1],
		];
	});
	return connection('api', 'db', [...postgresqlStartup, ...writes]);
}

const select = 'SELECT n FROM items WHERE id = 3';
const update = 'UPDATE items SET n = 5 WHERE id = 3';
const racing: readonly Request[] = [
	['PATCH /items/3', 10, 12.3],
	['PATCH /items/3', 9.9, 12.4],
	['GET /items/3', 20, 21],
];
const crash: FaultEvent = {
	id: 0,
	time: 15e6,
	type: 'inject',
	nemesis: 'crash',
	fault: { kind: 'crash', nodes: ['api'] },
};

describe('a race', () => {
	const overlapping: readonly Request[] = [
		['PATCH /items/3', 10, 12.3],
		['PATCH /items/3', 10.5, 12.8],
		['GET /items/3', 20, 21],
	];

	it('has the statements of each request, if they follow from it', () => {
		const backend = [statements([select, 10.1], [update, 11.2]), statements([select, 10.6], [update, 11.7])];
		const isRead = (sides: ReturnType<typeof sidesOf>) => sides?.map((side) => side.slice(0, -1));
		// The second read ends at 11.6 ms, after the first update has arrived, and has the old value.
		expect(isRead(sidesOf(overlapping, backend))).toEqual([
			['client 0 → api', 'PATCH /items/3', select, `* ${update}`],
			['client 1 → api', 'PATCH /items/3', `* ${select}`, `* ${update}`],
		]);
	});

	it('has no statements that either request may have sent', () => {
		const backend = [statements([select, 10.15]), statements([select, 10.15])];
		expect(sidesOf(racing, backend)?.flat()).toEqual([
			'client 0 → api',
			'PATCH /items/3',
			'answers 200',
			'client 1 → api',
			'PATCH /items/3',
			'answers 200',
		]);
	});

	it('has the calls on files of the thread that answered', () => {
		const calls = (clients: readonly TrafficRow[][]): TracedCall[] =>
			clients.slice(0, 2).flatMap((rows, thread) => {
				const { time, body } = rows.find((row) => row.src === 'api' && row.body.kind === 'data')!;
				const sent = { from: String(body['from']), to: String(body['to']), seq: body.seq };
				const common = { node: 'api', thread, syscall: 'write' };
				return [
					{ ...common, time: 11e6, call: 'write', path: `file${thread}` },
					{ ...common, time, call: 'answer', sent },
				];
			});
		expect(sidesOf(racing, [], { calls })?.map((side) => side[2])).toEqual(['writes file0', 'writes file1']);
	});

	it('has the commit that an event loop has finished right before the answer', () => {
		const commit = (path: string, ms: number, endMs: number): TracedCall[] => {
			const common = { node: 'api', thread: 1, syscall: '', path, time: ms * 1e6 };
			return [
				{ ...common, call: 'write' },
				{ ...common, call: 'sync', syncs: true, endTime: Math.round(endMs * 1e6) },
			];
		};
		const calls = () => [...commit('other', 10.2, 11), ...commit('first', 11, 12.3), ...commit('second', 12.3, 12.4)];
		expect(sidesOf(racing, [], { calls })?.map((side) => side.slice(2, -1))).toEqual([
			['writes and syncs first'],
			['writes and syncs second'],
		]);
	});

	it.each<readonly [string, readonly Request[], Options]>([
		[
			'requests in sequence',
			[
				['PATCH /items/3', 10, 11],
				['PATCH /items/3', 12, 13],
				['GET /items/3', 20, 21],
			],
			{},
		],
		['a request on another object', racing.with(1, ['PATCH /items/31', 9.9, 12.4]), {}],
		['a read', racing.with(1, ['GET /items/3', 9.9, 12.4]), {}],
		['a loss that a crash may explain', racing, { faults: [crash] }],
		['another kind of anomaly', racing, { type: 'stale-read' }],
	])('is not claimed for %s', (_, requests, options) => {
		expect(sidesOf(requests, [], options)).toBeUndefined();
	});
});
