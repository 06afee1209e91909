import { expect, it } from 'vitest';
import { createRandom } from '../linearizability/fixtures/simulate-history.ts';
import { OK, recordedTransactions } from './history/recorded.ts';
import { IsolationJudge } from './judge.ts';
import { isolationLevels } from './levels.ts';
import { isAllowed } from './testing/oracle.ts';
import { randomHistory } from './testing/random-history.ts';

/** Set `FAULTLINE_FUZZ_RUNS=100000` for a long run. */
const runs = Number(process.env['FAULTLINE_FUZZ_RUNS'] ?? 2000);
const kinds = [
	{ kind: 'list', repeats: false },
	{ kind: 'register', repeats: false },
	{ kind: 'register', repeats: true },
	{ kind: 'set', repeats: false },
	{ kind: 'set', repeats: true },
] as const;

it.each(kinds)(
	'agrees with trying every execution: $kind, repeated values: $repeats',
	({ kind, repeats }) => {
		const kept = new Map<string, number>();
		let judged = 0;
		for (let seed = 1; seed <= runs / kinds.length; seed++) {
			const history = randomHistory({ kind, repeats, random: createRandom(seed) });
			const recorded = recordedTransactions(history);
			const hasWrites = recorded.steps.flat().some((step) => step[0] !== 'r');
			if (!hasWrites || !recorded.outcome.includes(OK)) continue;
			judged++;
			const judge = new IsolationJudge(recorded, null, () => {});
			for (const level of isolationLevels) {
				const expected = isAllowed(recorded, kind, null, level);
				expect(judge.holds(level), `seed ${seed}, ${level}`).toBe(expected);
				if (expected) kept.set(level, (kept.get(level) ?? 0) + 1);
			}
		}
		for (const level of isolationLevels) {
			expect(kept.get(level), level).toBeGreaterThan(judged / 20);
			if (level !== 'read-uncommitted') expect(kept.get(level), level).toBeLessThan((judged * 99) / 100);
		}
	},
	60_000 + 10 * runs,
);
