import { expect, it } from 'vitest';
import type { Fault, Nemesis } from '../../../model/index.ts';
import { createRandom } from '../../../model/support/seeded-random.ts';
import { RecoveryTimer } from './recovery.ts';

const ms = 1e6;
const kill: Fault = { kind: 'crash', nodes: ['n1'] };
const nemesis = (name: string, kind: Fault['kind']): Nemesis => ({
	name,
	description: name,
	kinds: [kind],
	choose: () => undefined,
});
const crash = nemesis('crash', 'crash');
const pause = nemesis('pause', 'pause');
const recoveryOf = (...nemeses: Nemesis[]): RecoveryTimer =>
	new RecoveryTimer({ nemeses, timeMs: 60_000, random: createRandom('1', 'test') });

/** A client asks and gets an answer. */
function serve(recovery: RecoveryTimer, fromMs: number, toMs: number): void {
	recovery.onEvent({ type: 'invoke', process: 1, time: fromMs * ms });
	recovery.onEvent({ type: 'ok', process: 1, time: toMs * ms });
}

it('a kill waits for the first answer, and then as long as that took', () => {
	const recovery = recoveryOf(crash);
	expect(recovery.permits(crash, 5_000 * ms)).toBe(false);
	serve(recovery, 1_900, 2_000);
	expect([3_999, 4_000].map((time) => recovery.permits(crash, time * ms))).toEqual([false, true]);
	recovery.onFault({ fault: kill, time: 10_000 * ms });
	expect(recovery.permits(crash, 10_001 * ms)).toBe(false);
	serve(recovery, 10_100, 13_000);
	expect([15_999, 16_000].map((time) => recovery.permits(crash, time * ms))).toEqual([false, true]);
});

it('other faults never wait, and do not delay kills', () => {
	const recovery = recoveryOf(crash, pause);
	expect(recovery.permits(pause, 0)).toBe(true);
	serve(recovery, 1_900, 2_000);
	recovery.onFault({ fault: { kind: 'pause', nodes: ['n1'] }, time: 10_000 * ms });
	expect(recovery.permits(crash, 10_001 * ms)).toBe(true);
	recovery.onFault({ fault: kill, time: 10_002 * ms });
	expect(recovery.permits(pause, 10_003 * ms)).toBe(true);
});

it('a kill waits at most three times as long as the slowest recovery', () => {
	const recovery = recoveryOf(crash);
	serve(recovery, 0, 1);
	recovery.onFault({ fault: kill, time: 1_000 * ms });
	serve(recovery, 1_500, 3_000);
	for (const duration of [1_000, 500]) {
		recovery.onFault({ fault: kill, time: 10_000 * ms });
		expect([15_999, 16_000].map((time) => recovery.permits(crash, time * ms))).toEqual([false, true]);
		serve(recovery, 10_001, 10_000 + duration);
	}
});

it('an answer to an earlier question is no sign of recovery', () => {
	const recovery = recoveryOf(crash);
	recovery.onEvent({ type: 'invoke', process: 1, time: 0 });
	recovery.onFault({ fault: kill, time: 1_000 * ms });
	recovery.onEvent({ type: 'ok', process: 1, time: 1_001 * ms });
	expect(recovery.permits(crash, 20_000 * ms)).toBe(false);
});

it('a system that never answers is killed once after half of the time', () => {
	const recovery = recoveryOf(crash);
	expect([29_999, 30_000].map((time) => recovery.permits(crash, time * ms))).toEqual([false, true]);
	recovery.onInjected('crash');
	expect(recovery.permits(crash, 30_001 * ms)).toBe(false);
});

it('half of the kills do not wait, and a nemesis with its own times never does', () => {
	const recovery = recoveryOf(crash);
	serve(recovery, 0, 1_000);
	const hurried = Array.from({ length: 400 }, () => {
		recovery.onInjected('crash');
		return recovery.permits(crash, 1_000 * ms);
	});
	expect(hurried.filter(Boolean).length / 400).toBeCloseTo(0.5, 1);
	expect(recovery.permits(nemesis('at 5s crash', 'crash'), 0)).toBe(true);
});
