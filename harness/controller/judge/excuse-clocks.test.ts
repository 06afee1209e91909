import { expect, it } from 'vitest';
import type { FaultEvent, FaultKind, System, Workload } from '../../model/index.ts';
import { excuseClocks } from './excuse-clocks.ts';

function judge(types: readonly string[], offsetMs: number, tolerates?: readonly FaultKind[], settleMs = 90_000) {
	const anomalies = types.map((type) => ({ type, message: `${type}.`, operations: [] }));
	const step: FaultEvent = {
		time: 1e9,
		type: 'inject',
		id: 0,
		nemesis: 'clock',
		fault: { kind: 'clock-step', nodes: ['n1'], offsetMs },
	};
	const test = { system: { tolerates } as System, program: { kind: 'server', port: 80 }, nodes: ['n1'] } as const;
	const workload = { settleMs } as Workload;
	return excuseClocks({ jobs: { valid: false, anomalies, millis: 0 } }, { ...test, workload }, [step])['jobs']!;
}

it('a missing effect is unknown after a clock was far ahead', () => {
	expect(judge(['lost-effect'], 200_000)).toMatchObject({
		valid: 'unknown',
		reason: expect.stringContaining('clock-step'),
	});
});

it('a missing effect stays invalid after a short or backward step, and if the system tolerates the step', () => {
	const results = [
		judge(['lost-effect'], 5000),
		judge(['lost-effect'], -200_000),
		judge(['lost-effect'], 200_000, ['clock-step']),
	];
	expect(results.map(({ valid }) => valid)).toEqual([false, false, false]);
});

it('a doubled effect stays invalid', () => {
	expect(judge(['lost-effect', 'doubled-effect'], 200_000)).toMatchObject({
		valid: false,
		anomalies: [{ type: 'doubled-effect' }],
	});
});

it('a step counts from a third of the time that the run has waited', () => {
	const results = [
		judge(['lost-effect'], 5000, [], 15_000),
		judge(['lost-effect'], 4999, [], 15_000),
		judge(['final-check-failed'], 20_000),
		judge(['final-check-failed'], 19_999, [], 15_000),
	];
	expect(results.map(({ valid }) => valid)).toEqual(['unknown', false, 'unknown', false]);
});
