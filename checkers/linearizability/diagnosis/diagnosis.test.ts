import { describe, expect, it } from 'vitest';
import { History, type HistoryEvent, type JsonValue } from '../../../harness/model/index.ts';
import { shortHistory } from '../../testing/short-history.ts';
import { isLinearizableByBruteForce } from '../brute-force.ts';
import { declaredOf } from '../declared.ts';
import { simulateHistory } from '../fixtures/simulate-history.ts';
import type { Model } from '../model.ts';
import { findModel } from '../models.ts';
import { appendList, counter, growOnlySet, register, strings } from '../polynomial/fuzz/objects.ts';
import { randomHistory, type SimulatedType } from '../polynomial/fuzz/random-history.ts';
import { type HistoryPart, splitIntoParts } from '../search/parts.ts';
import { type Diagnosis, OperationNarrator } from './diagnosis.ts';

const runs = Number(process.env['FAULTLINE_FUZZ'] ?? 1500);
const types: readonly (readonly [string, string, SimulatedType])[] = [
	['registers', 'cas-register', register(['read', 'read', 'write', 'cas'])],
	['strings', 'kv', strings(['get', 'get', 'put', 'append', 'append'])],
	['lists', 'append-list', appendList],
	['sets', 'grow-only-set', growOnlySet(0.4)],
	['counters', 'counter', counter([['increment', null]], 1)],
	[
		'counters that increase and decrease',
		'counter',
		counter(
			[
				['add', 2],
				['decrement', null],
			],
			1,
		),
	],
];

function diagnosisIn(
	part: HistoryPart,
	model: Model,
	history: Parameters<typeof splitIntoParts>[0],
): Diagnosis | undefined {
	return declaredOf(model).diagnose?.(part.table, model.initial, new OperationNarrator(history, part), []);
}

function isLinearizable(part: HistoryPart): boolean {
	const step = (state: number, id: number) => part.model.step(state, id);
	return isLinearizableByBruteForce(part.operations, part.model.stateId(part.model.model.initial), step);
}

describe('the description of a violation', () => {
	it.each(types)('for %s finds nothing in a history that brute force accepts', (_, name, type) => {
		const model = findModel(name)!;
		let found = 0;
		for (let seed = 1; seed <= runs; seed++) {
			const crashProbability = (seed % 4) / 10;
			const options = { operations: 4 + (seed % 4), clients: 3, crashProbability, span: 20, lies: seed % 3 };
			const history = randomHistory(type, seed, options);
			const [part] = splitIntoParts(history, model);
			if (part === undefined) continue;
			const diagnosis = diagnosisIn(part, model, history);
			if (diagnosis === undefined) continue;
			found++;
			expect([seed, diagnosis.message, isLinearizable(part)]).toEqual([seed, diagnosis.message, false]);
		}
		expect(found).toBeGreaterThan(runs / 50);
	});

	it('is correct for registers with repeated values', () => {
		const model = findModel('cas-register')!;
		let found = 0;
		for (let seed = 1; seed <= runs; seed++) {
			const history = simulateHistory({ seed, operations: 7, concurrency: 3, values: 3, crashProbability: 0.2 });
			const [part] = splitIntoParts(history, model) as [HistoryPart];
			expect([seed, diagnosisIn(part, model, history)]).toEqual([seed, undefined]);
			// Some histories are invalid because they start from another value.
			const other = model.withInitial?.(1) as Model;
			const [wrong] = splitIntoParts(history, other) as [HistoryPart];
			const diagnosis = diagnosisIn(wrong, other, history);
			if (diagnosis === undefined) continue;
			found++;
			expect([seed, diagnosis.message, isLinearizable(wrong)]).toEqual([seed, diagnosis.message, false]);
		}
		expect(found).toBeGreaterThan(runs / 50);
	});

	it('says whether a write that a read missed is lost, or whether the read was only stale', () => {
		const model = findModel('cas-register')!;
		const messageOf = (...reads: readonly number[]) => {
			const writes = [1, 2].map((input) => ({ process: 0, f: 'write', input }));
			const history = shortHistory(...writes, ...reads.map((output, i) => ({ process: i + 1, f: 'read', output })));
			const [part] = splitIntoParts(history, model) as [HistoryPart];
			return diagnosisIn(part, model, history)?.message;
		};
		const stale = "Stale read: client 1 read 1, 1 ms after client 0's write of 2 was acknowledged.";
		expect(messageOf(1)).toBe(stale);
		expect(messageOf(1, 1, 2)).toBe(stale);
		expect(messageOf(1, 1)).toBe(`${stale} Later operations missed it as well: the write is probably lost.`);
	});

	it('says whether an addition to a counter is lost, or only missed by an outdated read', () => {
		const model = findModel('counter')!;
		const add = { process: 0, f: 'increment' };
		const diagnosisOf = (...operations: readonly (number | typeof add)[]) => {
			const toRead = (output: number) => ({ process: 1, f: 'read', output });
			const history = shortHistory(add, add, ...operations.map((one) => (typeof one === 'number' ? toRead(one) : one)));
			const [part] = splitIntoParts(history, model) as [HistoryPart];
			return diagnosisIn(part, model, history);
		};
		expect(diagnosisOf(1)).toMatchObject({
			kind: 'lost-update',
			message:
				'Lost update: client 1 read 1, but the counter was 2 at least: 2 additions had been acknowledged before the read began. No later read shows what is missing.',
		});
		expect(diagnosisOf(1, add, 2, add, 3)?.kind).toBe('lost-update');
		expect(diagnosisOf(1, 2)).toMatchObject({
			kind: 'stale-read',
			message:
				'Stale read: client 1 read 1, but the counter was 2 at least: 2 additions had been acknowledged before the read began.',
		});
		expect(diagnosisOf(3)?.kind).toBe('doubled-effect');
		expect(diagnosisOf(100)?.kind).toBe('invented-value');
		// The last read is stale too, but an earlier read was not.
		expect(diagnosisOf(1, 2, add, 2)?.kind).toBe('stale-read');
	});

	it('is not misled by additions that run during a later read, nor by crashed ones', () => {
		const model = findModel('counter')!;
		const kindOf = (later: number, type: 'ok' | 'info') => {
			const history = new History();
			const event = (process: number, kind: HistoryEvent['type'], f: string, value: JsonValue = null) =>
				history.append({ time: history.length, process, type: kind, f, value });
			for (const f of ['increment', 'read']) {
				event(0, 'invoke', f);
				event(0, 'ok', f, f === 'read' ? 0 : null);
			}
			event(1, 'invoke', 'increment');
			if (type === 'info') event(1, 'info', 'increment');
			event(0, 'invoke', 'read');
			event(0, 'ok', 'read', later);
			if (type === 'ok') event(1, 'ok', 'increment');
			const [part] = splitIntoParts(history, model) as [HistoryPart];
			return diagnosisIn(part, model, history)?.kind;
		};
		expect([kindOf(1, 'ok'), kindOf(2, 'ok')]).toEqual(['lost-update', 'stale-read']);
		expect([kindOf(0, 'info'), kindOf(1, 'info')]).toEqual(['lost-update', 'stale-read']);
	});
});
