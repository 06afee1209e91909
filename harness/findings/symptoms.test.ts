import { expect, it } from 'vitest';
import { isSymptomOf } from './symptoms.ts';

const common = { system: 'shop', mutant: null, shape: ['a restart'] };
const finding = {
	...common,
	checker: 'invariants',
	type: 'agreement',
	symptoms: ['bank:wrong-total', 'invariants:agreement'],
};
const failure = { ...common, checker: 'bank', type: 'wrong-total' };

it("takes a failure for a symptom only if the finding's smallest run shows all of it, after the same kind of fault", () => {
	expect(isSymptomOf(failure, finding)).toBe(true);
	expect(isSymptomOf(finding, failure)).toBe(false);
	expect(isSymptomOf({ ...failure, shape: [] }, finding)).toBe(false);
	expect(isSymptomOf({ ...failure, system: 'till' }, finding)).toBe(false);
	expect(isSymptomOf({ ...failure, symptoms: ['bank:wrong-total', 'bank:negative'] }, finding)).toBe(false);
});
