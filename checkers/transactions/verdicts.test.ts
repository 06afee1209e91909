import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { expect, it } from 'vitest';
import type { Atom } from './history/columns.ts';
import { recordedTransactions } from './history/recorded.ts';
import { IsolationJudge } from './judge.ts';
import { type IsolationLevel, isolationLevels } from './levels.ts';
import { historyOf, type Steps, type Told } from './testing/history-of.ts';

/** Small histories with the verdicts of all levels, found by trying every order of the transactions. */
interface Judged {
	readonly id: string;
	readonly initial: Atom;
	readonly verdicts: { readonly [level in IsolationLevel]?: boolean };
	readonly sessions: readonly (readonly {
		readonly ops: readonly { readonly t: 'r' | 'w' | 'a'; readonly k: string; readonly v: Steps[number][2] }[];
		readonly inv: number;
		readonly res: number | null;
		readonly status: 'ok' | 'fail' | 'info';
	}[])[];
}

const file = new URL('./fixtures/verdicts.jsonl.gz', import.meta.url);
const lines = gunzipSync(readFileSync(file)).toString().trim().split('\n');

function recorded({ sessions }: Judged) {
	const count = sessions.flat().length;
	return recordedTransactions(
		historyOf(
			sessions.flatMap((session, process) =>
				session.map(
					({ ops, inv, res, status }): Told => ({
						steps: ops.map(({ t, k, v }) => [t === 'a' ? 'append' : t, k, v]),
						type: status,
						process,
						// At equal times, invocations come before completions: two transactions whose intervals touch
						// are concurrent.
						from: inv + process / 100,
						to: (res ?? 2 * count + process) + 0.5 + process / 100,
					}),
				),
			),
		),
	);
}

it('agrees with brute force on 1,500 histories and all levels', () => {
	const wrong: string[] = [];
	let checked = 0;
	for (const line of lines) {
		const judged = JSON.parse(line) as Judged;
		const judge = new IsolationJudge(recorded(judged), judged.initial, () => {});
		for (const level of isolationLevels) {
			const expected = judged.verdicts[level];
			if (expected === undefined) continue;
			checked++;
			if (judge.holds(level) !== expected) wrong.push(`${judged.id} ${level}`);
		}
	}
	expect(wrong).toEqual([]);
	expect(checked).toBeGreaterThan(25_000);
});
