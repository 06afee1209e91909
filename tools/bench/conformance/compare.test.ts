import { expect, it } from 'vitest';
import { compare, type KnownDifference } from './compare.ts';
import { suites } from './index.ts';
import { knownDifferences } from './known-differences.ts';
import type { SuiteOutcome } from './suite.ts';

type Status = SuiteOutcome['status'];

const entry = { suite: 'suite', reason: 'why', tests: ['test'] };
const lists = {
	none: [],
	listed: [{ ...entry, class: 'listed' }],
	skipped: [{ ...entry, class: 'skipped' }],
	refused: [{ ...entry, class: 'refused', message: 'splice' }],
	'refused for another call': [{ ...entry, class: 'refused', message: 'chroot' }],
} satisfies Record<string, KnownDifference[]>;

it.each<[Status, Status, keyof typeof lists, boolean]>([
	['pass', 'pass', 'none', true],
	['fail', 'fail', 'none', true],
	['skip', 'pass', 'listed', true],
	['pass', 'fail', 'listed', true],
	['pass', 'skip', 'skipped', true],
	['pass', 'fail', 'refused', true],
	['pass', 'fail', 'none', false],
	['pass', 'skip', 'none', false],
	['pass', 'pass', 'listed', false],
	['pass', 'fail', 'skipped', false],
	['pass', 'broken', 'listed', false],
	['pass', 'broken', 'refused', false],
	['pass', 'fail', 'refused for another call', false],
])('%s on Linux, %s in the simulation, with the entry %s: accepted is %s', (onLinux, simulated, list, isAccepted) => {
	const outcomesOf = (status: Status) => new Map([['test', { status, detail: '' }]]);
	const run = { outcomes: outcomesOf(simulated), messages: 'faultline: Not simulated: splice (ENOSYS)' };
	expect(compare(outcomesOf(onLinux), run, lists[list]).problems).toHaveLength(isAccepted ? 0 : 1);
});

it('counts a test that did not run in the simulation as a problem', () => {
	const onLinux = new Map([['test', { status: 'pass', detail: '' } as const]]);
	expect(compare(onLinux, { outcomes: new Map(), messages: '' }, lists.listed).problems).toHaveLength(1);
});

it('the known differences name existing suites, and each test once', () => {
	const tests = knownDifferences.flatMap(({ suite, tests }) => tests.map((test) => `${suite} ${test}`));
	expect(tests).toEqual([...new Set(tests)]);
	expect(knownDifferences.filter(({ suite }) => !suites.some(({ name }) => name === suite))).toEqual([]);
});
