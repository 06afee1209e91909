import { describe, expect, it } from 'vitest';
import { History } from '../../../../harness/model/index.ts';
import { ModelError } from '../../../shared/model-error.ts';
import { isLinearizableByBruteForce } from '../../brute-force.ts';
import { checkHistory } from '../../check-history.ts';
import { declaredStore, simulateStore, store } from '../../fixtures/simulate-store.ts';
import type { Model } from '../../model.ts';
import { type HistoryPart, splitIntoParts } from '../parts.ts';
import { findRevisions } from './find-revisions.ts';

/** The nightly run sets a larger number. */
const runs = (few: number) => Number(process.env['FAULTLINE_FUZZ_RUNS'] ?? few);
const check = (history: History, model: unknown) =>
	checkHistory(history, { model: model as Model, timeoutMs: 120_000 });
const long = { operations: 400, clients: 10, keys: 5, crashes: 0.05 };

describe('replies with revisions', () => {
	it('give the same verdict as brute force, with and without a declaration', () => {
		const found = { true: 0, false: 0 };
		for (let seed = 1; seed <= runs(600); seed++) {
			const wrong = seed % 3 === 0 ? 0 : 0.2;
			const options = { operations: 7, clients: 3, keys: 2, crashes: 0.25, silent: (seed % 2) * 0.4, wrong };
			const history = simulateStore(seed, options);
			const [part] = splitIntoParts(history, store as Model) as [HistoryPart];
			const step = (state: number, id: number) => part.model.step(state, id);
			const expected = isLinearizableByBruteForce(part.operations, part.model.stateId(store.initial), step);
			found[`${expected}`]++;
			expect([seed, check(history, declaredStore).valid]).toEqual([seed, expected]);
			expect([seed, check(history, store).valid]).toEqual([seed, expected]);
		}
		expect(Math.min(found.true, found.false)).toBeGreaterThan(runs(600) / 10);
	});

	it('decide long histories with many crashed operations', () => {
		for (let seed = 1; seed <= runs(8); seed++) {
			const history = simulateStore(seed, { ...long, silent: (seed % 2) * 0.05 });
			expect([seed, check(history, declaredStore).valid]).toEqual([seed, true]);
			expect([seed, check(history, store).valid]).toEqual([seed, true]);
		}
	});

	it('show a read with an outdated revision', () => {
		const events = [...simulateStore(1, { operations: 3000, clients: 10, keys: 10, crashes: 0.03 }).events()];
		const late = events.findLast(
			({ f, type, value }) => f === 'get' && type === 'ok' && Object.keys(value as object).length === 1,
		);
		const told = late?.value as { revision: number };
		const value = { revision: told.revision - 40 };
		const history = History.of(events.map((event) => (event === late ? { ...event, value } : event)));
		for (const model of [declaredStore, store]) {
			expect(check(History.of(events), model).valid).toBe(true);
			const { valid, anomalies } = check(history, model);
			expect(valid).toBe(false);
			expect(anomalies).toHaveLength(1);
			expect(anomalies[0]).toMatchObject({ type: 'nonlinearizable', kind: 'stale-read' });
			expect(anomalies[0]?.operations).toHaveLength(2);
			const sentence = `^Stale read: client .* returned revision ${value.revision}, .* had returned revision \\d+\\.$`;
			expect(anomalies[0]?.message).toMatch(new RegExp(sentence));
		}
	});
});

describe('revisions without a declaration', () => {
	const partOf = (history: History, model: unknown) => splitIntoParts(history, model as Model)[0]!;

	it('are found if every trial follows the rules', () => {
		const rules = findRevisions(partOf(simulateStore(1, long), store));
		expect(rules?.of({ revision: 7, values: {} })).toBe(7);
	});

	it('are ignored if an operation can lower them, and no correct system is accused', () => {
		for (let seed = 1; seed <= runs(10); seed++) {
			const history = simulateStore(seed, { ...long, operations: 150, crashes: 0.02, resets: 0.02 });
			if ([...history.operations()].some(({ f }) => f === 'reset')) {
				expect([seed, findRevisions(partOf(history, store))]).toEqual([seed, undefined]);
			}
			expect([seed, check(history, store).valid]).not.toEqual([seed, false]);
		}
	});

	it('are ignored if the model does not compare them with replies', () => {
		const lenient: Model<{ readonly revision: number }> = {
			name: 'lenient',
			description: 'counts, and accepts every answer',
			initial: { revision: 0 },
			step: ({ revision }, { f }) => ({ revision: revision + (f === 'get' ? 0 : 1) }),
		};
		expect(findRevisions(partOf(simulateStore(1, long), lenient))).toBeUndefined();
	});

	it('cause an error if the model declares them and violates the rules', () => {
		const history = simulateStore(3, { ...long, resets: 0.2 });
		expect(() => check(history, declaredStore)).toThrow(ModelError);
		expect(() => check(history, declaredStore)).toThrow(/to raise the revision if it changes the state, and only then/);
	});
});
