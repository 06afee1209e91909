import { spawnSync } from 'node:child_process';
import { cpSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { execa } from 'execa';
import { expect, inject, it, onTestFinished } from 'vitest';
import { whyNoLinuxSimulation } from '../harness/runtimes/simulation/linux/index.ts';
import { run } from '../library/run.ts';
import { describedService } from '../systems/index.ts';

const folder = fileURLToPath(new URL('items', import.meta.url));

async function judge(command: readonly string[], bug: string) {
	const program = { command: () => command, port: 8080, dataFolder: '/data', env: { BUG: bug } };
	const system = describedService({ name: 'items', program, description: `${folder}/openapi.json` });
	return (await run({ system, runtime: 'sim', time: '6s', recovery: '200ms', nemesis: 'crash', seed: 1 })).verdict;
}

const isMissing = whyNoLinuxSimulation() !== undefined || spawnSync('python3', ['--version']).status !== 0;

it.skipIf(isMissing)(
	'a described service in Python oversells, twice alike, and the corrected one does not',
	async () => {
		const command = ['python3', `${folder}/items.py`];
		const verdict = await judge(command, 'oversold');
		const types = verdict.checkers['api-objects']?.anomalies.map(({ type }) => type) ?? [];
		// If two buyers read the same stock, one purchase is lost. This shows first when there is enough stock for both.
		expect(types.length).toBeGreaterThan(0);
		expect(['oversold', 'lost-update']).toEqual(expect.arrayContaining(types));
		expect((await judge(command, 'oversold')).traceHash).toBe(verdict.traceHash);
		expect(await judge(command, '')).toMatchObject({ valid: true });
	},
);

it.skipIf(isMissing)('a trigger that would fire during learning hits the test instead', async () => {
	const program = { command: () => ['python3', `${folder}/items.py`], port: 8080, dataFolder: '/data' };
	const system = describedService({ name: 'items', program, description: `${folder}/openapi.json` });
	const schedule = 'once when n1 sends "201": pause n1 for 10ms';
	const { history, faults, verdict } = await run({ system, time: '1s', recovery: '200ms', schedule, seed: 1 });
	const learned = [...history.events()].findLast(({ f }) => f === 'learn')!;
	expect(faults[0]?.time).toBeGreaterThan(learned.time);
	expect(verdict).toMatchObject({ valid: true });
});

it.skipIf(isMissing)('a sold-out item is valid, even if it has the id of a deleted one', async () => {
	const cwd = mkdtempSync(join(tmpdir(), 'faultline-items-'));
	onTestFinished(() => rmSync(cwd, { recursive: true }));
	cpSync(folder, cwd, { recursive: true });
	const service = ['python3 items.py', '--port', '8080', '--openapi', 'openapi.json'];
	const args = [join(inject('programs'), 'faultline.js'), 'run', ...service, '--nemesis', 'crash-lost', '--seed', '1'];
	const { all } = await execa(process.execPath, args, { cwd, env: { NO_COLOR: '1' }, reject: false, all: true });
	expect(all).toMatch(/^VALID /m);
});
