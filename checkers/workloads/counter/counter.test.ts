import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { History, Operation } from '../../../harness/model/index.ts';
import { overlappingHistory } from '../../testing/overlapping-history.ts';
import { type ShortOperation, shortHistory } from '../../testing/short-history.ts';
import { counter } from './index.ts';
import { SubsetSums } from './subset-sums.ts';

const check = (history: History) => counter.check({ history, faults: [] }, { timeoutMs: 1000 });
const add = (process: number, input: number, type: ShortOperation['type'] = 'ok'): ShortOperation => ({
	process,
	f: 'add',
	input,
	...(type !== undefined && { type }),
});
const read = (output: number): ShortOperation => ({ process: 9, f: 'read', output });
const finalRead = (node: string, output: number): ShortOperation => ({
	process: 9,
	f: 'final-read',
	input: node,
	output,
});

describe('counter', () => {
	it('accepts outdated reads, and a final sum with or without uncertain additions', async () => {
		const before = [add(0, 5), read(0), add(1, 3, 'info'), add(2, -2), read(-2), read(8)];
		for (const total of [3, 6]) {
			expect(await check(shortHistory(...before, finalRead('n1', total)))).toMatchObject({
				valid: true,
				statistics: { acknowledged: 2, uncertain: 1, expected: { min: 3, max: 6 }, final: { n1: total } },
			});
		}
	});

	it('finds a final sum that is impossible', async () => {
		const { valid, anomalies } = await check(
			shortHistory(add(0, 5), add(1, 3, 'info'), finalRead('n1', 8), finalRead('n2', 6), finalRead('n3', 3)),
		);
		expect(valid).toBe(false);
		expect(anomalies.map(({ message }) => message)).toEqual([
			'The final read of n2 returned 6. The acknowledged additions sum to 5, and no combination of those with an unknown result explains the difference.',
			'The final read of n3 returned 3. The acknowledged additions sum to 5, and no combination of those with an unknown result explains the difference.',
		]);
		expect(anomalies.map(({ kind }) => kind)).toEqual([undefined, 'lost-update']);
		const lost = await check(shortHistory(add(0, 5), add(0, 1, 'fail'), finalRead('n1', 6)));
		expect(lost.anomalies[0]?.message).toBe('The final read of n1 returned 6. The acknowledged additions sum to 5.');
	});

	it('finds a read with more than all additions together', async () => {
		const { anomalies } = await check(shortHistory(add(0, 1), read(3), add(0, 5), read(-1), finalRead('n1', 6)));
		expect(anomalies.map(({ message }) => message)).toEqual([
			'Client 9 read 3, but the additions that had started sum to at most 1.',
			'Client 9 read -1, but the additions that had started sum to at least 0.',
		]);
	});

	it('returns unknown without an addition or a final read, and refuses other operations', async () => {
		expect(await check(shortHistory(add(0, 1), read(1)))).toMatchObject({ valid: 'unknown' });
		expect(await check(shortHistory(finalRead('n1', 0)))).toMatchObject({ valid: 'unknown' });
		await expect(check(shortHistory({ process: 0, f: 'increment' }))).rejects.toThrow('got `increment`');
		await expect(check(shortHistory({ process: 0, f: 'add', input: 1.5 }))).rejects.toThrow('a whole number, got 1.5');
	});

	it('agrees with trying every choice of the uncertain additions', async () => {
		const seen = { true: 0, false: 0, unknown: 0 };
		await fc.assert(
			fc.asyncProperty(randomHistory(), async (history) => {
				const { valid } = await check(history);
				if (valid !== 'unknown') expect(valid).toBe(isExplained([...history.operations()]));
				seen[`${valid}`]++;
			}),
			{ numRuns: runs },
		);
		expect(Math.min(seen.true, seen.false)).toBeGreaterThan(runs / 10);
	});
});

describe('SubsetSums', () => {
	it('contains every sum and no other number', () => {
		fc.assert(
			fc.property(fc.array(fc.integer({ min: -20, max: 20 }), { maxLength: 10 }), (numbers) => {
				const sums = new SubsetSums(numbers);
				const expected = subsetSums(numbers);
				for (let value = -210; value <= 210; value++) expect(sums.has(value)).toBe(expected.has(value));
			}),
		);
	});

	it('accepts every sum of numbers that are too large for a list', () => {
		const numbers = [3e9, -6e9, 9e9];
		const sums = new SubsetSums(numbers);
		for (const value of subsetSums(numbers)) expect(sums.has(value)).toBe(true);
		expect(sums.has(1)).toBe(false);
	});
});

const runs = Number(process.env['FAULTLINE_FUZZ'] ?? 500);

function subsetSums(numbers: readonly number[]): ReadonlySet<number> {
	let sums = [0];
	for (const number of numbers) sums = sums.flatMap((sum) => [sum, sum + number]);
	return new Set(sums);
}

function randomHistory(): fc.Arbitrary<History> {
	const stepOf = (...functions: readonly string[]) =>
		fc.record({
			process: fc.nat(3),
			f: fc.constantFrom(...functions),
			value: fc.integer({ min: -5, max: 9 }),
			ends: fc.constantFrom('ok' as const, 'ok', 'ok', 'info', 'fail'),
			error: fc.constantFrom(0, 0, 0, 0, 0, 1, -7),
		});
	const working = fc.array(stepOf('add', 'add', 'read'), { minLength: 3, maxLength: 10 });
	const final = fc.array(stepOf('final-read'), { minLength: 1, maxLength: 2 });
	return fc.tuple(working, final).map((phases) => {
		let total = 0;
		return overlappingHistory(
			phases.flat(),
			({ f, value }) => (f === 'add' ? value : f === 'read' ? null : `n${value}`),
			({ f, value, ends, error }) => {
				if (f === 'add' && ends !== 'fail' && error === 0) total += value;
				return f === 'add' ? value : total + error;
			},
		);
	});
}

/** The definition, with a list of all sums. Intermediate reads are only compared with their range. */
function isExplained(operations: readonly Operation[]): boolean {
	const adds = operations.filter(({ f, type }) => f === 'add' && type !== 'fail');
	const reads = operations.filter(({ f, type }) => f === 'read' && type === 'ok');
	const finalReads = operations.filter(({ f, type }) => f === 'final-read' && type === 'ok');
	const begin = Math.min(...finalReads.map(({ invoked }) => invoked));
	const isCertain = ({ completed }: Operation) => completed < begin;
	const deltas = (some: readonly Operation[]) => some.map(({ input }) => Number(input));
	const certain = deltas(adds.filter(isCertain)).reduce((a, b) => a + b, 0);
	const rest = subsetSums(deltas(adds.filter((one) => !isCertain(one))));
	return (
		finalReads.every(({ output }) => rest.has(Number(output) - certain)) &&
		reads.every(({ output, completed }) => {
			const sums = [...subsetSums(deltas(adds.filter(({ invoked }) => invoked < completed)))];
			return Number(output) >= Math.min(...sums) && Number(output) <= Math.max(...sums);
		})
	);
}
