import { expect, it } from 'vitest';
import { nothing, once } from '../../generator/index.ts';
import { runVirtually } from '../../generator/virtual-interpreter.ts';
import { idleCrashes, idleCrashesOf } from './idle-crashes.ts';

it('keeps the nodes down for a moment after the kill has taken effect, however long the kill takes', () => {
	const crashes = idleCrashesOf({ preparation: { operations: () => nothing, afterCrash: () => nothing } }, [
		{ name: 'crash', description: '', kinds: ['crash'], choose: () => undefined },
	]);
	const { events, exhausted } = runVirtually(
		idleCrashes(crashes, () => once({ f: 'read', value: null })),
		{ threads: 1, outcome: ({ f }) => ({ type: 'ok', latencyNanos: f === 'inject' ? 1_500e6 : 1e6 }) },
	);
	const timeOf = (f: string, type: string) => events.find((event) => event.f === f && event.type === type)!.time;
	expect(exhausted).toBe(true);
	expect(timeOf('heal', 'invoke') - timeOf('inject', 'ok')).toBe(50e6);
	expect(timeOf('read', 'invoke')).toBeGreaterThanOrEqual(timeOf('heal', 'invoke'));
});
