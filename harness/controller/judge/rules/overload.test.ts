import { expect, it } from 'vitest';
import type { RecordedRun } from '../../execute/execute.ts';
import { overload } from './overload.ts';

/** A second of load after the healing, with one operation for each letter: `x` fails. */
function runWith(outcomes: string): RecordedRun {
	const attempts = [...outcomes].map((letter, index) => {
		const from = (index * 1e9) / outcomes.length;
		const end = letter === 'x' ? { type: 'fail', outcome: 'unavailable' } : { type: 'ok', outcome: 'served' };
		return { ...end, kind: 'submit', node: 'n1', from, to: from + 1e6 };
	});
	const test = { options: { recoveryMs: 1_000, rate: outcomes.length } };
	return { spec: test, test, attempts, faults: [{ time: 0 }] } as unknown as RecordedRun;
}

it('asks for a longer load if the operations have failed until the clients stopped', () => {
	expect(overload(runWith('..xxxxxxxx'))).toMatchObject([{ level: 'open', control: { openLoop: {} } }]);
});

it('does not if the clients were served after the last failure', () => {
	expect(overload(runWith('x.........'))).toEqual([]);
});
