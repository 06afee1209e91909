import { expect, it } from 'vitest';
import { Shrinker } from './shrink-failures.ts';
import { endedRun } from './testing/runs.ts';

it('reports an error of shrinking, unless its limit has only paused it', async () => {
	const errorsWith = async (limitMs: number): Promise<readonly string[]> => {
		const errors: string[] = [];
		const shrinker = new Shrinker({ budgetMs: 1000, onError: (_, { message }) => errors.push(message) });
		await shrinker.shrink({ run: endedRun(1) }, 0, () => Promise.reject(new Error('Interrupted')), limitMs);
		return errors;
	};
	expect(await errorsWith(0)).toEqual([]);
	expect(await errorsWith(Number.POSITIVE_INFINITY)).toEqual(['Interrupted']);
});
