// These tests need a process or worker threads. The other tests of `campaign` call it in this thread.
import { appendFileSync, existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { createExecutor } from '../../campaign/workers/executor.ts';
import {
	campaignCommand,
	outcomes,
	setUpCampaigns,
	short,
	slowAndWrongIn,
	slowCampaign,
} from '../testing/campaigns.ts';

const { folder, callWith, start, newOut, campaign, journalOf, writeConfig } = setUpCampaigns();

function hasRuns(out: string): boolean {
	return existsSync(join(folder, out, 'journal.jsonl')) && journalOf(out).runs.length > 0;
}

test('prints counts, writes reports, and returns the exit code of its runs', async () => {
	const out = newOut();
	const args = ['--system', 'raft', '--seeds', '5..7', '--reporter', 'list,json,junit,html,blob'];
	const { stdout, exitCode } = await start('campaign', ...short, '--out', out, ...args);
	expect(stdout.split('\n').at(-1)).toBe('3 valid, 0 invalid, 0 unknown');
	expect(exitCode).toBe(0);
	const files = ['.faultline-output', 'blob.jsonl', 'campaign.json', 'index.html', 'journal.jsonl', 'junit.xml'];
	expect(readdirSync(join(folder, out)).sort()).toEqual(files);
});

describe('an interrupted campaign', () => {
	const args = ['--system', 'raft', '--nemesis', 'swarm', '--seeds', '1..12'];

	test('resumes after a kill, with the same result', async () => {
		const whole = newOut();
		const out = newOut();
		await campaign(whole, ...args);
		const killed = start(...campaignCommand(out), ...args);
		await expect
			.poll(() => hasRuns(out) && journalOf(out).runs.length > 1, { timeout: 120_000, interval: 5 })
			.toBe(true);
		killed.kill('SIGKILL');
		await killed;
		appendFileSync(join(folder, out, 'journal.jsonl'), '{"type":"run","ru');
		const { runs } = journalOf(out);
		expect(runs.length).toBeGreaterThanOrEqual(2);

		const resumed = await campaign(out, ...args);
		expect(resumed.stderr).toContain(`which stopped after ${runs.length} runs. Use --fresh to start over.`);
		expect(resumed.stdout.split('\n').at(-1)).toBe('12 valid, 0 invalid, 0 unknown');
		expect(outcomes(journalOf(out).runs)).toEqual(outcomes(journalOf(whole).runs));
	});

	test('exits with 130 after Ctrl-C and keeps its journal; another campaign starts over', async () => {
		const out = newOut();
		const long = ['--system', 'raft', '--nemesis', 'swarm', '--seeds', '1..500', '--reporter', 'json'];
		const running = start(...campaignCommand(out), ...long);
		await expect.poll(() => hasRuns(out), { timeout: 40_000 }).toBe(true);
		const other = await campaign(out, ...long);
		expect(other.stderr).toContain('The same campaign is already running with this `--out` (process');
		expect(other.exitCode).toBe(254);
		running.kill('SIGINT');
		const { exitCode, stderr } = await running;
		expect(stderr).toMatch(/So far: [1-9]\d* valid, 0 invalid, 0 unknown\. Rerun the command to resume the campaign\./);
		expect(exitCode).toBe(130);
		expect(journalOf(out).ended).toBe(false);

		const afresh = await campaign(out, '--system', 'raft', '--nemesis', 'none', '--seeds', '1');
		expect(afresh.stderr).toMatch(/belongs to another campaign, which stopped after \d+ runs?:/);
		expect(journalOf(out)).toMatchObject({ ended: true, runs: [{ mix: 'none' }] });
	});
});

test('a system with an infinite loop is aborted, and the campaign goes on', async () => {
	const name = writeConfig('endless.config.ts', 'while (message.body.value > 4);', "seeds: '1..2'");
	const { stdout, exitCode } = await callWith(
		createExecutor,
		...campaignCommand(newOut()),
		name,
		'--run-timeout',
		'2s',
	);
	expect(stdout).toContain('The run timed out after 2 s of CPU time. Does the system have an infinite loop?');
	expect(stdout.split('\n').at(-1)).toBe('0 valid, 0 invalid, 0 unknown, 2 could not run');
	expect(exitCode).toBe(255);
});

test.each([
	['stops a campaign in which no run has ended', 1, [], 2, 'The budget ran out: stopped 1 simulation'],
	['lets a later run find its anomaly', 2, [], 1, '1 valid, 1 invalid, 0 unknown'],
	['lets the first run of a shard find its anomaly', 1, ['--shard', '1/2'], 1, '0 valid, 1 invalid, 0 unknown'],
])('the budget %s', async (_, life, shard, expectedCode, text) => {
	const out = newOut();
	const { stdout, stderr, exitCode } = await callWith(
		createExecutor,
		...campaignCommand(out),
		writeConfig(`slow-${out}.config.ts`, slowAndWrongIn(life), ''),
		...slowCampaign,
		...shard,
	);
	expect(`${stdout}\n${stderr}`).toContain(text);
	expect(exitCode).toBe(expectedCode);
});
