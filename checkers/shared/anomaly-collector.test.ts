import { expect, test } from 'vitest';
import { AnomalyCollector } from './anomaly-collector.ts';
import { verdictOf } from './verdict.ts';

test('lists the first anomalies of each type, and counts all of them', () => {
	const collector = new AnomalyCollector();
	collector.addEach(
		Array.from({ length: 456 }, (_, i) => i),
		(i) => ({ type: 'lost', message: `Lost ${i}.`, operations: [i] }),
	);
	collector.add('stale', () => ({ message: 'Stale.', operations: [1] }));

	const verdict = verdictOf(collector, undefined);
	expect(verdict).toMatchObject({ valid: false, anomalyCount: 457 });
	expect(verdict.anomalies.map(({ message }) => message)).toEqual([
		...Array.from({ length: 10 }, (_, i) => `Lost ${i}.`),
		'Stale.',
	]);
	expect(verdict.omitted?.().map(({ operations }) => operations[0])).toEqual(
		Array.from({ length: 446 }, (_, i) => i + 10),
	);
	expect(collector.counts).toEqual({ lost: 456, stale: 1 });
});
