import { describe, expect, it } from 'vitest';
import { run } from '../../../../library/run.ts';
import { shrink } from '../../../../library/shrink.ts';
import { endedRun, summaryOf } from '../../../campaign/testing/runs.ts';
import { AssertionLog } from '../../../model/assertions/assertion-log.ts';
import { SdkNotice } from '../../../model/assertions/sdk-lines.ts';
import { campaignExitCode, countAssertions, defaultThresholds } from '../../../model/index.ts';
import { counter, silentCounter } from './fixtures/counter.ts';

const short = { nemesis: 'none', time: '1s', recovery: '100ms', rate: 20, seed: 1 } as const;

describe('assertions of a node program', () => {
	it.for(['sim', 'process'] as const)('give reached assertions and a failure in %s', async (runtime) => {
		const { result, assertions, verdict } = await run({ ...short, system: counter, runtime });
		expect(assertions).toEqual({
			'never called': false,
			'a first request': true,
			'an even count': true,
			'a negative count': false,
			'the count is below 5': true,
		});
		expect(result).toBe('invalid');
		expect(verdict.checkers['invariants']?.anomalies).toMatchObject([
			{ type: 'the-count-is-below-5', message: expect.stringContaining('at n1. Details: {"count":5}') },
		]);
	});

	it('change no trace hash', async () => {
		const asserting = await run({ ...short, system: counter });
		const silent = await run({ ...short, system: silentCounter });
		expect(silent.assertions).toBeUndefined();
		expect(asserting.verdict.traceHash).toBe(silent.verdict.traceHash);
	});

	it('are not judged with `invariants: off`', async () => {
		expect((await run({ ...short, system: counter, invariants: 'off' })).result).toBe('valid');
	});

	it('shrink like any other failure', async () => {
		const { repro } = await shrink(await run({ ...short, system: counter }));
		expect(repro.options.scenario.operations).toHaveLength(5);
	});
});

describe('AssertionLog', () => {
	const line = (fields: object) => JSON.stringify({ antithesis_assert: { message: 'm', ...fields } });

	it.each([
		['a catalog of an assertion', { assert_type: 'reachability', hit: false, must_hit: true }, { m: false }, 0],
		['a catalog of `always`', { assert_type: 'always', hit: false, must_hit: true, condition: false }, { m: false }, 0],
		['a catalog of `unreachable`', { assert_type: 'reachability', hit: false, must_hit: false }, undefined, 0],
		['`unreachable`', { assert_type: 'reachability', hit: true, must_hit: false, condition: false }, undefined, 1],
		[
			'a true `alwaysOrUnreachable`',
			{ assert_type: 'always', hit: true, must_hit: false, condition: true },
			undefined,
			0,
		],
		[
			'a false `alwaysOrUnreachable`',
			{ assert_type: 'always', hit: true, must_hit: false, condition: false },
			undefined,
			1,
		],
	])('reads %s', (_, fields, assertions, failures) => {
		const log = new AssertionLog([], () => 0);
		expect(log.take('n1', line(fields))).toBe(true);
		expect([log.reached, log.failed.length]).toEqual([assertions, failures]);
	});

	it('reports no anomaly for half a line, and leaves other lines in the log', () => {
		const log = new AssertionLog([], () => 0);
		log.take('n1', line({ assert_type: 'always', hit: true, condition: false }).slice(0, -5));
		expect(log.failed).toEqual([]);
		expect(log.take('n1', '{"level":"info"}')).toBe(false);
	});
});

it("ignores the notice of Python's SDK, and no other empty line", () => {
	const notice = new SdkNotice();
	const lines = ['Assertion output will be sent to: "/x"', '', '', '{}'];
	expect(lines.map((line) => notice.includes(line))).toEqual([true, true, false, false]);
});

it('counts the assertions of a campaign, and fails it on request', () => {
	const runs = [endedRun(1, { assertions: { a: true, b: false } }), endedRun(2, { assertions: { a: false, c: true } })];
	expect(countAssertions(runs).map(({ assertion, reached }) => `${assertion} ${reached}`)).toEqual([
		'a 1',
		'b 0',
		'c 1',
	]);
	const codeOf = (ended: typeof runs, reachedShareMin: number) =>
		campaignExitCode(summaryOf(ended, { thresholds: { ...defaultThresholds, reachedShareMin } }));
	expect([0, 0.6, 1].map((share) => codeOf(runs, share))).toEqual([0, 0, 2]);
	expect(codeOf([endedRun(1)], 1)).toBe(2);
});
