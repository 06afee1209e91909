import { describe, expect, it } from 'vitest';
import type { FaultEvent } from '../../../model/index.ts';
import { chooseFaults, faultsMax } from './choose-faults.ts';

/** One fault for each letter: `c` is a crash, `p` a pause. */
function faultsOf(letters: string): readonly FaultEvent[] {
	return [...letters].map((letter, id) => {
		const kind = letter === 'c' ? 'crash' : 'pause';
		return { time: id, type: 'inject', id, nemesis: kind, fault: { kind, nodes: ['n1'] } };
	});
}

const chosen = (letters: string): readonly number[] => chooseFaults(faultsOf(letters)).map(({ id }) => id);
const range = (from: number, count: number): readonly number[] => Array.from({ length: count }, (_, i) => from + i);

describe('the faults of a story', () => {
	it('are all if there is room', () => {
		expect(chosen(`${'c'.repeat(25)}ppppp`)).toEqual(range(0, faultsMax));
	});

	it('are the first and the last ones of many', () => {
		expect(chosen('p'.repeat(100))).toEqual([...range(0, 15), ...range(85, 15)]);
	});

	it('include the crashes in the middle of many other faults', () => {
		expect(chosen(`${'p'.repeat(20)}cc${'p'.repeat(20)}`)).toEqual([...range(0, 14), 20, 21, ...range(28, 14)]);
	});

	it('include a pause in the middle of many crashes', () => {
		expect(chosen(`${'c'.repeat(20)}p${'c'.repeat(20)}`)).toEqual([...range(0, 15), 20, ...range(27, 14)]);
	});
});
