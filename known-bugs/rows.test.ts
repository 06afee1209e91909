import { expect, it } from 'vitest';
import { aims } from './aims.ts';
import { blindBugs, secondBlindBugs } from './blind.ts';
import { programs } from './programs/index.ts';
import { publishedBugs } from './published.ts';

const rows = programs.flatMap((program) => program.rows);

it.for([
	['blind', blindBugs],
	['second-blind', secondBlindBugs],
	['published', publishedBugs],
] as const)('the %s bugs have one row each, so that none drops out of its score', ([kind, bugs]) => {
	const ids = rows.filter((row) => row.kind === kind).map(({ id }) => id);
	expect(ids.sort()).toEqual(Object.keys(bugs).sort());
});

it('each aim belongs to a row', () => {
	expect(rows.map(({ id }) => id)).toEqual(expect.arrayContaining(Object.keys(aims)));
});
