import {
	appendFileSync,
	chmodSync,
	existsSync,
	mkdirSync,
	readdirSync,
	readFileSync,
	rmSync,
	writeFileSync,
} from 'node:fs';
import { dirname, join } from 'node:path';
import { buildSync } from 'esbuild';
import { describe, expect, test } from 'vitest';
import { readRecord } from '../../campaign/journal/read-record.ts';
import type { CampaignRun } from '../../model/index.ts';
import { setUpProgram, stderrOf } from '../testing/program.ts';

const { folder, start, write } = setUpProgram();
let outs = 0;
const newOut = (): string => `out-${outs++}`;

/** Tests of 3 seconds; a core runs several of them per second. */
const short = ['--time', '3s', '--recovery', '2s', '--rate', '30'];
const unshrunk = ['--shrink-budget', '0s'];
/** Each thread loads and compiles the harness. The tests of shards use all cores. */
const oneThread = ['--jobs', '1'];
const campaign = (out: string, ...args: readonly string[]) =>
	start('campaign', ...short, ...unshrunk, ...oneThread, '--out', out, ...args);

const journalOf = (out: string) => readRecord(join(folder, out, 'journal.jsonl'));

function hasRuns(out: string): boolean {
	return existsSync(join(folder, out, 'journal.jsonl')) && journalOf(out).runs.length > 0;
}

/** Removes results that depend on speed or place. */
function outcomes(runs: readonly CampaignRun[]): readonly string[] {
	return runs.map(({ options, mix, result, traceHash }) => JSON.stringify([options, mix, result, traceHash])).sort();
}

// Otherwise each load of a config would bundle and compile the whole model.
buildSync({
	stdin: {
		contents: "export { defineSystem } from '../../model/index.ts'; export { repeat } from '../../generator/index.ts';",
		resolveDir: import.meta.dirname,
	},
	bundle: true,
	platform: 'node',
	format: 'esm',
	outfile: join(folder, 'parts.mjs'),
});

/** Writes a config with a system. One line of its node program decides whether the system is correct. */
function writeConfig(name: string, node: string, config: string, checker = 'linearizability'): string {
	return write(
		name,
		'let lives = 0;',
		'const create = (node: any) => {',
		'  lives++;',
		'  let value = 0;',
		'  return {',
		'    start() {},',
		"    receive(message: any) { if (message.body.type === 'write') value = message.body.value;",
		`      ${node}`,
		"      node.reply(message, { type: message.body.type + '_ok', value }); },",
		'    inspect: () => ({ value }),',
		'  };',
		'};',
		"import { defineSystem, repeat } from './parts.mjs';",
		'const mine = defineSystem({',
		"  name: 'mine', nodeCount: 1, nemeses: [], createNode: create,",
		"  operations: () => repeat((_: any, i: number) => (i % 2 ? { f: 'read', value: null } : { f: 'write', value: i })),",
		`  check: [{ checker: '${checker}', options: { model: 'register', initial: 0 } }],`,
		'} as any);',
		`export default { ${config.includes('systems:') ? '' : 'systems: [mine],'} ${config} };`,
	);
}

test('prints counts, writes reports, and returns the exit code of its runs', async () => {
	const out = newOut();
	const args = ['--system', 'raft', '--seeds', '5..7', '--reporter', 'list,json,junit,html,blob'];
	const { stdout, exitCode } = await campaign(out, ...args);
	expect(String(stdout).split('\n').at(-1)).toBe('3 valid, 0 invalid, 0 unknown');
	expect(exitCode).toBe(0);
	const files = ['.faultline-output', 'blob.jsonl', 'campaign.json', 'index.html', 'journal.jsonl', 'junit.xml'];
	expect(readdirSync(join(folder, out)).sort()).toEqual(files);
});

test('uses the config, which the command line overrides, and prints only JSON with --json', async () => {
	const config = write(
		'my.config.ts',
		"const time: string = '3s';",
		"export default { systems: ['raft'], seeds: '1..500', nemeses: ['swarm', 'none'], time, recovery: '2s' };",
	);
	const result = await start('campaign', config, '--seeds', '4', '--json', '--out', newOut());
	expect(JSON.parse(String(result.stdout))).toMatchObject({ runs: 2, valid: 2, invalid: 0, errors: 0, failures: [] });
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

	test.concurrent.each(wrong)('%s', async (words, message) => {
		const { exitCode, stdout, stderr } = await start('campaign', '--out', 'never', ...words.split(' '));
		expect(String(stderr)).toContain(message);
		expect(String(stderr)).not.toMatch(/^\s+at /m);
		expect([stdout, exitCode]).toEqual(['', 254]);
		expect(existsSync(join(folder, 'never'))).toBe(false);
	});
});

