import { describe, expect, it } from 'vitest';
import { type Anomaly, History, type JsonValue } from '../../model/index.ts';
import { connection, httpRequest, httpResponse, type TrafficRow, traceOf } from '../../wire/fixtures/traffic.ts';
import { trailOf } from './trail.ts';

/** 7 is added at 10 ms, and 8 at 30 ms. A read at 900 ms misses 7. */
const history = History.of(
	(
		[
			['invoke', 'add', 7, 10],
			['ok', 'add', 7, 20],
			['invoke', 'add', 8, 30],
			['ok', 'add', 8, 40],
			['invoke', 'read', null, 900],
			['ok', 'read', [8], 901],
		] as const
	).map(([type, f, value, ms], index) => ({ type, f, value: value as JsonValue, time: ms * 1e6, process: 0, index })),
);

const staleRead: Anomaly = { type: 'stale', message: '', operations: [0, 4], missed: { change: 0, by: 4, node: 'n3' } };

function append(from: string, to: string, index: number, value: number, atMs: number): TrafficRow[] {
	return connection(from, to, [
		['client', httpRequest('POST /append', JSON.stringify({ index, value })), atMs],
		['server', httpResponse(200)],
	]);
}

function stepsOf(anomaly: Anomaly, ...traffic: TrafficRow[][]): readonly string[] | undefined {
	const record = { history, faults: [], trace: () => traceOf(...traffic) };
	return trailOf(anomaly, { record, calls: [], gapsOf: () => [] }).steps?.map(({ text }) => text);
}

describe('the messages with a value that a node lacks', () => {
	const toN2 = () => append('n1', 'n2', 6, 7, 12);
	const step = 'n1 → n2: POST /append {"index":6,"value":7}';

	it('name the node that never got it, although another field has the same number', () => {
		expect(stepsOf(staleRead, toN2(), append('n1', 'n3', 7, 8, 32))).toEqual([
			step,
			'no message with 7 has reached n3',
		]);
	});

	it('have the first one to a node that got it', () => {
		expect(stepsOf(staleRead, toN2(), append('n1', 'n3', 6, 7, 13), append('n1', 'n3', 6, 7, 50))).toEqual([
			step,
			step.replace('n2', 'n3'),
		]);
	});

	it('claim nothing about a node if a connection cannot be decoded', () => {
		expect(stepsOf(staleRead, toN2(), connection('n1', 'n3', [['client', '\x01\x02\x03', 13]]))).toEqual([step]);
	});

	it('have both values of replicas that differ', () => {
		const details = { nodes: ['n2', 'n3'], key: '6', values: [7, 8] };
		const diverged = { type: 'diverged-replicas', message: '', operations: [], details };
		expect(stepsOf(diverged, toN2(), append('n4', 'n3', 6, 8, 32))).toEqual([
			step,
			'no message with 7 has reached n3',
			'n4 → n3: POST /append {"index":6,"value":8}',
			'no message with 8 has reached n2',
		]);
	});
});
