import { readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { whyNoLinuxSimulation } from '../runtimes/simulation/linux/index.ts';
import { writeParts } from './testing/parts.ts';
import { setUpProgram, stderrOf } from './testing/program.ts';

const { folder, paste, write } = setUpProgram();
writeParts(folder);

write(
	'service.mjs',
	"import { createServer } from 'node:http';",
	"if (process.env.SETTING === undefined) throw new Error('SETTING is missing');",
	"console.log('got', process.env.SETTING.length, process.env.OTHER?.length, process.env.UNNAMED);",
	'let last = 0;',
	'createServer((_, response) => response.end(String(process.env.OTHER === "twice" ? 1 : ++last))).listen(8080);',
);
const definition = [
	"import { asyncClient, defineSystem } from './parts.mjs';",
	"import { repeat } from './parts.mjs';",
	'const system = defineSystem({',
	"	name: 'service', nodeCount: 1, nemeses: [],",
	"	program: { port: 8080, command: () => ['node', 'service.mjs'] },",
	"	createClient: asyncClient(({ home, http }) => ({ invoke: async () => ({ type: 'ok', value: (await http(home, 'GET', '/')).text }) })),",
	"	operations: () => repeat({ f: 'generate', value: null }), check: [{ checker: 'unique-ids' }],",
	'	defaults: { timeMs: 200, recoveryMs: 0, concurrency: 1 },',
	'});',
];
write('service.faultline.ts', ...definition, 'export default system;');
write('named.config.ts', ...definition, "export default { systems: [system], env: ['SETTING'] };");

const run = 'npx faultline run ./service.faultline.ts --seed 1';
const read = (path: string): string => readFileSync(join(folder, 'runs/latest', path), 'utf8');

describe.skipIf(whyNoLinuxSimulation() !== undefined)('variables of the shell', () => {
	it('do not reach a service, and only a server that does not start gets the advice to pass them', async () => {
		const result = await paste(`SETTING=1 ${run}`);
		expect(result.stdout).not.toContain('--env');
		expect(stderrOf(result)).toContain('pass them with --env NAME');
		expect(stderrOf(result)).toContain('SETTING is missing');
	});

	it('reach it by name, and a replay takes them from the environment', async () => {
		const result = await paste(`SETTING=swordfish OTHER=ab UNNAMED=1 ${run} --env SETTING --env OTHER`);
		expect(result.exitCode, stderrOf(result)).toBe(0);
		expect(result.stdout).toContain('env OTHER,SETTING');
		expect(read('nodes/n1.log')).toContain('got 9 2 undefined');
		expect(result.stdout + read('test.json') + read('verdict.json')).not.toContain('swordfish');
		expect((await paste('SETTING=swordfish OTHER=ab npx faultline replay')).stdout).toContain('Identical');
		const missing = await paste('OTHER=ab npx faultline replay');
		expect(missing.exitCode).toBe(254);
		expect(stderrOf(missing)).toContain('Expected SETTING to be set in the environment');
	});

	it('come from a file, which a repro does not need', async () => {
		write('test.env', '# A comment', 'SETTING="swordfish"', 'OTHER=twice');
		const result = await paste(`${run} --env-file test.env`);
		expect(result.exitCode, stderrOf(result)).toBe(1);
		expect(result.stdout).toContain('env-file test.env');
		await paste('npx faultline shrink --budget 1ms --output repro.json');
		expect(readFileSync(join(folder, 'repro.json'), 'utf8')).not.toContain('swordfish');
		rmSync(join(folder, 'test.env'));
		const replay = 'npx faultline replay repro.json';
		expect(stderrOf(await paste(replay))).toContain('Expected OTHER and SETTING to be set in test.env or in the');
		expect((await paste(`SETTING=swordfish OTHER=twice ${replay}`)).stdout).toContain('identical event by event');
	});

	it('may be named by a config, for campaigns and runs', async () => {
		const campaign = await paste('SETTING=1 npx faultline campaign named.config.ts --seeds 1');
		expect(campaign.exitCode, stderrOf(campaign)).toBe(0);
		expect((await paste('SETTING=1 npx faultline run service --config named.config.ts')).exitCode).toBe(0);
	});
});

it('--env refuses a value without printing it', async () => {
	const result = await paste(`${run} --env SETTING=swordfish`);
	expect(result.exitCode).toBe(254);
	expect(stderrOf(result)).toContain('without their values');
	expect(`${result.stdout}${result.stderr}`).not.toContain('swordfish');
});
