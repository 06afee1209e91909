import { existsSync, readFileSync, rmSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { beforeEach, expect, it } from 'vitest';
import { setUpProgram, stderrOf } from '../testing/program.ts';

const { folder, write, call, callPrinted } = setUpProgram();
const read = (name: string): string => readFileSync(resolve(folder, name), 'utf8');
const fixture = JSON.stringify(fileURLToPath(new URL('fixtures/echo.ts', import.meta.url)));
const moduleOf = (...names: string[]): string =>
	write(
		`${names.join('-')}.faultline.ts`,
		`import { echo, suspicious } from ${fixture};`,
		`export default { systems: ${JSON.stringify(names)}.map(echo), checkers: [suspicious] };`,
	);
const config = 'faultline.config.ts';
const odd = `errors of put: it's "odd" $(touch pwned) \\ [2J`;

beforeEach(() => rmSync(join(folder, config), { force: true }));

it('a run is unknown until its behaviors are accepted, and only for its system', async () => {
	const first = await call('run', moduleOf('a'), '--seed', '1', '--accept');
	expect(first.exitCode).toBe(2);
	expect(first.stdout).toMatch(
		/^UNKNOWN .*\n(.+\n)+\nTo review: put of three\n {2}A client put 3.\n {2}Some like it./m,
	);
	expect(first.stdout).not.toMatch(/\bbug/);
	expect(stderrOf(first)).toContain('Accepted 2 behaviors in faultline.config.ts, from the next run on:');
	const written = read(config);
	expect(written).toContain("\t\t{ system: 'a', behavior: 'put of three' },\n");

	const second = await call('run', moduleOf('a'), '--seed', '1', '--accept');
	expect([second.exitCode, read(config)]).toEqual([0, written]);
	const replay = /^replay {2}(.*)$/m.exec(second.stdout)![1]!;
	rmSync(join(folder, config));
	expect([(await callPrinted(replay)).exitCode, existsSync(join(folder, 'pwned'))]).toEqual([0, false]);

	write(config, written);
	const both = await call('campaign', moduleOf('a', 'b'), '--seeds', '1', '--shrink-budget', '0s', '--json');
	const { valid, toReview } = JSON.parse(both.stdout);
	expect([valid, toReview]).toMatchObject([1, [{ system: 'b' }, { system: 'b' }]]);
});

it('the printed option forbids a behavior, and an invalid run is never accepted', async () => {
	const file = moduleOf('a');
	const { stdout } = await call('run', file, '--seed', '1');
	const option = [...stdout.matchAll(/rerun with (--forbid .*)/g)].at(-1)![1];
	const forbidden = await callPrinted(`npx faultline run ${file} --seed 1 --accept ${option}`);
	expect([forbidden.exitCode, existsSync(join(folder, config))]).toEqual([1, false]);
	expect(forbidden.stdout).toContain('The system did what this test forbids.');
	expect(stderrOf(forbidden)).toContain('accepts nothing from an invalid run');
});

it('the config and the command line add up, and a config that cannot be edited stays as it is', async () => {
	write(config, "const allow = ['put of three'];", 'export default { allow };');
	const before = read(config);
	expect((await call('run', moduleOf('a'), '--allow', odd, '--seed', '1')).exitCode).toBe(0);
	const refused = await call('run', moduleOf('a'), '--accept', '--seed', '1');
	expect([refused.exitCode, read(config)]).toEqual([254, before]);
	expect(stderrOf(refused)).toContain(`allow: [\n\t{ system: 'a', behavior: ${JSON.stringify(odd)} },\n],`);
});

it('a campaign shows each behavior once, shrinks it, and does not pass', async () => {
	const file = write(
		'lenient.ts',
		`import base from './${moduleOf('a')}';`,
		'export default { ...base, thresholds: { unknownShareMax: 1 } };',
	);
	const reporters = ['--reporter', 'list,junit,github,html,json'];
	const { stdout, exitCode } = await call('campaign', file, '--seeds', '1..3', '--jobs', '2', ...reporters, '--accept');
	const text = stdout;
	expect(exitCode).toBe(2);
	expect(text.match(/^\d\) To review: put of three \(a, 3 of 3 runs\)$/gm)).toHaveLength(1);
	expect(text.match(/^::warning title=Faultline%3A To review/gm)).toHaveLength(2);
	expect(read('runs/junit.xml').match(/<error type="to-review"/g)).toHaveLength(3);
	expect(read('runs/index.html')).toContain('<b>To review: put of three</b> <small>3 of 3 runs');

	const repros = [...text.matchAll(/^ +replay {2}npx faultline replay (\S+repro.json)$/gm)].map(([, repro]) => repro!);
	expect(repros.map((repro) => JSON.parse(read(repro)))).toMatchObject([
		{ found: { behavior: 'put of three' }, options: { scenario: { operations: [{ value: 3 }] } } },
		{ found: { behavior: odd }, options: { scenario: { operations: [{ value: 5 }] } } },
	]);
	const replayed = await call('replay', repros[0]!);
	expect([replayed.exitCode, replayed.stdout]).toEqual([
		2,
		expect.stringContaining('Reproduced: put of three (to review)'),
	]);

	const again = await call('campaign', file, '--last-failed');
	expect([again.exitCode, again.stdout]).toEqual([
		0,
		expect.stringMatching(/Covered: 3 runs, .* no random faults.\nreport .*index.html\n3 valid, 0 invalid/),
	]);
});
