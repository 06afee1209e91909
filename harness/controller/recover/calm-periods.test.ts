import { expect, it } from 'vitest';
import type { FaultEvent } from '../../model/index.ts';
import { calmPeriodsOf, firstFaultAt } from './calm-periods.ts';

const pause = { nemesis: 'pause', fault: { kind: 'pause', nodes: ['n1'] } } as const;
const stop = { nemesis: 'stop', fault: { kind: 'stop', nodes: ['n2'] } } as const;

/** The stop begins at 10, and is recorded after a pause that begins later. */
const overlapping: readonly FaultEvent[] = [
	{ ...pause, id: 1, type: 'inject', time: 12 },
	{ ...pause, id: 1, type: 'heal', time: 13 },
	{ ...stop, id: 2, type: 'inject', orderedAt: 10, time: 15 },
	{ ...stop, id: 2, type: 'heal', time: 20 },
];

it('ends a calm period when a slow injection begins', () => {
	const earlier: readonly FaultEvent[] = [
		{ ...pause, id: 0, type: 'inject', time: 1 },
		{ ...pause, id: 0, type: 'heal', time: 2 },
	];
	expect(calmPeriodsOf([...earlier, ...overlapping], 0, [])).toMatchObject([
		{ from: 2, to: 10 },
		{ from: 20, to: Number.POSITIVE_INFINITY },
	]);
	expect(firstFaultAt(overlapping)).toBe(10);
});
