import { describe, expect, it } from 'vitest';
import type { TestOptions } from '../model/index.ts';
import { replayCommand, wordsOfSpec } from '../model/run/replay-command.ts';
import { parseBranches, parseDelays } from './parse-randomness.ts';

describe('--delays', () => {
	it('accepts a mean or `priorities`', () => {
		expect(parseDelays('5ms')).toEqual({ kind: 'drawn', meanMs: 5 });
		expect(parseDelays('priorities')).toEqual({ kind: 'priorities' });
		for (const wrong of ['5', '0ms', 'prio', '']) {
			expect(() => parseDelays(wrong)).toThrow(`got \`${wrong}\``);
		}
	});
});

describe('branches', () => {
	it('accepts moments with seeds, in order', () => {
		expect(parseBranches('12s:77, 14500.25ms:3')).toEqual([
			{ atMs: 12_000, seed: '77' },
			{ atMs: 14_500.25, seed: '3' },
		]);
		for (const wrong of ['12:77', '12s', '12s:x', '2s:1,1s:2', '1s:1,1s:2', '']) {
			expect(() => parseBranches(wrong)).toThrow(/branches/);
		}
	});

	it('accepts the format of replay commands', () => {
		const branches = [{ atMs: 264.476602, seed: '4294967295' }];
		const options = { nemeses: [], branches, delays: { kind: 'priorities', untilMs: 1 } } as unknown as TestOptions;
		const words = replayCommand({ ...options, checkTimeoutMs: 60_000, mutant: null, runtime: 'sim' }).split(' ');
		const spec = Object.fromEntries(wordsOfSpec(words.at(-1)!));
		expect(parseBranches(spec['branches']!)).toEqual(branches);
		expect(parseDelays(spec['delays']!)).toEqual({ kind: 'priorities' });
	});
});
