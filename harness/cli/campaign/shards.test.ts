import { existsSync, mkdirSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { outcomes, setUpCampaigns, short, unshrunk } from '../testing/campaigns.ts';
import { stderrOf } from '../testing/program.ts';

const { folder, call, write, newOut, fakeCampaign, journalOf, writeConfig } = setUpCampaigns();

describe('shards', () => {
	const bothSystems = "systems: ['raft', mine], nemeses: ['partition', 'swarm'], seeds: '1..3', nodes: 3";
	writeConfig('lazy.config.ts', "if (message.body.type === 'read') value = 7;", bothSystems);
	const all = ['lazy.config.ts', ...short];
	const run = (out: string, ...more: readonly string[]) => call('campaign', ...all, ...unshrunk, '--out', out, ...more);

	test('merge to the counts, verdicts and traces of the whole campaign', async () => {
		const whole = newOut();
		const parts = newOut();
		const merged = newOut();
		const unsharded = await run(whole, '--json');
		const counts = JSON.parse(unsharded.stdout);
		expect(counts).toMatchObject({ runs: 12, errors: 0 });
		expect(counts.invalid).toBeGreaterThan(0);
		for (const index of [1, 2, 3]) await run(`${parts}/${index}`, '--shard', `${index}/3`, '--reporter', 'list,blob');

		const joined = await call(
			'report',
			'--merge',
			parts,
			'--out',
			merged,
			'--json',
			...unshrunk,
			'--reporter',
			'list,junit,html,json',
		);
		expect(stderrOf(joined)).toBe('');
		expect(joined.exitCode).toBe(unsharded.exitCode);
		const { millis: _, failures, outcomes: kinds, ...same } = JSON.parse(joined.stdout);
		expect(counts).toMatchObject(same);
		expect(failures).toHaveLength(counts.failures.length);
		expect(kinds).toHaveLength(counts.outcomes.length);
		expect(outcomes(journalOf(merged).runs)).toEqual(outcomes(journalOf(whole).runs));
		const stored = failures.flatMap(({ dir }: { dir: string | null }) => dir ?? []);
		expect(stored.length).toBeGreaterThanOrEqual(3);
		for (const dir of stored)
			expect(dir.startsWith(join(folder, merged)) && existsSync(join(dir, 'report.html'))).toBe(true);

		rmSync(join(folder, parts, '2'), { recursive: true });
		const partial = await call('report', '--merge', parts, '--out', merged, ...unshrunk, '--reporter', 'junit');
		expect(partial.stderr).toContain('There is no blob of shard 2/3.');
		expect(readFileSync(join(folder, merged, 'junit.xml'), 'utf8')).toContain('There is no blob of shard 2/3');
		expect(partial.exitCode).toBe(255);

		const again = await call('campaign', 'lazy.config.ts', '--last-failed', ...unshrunk, '--out', whole, '--json');
		expect(JSON.parse(again.stdout)).toMatchObject({ runs: counts.invalid, invalid: counts.invalid });
	});

	test('execute each seed once', async () => {
		const seeds: string[] = [];
		for (const shard of ['1/3', '2/3', '3/3']) {
			const part = await fakeCampaign(newOut(), '--system', 'raft', '--seeds', '1..7', '--shard', shard);
			expect(part.seeds.length).toBeGreaterThanOrEqual(2);
			seeds.push(...part.seeds);
		}
		expect(seeds.sort()).toEqual(['1', '2', '3', '4', '5', '6', '7']);
	});

	test('from different campaigns are rejected', async () => {
		const a = newOut();
		const b = newOut();
		const one = (out: string, ...more: readonly string[]) =>
			fakeCampaign(out, '--system', 'raft', '--nemesis', 'none', '--reporter', 'blob', ...more);
		await one(a, '--seeds', '1..2', '--shard', '1/2');
		await one(b, '--seeds', '1..3', '--shard', '2/2');
		const merge = async (...dirs: readonly string[]) => {
			const { stderr, exitCode } = await call('report', '--merge', ...dirs, '--out', newOut());
			expect(exitCode).toBe(254);
			return stderr;
		};
		expect(await merge(a, b)).toContain('Expected blobs of one campaign');
		expect(await merge(a, a)).toContain('Expected each shard once');
		expect(await merge('nowhere')).toContain('Expected a folder with blobs, got `nowhere`');
		mkdirSync(join(folder, 'nothing'));
		expect(await merge('nothing')).toContain('Expected blobs in `nothing`, found none');
		expect(await merge(write('blob.jsonl', '{}'))).toContain('blob.jsonl:1: expected a line');
		const other = readFileSync(join(folder, a, 'blob-1-of-2.jsonl'), 'utf8').replace('"0.1.0"', '"0.0.9"');
		expect(await merge(a, write('blob-2-of-2.jsonl', other.trimEnd()))).toContain(
			'from version 0.1.0, blob-2-of-2.jsonl from version 0.0.9',
		);
		expect(await merge()).toContain('Expected the folders of the shards: `faultline report --merge <paths..>`');
	});

	test('a shard without any run passes', async () => {
		const { stderr, exitCode } = await fakeCampaign(newOut(), '--system', 'raft', '--seeds', '1', '--shard', '3/3');
		expect(stderr).toContain("The shard 3/3 contains none of the campaign's runs.");
		expect(exitCode).toBe(0);
	});
});
