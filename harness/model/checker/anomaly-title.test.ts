import { expect, it } from 'vitest';
import { splitSentence, titledAnomaly } from './anomaly-title.ts';

it.each([
	['stale-read', 'Stale read: client 1 read 4.', 'Stale read', 'client 1 read 4.', null],
	['G-single', 'Read skew: T1 saw x.\nT1 is …', 'Read skew', 'T1 saw x.\nT1 is …', 'G-single'],
	['G1a', 'A transaction read 5.', 'Aborted read', 'A transaction read 5.', 'G1a'],
	['wrong-total', 'The total is 5.', 'Wrong total', 'The total is 5.', null],
	['nonlinearizable', 'Key x: no order explains it.', 'Not linearizable', 'Key x: no order explains it.', null],
])('separates the name of %s from its description', (kind, message, title, text, code) => {
	expect(titledAnomaly({ type: 'any', kind, message })).toEqual({ title, text, code });
});

it('splits a text after its first sentence, but not within a number', () => {
	expect(splitSentence('It took 1.5 s. n4 answered. So it was.')).toEqual([
		'It took 1.5 s.',
		'n4 answered. So it was.',
	]);
	expect(splitSentence('One sentence.')).toEqual(['One sentence.', '']);
});
