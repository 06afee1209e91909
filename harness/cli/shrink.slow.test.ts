import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { deposedLeader } from '../../systems/reference/raft/testing/schedules.ts';
import { setUpProgram, stderrOf } from './testing/program.ts';

const { folder, call } = setUpProgram();
const out = join(folder, 'runs');
const runOfABug = ['run', 'raft', '--mutant', 'stale-reads', '--nodes', '3', '--time', '5s', '--recovery', '1s'];
const repro = join(folder, 'repro.json');

describe('shrink and replay', () => {
	test('shrinks a failing run to a story and a file that reproduces it', { timeout: 300_000 }, async () => {
		const run = await call(...runOfABug, '--seed', '1', '--schedule', deposedLeader, '--out', out);
		expect(run.exitCode).toBe(1);
		const shrunk = await call('shrink', join(out, 'latest'), '--budget', '3s', '--output', repro);
		expect(shrunk.exitCode).toBe(1);
		expect(shrunk.stdout).toMatch(/client \d+ reads \S+ = .* from n\d .*although/);
		expect(shrunk.stdout).toContain(`replay  npx faultline replay ${repro}`);
		const again = await call('replay', repro);
		expect(again.stdout).toMatch(/Reproduced: nonlinearizable, identical event by event, trace hash [0-9a-f]{16}/);
		expect(again.exitCode).toBe(1);
		const json = await call('replay', repro, '--json');
		expect(JSON.parse(json.stdout)).toMatchObject({ reproduced: true, identical: true, valid: false });
		// The report of the run shows the shrunk run beside it.
		const folderOfRun = join(out, 'latest');
		writeFileSync(join(folderOfRun, 'repro.json'), readFileSync(repro));
		expect((await call('report', folderOfRun)).exitCode).toBe(0);
		const page = readFileSync(join(folderOfRun, 'report.html'), 'utf8');
		expect(page).toMatch(/"isOwn":false,"hasCalls":false,"replay":"npx faultline replay [^"]*repro\.json"/);
		// The same system without the bug.
		writeFileSync(repro, readFileSync(repro, 'utf8').replace('"stale-reads"', 'null'));
		const fixed = await call('replay', repro);
		expect(fixed.stdout).toContain('Not reproduced: linearizability does not find `nonlinearizable` any more');
		expect(fixed.exitCode).toBe(0);
	});

	test('continues from an earlier result, and never replaces it by a larger one', { timeout: 300_000 }, async () => {
		await call(...runOfABug, '--seed', '1', '--schedule', deposedLeader, '--out', out);
		const folderOfRun = join(out, 'latest');
		const own = join(folderOfRun, 'repro.json');
		const scenarioIn = (file: string): unknown => JSON.parse(readFileSync(file, 'utf8')).options.scenario;
		const small = join(folder, 'small.json');
		await call('shrink', folderOfRun, '--budget', '3s', '--output', small);
		const scenario = scenarioIn(small);
		const whole = await call('shrink', folderOfRun, '--budget', '1ms', '--output', small);
		expect(stderrOf(whole)).toContain('has a smaller repro of this failure');
		expect(scenarioIn(small)).toEqual(scenario);
		writeFileSync(own, readFileSync(small));
		for (const source of [folderOfRun, own]) {
			const again = await call('shrink', source, '--budget', '1ms');
			expect([again.exitCode, again.stdout]).toEqual([1, expect.not.stringContaining('not shrunk')]);
			expect(scenarioIn(own)).toEqual(scenario);
		}
	});

	test('a file that is not a repro, or is from another version, is rejected with a remedy', async () => {
		writeFileSync(repro, '{"repro": 1}');
		const damaged = await call('replay', repro);
		expect([damaged.exitCode, stderrOf(damaged)]).toEqual([254, expect.stringContaining('is damaged')]);
		writeFileSync(repro, '{"valid": true}');
		const other = await call('replay', repro);
		expect([other.exitCode, stderrOf(other)]).toEqual([254, expect.stringContaining('faultline shrink')]);
		const budget = await call('shrink', out, '--budget', 'x');
		expect([budget.exitCode, stderrOf(budget)]).toEqual([254, expect.stringContaining('--budget')]);
	});
});
