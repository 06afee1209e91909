import { expect, it } from 'vitest';
import type { FaultEvent, FaultKind, System } from '../../model/index.ts';
import { excuseClocks } from './excuse-clocks.ts';

function judge(types: readonly string[], offsetMs: number, tolerates?: readonly FaultKind[]) {
	const anomalies = types.map((type) => ({ type, message: `${type}.`, operations: [] }));
	const step: FaultEvent = {
		time: 1e9,
		type: 'inject',
		id: 0,
		nemesis: 'clock',
		fault: { kind: 'clock-step', nodes: ['n1'], offsetMs },
	};
	const test = { system: { tolerates } as System, program: { kind: 'server', port: 80 }, nodes: ['n1'] } as const;
	return excuseClocks({ jobs: { valid: false, anomalies, millis: 0 } }, test, [step])['jobs']!;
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
