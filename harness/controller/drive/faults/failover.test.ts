import { expect, it } from 'vitest';
import type { Fault, Nemesis } from '../../../model/index.ts';
import { createRandom } from '../../../model/support/seeded-random.ts';
import { Failover } from './failover.ts';

const ms = 1e6;
const pauseLeader: Fault = { kind: 'pause', nodes: ['n1'] };
const nemesis = (name: string, kind: Fault['kind']): Nemesis => ({
	name,
	description: name,
	kinds: [kind],
	choose: () => undefined,
});
const pause = nemesis('pause', 'pause');
const drawn = [pause, ...(['crash', 'cut', 'delay'] as const).map((kind) => nemesis(kind, kind))];

/** A failover of three nodes that have served reads and writes. */
function healthy(seed = '1'): Failover {
	const random = createRandom(seed, 'test');
	const failover = new Failover({ nemeses: drawn, nodeCount: 3, timeMs: 60_000, operationTimeoutMs: 5000, random });
	serve(failover, 'read', 1);
	serve(failover, 'write', 2);
	return failover;
}

function serve(failover: Failover, f: string, atMs: number): void {
	failover.onEvent({ type: 'invoke', process: 1, f, time: atMs * ms });
	failover.onEvent({ type: 'ok', process: 1, f, time: atMs * ms });
}

/** Pauses the leader until the pause is one that lasts, because only half of them do. */
function paused(): Failover {
	for (let seed = 1; ; seed++) {
		const failover = healthy(String(seed));
		failover.injected('pause', pauseLeader, [], 1000 * ms);
		if (!failover.permitsHealing('pause', 1001 * ms)) return failover;
	}
}

it('a pause lasts until reads and writes succeed again, and at most a second longer', () => {
	const failover = paused();
	serve(failover, 'read', 1500);
	expect(failover.permitsHealing('pause', 4000 * ms)).toBe(false);
	serve(failover, 'write', 4000);
	expect(failover.permitsHealing('pause', 4000 * ms)).toBe(false);
	expect(failover.permitsHealing('pause', 5000 * ms)).toBe(true);
});

it('an answer to an earlier question is no sign of a failover', () => {
	const failover = paused();
	for (const f of ['read', 'write']) failover.onEvent({ type: 'ok', process: 2, f, time: 1100 * ms });
	expect(failover.permitsHealing('pause', 5000 * ms)).toBe(false);
});

it('a statement of a schedule does not wait', () => {
	expect(paused().permits(nemesis('at 2s cut n1 from others', 'cut'), 0)).toBe(true);
});

it('other faults that stop nodes wait for the end of the pause', () => {
	const failover = paused();
	const allowed = (['crash', 'cut', 'delay'] as const).map((kind) => failover.permits(nemesis(kind, kind), 0));
	expect(allowed).toEqual([false, false, true]);
	expect(failover.permitsHealing('pause', 11_000 * ms)).toBe(true);
	expect(failover.permits(nemesis('crash', 'crash'), 0)).toBe(true);
});

it('a system without a failover is waited for once', () => {
	const failover = paused();
	expect([10_999, 11_000].map((time) => failover.permitsHealing('pause', time * ms))).toEqual([false, true]);
	for (let time = 12_000; time < 12_100; time++) {
		failover.injected('pause', pauseLeader, [], time * ms);
		expect(failover.permitsHealing('pause', time * ms)).toBe(true);
	}
});

it('half of the pauses last, but none that leaves no majority', () => {
	const lasting = (fault: Fault, others: readonly Fault[]): number =>
		Array.from({ length: 200 }, (_, seed) => {
			const failover = healthy(String(seed));
			failover.injected('pause', fault, others, 1000 * ms);
			return failover.permitsHealing('pause', 1000 * ms);
		}).filter((mayHeal) => !mayHeal).length / 200;
	expect(lasting(pauseLeader, [])).toBeCloseTo(0.5, 1);
	expect(lasting({ kind: 'pause', nodes: ['n1', 'n2'] }, [])).toBe(0);
	expect(lasting(pauseLeader, [{ kind: 'crash', nodes: ['n2'] }])).toBe(0);
});
