import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { registry as builtIn } from '../../../registry.ts';
import { resolveOptions } from '../../controller/prepare/resolve-options.ts';
import { versions } from '../../controller/store/versions.ts';
import { repeat } from '../../generator/index.ts';
import { asyncClient, defineSystem, findingKeysOf, type KnownBug } from '../../model/index.ts';
import { simulation } from '../../runtimes/index.ts';
import { python, whyNoPython } from '../../runtimes/simulation/linux/fixtures/python.ts';
import { repetitionOf, runPlanned } from './run-planned.ts';

const out = mkdtempSync(join(tmpdir(), 'faultline-stored-'));
afterAll(() => rmSync(out, { recursive: true }));

let starts = 0;
const system = defineSystem({
	name: 'same-id',
	program: { command: () => [python, '-m', 'http.server', '8080'], port: 8080 },
	nodeCount: 1,
	bootstrap: async () => void starts++,
	createClient: asyncClient(({ home, http }) => ({
		invoke: async () => ({ type: 'ok', value: (await http(home, 'HEAD', '/missing')).status }),
	})),
	operations: () => repeat({ f: 'generate', value: null }),
	check: [{ checker: 'unique-ids' }],
});
const registry = { ...builtIn, systems: [system] };
const environment = { registry, runtime: simulation, versions, out };
const given = {
	system: system.name,
	runtime: 'sim',
	nemeses: ['pause'],
	timeMs: 500,
	recoveryMs: 500,
	rate: 30,
} as const;
const planned = {
	options: resolveOptions(given, registry, () => '1'),
	project: null,
	mix: 'pause',
	storedFindings: [],
};

describe('a finding in a Linux program', () => {
	if (whyNoPython !== undefined) return it.skip(whyNoPython);

	it('is stored from its only run, as a repetition would store it, and only once', async () => {
		starts = 0;
		const run = await runPlanned(planned, environment);
		expect([run.result, starts]).toEqual(['invalid', 1]);

		const repeated = await runPlanned(repetitionOf(run), environment);
		expect(readdirSync(run.directory!)).toEqual(readdirSync(repeated.directory!));
		for (const file of ['test.json', 'history.jsonl', 'faults.jsonl', 'trace.jsonl.gz', 'story.json', 'nodes/n1.log'])
			expect(readFileSync(join(run.directory!, file)), file).toEqual(readFileSync(join(repeated.directory!, file)));

		const again = await runPlanned({ ...planned, storedFindings: findingKeysOf(run) }, environment);
		expect(again).toMatchObject({ result: 'invalid', directory: null });
	});

	it('stays a finding if its folder cannot be written', async () => {
		const run = await runPlanned(planned, { ...environment, out: '/dev/null/runs' });
		expect(run).toMatchObject({ result: 'invalid', directory: null });
	});
});

describe('a behavior to review', () => {
	if (whyNoPython !== undefined) return it.skip(whyNoPython);

	const slowRestart = `[ -e started ] && sleep 30; touch started; exec ${python} -m http.server 8080`;
	const resultWith = (explains: KnownBug['explains']) => {
		let next = 0;
		const slow = defineSystem({
			name: 'slow',
			program: {
				command: () => ['sh', '-c', slowRestart],
				port: 8080,
				knownBugs: [{ title: 'it starts slowly', link: 'https://example.com', explains }],
			},
			nodeCount: 1,
			createClient: asyncClient(({ home, http }) => ({
				invoke: () => http(home, 'HEAD', '/').then(() => ({ type: 'ok', value: next++ })),
			})),
			operations: () => repeat({ f: 'generate', value: null }),
			check: [{ checker: 'unique-ids' }],
		});
		const own = { ...registry, systems: [slow] };
		const test = { ...given, system: slow.name, nemeses: [], schedule: 'at 300ms crash n1 for 10ms' };
		const options = resolveOptions(test, own, () => '1');
		return runPlanned({ ...planned, options }, { ...environment, registry: own });
	};

	it('is the finding of a known bug that explains it, and otherwise its own', async () => {
		const known = await resultWith(() => true);
		expect([known.result, known.toReview]).toEqual(['unknown', undefined]);
		expect(findingKeysOf(known)).toEqual([expect.stringContaining('it starts slowly')]);
		expect(findingKeysOf(await resultWith(() => false))).toEqual([expect.stringContaining('recovery within')]);
	});
});
