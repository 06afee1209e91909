import { expect, it } from 'vitest';
import { inOrderOfAnswers } from './first-wrong.ts';
import type { Anomaly } from './verdict.ts';

const anomaly = (type: string, operations: number[], more: Partial<Anomaly> = {}): Anomaly => ({
	type,
	message: '',
	operations,
	...more,
});

it('begins with the first wrong answer, even if a later one has a smaller proof', () => {
	const anomalies = [
		anomaly('invariant', []),
		anomaly('stall', [0], { at: { timeNanos: 0 } }),
		anomaly('later', [40]),
		anomaly('seen again', [1]),
		anomaly('second change', [4, 20]),
		anomaly('first change', [2, 20]),
		anomaly('seen again', [6, 10, 50], { missed: { change: 6, by: 10 } }),
	];
	const types = inOrderOfAnswers(anomalies).map(({ type }) => type);
	expect(types).toEqual(['seen again', 'first change', 'second change', 'later', 'seen again', 'stall', 'invariant']);
});
