import { chmodSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { outcomes, setUpCampaigns, unshrunk } from '../testing/campaigns.ts';
import { stderrOf } from '../testing/program.ts';

const { folder, call, write, newOut, campaign, fakeCampaign, journalOf, cutJournal, writeConfig } = setUpCampaigns();

const raft = ['--system', 'raft', '--nemesis', 'swarm'];

test('a resumed campaign executes only the runs that its journal lacks', async () => {
	const out = newOut();
	await fakeCampaign(out, ...raft, '--seeds', '1..5');
	const whole = outcomes(journalOf(out).runs);
	cutJournal(out, 2);
	const resumed = await fakeCampaign(out, ...raft, '--seeds', '1..5');
	expect(resumed.seeds).toEqual(['3', '4', '5']);
	expect(outcomes(journalOf(out).runs)).toEqual(whole);
});

test('it has only the rest of its budget', async () => {
	const out = newOut();
	const args = [...raft, '--seeds', '1..', '--budget', '4s'];
	expect((await fakeCampaign(out, ...args)).seeds).toEqual(['1', '2', '3', '4']);
	cutJournal(out, 3);
	expect((await fakeCampaign(out, ...args)).seeds).toEqual(['4']);
});

test('a campaign starts over if the last one has ended, or with --fresh', async () => {
	const out = newOut();
	const args = [...raft, '--seeds', '1..2'];
	await fakeCampaign(out, ...args);
	const again = await fakeCampaign(out, ...args);
	expect([stderrOf(again), again.seeds]).toEqual(['', ['1', '2']]);
	cutJournal(out, 1);
	expect(stderrOf(await fakeCampaign(out, ...args, '--seeds', '1'))).toContain('Expected `--seeds` once');
	expect((await fakeCampaign(out, ...args, '--fresh')).seeds).toEqual(['1', '2']);
});

describe('a resumed campaign', () => {
	test('repeats its runs if the config has changed', async () => {
		const out = newOut();
		const name = 'changing.config.ts';
		writeConfig(name, '', "seeds: '1..2'");
		expect(await campaign(out, name)).toMatchObject({ exitCode: 0 });
		cutJournal(out, 1);
		const resumed = await campaign(out, name);
		expect(stderrOf(resumed)).toContain('Resuming the campaign');
		expect(stderrOf(resumed)).not.toContain('changed');
		cutJournal(out, 1);
		writeConfig(name, 'value += 1;', "seeds: '1..2'");
		const changed = await campaign(out, name);
		expect(stderrOf(changed)).toContain(`Since then, ${name} has changed: 1 run will be repeated.`);
		expect(changed.stdout.split('\n').at(-1)).toBe('0 valid, 2 invalid, 0 unknown');
	});

	test('never counts runs of another build of an executable', async () => {
		const out = newOut();
		const echo = (reply: string) => [
			'#!/usr/bin/env node',
			"import { createInterface } from 'node:readline';",
			"import { answer } from './answer.mjs';",
			"createInterface({ input: process.stdin }).on('line', (line) => {",
			'  const { src, dest, body } = JSON.parse(line);',
			`  console.log(JSON.stringify({ src: dest, dest: src, body: ${reply} }));`,
			'});',
		];
		write(
			'answer.mjs',
			'export const answer = (body) => ({ ...body, type: body.type + "_ok", in_reply_to: body.msg_id });',
		);
		for (const name of ['one.mjs', 'two.mjs']) {
			write(name, ...echo('answer(body)'));
			chmodSync(join(folder, name), 0o755);
		}
		const args = ['--system', './one.mjs,./two.mjs', '--workload', 'echo', '--nodes', '1', '--nemesis', 'none'];
		const quick = ['--time', '300ms', '--recovery', '0s', '--seeds', '1..2'];
		const run = () => call('campaign', ...args, ...quick, ...unshrunk, '--out', out);
		expect(String((await run()).stdout)).toContain('4 valid, 0 invalid, 0 unknown');

		cutJournal(out);
		write('two.mjs', ...echo('{ ...answer(body), echo: 0 }'));
		const other = await run();
		expect(stderrOf(other)).toContain('Since then, two.mjs has changed: 2 runs will be repeated.');
		expect(other.stdout).toContain('2 valid, 2 invalid, 0 unknown');

		cutJournal(out);
		write('answer.mjs', 'process.exit(1);');
		const broken = await run();
		expect(stderrOf(broken)).toContain('Since then, answer.mjs has changed: 4 runs will be repeated.');
		expect(broken.exitCode).not.toBe(0);
	});
});

describe('--last-failed', () => {
	test('repeats failed runs with their original options until they pass', async () => {
		const out = newOut();
		const name = 'repaired.config.ts';
		writeConfig(name, "if (message.body.type === 'read') value = 7;", "seeds: '1..3', projects: [{ name: 'a' }]");
		expect(await campaign(out, name, '--seeds', '2..3')).toMatchObject({ exitCode: 1 });
		const failed = journalOf(out).runs.map(({ options }) => options);
		expect(failed).toHaveLength(2);

		const still = await call('campaign', name, '--last-failed', ...unshrunk, '--out', out);
		expect(still.stdout).toContain('0 valid, 2 invalid, 0 unknown');
		const one = await call('campaign', name, '--last-failed', ...unshrunk, '--seeds', '3..', '--out', out);
		expect(one.stdout).toContain('0 valid, 1 invalid, 0 unknown');

		writeConfig(name, '', "seeds: '1..3', projects: [{ name: 'a' }]");
		const repaired = await call('campaign', name, '--last-failed', ...unshrunk, '--out', out);
		expect([repaired.stdout, repaired.exitCode]).toEqual([expect.stringContaining('1 valid, 0 invalid'), 0]);
		expect(journalOf(out).runs.map(({ options }) => options)).toEqual(failed.filter(({ seed }) => seed === '3'));
		const none = await call('campaign', name, '--last-failed', ...unshrunk, '--out', out);
		expect(none.stderr).toContain('Nothing to rerun');
		expect(none.exitCode).toBe(0);
	});
});