describe('an interrupted campaign', () => {
	const args = ['--system', 'raft', '--nemesis', 'swarm', '--seeds', '1..12'];

	test('resumes after a kill, with the same result', async () => {
		const whole = newOut();
		const out = newOut();
		await campaign(whole, ...args);
		const killed = campaign(out, ...args);
		await expect
			.poll(() => hasRuns(out) && journalOf(out).runs.length > 1, { timeout: 120_000, interval: 5 })
			.toBe(true);
		killed.kill('SIGKILL');
		await killed;
		appendFileSync(join(folder, out, 'journal.jsonl'), '{"type":"run","ru');
		const { runs } = journalOf(out);
		expect(runs.length).toBeGreaterThanOrEqual(2);

		const resumed = await campaign(out, ...args);
		expect(String(resumed.stderr)).toContain(`which stopped after ${runs.length} runs. Use --fresh to start over.`);
		expect(String(resumed.stdout).split('\n').at(-1)).toBe('12 valid, 0 invalid, 0 unknown');
		expect(outcomes(journalOf(out).runs)).toEqual(outcomes(journalOf(whole).runs));

		// The campaign has ended, so there is nothing to resume.
		expect(stderrOf(await campaign(out, ...args, '--seeds', '1'))).toContain('Expected `--seeds` once');
		expect(stderrOf(await campaign(out, '--system', 'raft', '--seeds', '1'))).toBe('');
	});

	test('exits with 130 after Ctrl-C and keeps its journal; another campaign, or --fresh, starts over', async () => {
		const out = newOut();
		const long = ['--system', 'raft', '--nemesis', 'swarm', '--seeds', '1..500', '--reporter', 'json'];
		const running = campaign(out, ...long);
		await expect.poll(() => hasRuns(out), { timeout: 40_000 }).toBe(true);
		const other = await campaign(out, ...long);
		expect(String(other.stderr)).toContain('The same campaign is already running with this `--out` (process');
		expect(other.exitCode).toBe(254);
		running.kill('SIGINT');
		const { exitCode, stderr } = await running;
		expect(String(stderr)).toMatch(
			/So far: [1-9]\d* valid, 0 invalid, 0 unknown\. Rerun the command to resume the campaign\./,
		);
		expect(exitCode).toBe(130);
		expect(journalOf(out).ended).toBe(false);

		const afresh = await campaign(out, '--system', 'raft', '--nemesis', 'none', '--seeds', '1');
		expect(String(afresh.stderr)).toMatch(/belongs to another campaign, which stopped after \d+ runs?:/);
		expect(journalOf(out)).toMatchObject({ ended: true, runs: [{ mix: 'none' }] });
	});

	/** Leaves the journal as if the campaign had been killed after its first run. */
	function cutOff(out: string): void {
		const file = join(folder, out, 'journal.jsonl');
		writeFileSync(file, readFileSync(file, 'utf8').split('\n').slice(0, 2).join('\n').concat('\n'));
	}

	test('repeats its runs if the config has changed', async () => {
		const out = newOut();
		const name = 'changing.config.ts';
		writeConfig(name, '', "seeds: '1..2'");
		expect(await campaign(out, name)).toMatchObject({ exitCode: 0 });
		cutOff(out);
		const resumed = await campaign(out, name);
		expect(stderrOf(resumed)).toContain('Resuming the campaign');
		expect(stderrOf(resumed)).not.toContain('changed');
		cutOff(out);
		writeConfig(name, 'value += 1;', "seeds: '1..2'");
		const changed = await campaign(out, name);
		expect(stderrOf(changed)).toContain(`Since then, ${name} has changed: 1 run will be repeated.`);
		expect(String(changed.stdout).split('\n').at(-1)).toBe('0 valid, 2 invalid, 0 unknown');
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
		const run = () => start('campaign', ...args, ...quick, ...unshrunk, '--out', out);
		expect(String((await run()).stdout)).toContain('4 valid, 0 invalid, 0 unknown');
		const file = join(folder, out, 'journal.jsonl');
		const end = (): void => writeFileSync(file, readFileSync(file, 'utf8').replace(/^\{"type":"end".*\n/m, ''));

		end();
		write('two.mjs', ...echo('{ ...answer(body), echo: 0 }'));
		const other = await run();
		expect(stderrOf(other)).toContain('Since then, two.mjs has changed: 2 runs will be repeated.');
		expect(String(other.stdout)).toContain('2 valid, 2 invalid, 0 unknown');

		end();
		write('answer.mjs', 'process.exit(1);');
		const broken = await run();
		expect(stderrOf(broken)).toContain('Since then, answer.mjs has changed: 4 runs will be repeated.');
		expect(broken.exitCode).not.toBe(0);
	});
});

describe('shards', () => {
	const bothSystems = "systems: ['raft', mine], nemeses: ['partition', 'swarm'], seeds: '1..3', nodes: 3";
	writeConfig('lazy.config.ts', "if (message.body.type === 'read') value = 7;", bothSystems);
	const all = ['lazy.config.ts', ...short];
	const run = (out: string, ...more: readonly string[]) =>
		start('campaign', ...all, ...unshrunk, '--out', out, ...more);

	test('merge to the counts, verdicts and traces of the whole campaign', async () => {
		const whole = newOut();
		const parts = newOut();
		const merged = newOut();
		const unsharded = await run(whole, '--json');
		const counts = JSON.parse(String(unsharded.stdout));
		expect(counts).toMatchObject({ runs: 12, errors: 0 });
		expect(counts.invalid).toBeGreaterThan(0);
		for (const index of [1, 2, 3]) await run(`${parts}/${index}`, '--shard', `${index}/3`, '--reporter', 'list,blob');

		const joined = await start(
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
		const { millis: _, failures, outcomes: kinds, ...same } = JSON.parse(String(joined.stdout));
		expect(counts).toMatchObject(same);
		expect(failures).toHaveLength(counts.failures.length);
		expect(kinds).toHaveLength(counts.outcomes.length);
		expect(outcomes(journalOf(merged).runs)).toEqual(outcomes(journalOf(whole).runs));
		const stored = failures.flatMap(({ dir }: { dir: string | null }) => dir ?? []);
		expect(stored.length).toBeGreaterThanOrEqual(3);
		for (const dir of stored)
			expect(dir.startsWith(join(folder, merged)) && existsSync(join(dir, 'report.html'))).toBe(true);

		rmSync(join(folder, parts, '2'), { recursive: true });
		const partial = await start('report', '--merge', parts, '--out', merged, ...unshrunk, '--reporter', 'junit');
		expect(String(partial.stderr)).toContain('There is no blob of shard 2/3.');
		expect(readFileSync(join(folder, merged, 'junit.xml'), 'utf8')).toContain('There is no blob of shard 2/3');
		expect(partial.exitCode).toBe(255);

		const again = await start('campaign', 'lazy.config.ts', '--last-failed', ...unshrunk, '--out', whole, '--json');
		expect(JSON.parse(String(again.stdout))).toMatchObject({ runs: counts.invalid, invalid: counts.invalid });
	});

	test('from different campaigns are rejected', async () => {
		const a = newOut();
		const b = newOut();
		const one = (out: string, ...more: readonly string[]) =>
			campaign(out, '--system', 'raft', '--nemesis', 'none', '--reporter', 'blob', ...more);
		await one(a, '--seeds', '1..2', '--shard', '1/2');
		await one(b, '--seeds', '1..3', '--shard', '2/2');
		const merge = async (...dirs: readonly string[]) => {
			const { stderr, exitCode } = await start('report', '--merge', ...dirs, '--out', newOut());
			expect(exitCode).toBe(254);
			return String(stderr);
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
		const { stderr, exitCode } = await campaign(newOut(), '--system', 'raft', '--seeds', '1', '--shard', '3/3');
		expect(String(stderr)).toContain("The shard 3/3 contains none of the campaign's runs.");
		expect(exitCode).toBe(0);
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

		const still = await start('campaign', name, '--last-failed', ...unshrunk, '--out', out);
		expect(String(still.stdout)).toContain('0 valid, 2 invalid, 0 unknown');
		const one = await start('campaign', name, '--last-failed', ...unshrunk, '--seeds', '3..', '--out', out);
		expect(String(one.stdout)).toContain('0 valid, 1 invalid, 0 unknown');

		writeConfig(name, '', "seeds: '1..3', projects: [{ name: 'a' }]");
		const repaired = await start('campaign', name, '--last-failed', ...unshrunk, '--out', out);
		expect([String(repaired.stdout), repaired.exitCode]).toEqual([expect.stringContaining('1 valid, 0 invalid'), 0]);
		expect(journalOf(out).runs.map(({ options }) => options)).toEqual(failed.filter(({ seed }) => seed === '3'));
		const none = await start('campaign', name, '--last-failed', ...unshrunk, '--out', out);
		expect(String(none.stderr)).toContain('Nothing to rerun');
		expect(none.exitCode).toBe(0);
	});
});

describe('an error of a system ends its run, but not the campaign', () => {
	test('a system that is not deterministic is reported', async () => {
		const name = writeConfig(
			'moody.config.ts',
			"if (lives > 1 && message.body.type === 'read') value++;",
			"seeds: '1..2'",
		);
		const { stdout, stderr, exitCode } = await campaign(newOut(), name, '--json');
		const { errors, failures } = JSON.parse(String(stdout));
		expect(errors).toBeGreaterThan(0);
		expect(failures[0]).toMatchObject({
			type: 'nondeterminism',
			reason: expect.stringContaining('is not deterministic'),
		});
		expect(String(stderr)).toContain('the same seed gave two different results');
		expect(exitCode).toBe(255);
	});

	test('a system with an infinite loop is aborted', async () => {
		const name = writeConfig('endless.config.ts', 'while (message.body.value > 4);', "seeds: '1..2'");
		const { stdout, exitCode } = await campaign(newOut(), name, '--run-timeout', '2s');
		expect(String(stdout)).toContain('The run timed out after 2 s of CPU time. Does the system have an infinite loop?');
		expect(String(stdout).split('\n').at(-1)).toBe('0 valid, 0 invalid, 0 unknown, 2 could not run');
		expect(exitCode).toBe(255);
	});

	test('a system that throws is an error with its reason', async () => {
		const name = writeConfig('throwing.config.ts', "throw new Error('no luck');", "seeds: '1..2', 'nodes': 1");
		const { stdout, exitCode } = await campaign(newOut(), name);
		expect(String(stdout)).toContain('no luck');
		expect(exitCode).toBe(255);
	});
});

test('the replay command of a run with a named config contains the config, and works', async () => {
	const out = newOut();
	const name = writeConfig('named.config.ts', "if (message.body.type === 'read') value = 7;", "seeds: '1'");
	const { stdout } = await campaign(out, name, '--json');
	const [{ replay, dir }] = JSON.parse(String(stdout)).failures;
	expect(replay).toContain('--config named.config.ts');
	const again = await start(...replay.replace(/^(npx )?faultline /, '').split(' '), '--out', newOut());
	expect(again.exitCode).toBe(1);
	expect(await start('replay', dir)).toMatchObject({ exitCode: 1 });
});

test('thresholds decide whether unknown runs are permitted', async () => {
	const name = writeConfig('hurried.config.ts', '', "seeds: '1', thresholds: { runsMin: 2 }");
	const few = await campaign(newOut(), name);
	expect(String(few.stderr)).toContain('1 run finished, expected at least 2.');
	expect(few.exitCode).toBe(2);
	expect(await campaign(newOut(), name, '--seeds', '1..2')).toMatchObject({ exitCode: 0 });
});

test('a report that cannot be written gives exit code 255, and the others are still written', async () => {
	const out = newOut();
	mkdirSync(join(folder, out, 'junit.xml'), { recursive: true });
	const args = ['--system', 'raft', '--seeds', '1', '--reporter', 'junit,json'];
	const { stdout, stderr, exitCode } = await campaign(out, ...args);
	expect(String(stderr)).toContain('Cannot write the report to');
	expect(String(stdout)).toContain('campaign.json');
	expect(String(stdout).split('\n').at(-1)).toBe('1 valid, 0 invalid, 0 unknown');
	expect(exitCode).toBe(255);
});

test('the first failure of each kind is shrunk to a repro, which works as a regression test', async () => {
	const out = newOut();
	const name = writeConfig('shrunk.config.ts', "if (message.body.type === 'read') value = 7;", "seeds: '1..2'");
	const { stdout, exitCode } = await start('campaign', name, ...short, '--out', out);
	expect(String(stdout)).toMatch(
		/\(mine, 2 of 2 runs\)\n +Seed 1, shrunk from \d+ operations and 0 faults to [1-6] and 0/,
	);
	expect(String(stdout).split('\n').at(-1)).toBe('0 valid, 2 invalid, 0 unknown');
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
	const still = await start('campaign', name, '--repros', 'repros', '--out', newOut());
	expect(String(still.stdout)).toContain('0 valid, 1 invalid, 0 unknown');
	expect(still.exitCode).toBe(1);

	writeConfig(name, '', "seeds: '1..2'");
	const repaired = await start('campaign', name, '--repros', 'repros', '--out', newOut(), '--reporter', 'list,junit');
	expect([String(repaired.stdout), repaired.exitCode]).toEqual([expect.stringContaining('1 valid, 0 invalid'), 0]);

	const wrong = async (...args: readonly string[]) => {
		const { stderr, exitCode } = await start('campaign', name, '--repros', 'repros', ...args);
		expect(exitCode).toBe(254);
		return String(stderr);
	};
	expect(await wrong('--seeds', '1')).toContain('Expected `--repros` without `--seeds`');
	write('repros/other.json', repro.trimEnd().replace('"0.1.0"', '"0.0.9"'));
	expect(await wrong()).toContain('other.json');
});
