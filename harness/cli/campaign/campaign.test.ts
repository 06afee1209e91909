import { existsSync, mkdirSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { setUpCampaigns, short } from '../testing/campaigns.ts';
import { stderrOf } from '../testing/program.ts';

const { folder, call, write, newOut, campaign, fakeCampaign, writeConfig } = setUpCampaigns();

test('uses the config, which the command line overrides, and prints only JSON with --json', async () => {
	const config = write(
		'my.config.ts',
		"const time: string = '3s';",
		"export default { systems: ['raft'], seeds: '1..500', nemeses: ['swarm', 'none'], time, recovery: '2s' };",
	);
	const result = await call('campaign', config, '--seeds', '4', '--json', '--out', newOut());
	expect(JSON.parse(result.stdout)).toMatchObject({ runs: 2, valid: 2, invalid: 0, errors: 0, failures: [] });
	expect([stderrOf(result), result.exitCode]).toEqual(['', 0]);
});

describe('a wrong config exits with 254 and a remedy', () => {
	const wrong = [
		['misspelt.config.ts', 'Expected a checker, got `linearisability`. Did you mean `linearizability`?'],
		['torn.config.ts', 'Cannot load the config torn.config.ts'],
		['throws.config.ts', 'Cannot load the config throws.config.ts: no luck'],
		['bad.config.ts', 'bad.config.ts: expected a key of a config, got `sytem`. Did you mean `systems`?'],
		['deep.config.ts', 'deep.config.ts: expected a key of `thresholds`, got `runMin`. Did you mean `runsMin`?'],
		['empty.config.ts', 'expected at least one'],
	] as const;
	writeConfig('misspelt.config.ts', '', '', 'linearisability');
	write('torn.config.ts', 'export default {');
	write('throws.config.ts', "throw new Error('no luck');");
	write('bad.config.ts', "export default { sytem: 'raft' };");
	write('deep.config.ts', 'export default { thresholds: { runMin: 5 } };');
	write('empty.config.ts', 'export default { systems: [] };');

	test.each(wrong)('%s', async (words, message) => {
		const { exitCode, stdout, stderr } = await call('campaign', '--out', 'never', ...words.split(' '));
		expect(stderr).toContain(message);
		expect(stderr).not.toMatch(/^\s+at /m);
		expect([stdout, exitCode]).toEqual(['', 254]);
		expect(existsSync(join(folder, 'never'))).toBe(false);
	});
});

test('the variables of a definition keep nothing from an earlier run', async () => {
	const name = writeConfig(
		'fresh.config.ts',
		"if (starts > 1 && message.body.type === 'read') value++;",
		"seeds: '1..3'",
	);
	expect((await campaign(newOut(), name, '--json')).exitCode).toBe(0);
});

describe('an error of a system ends its run, but not the campaign', () => {
	test('a system that is not deterministic is reported', async () => {
		const name = writeConfig(
			'moody.config.ts',
			"if (lives > 1 && message.body.type === 'read') value++;",
			"seeds: '1..2'",
		);
		const { stdout, stderr, exitCode } = await campaign(newOut(), name, '--json');
		const { errors, failures } = JSON.parse(stdout);
		expect(errors).toBeGreaterThan(0);
		expect(failures[0]).toMatchObject({
			type: 'nondeterminism',
			reason: expect.stringContaining('is not deterministic'),
		});
		expect(stderr).toContain('the same seed gave two different results');
		expect(exitCode).toBe(255);
	});

	test('a system that throws is an error with its reason', async () => {
		const name = writeConfig('throwing.config.ts', "throw new Error('no luck');", "seeds: '1..2', 'nodes': 1");
		const { stdout, exitCode } = await campaign(newOut(), name);
		expect(stdout).toContain('no luck');
		expect(exitCode).toBe(255);
	});
});

test('the replay command of a run with a named config contains the config, and works', async () => {
	const out = newOut();
	const name = writeConfig('named.config.ts', "if (message.body.type === 'read') value = 7;", "seeds: '1'");
	const { stdout } = await campaign(out, name, '--json');
	const [{ replay, dir }] = JSON.parse(stdout).failures;
	expect(replay).toContain('--config named.config.ts');
	const again = await call(...replay.replace(/^(npx )?faultline /, '').split(' '), '--out', newOut());
	expect(again.exitCode).toBe(1);
	expect(await call('replay', dir)).toMatchObject({ exitCode: 1 });
});

test('thresholds decide whether unknown runs are permitted', async () => {
	const name = writeConfig('hurried.config.ts', '', "seeds: '1', thresholds: { runsMin: 2 }");
	const few = await fakeCampaign(newOut(), name);
	expect(few.stderr).toContain('1 run finished, expected at least 2.');
	expect(few.exitCode).toBe(2);
	expect(await fakeCampaign(newOut(), name, '--seeds', '1..2')).toMatchObject({ exitCode: 0 });
});

test('a report that cannot be written gives exit code 255, and the others are still written', async () => {
	const out = newOut();
	mkdirSync(join(folder, out, 'junit.xml'), { recursive: true });
	const args = ['--system', 'raft', '--seeds', '1', '--reporter', 'junit,json'];
	const { stdout, stderr, exitCode } = await fakeCampaign(out, ...args);
	expect(stderr).toContain('Cannot write the report to');
	expect(stdout).toContain('campaign.json');
	expect(stdout.split('\n').at(-1)).toBe('1 valid, 0 invalid, 0 unknown');
	expect(exitCode).toBe(255);
});

test('the first failure of each kind is shrunk to a repro, which works as a regression test', async () => {
	const out = newOut();
	const name = writeConfig('shrunk.config.ts', "if (message.body.type === 'read') value = 7;", "seeds: '1..2'");
	const { stdout, exitCode } = await call('campaign', name, ...short, '--out', out);
	expect(stdout).toMatch(/\(mine, 2 of 2 runs\)\n +Seed 1, shrunk from \d+ operations and 0 faults to [1-6] and 0/);
	expect(stdout.split('\n').at(-1)).toBe('0 valid, 2 invalid, 0 unknown');
	expect(exitCode).toBe(1);

	// `latest` may point to the run that was shrunk.
	const folders = readdirSync(join(folder, out)).filter((name) => name !== 'latest');
	const written = folders.map((name) => join(name, 'repro.json')).filter((path) => existsSync(join(folder, out, path)));
	expect(written).toHaveLength(1);
	const report = join(folder, out, dirname(written[0]!), 'report.html');
	expect(readFileSync(report, 'utf8')).toContain('"isOwn":false');
	mkdirSync(join(folder, 'repros'));
	const repro = readFileSync(join(folder, out, written[0]!), 'utf8');
	write('repros/mine.json', repro.trimEnd());
	const still = await call('campaign', name, '--repros', 'repros', '--out', newOut());
	expect(still.stdout).toContain('0 valid, 1 invalid, 0 unknown');
	expect(still.exitCode).toBe(1);

	writeConfig(name, '', "seeds: '1..2'");
	const repaired = await call('campaign', name, '--repros', 'repros', '--out', newOut(), '--reporter', 'list,junit');
	expect([repaired.stdout, repaired.exitCode]).toEqual([expect.stringContaining('1 valid, 0 invalid'), 0]);

	const wrong = async (...args: readonly string[]) => {
		const { stderr, exitCode } = await call('campaign', name, '--repros', 'repros', ...args);
		expect(exitCode).toBe(254);
		return stderr;
	};
	expect(await wrong('--seeds', '1')).toContain('Expected `--repros` without `--seeds`');
	write('repros/other.json', repro.trimEnd().replace('"0.1.0"', '"0.0.9"'));
	expect(await wrong()).toContain('other.json');
});
