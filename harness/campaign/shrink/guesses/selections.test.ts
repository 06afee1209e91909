import { expect, it } from 'vitest';
import { ApiHistory } from '../../../../checkers/api-objects/testing/api-history.ts';
import { learn, type ScenarioOperation } from '../../../model/index.ts';
import type { Candidate } from '../trials/candidate.ts';
import type { RunFailure } from '../trials/failures.ts';
import type { RunObjects } from '../trials/objects.ts';
import { Clues } from './evidence.ts';
import { narrowSelections } from './selections.ts';

it('sells the last item twice, instead of repeating every purchase of oversold stock', () => {
	const api = new ApiHistory().create(1, 'lamp', 9);
	for (let i = 0; i < 8; i++) api.buy(1);
	for (const end of [api.begin('POST /items/1/buy'), api.begin('POST /items/1/buy')]) end(null);
	const outcomes = [...api.history.operations()]
		.filter(({ f }) => f !== learn)
		.map((one) => {
			const creates = one.key === '/items' && { creates: 'lamp' };
			const planned = { atMs: 0, client: 0, f: one.f, value: one.input, ...creates };
			return { ...one, planned, isFinal: false, endedAt: one.completedAt };
		});
	const anomaly = { type: 'oversold', operations: outcomes.map(({ invoked }) => invoked) };
	const failure = { anomaly, record: { history: api.history } } as unknown as RunFailure;
	const usedBy = ({ creates }: ScenarioOperation) => (creates === undefined ? ['lamp'] : []);
	const objects = { of: () => ['lamp'], usedBy } as unknown as RunObjects;
	const candidate = { scenario: { faults: [] } } as unknown as Candidate;
	const [first] = narrowSelections(new Clues(candidate, failure, objects, outcomes));
	expect(first?.stages).toMatchObject([[{ planned: { value: { stock: 1 } } }], outcomes.slice(-2)]);
});
