import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { build } from 'esbuild';
import { execa } from 'execa';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { hasNodeVersions, nodeOfVersion } from '../../fixtures/node-versions.ts';
import { withRequire } from '../../shared/host/user-code.ts';
import { compileGo, hasGo } from './fixtures/toolchains.ts';

/** Runs a Go program on each engine that this version of Node has, and prints the answers and the trace hash of each. */
const program = `
	import { readFileSync } from 'node:fs';
	import { createSimulation } from '../../index.ts';
	import { GoProgram } from './engines/go-engine.ts';
	import { suspendable } from './engines/go-module.ts';
	import { hasPromiseIntegration, JspiProgram } from './engines/jspi-engine.ts';
	import { WasiProcess } from './process.ts';
	import { stdioNode } from '../os/stdio-node.ts';

	const binary = readFileSync(process.argv[2]);
	const programs = [new GoProgram(suspendable(binary)), ...(hasPromiseIntegration() ? [new JspiProgram(binary)] : [])];
	for (const compiled of programs) {
		const loaded = { start: (machine) => compiled.start(new WasiProcess(machine, true)) };
		const createNode = stdioNode(loaded, { epochMs: 1_767_225_600_000 });
		const nodes = ['n1', 'n2'];
		const cluster = await createSimulation().deploy({ runId: '', seed: '1', nodes, program: { kind: 'node', system: '', createNode } });
		const answers = [];
		for (const type of ['map', 'random', 'select', 'goroutines', 'sleep', 'spin', 'store', 'load', 'nan']) {
			await cluster.drive((finish) => {
				const connection = cluster.connect('c' + answers.length, ({ body }) => { answers.push(body.value); finish(); });
				connection.send('n1', { type, msg_id: 1, value: 7 });
			});
		}
		console.log(JSON.stringify({ engine: compiled.constructor.name, hash: cluster.traceHash(), answers }));
		await cluster.shutdown();
	}
	process.exit();
`;

const canRun = hasGo && (await hasNodeVersions());

describe.skipIf(!canRun)('the engines', () => {
	let module: string;
	let script: string;
	beforeAll(async () => {
		module = await compileGo('everything');
		script = join(mkdtempSync(join(tmpdir(), 'faultline-engines-')), 'engines.mjs');
		await build({
			stdin: { contents: program, resolveDir: import.meta.dirname, loader: 'js' },
			bundle: true,
			platform: 'node',
			format: 'esm',
			target: 'node20',
			outfile: script,
			keepNames: true,
			banner: { js: withRequire },
			logLevel: 'silent',
		});
	}, 300_000);
	afterAll(() => rmSync(dirname(script), { recursive: true, force: true }));

	it('run a program identically, on Node 20 and 26', async () => {
		const on20 = await execa(await nodeOfVersion(20), [script, module]);
		const on26 = await execa(await nodeOfVersion(26), [script, module]);
		const runs = [on20, on26].flatMap(({ stdout }) => stdout.split('\n').map((line) => JSON.parse(line)));
		expect(runs.map(({ engine }) => engine).slice(-2)).toEqual(['GoProgram', 'JspiProgram']);
		// Its sign may change during a run, when V8 compiles the program anew.
		expect(runs[0].answers.at(-1)).toEqual(['NaN', 'NaN', false, false]);
		for (const { answers, hash } of runs) expect([answers, hash]).toEqual([runs[0].answers, runs[0].hash]);
	});
});
