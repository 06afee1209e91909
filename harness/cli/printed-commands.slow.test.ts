import { mkdirSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, describe, expect, test } from 'vitest';
import { deposedLeader } from '../../systems/reference/raft/testing/schedules.ts';
import type { Verdict } from '../model/index.ts';
import { setUpProgram } from './testing/program.ts';

const { folder, write, call, callPrinted } = setUpProgram();
/** A folder whose path needs quotes. */
const out = join(folder, "Anna's runs");
const short = ['--nodes', '3', '--time', '6s', '--recovery', '1s'];
const schedule = ['# a comment', 'every 2s crash primary for 700ms;', 'at 3s cut n1 -> all for 1s # another one'];

interface Failure {
	readonly traceHash: string;
	readonly printed: string;
}

/** Runs a printed command, and expects an identical run. */
async function expectTheSame(command: string, traceHash: string): Promise<void> {
	const { stdout, stderr, exitCode } = await callPrinted(command);
	expect(exitCode, stderr).toBe(1);
	expect(stdout).toMatch(new RegExp(`trace (hash )?${traceHash}`));
}

/** All commands in a text, with any surrounding characters. */
function commandsIn(text: string): readonly string[] {
	const found = text.matchAll(/npx faultline (?:run|replay) [^\n]*?(?=$|\n|%0A|<|&quot;|"|" )/g);
	return [...new Set([...found].map(([command]) => unescaped(command).trim()))];
}

function unescaped(text: string): string {
	return text.replaceAll('&#39;', "'").replaceAll('&apos;', "'").replaceAll('&gt;', '>').replaceAll('%25', '%');
}

describe('a printed command', () => {
	test('run prints a command that repeats the run with its schedule', async () => {
		write('schedule.txt', ...schedule);
		for (const given of [
			['--nemesis', 'partition'],
			['--schedule', 'schedule.txt'],
		]) {
			const run = await call('run', 'raft', '--mutant', 'stale-reads', '--seed', '1', ...short, ...given, '--out', out);
			const [command = ''] = commandsIn(run.stdout);
			const again = await callPrinted(`${command} --json`);
			const { traceHash, valid } = JSON.parse(again.stdout) as Verdict;
			expect(run.stdout).toContain(`trace ${traceHash}`);
			expect(again.exitCode).toBe(valid ? 0 : 1);
		}
	});
});

describe('a campaign that fails', () => {
	let failure: Failure;
	const reports = join(folder, 'reports of a campaign');

	beforeAll(async () => {
		const matrix = ['--system', 'raft', '--mutant', 'stale-reads', '--schedule', deposedLeader, '--seeds', '1'];
		const telling = ['--reporter', 'list,junit,github,html', '--out', reports, '--shrink-budget', '2s'];
		const campaign = await call('campaign', ...matrix, ...short, '--jobs', '1', ...telling);
		const printed = campaign.stdout;
		const [, traceHash = ''] = /trace ([0-9a-f]{16})/.exec(readFileSync(join(reports, 'junit.xml'), 'utf8')) ?? [];
		failure = { traceHash, printed };
	});

	test('prints the same command in every report', async () => {
		const [command = ''] = commandsIn(failure.printed);
		await expectTheSame(command, failure.traceHash);
		const annotation = failure.printed.split('\n').find((line) => line.startsWith('::error')) ?? '';
		const page = readFileSync(join(reports, 'index.html'), 'utf8');
		for (const text of [annotation, readFileSync(join(reports, 'junit.xml'), 'utf8')]) {
			expect(commandsIn(text)).toContain(command);
		}
		const shrunk = commandsIn(failure.printed).find((one) => one.includes('repro.json'));
		expect(commandsIn(page.replace(/<\/?span[^>]*>/g, ''))).toEqual([shrunk, command]);
	});

	test('prints a command for the shrunk run, also in the report of the run', async () => {
		const command = commandsIn(failure.printed).find((one) => one.includes('repro.json')) ?? '';
		const { stdout, exitCode } = await callPrinted(command);
		expect([exitCode, stdout]).toEqual([1, expect.stringContaining('identical event by event')]);
		const runs = readdirSync(reports).filter((name) => name.startsWith('raft-'));
		const page = readFileSync(join(reports, runs[0]!, 'report.html'), 'utf8');
		expect(page).toContain(command.replace("replay '", `replay '${folder}/`));
	});

	test('a campaign of repros prints commands that replay them', async () => {
		const repros = join(folder, 'my repros');
		mkdirSync(repros);
		const shrunk = await call('shrink', reports, '--budget', '2s', '--output', join(repros, 'lost write.json'));
		expect(shrunk.exitCode, shrunk.stderr).toBe(1);
		expect(shrunk.stderr).toContain('The newest run that failed: ');
		const campaign = await call('campaign', '--repros', repros, '--reporter', 'list,junit', '--out', out);
		const printed = campaign.stdout;
		expect(printed).toMatch(/raft · kv · sim · repro with \d faults? · mutant stale-reads/);
		const commands = commandsIn(`${printed}\n${readFileSync(join(out, 'junit.xml'), 'utf8')}`);
		expect(commands).toEqual([expect.stringMatching(/^npx faultline replay '.*my repros\/lost write.json'$/)]);
		const replayed = await callPrinted(commands[0]!);
		expect([replayed.exitCode, replayed.stdout]).toEqual([1, expect.stringContaining('identical event by event')]);
	});
});
