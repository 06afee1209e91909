import { copyFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { whyNoLinuxSimulation } from '../../runtimes/simulation/linux/index.ts';
import { setUpProgram } from '../testing/program.ts';

const short = ['--nemesis', 'none', '--time', '1s', '--recovery', '1s', '--rate', '20'];
const commands = [
	['run', '--seed', '1'],
	['campaign', '--seeds', '1', '--jobs', '1'],
];

describe.skipIf(whyNoLinuxSimulation() !== undefined)('a service whose port is not the guessed one', () => {
	const { write, folder, call } = setUpProgram();
	for (const file of ['items.py', 'openapi.json'])
		copyFileSync(join(import.meta.dirname, '../../../examples/items', file), join(folder, file));
	write('Procfile', 'web: env PORT=8080 python3 items.py');

	it.each(commands)('is tested by `%s`', async (...command) => {
		const { stdout, stderr, exitCode } = await call(...command, ...short);
		expect(stdout).toMatch(/^Procfile: .*python3 items.py, described by .*openapi.json\n\n.*It listens on port 8080/s);
		expect(exitCode, `${stdout}\n${stderr}`).toBe(0);
	});
});

describe('a config that names a system', () => {
	const { write, call } = setUpProgram();
	write('Procfile', 'web: ./missing');
	write('faultline.config.mjs', "export default { systems: ['raft'] };");

	it.each(commands)('takes precedence in `%s`', async (...command) => {
		const { stdout, exitCode } = await call(...command, ...short);
		expect([stdout, exitCode]).toEqual([expect.not.stringContaining('Procfile'), 0]);
	});
});
