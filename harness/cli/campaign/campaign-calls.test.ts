import { describe, expect, test } from 'vitest';
import { runOptionEntries, wordOf } from '../../model/index.ts';
import { campaign } from '../commands/campaign.ts';
import { rejectIgnoredOptions } from './campaign-calls.ts';

const options = Object.keys(campaign.options);
const flags = options.filter((name) => campaign.options[name]?.type === 'boolean');
const absent = Object.fromEntries(flags.map((name) => [name, false]));

/** The options that are rejected with `--last-failed` or `--repros`, one by one. */
function refusedWith(call: 'last-failed' | 'repros'): readonly string[] {
	const others = options.filter((name) => name !== call);
	return others.filter((name) => {
		const args = { ...absent, [call]: call === 'repros' ? 'folder' : true, [name]: flags.includes(name) ? true : 'x' };
		try {
			rejectIgnoredOptions(args, options);
			return false;
		} catch (error) {
			const without = `Expected \`--${call}\` without \`--${name}\`, for `;
			const why = 'use only one of them';
			const isOfBoth = call === 'last-failed' && name === 'repros';
			if (!isOfBoth) expect((error as Error).message).toMatch(new RegExp(`^${without}.*${why}$`));
			return true;
		}
	});
}

describe('every option of a campaign has an effect or is rejected', () => {
	// A new option is rejected until the list of accepted options contains it.
	test('--last-failed accepts options that select runs, and options for execution and reports', () => {
		const heeded = [
			'system',
			'workload',
			'runtime',
			'project',
			'mutant',
			'nemesis',
			'seeds',
			'shard',
			'budget',
			'jobs',
		];
		const told = [
			'accept',
			'queue',
			'queue-files',
			'run-timeout',
			'bail',
			'fresh',
			'compare',
			'shrink-budget',
			'reporter',
			'out',
			'json',
			'debug',
		];
		const refused = refusedWith('last-failed');
		expect([...refused, ...heeded, ...told, 'last-failed'].sort()).toEqual([...options].sort());
		expect(refused).toEqual(
			expect.arrayContaining([
				...runOptionEntries().flatMap(([name, { help }]) => (help ? wordOf(name) : [])),
				'strategy',
				'repros',
			]),
		);
	});

	test('--repros accepts options for reports', () => {
		const refused = refusedWith('repros');
		expect([...refused, 'reporter', 'out', 'json', 'debug', 'repros'].sort()).toEqual([...options].sort());
	});

	test('a matrix accepts all of them', () => {
		const all = options.filter((name) => name !== 'repros' && name !== 'last-failed');
		expect(() => rejectIgnoredOptions(Object.fromEntries(all.map((name) => [name, 'x'])), options)).not.toThrow();
	});
});
