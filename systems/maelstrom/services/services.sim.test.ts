import { describe, expect, it } from 'vitest';
import type { CheckerChoice, CreateNode, JsonValue, MessageBody, RunRecord } from '../../../harness/model/index.ts';
import { createSimulation } from '../../../harness/runtimes/index.ts';
import { run } from '../../../library/run.ts';
import { maelstromSystem } from '../testing/maelstrom-system.ts';
import { linKv } from '../workloads/lin-kv.ts';
import type { ServiceBody } from './define-service.ts';
import { createLinKv } from './lin-kv.ts';
import { createLinTso } from './lin-tso.ts';
import { createLwwKv } from './lww-kv.ts';
import { createSeqKv } from './seq-kv.ts';

const seeds = ['1', '2', '3', '4', '5'];

/** Clients use the service itself: it is the only node. */
function use(service: CreateNode, checker: CheckerChoice, seed: string): Promise<RunRecord> {
	const workload = { ...linKv, checkers: [checker] };
	return run({ system: maelstromSystem(workload, service, 1), nemesis: 'none', time: '5s', recovery: '0s', seed });
}

const linearizable = { checker: 'linearizability', options: { model: 'kv' } };
const sequential = { checker: 'consistency', options: { level: 'sequential' } };

/** Sends requests one after another, each when the reply to the one before has come and this time has passed. */
async function ask(
	service: CreateNode,
	requests: readonly ServiceBody[],
	pauseMs = 0,
): Promise<readonly ServiceBody[]> {
	const program = { kind: 'node', createNode: service, system: 'service' } as const;
	const cluster = await createSimulation().deploy({ runId: 'services', seed: '1', nodes: ['n1'], program });
	const replies: ServiceBody[] = [];
	await cluster.drive((finish) => {
		const send = (): void => connection.send('n1', { ...requests[replies.length], msg_id: 1 } as MessageBody);
		const connection = cluster.connect('c1', ({ body }) => {
			const { in_reply_to: _, ...reply } = body as ServiceBody;
			replies.push(reply as ServiceBody);
			if (replies.length === requests.length) finish();
			else cluster.clock.setTimer(pauseMs * 1e6, send);
		});
		send();
	});
	return replies;
}

const write = (key: JsonValue, value: JsonValue): ServiceBody => ({ type: 'write', key, value });
const cas = (key: JsonValue, from: JsonValue, to: JsonValue, more = {}): ServiceBody => ({
	type: 'cas',
	key,
	from,
	to,
	...more,
});
const read = (key: JsonValue): ServiceBody => ({ type: 'read', key });

describe.each([
	['lin-kv', createLinKv],
	['seq-kv', createSeqKv],
	['lww-kv', createLwwKv],
])('%s', (_, service) => {
	it('reads, writes and swaps, and says why not', async () => {
		const requests = [
			read('a'),
			cas('a', 1, 2),
			cas('a', 1, 2, { create_if_not_exists: true }),
			read('a'),
			cas('a', 1, 3),
			cas('a', 2, { x: 1, y: 2 }),
			cas('a', { y: 2, x: 1 }, [4]),
			read('a'),
			write('a', null),
			read('a'),
			{ type: 'delete', key: 'a' },
		];
		// Slowly, so that every replica and every client knows all.
		expect(await ask(service, requests, 3_000)).toEqual([
			{ type: 'error', code: 20, text: 'there is no key "a"' },
			{ type: 'error', code: 20, text: 'there is no key "a"' },
			{ type: 'cas_ok' },
			{ type: 'read_ok', value: 2 },
			{ type: 'error', code: 22, text: 'expected 1, but the value is 2' },
			{ type: 'cas_ok' },
			{ type: 'cas_ok' },
			{ type: 'read_ok', value: [4] },
			{ type: 'write_ok' },
			{ type: 'read_ok', value: null },
			{ type: 'error', code: 10, text: 'there is no request `delete`' },
		]);
	});
});

describe('lin-kv', () => {
	it('is linearizable', async () => {
		for (const seed of seeds) expect((await use(createLinKv, linearizable, seed)).verdict.valid).toBe(true);
	});
});

describe('seq-kv', () => {
	it('is sequentially consistent, and not linearizable', async () => {
		for (const seed of seeds) {
			expect((await use(createSeqKv, sequential, seed)).verdict.valid).toBe(true);
			expect((await use(createSeqKv, linearizable, seed)).verdict.valid).toBe(false);
		}
	});
});

describe('lww-kv', () => {
	it('is not even sequentially consistent', async () => {
		for (const seed of seeds) expect((await use(createLwwKv, sequential, seed)).verdict.valid).toBe(false);
	});

	it('comes to one value in the end, whichever replica answers', async () => {
		const writes = Array.from({ length: 20 }, (_, i) => write('a', i));
		const wait = Array.from({ length: 200 }, () => read('b'));
		const replies = await ask(createLwwKv, [...writes, ...wait, ...Array.from({ length: 30 }, () => read('a'))]);
		const values = replies.slice(-30).map(({ value }) => value);
		expect(new Set(values).size).toBe(1);
	});
});

describe('lin-tso', () => {
	it('gives out rising timestamps', async () => {
		const replies = await ask(createLinTso, [{ type: 'ts' }, { type: 'ts' }, { type: 'read' }]);
		expect(replies).toEqual([
			{ type: 'ts_ok', ts: 0 },
			{ type: 'ts_ok', ts: 1 },
			{ type: 'error', code: 10, text: 'there is no request `read`' },
		]);
	});
});
