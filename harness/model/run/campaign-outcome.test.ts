import { describe, expect, it } from 'vitest';
import { endedRun, summaryOf } from '../../campaign/testing/runs.ts';
import type { Thresholds } from './campaign.ts';
import { campaignExitCode, closingLine, defaultThresholds, shortfallsOf } from './campaign-outcome.ts';

const valid = endedRun(1);
const invalid = endedRun(2, { result: 'invalid' });
const unknown = endedRun(3, { result: 'unknown' });
const error = endedRun(4, { result: 'error' });
const nondeterministic = endedRun(5, { result: 'error', nondeterministic: true });

const codeOf = (runs: Parameters<typeof summaryOf>[0], thresholds: Partial<Thresholds> = {}) =>
	campaignExitCode(summaryOf(runs, { thresholds: { ...defaultThresholds, ...thresholds } }));

describe('campaignExitCode', () => {
	it('is 255, then 1, then 2: an unknown result never hides a failure', () => {
		expect(codeOf([valid])).toBe(0);
		expect(codeOf([valid, unknown])).toBe(2);
		expect(codeOf([valid, unknown, invalid])).toBe(1);
		expect(codeOf([valid, unknown, invalid, error])).toBe(255);
	});

	it('is not 0 if nothing was run, or if a shard is missing', () => {
		expect(codeOf([])).toBe(2);
		expect(campaignExitCode(summaryOf([invalid], { missing: ['There is no blob of shard 2/3'] }))).toBe(255);
	});

	it('is not 0 if the budget has stopped every run with faults', () => {
		expect(campaignExitCode(summaryOf([valid], { lacksFaults: true }))).toBe(2);
	});

	it('permits unknown runs and errors up to the thresholds', () => {
		expect(codeOf([valid, unknown], { unknownShareMax: 0.5 })).toBe(0);
		expect(codeOf([valid, unknown, unknown], { unknownShareMax: 0.5 })).toBe(2);
		expect(codeOf([valid, error], { errorShareMax: 0.5 })).toBe(0);
		expect(codeOf([valid, error, error], { errorShareMax: 0.5 })).toBe(255);
	});

	it('never permits an anomaly or a run that is not deterministic', () => {
		const everything = { unknownShareMax: 1, errorShareMax: 1 };
		expect(codeOf([valid, invalid], everything)).toBe(1);
		expect(codeOf([valid, nondeterministic], everything)).toBe(255);
	});

	it('requires a minimum of runs and of successful operations', () => {
		expect(codeOf([valid, valid], { runsMin: 3 })).toBe(2);
		expect(codeOf([valid, valid], { runsMin: 2 })).toBe(0);
		expect(codeOf([valid], { okShareMin: 0.95 })).toBe(2);
		expect(codeOf([valid], { okShareMin: 0.9 })).toBe(0);
		expect(codeOf([], { runsMin: 0, okShareMin: 0.1 })).toBe(2);
	});
});

describe('shortfallsOf', () => {
	it('gives the reasons with figures', () => {
		const thresholds = { unknownShareMax: 0.25, errorShareMax: 0, runsMin: 10, okShareMin: 0.95 };
		const shortfalls = shortfallsOf(summaryOf([valid, unknown, nondeterministic], { thresholds }));
		expect(shortfalls.map(({ message }) => message)).toEqual([
			'1 run was not deterministic: the same seed gave two different results',
			'1 run ended without a verdict: 33.33% of all runs, expected at most 25%',
			'3 runs finished, expected at least 10',
			'90% of the operations succeeded, expected at least 95%',
		]);
		expect(shortfalls.map(({ obvious = false }) => obvious)).toEqual([false, false, false, false]);
		expect(shortfallsOf(summaryOf([valid]))).toEqual([]);
	});

	it('are obvious if the closing line already shows them', () => {
		const summary = summaryOf([valid, invalid, unknown, error]);
		expect(shortfallsOf(summary).every(({ obvious }) => obvious)).toBe(true);
		expect(closingLine(summary.runs)).toBe('1 valid, 1 invalid, 1 unknown, 1 could not run');
		expect(closingLine([valid])).toBe('1 valid, 0 invalid, 0 unknown');
	});
});
