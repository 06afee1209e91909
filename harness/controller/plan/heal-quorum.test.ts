import { describe, expect, it } from 'vitest';
import { registry } from '../../../registry.ts';
import { repeat } from '../../generator/index.ts';
import { defineSystem, type NodeContext, type NodeProgram, type RunRecord, type System } from '../../model/index.ts';
import { createSimulation } from '../../runtimes/index.ts';
import { resolveOptions } from '../prepare/resolve-options.ts';
import { runTest } from '../run-test.ts';
import { versions } from '../store/versions.ts';

/** Answers a request after every other node has confirmed it: correct, but blocked if one node is missing. */
const unanimous = (name: string, isAlone = (_: NodeContext, _unconfirmed: number) => false): System =>
	defineSystem({
		name,
		createNode(node: NodeContext): NodeProgram {
			const open = new Map<number, { reply: () => void; missing: number }>();
			let last = 0;
			return {
				start() {},
				receive(message) {
					const body = message.body as { type: string; id?: number };
					if (body.type === 'confirm') node.send(message.src, { type: 'confirmed', id: body.id } as never);
					else if (body.type === 'confirmed') {
						const asked = open.get(body.id!);
						if (asked !== undefined && --asked.missing === 0) asked.reply();
					} else if (isAlone(node, [...open.values()].filter(({ missing }) => missing > 0).length))
						node.reply(message, { type: 'touch_ok' });
					else {
						open.set(++last, { missing: node.peers.length, reply: () => node.reply(message, { type: 'touch_ok' }) });
						for (const peer of node.peers) node.send(peer, { type: 'confirm', id: last } as never);
					}
				},
				inspect: () => ({}),
			};
		},
		operations: () => repeat({ f: 'touch', value: null }),
		check: [{ checker: 'progress' }],
	});

const systems = [
	unanimous('unanimous'),
	unanimous('leasing', (node) => node.monotonic() < 3000),
	unanimous('patient', (_, unconfirmed) => unconfirmed >= 165),
	unanimous('partial', ({ id }) => id !== 'n1'),
];

function runOf(system: string, heal: 'quorum' | undefined, nemeses: readonly string[] = []): Promise<RunRecord> {
	const own = { ...registry, systems: [...systems, ...registry.systems] };
	const given = { system, heal, nemeses, nodeCount: 5, timeMs: 2000, recoveryMs: 15_000, seed: '1' };
	const options = resolveOptions(given, own, () => '1');
	return runTest(options, { registry: own, runtime: createSimulation({ keepTrace: false }), versions });
}

describe('healing only a quorum', () => {
	it('stops a minority after the faults, for at least the recovery time', async () => {
		const { faults } = await runOf('raft', 'quorum', ['partition']);
		const stopped = faults.filter(({ nemesis }) => nemesis === 'minority');
		expect(stopped.map(({ type, time }) => [type, Math.round(time / 1e9)])).toEqual([
			['inject', 2],
			['heal', 19],
		]);
		expect(stopped[0]?.fault).toMatchObject({ kind: 'crash', nodes: [expect.any(String), expect.any(String)] });
	});

	it.each(['raft', 'single-paxos', 'ben-or'])('is enough for %s', async (system) => {
		const { verdict } = await runOf(system, 'quorum', ['partition', 'crash']);
		expect(verdict.valid).toBe(true);
	});

	it('is invalid if the majority serves at first, and then stops', async () => {
		expect((await runOf('leasing', undefined)).verdict.valid).toBe(true);
		const { verdict } = await runOf('leasing', 'quorum');
		expect(verdict.checkers['recovery']?.anomalies.map(({ kind }) => kind)).toEqual(['quorum']);
	});

	it('is to review if the majority serves only under the load after the deadline', async () => {
		const { verdict } = await runOf('patient', 'quorum');
		expect(verdict.valid).toBe('unknown');
		expect(verdict.checkers['recovery']?.toReview?.[0]?.anomaly.message).toMatch(/ for (3[6-9]|4\d)\d/);
	});

	it('is to review if one node of the majority is silent', async () => {
		expect((await runOf('partial', undefined)).verdict.valid).toBe(true);
		const { verdict } = await runOf('partial', 'quorum');
		expect(verdict.checkers['recovery']?.toReview?.[0]?.anomaly.message).toMatch(/^`touch` failed at n1 for 7\d\d/);
	});

	it('is not enough for a system that needs every node, which is detected', async () => {
		expect((await runOf('unanimous', undefined)).verdict.valid).toBe(true);
		const { verdict } = await runOf('unanimous', 'quorum');
		expect(verdict.checkers['recovery']?.anomalies.map(({ type }) => type)).toEqual(['no-progress']);
	});
});
