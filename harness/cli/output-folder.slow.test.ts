import { once } from 'node:events';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { writeParts } from './testing/parts.ts';
import { setUpProgram, stderrOf } from './testing/program.ts';

const { folder, write, call, start } = setUpProgram();
writeParts(folder);
const aFile = write('a-file', 'text');

const config = write(
	'endless.config.ts',
	"import { defineSystem } from './parts.mjs';",
	"import { repeat } from './parts.mjs';",
	'const endless = defineSystem({',
	"	name: 'endless',",
	"	createNode: (node) => (message) => node.reply(message, { type: 'ping_ok', value: null }),",
	"	operations: () => repeat({ f: 'ping', value: null }),",
	"	check: [{ checker: 'endless' }],",
	'});',
	"const check = () => { process.stdout.write('checks'); for (;;); };",
	"export default { systems: [endless], checkers: [{ name: 'endless', description: 'never returns', check }] };",
);

test('a signal ends a run whose checker never returns', async () => {
	const fast = ['--time', '1s', '--recovery', '0s', '--nemesis', 'none', '--out', join(folder, 'runs')];
	const running = start('run', 'endless', '--config', config, ...fast);
	let said = '';
	while (!said.includes('checks')) {
		const [data] = await Promise.race([once(running.stdout, 'data'), running.then((ended) => [stderrOf(ended)])]);
		said += String(data);
		if (running.exitCode !== null && running.exitCode !== undefined) throw new Error(said);
	}
	running.kill('SIGTERM');
	expect((await running).exitCode).toBe(130);
});

test.each([
	['run', 'raft', '--out'],
	['campaign', '--system', 'raft', '--out'],
	['bench', 'raft', '--out'],
	['report', '--merge', '.', '--out'],
	['shrink', '.', '--output'],
	['build', '.', '--output'],
])('%s refuses a place that cannot be written, before it starts', async (...words) => {
	for (const place of [join(aFile, 'runs'), ...(process.platform === 'linux' ? ['/proc/runs'] : [])]) {
		const { exitCode, stderr } = await call(...words, place);
		expect(stderr).toMatch(/Expected `--out(put)?` to be a (file|folder) that can be written, got/);
		expect(exitCode).toBe(254);
	}
});
