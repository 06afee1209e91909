import { expect, it } from 'vitest';
import type { Fault, FaultPointPhase } from '../../../model/index.ts';
import { withCircumstances } from './alone.ts';

const at = (phase: FaultPointPhase) => ({ phase, call: 'write', target: 'log', occurrence: 1 }) as const;
const faults: readonly Fault[] = [
	{ kind: 'crash', nodes: ['n1'], at: at('serving') },
	{ kind: 'action', name: 'purge', nodes: ['n1'] },
	{ kind: 'crash', nodes: ['n1'], at: at('serving') },
	{ kind: 'crash', nodes: ['n2'] },
	{ kind: 'syscall-error', nodes: ['n1'], error: 'ENOSPC', at: at('recovery') },
	{ kind: 'crash', nodes: ['n1'] },
	{ kind: 'crash', nodes: ['n1'] },
];
const all = faults.map((fault, time) => ({ planned: { atMs: time, fault }, from: time, to: time + 1 }));

it.each([
	[0, [0]],
	[2, [1, 2]],
	[4, [1, 2, 4, 5]],
])('fault %i needs the faults %j', (index, needed) => {
	expect(withCircumstances(all[index]!, all).map(({ from }) => from)).toEqual(needed);
});
