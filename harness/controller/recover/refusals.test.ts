import { expect, it } from 'vitest';
import type { RecoveryAttempt } from './attempts.ts';
import { lastingRefusals } from './refusals.ts';

function attemptAt(seconds: number, isRefused: boolean): RecoveryAttempt {
	const time = seconds * 1e9;
	const end = isRefused ? ({ type: 'fail' } as const) : ({ type: 'ok', outcome: 'served' } as const);
	return { invoked: 0, f: 'add', kind: 'add', node: 'n1', process: 0, from: time, to: time, ...end };
}

/** Attempts at equal intervals, of which every `period`th is refused. */
function attempts(count: number, from: number, to: number, period = Number.POSITIVE_INFINITY): RecoveryAttempt[] {
	return Array.from({ length: count }, (_, i) => attemptAt(from + ((to - from) * i) / count, (i + 1) % period === 0));
}

const asError = (one: RecoveryAttempt): RecoveryAttempt => ({ ...one, type: 'info', outcome: 'error' });

it.each([
	['end early, after which the clients slow down', [...attempts(90, 1, 2, 2), ...attempts(17, 2, 5)], 0],
	['go on in the later half of the time', [...attempts(90, 1, 4, 2), ...attempts(17, 4, 5)], 45],
	['are too rare for the few later successes', [...attempts(90, 1, 2, 10), ...attempts(17, 2, 5)], 9],
	[
		'stop shortly before the end, although another kind comes much later',
		[...attempts(90, 1, 4, 2), ...attempts(17, 4, 5), { ...attemptAt(60, false), kind: 'final-read' }],
		45,
	],
	[
		'are followed mostly by errors',
		[...attempts(90, 1, 2, 2), ...attempts(17, 2, 5).map(asError), attemptAt(5, false)],
		45,
	],
])('refusals that %s', (_, healed, lasting) => {
	expect(lastingRefusals(healed, healed, 1e9, 0).refused).toHaveLength(lasting);
});
