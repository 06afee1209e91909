import { expect, it } from 'vitest';
import type { FaultEvent } from '../../../model/index.ts';
import { lastFaultBefore } from './describe-exit.ts';

it('names the time at which a fault began, if it was complete only later', () => {
	const fault = { kind: 'stop', nodes: ['n1'] } as const;
	const stop: FaultEvent = { type: 'inject', id: 0, nemesis: 'stop', fault, orderedAt: 3e9, time: 13e9 };
	expect(lastFaultBefore(4e9, [stop])).toBe('The last fault before it: `stop` (inject) at 3.000 s.');
});
