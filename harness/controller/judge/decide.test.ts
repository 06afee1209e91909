import { expect, it } from 'vitest';
import { decisionOn } from '../../model/checker/review.ts';
import { isSameFailure, signedAnomalies, signedFailures } from '../../model/checker/signature.ts';
import type { CheckerResult } from '../../model/checker/verdict.ts';
import { History } from '../../model/history/history.ts';
import { addSecret } from '../../model/secrets/known-secrets.ts';
import { withDecisions } from './decide.ts';

const anomaly = { type: 'node-crashed', message: '', operations: [] };
const resultWith = (...names: string[]): CheckerResult => ({
	valid: true,
	anomalies: [],
	millis: 0,
	toReview: names.map((behavior) => ({ behavior, anomaly, reason: '', count: 1 })),
});

it.each([
	[{}, undefined],
	[{ allow: ['exit'] }, undefined],
	[{ forbid: ['exit of ap'] }, undefined],
	[{ forbid: ['exit'] }, 'forbidden'],
	[{ allow: ['exit of api'], forbid: ['exit'] }, 'allowed'],
	[{ allow: ['exit of api'], forbid: ['exit of api'] }, 'forbidden'],
])('with %j, `exit of api` is %s', (decisions, expected) => {
	expect(decisionOn('exit of api', decisions)).toBe(expected);
});

it('a result is valid only if every behavior is allowed, and `allow` does not excuse an anomaly', () => {
	const result = resultWith('a', 'b');
	expect(withDecisions(result, { allow: ['a'] })).toMatchObject({ valid: 'unknown', reason: 'to review: b' });
	expect(withDecisions(result, { allow: ['a', 'b'] }).valid).toBe(true);
	expect(withDecisions({ ...result, valid: false, anomalies: [anomaly] }, { allow: ['a', 'b'] }).valid).toBe(false);
});

it('a name hides a secret, and still matches', () => {
	addSecret('REVIEW_TOKEN', 'review,s3cr3t  token');
	const result = resultWith(`exit: bad review,s3cr3t  token ${'x'.repeat(200)}`);
	const { behavior } = withDecisions(result, {}).toReview![0]!;
	expect(behavior).toMatch(/^exit: bad \$\{REVIEW_TOKEN\} x+…$/);
	expect(withDecisions(result, { allow: [behavior] }).valid).toBe(true);
});

it('behaviors with the same type of anomaly are different failures, whether they are forbidden or not', () => {
	const runWith = (forbid: string[]) => ({
		verdict: { checkers: { exits: withDecisions(resultWith('exit a', 'exit b'), { forbid }) } },
		history: new History(),
	});
	const [a, b] = signedFailures(runWith([])).map(({ signature }) => signature);
	expect(isSameFailure(a, b, 'family')).toBe(false);
	expect(signedAnomalies(runWith(['exit'])).map(({ signature }) => signature)).toEqual([a, b]);
});
