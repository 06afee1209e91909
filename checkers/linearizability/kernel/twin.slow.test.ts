import { describe, expect, it } from 'vitest';
import { History } from '../../../harness/model/index.ts';
import { layOut } from '../encoding/problem.ts';
import { createRandom, type SimulatedHistoryOptions, simulateHistory } from '../fixtures/simulate-history.ts';
import type { Model } from '../model.ts';
import { findModel } from '../models.ts';
import { type HistoryPart, splitIntoParts } from '../search/parts.ts';
import { searchRelaxed } from '../search/relaxation.ts';
import { Kernel, type KernelSearch } from './kernel.ts';
import { searchPlainly } from './plain-search.ts';

const casRegister = findModel('cas-register')!;
/** A copy of the model without its declared properties: the kernel must call it for each step. */
const asked: Model = { ...casRegister };
const unknown: Model = (({ isReadOnly: _, isBlind: __, ...bare }) => bare)(casRegister);

/** The nightly run sets a larger number. */
const runs = (few: number) => Number(process.env['FAULTLINE_FUZZ_RUNS'] ?? few);

/** Two wrong optimizations passed 100,000 small histories, and failed on one in thousands of these. */
describe('histories of a hundred operations and more, linearizable by construction', () => {
	it('are accepted by every search', () => {
		for (let seed = 1; seed <= runs(600); seed++) {
			const history = simulateHistory({ seed, ...longOptions(seed) });
			const search = searchFor(history, seed % 5 === 0 ? asked : casRegister);
			const kernel = Kernel.shared();
			expect([seed, kernel.searchDepthFirst(search).outcome]).toEqual([seed, 'ok']);
			expect([seed, kernel.searchBreadthFirst(search).outcome]).not.toEqual([seed, 'illegal']);
			const relaxed = searchRelaxed(search, (result) => result);
			expect([seed, relaxed === 'ok' || relaxed === undefined]).toEqual([seed, true]);
			expect([seed, refutedFromAnywhere(search)]).toEqual([seed, false]);
		}
	});
});

describe('histories with a wrong answer', () => {
	it('have the same verdict and the same failing operation as with the plain search', () => {
		const found = { ok: 0, illegal: 0 };
		for (let seed = 1; seed <= runs(400); seed++) {
			const history = withWrongAnswer(simulateHistory({ seed, ...shortOptions(seed) }), seed);
			const [part] = splitIntoParts(history, seed % 4 === 0 ? unknown : casRegister) as [HistoryPart];
			const failing = searchPlainly(part.operations, part.model.stateId(null), (state, id) =>
				part.model.step(state, id),
			);
			const search = searchOf(part);
			const expected = failing === undefined ? 'ok' : 'illegal';
			found[expected]++;
			const kernel = Kernel.shared();
			const deep = kernel.searchDepthFirst(search);
			expect([seed, deep.outcome]).toEqual([seed, expected]);
			const broad = kernel.searchBreadthFirst(search);
			expect([seed, broad.outcome]).toEqual([seed, expected]);
			if (failing === undefined) expect([seed, refutedFromAnywhere(search)]).toEqual([seed, false]);
			if (failing === undefined) continue;
			for (const { frontMax } of [deep, broad]) {
				expect([seed, part.invoked[search.problem.rowOf[frontMax]!]]).toEqual([seed, failing.invoked]);
			}
			const relaxed = searchRelaxed(search, (result) => result);
			expect([seed, relaxed === 'ok']).toEqual([seed, false]);
		}
		expect(found.ok).toBeGreaterThan(20);
		expect(found.illegal).toBeGreaterThan(100);
	});
});

function longOptions(seed: number): Partial<SimulatedHistoryOptions> {
	const random = createRandom(seed + 1_000_000);
	return {
		operations: 100 + Math.floor(random() * 200),
		concurrency: 2 + Math.floor(random() * 9),
		crashProbability: random() < 0.5 ? 0 : random() * 0.1,
		values: 2 + Math.floor(random() * 5),
		reads: random() * 0.7,
		cas: random() * 0.3,
	};
}

function shortOptions(seed: number): Partial<SimulatedHistoryOptions> {
	const random = createRandom(seed + 2_000_000);
	return {
		operations: 20 + Math.floor(random() * 60),
		concurrency: 2 + Math.floor(random() * 4),
		crashProbability: random() < 0.5 ? 0 : random() * 0.06,
		values: 2 + Math.floor(random() * 4),
		reads: 0.3 + random() * 0.4,
		cas: random() * 0.3,
	};
}

function searchFor(history: History, model: Model): KernelSearch {
	return searchOf(splitIntoParts(history, model)[0]!);
}

function searchOf(part: HistoryPart): KernelSearch {
	return {
		problem: layOut(part, part.transitions),
		transitions: part.transitions,
		initialState: part.model.stateId(part.model.model.initial),
		step: (state, id) => part.model.step(state, id),
		limits: { steps: 100_000, deadline: Number.POSITIVE_INFINITY, memoryBytes: 2 ** 28 },
	};
}

/** Whether a search from anywhere claims a proof, starting from some of the ranks. */
function refutedFromAnywhere(search: KernelSearch): boolean {
	const { length } = search.problem;
	if (search.transitions.table === undefined) return false;
	const limited = { ...search, limits: { ...search.limits, steps: 3000 } };
	for (let rank = 0; rank < length; rank += 17) {
		const end = Math.min(length, rank + 40);
		if (Kernel.shared().searchFromAnywhere(limited, rank, end).outcome === 'illegal') return true;
	}
	return false;
}

/** Returns the history with another result for one read: a value that is written elsewhere in the history. */
function withWrongAnswer(history: History, seed: number): History {
	const events = [...history.events()];
	const reads = events.filter(({ f, type }) => f === 'read' && type === 'ok');
	const chosen = reads[Math.floor(createRandom(seed)() * reads.length)]?.index;
	const written = events.filter(({ f, type }) => f === 'write' && type === 'invoke');
	const wrong = written[Math.floor(createRandom(seed + 5)() * written.length)]?.value ?? null;
	return History.of(events.map(({ index, ...event }) => (index === chosen ? { ...event, value: wrong } : event)));
}
