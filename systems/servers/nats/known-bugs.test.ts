import { expect, it } from 'vitest';
import { type FaultEvent, History } from '../../../harness/model/index.ts';
import { natsBugs } from './known-bugs.ts';

it.each([
	['delete compact crash get', true],
	['delete crash compact get', false],
	['compact delete crash get', false],
	['delete compact get crash', false],
	['put compact crash get', false],
])('tells whether a stale value after "%s" is the known bug of a purge: %s', (sequence, isKnown) => {
	const steps = sequence.split(' ');
	const operations = steps.filter((step) => step !== 'crash');
	const history = History.of(
		operations.flatMap((f) =>
			(['invoke', 'ok'] as const).map((type) => ({ time: steps.indexOf(f), process: 0, type, f, value: null })),
		),
	);
	const fault = { kind: 'crash', nodes: ['n1'] } as const;
	const faults: FaultEvent[] = [{ time: steps.indexOf('crash'), type: 'inject', id: 1, nemesis: 'crash', fault }];
	const change = 2 * operations.findIndex((f) => f === 'delete' || f === 'put');
	const missed = { change, by: 2 * operations.indexOf('get') };
	const anomaly = { type: 'stale-value', message: '', operations: [], missed };
	expect(natsBugs.some((bug) => bug.explains(anomaly, { history, faults, logs: () => new Map() }))).toBe(isKnown);
});
