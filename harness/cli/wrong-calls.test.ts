import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { setUpProgram } from './testing/program.ts';

const { folder, call, write } = setUpProgram();
const good = write(
	'good.jsonl',
	'{"index":0,"time":0,"process":0,"type":"invoke","f":"write","value":1}',
	'{"index":1,"time":5,"process":0,"type":"ok","f":"write","value":1}',
);
write('package-like.json', '{"version": 2}');

async function expectRefusal(args: readonly string[], message: string): Promise<void> {
	const { stdout, stderr, exitCode } = await call(...args);
	expect(stderr).toContain(message);
	expect(stderr).not.toMatch(/^\s+at /m);
	expect([stdout, exitCode]).toEqual(['', 254]);
}

describe('a wrong call exits with 254 and a remedy', () => {
	test.each([
		[['runn'], 'Expected a command, got `runn`. Did you mean `run`?'],
		[
			['run'],
			'Expected a system, or in this folder a config with `systems`, a compose.yaml, or a service with an OpenAPI description.\nSystems: raft, paxos, ',
		],
		[['run', 'rft'], 'Expected a system, got `rft`. Did you mean `raft`?'],
		[['run', 'raft', '--sed', '1'], 'Expected an option of `faultline run`, got `--sed`. Did you mean `--seed`?'],
		[['run', 'raft', '--seed', 'x1'], 'Expected a seed to be a whole number from 0 to 18446744073709551615, got `x1`'],
		[['run', 'raft', '--nemesis', 'partitoin'], 'Expected a nemesis, got `partitoin`. Did you mean `partition`?'],
		[
			['run', 'raft', '--mutant', 'stale-read'],
			'Expected a mutant of raft, got `stale-read`. Did you mean `stale-reads`?',
		],
		[['run', 'raft', '--nodes', '3', '--nodes', '5'], 'Expected `--nodes` once, got `3` and `5`'],
		[['campaign', '--reporter', 'junitt'], 'Expected a reporter, got `junitt`. Did you mean `junit`?'],
		[['check', 'none.jsonl', '--model', 'register'], 'none.jsonl: expected a file that can be read'],
		[['check', good], 'Expected `--model`'],
		[
			['check', good, '--model', 'register', '--memory', '7'],
			'Expected `--memory` to look like 512mb or 2gb, up to 4000mb, got `7`',
		],
		[
			['check', good, '--model', 'bank', '--memory', '1gb'],
			'Expected no `--memory` with the model bank: the checker bank has no such limit',
		],
		[['replay', '--shell', 'n1'], 'Expected `--at` with `--shell`: `--at 31.5s --shell n1`'],
		[['replay', '--', 'ls'], 'Expected `--at` with a command after `--`, got only `ls`'],
		[['replay', 'nowhere'], "Expected a run's folder, got `nowhere`: the folder does not exist"],
		[['shrink', 'nowhere'], "Expected a run's folder, got `nowhere`: the folder does not exist"],
		[['shrink', good], `${good} is not JSON`],
		[['show-report'], '`show-report` is now `npx faultline report --open`'],
		[['merge-reports', 'shards'], '`merge-reports` is now `npx faultline report --merge`'],
		[['report', '--open', 'nowhere'], 'Expected a report in `nowhere`'],
		[
			['campaign', '--reporter', 'html', '--compare', 'nowhere'],
			'Expected the folder of an earlier campaign, got `nowhere`',
		],
	])('%j', (args, message) => expectRefusal(args, `faultline: ${message}`));

	test.each([
		[['--format', 'edn'], 'good.jsonl:1:18: expected a time in nanoseconds, got `"0"`'],
		[['--format', 'porcupine-jepsen'], 'good.jsonl:1:1: expected a line like'],
		[['--format', 'ednn'], 'Expected `--format` to be one of auto, jsonl, edn, json, porcupine-kv, porcupine-jepsen'],
		[['--options', '{"initial":'], 'Expected `--options` to be JSON such as \'{"initial":0}\', got'],
		[['--options', '{"inital":0}'], 'The checker linearizability has no option `inital`'],
	])('check %j', (args, message) =>
		expectRefusal(['check', good, '--model', 'register', ...args], `faultline: ${message}`),
	);

	test.each([
		[['--fault', 'crash-primry'], 'Did you mean `crash-primary`?'],
		[['--system', 'raf'], 'Did you mean `raft`?'],
		[['--repetitions', '0'], 'Expected `--repetitions` to be a whole number from 1 to 1000, got `0`'],
		[['--seed', '1..3'], 'Expected `--seed` to be a whole number, got `1..3`'],
		[['--max-regression', '10'], 'Expected `--max-regression` to look like 10%, got `10`'],
		[['--during', '10'], 'Expected `--during` to look like 500ms'],
		[['--budget', 'soon'], 'Expected `--budget` to look like 500ms'],
		[['--runtime', 'dockr'], 'Expected `--runtime` to be one of sim, process, docker, got `dockr`. Did you mean'],
		[['--jobs', 'many'], 'Expected `--jobs` to be a whole number'],
		[['--compare', 'nowhere.json'], 'Expected a benchmark at nowhere.json'],
		[['--compare', 'package-like.json'], 'to be a benchmark as `faultline bench` writes it'],
	])('bench %j', (args, message) => expectRefusal(['bench', ...args], message));

	test.each([
		['--shard 0/3', 'Expected `--shard` to look like 2/5, with a shard from 1'],
		['--shard 4/3', 'Expected `--shard` to look like 2/5, with a shard from 1'],
		['--shard x', 'Expected `--shard` to look like 2/5, got `x`'],
		['--seeds 5..', 'Expected `--budget` with the open-ended `--seeds 5..`'],
		['--bail 0', 'Expected `--bail` to be a whole number of at least 1, got `0`'],
		['--jobs two', 'Expected `--jobs` to be a whole number from 1 to 1000, got `two`'],
		['--runtime sim,dcker', 'got `dcker`. Did you mean `docker`?'],
		['--project a', 'Expected a config with `projects`'],
		['--seeds 1', 'Expected a system, or in this folder a config with `systems`, a compose.yaml'],
		['--last-failed', 'Expected an earlier campaign in `never` for `--last-failed`'],
		['--last-failed --nodes 3', 'Expected `--last-failed` without `--nodes`'],
		['--last-failed --strategy pct', 'Expected `--last-failed` without `--strategy`'],
		['--repros repros --heal quorum', 'Expected `--repros` without `--heal`'],
		['--image node:20', 'Expected `--runtime docker` with `--image node:20`, got sim'],
		['--compare never --reporter list', 'Expected `--reporter html` with `--compare`'],
		['--reporter junitt', 'Did you mean `junit`?'],
		['none.config.ts', 'Expected a config in `none.config.ts`: there is no such file'],
	])('campaign %s', async (words, message) => {
		await expectRefusal(['campaign', '--out', 'never', ...words.split(' ')], message);
		expect(existsSync(join(folder, 'never'))).toBe(false);
	});
});
