import { fileURLToPath } from 'node:url';
import { execa } from 'execa';
import { expect, it } from 'vitest';
import { loadSources } from '../../../../tools/scripts/node-options.ts';
import { simulate, whyNoPython } from './fixtures/python.ts';
import type { ProgramRun } from './fixtures/run-programs.ts';

const nobody = ['--reuid=65534', '--regid=65534', '--clear-groups', '--inh-caps=-all'] as const;

async function simulateAsNobody(script: string): Promise<ProgramRun> {
	const runner = fileURLToPath(new URL('fixtures/run-script.ts', import.meta.url));
	const command = [process.execPath, ...loadSources, runner, script];
	const { stdout } = await execa('setpriv', [...nobody, ...command], { env: { HOME: '/nonexistent' } });
	return JSON.parse(stdout);
}

it.skipIf(whyNoPython !== undefined || process.getuid?.() !== 0)(
	'a run of root and of an ordinary user are the same',
	async () => {
		const script = 'users.py';
		// Not at once: a child of this process would inherit that it may not read the clock.
		const ordinary = await simulateAsNobody(script);
		const own = await simulate(script);
		expect(own.lines).toMatchInlineSnapshot(`
			[
			  "started as (0, 0, 0) (0, 0, 0)",
			  "owner of a system folder (0, 0)",
			  "goes on as (999, 999, 999) (999, 999, 999) []",
			  "owner of its folder (999, 999)",
			  "owner of its file (999, 999)",
			  "Operation not permitted",
			  "Operation not permitted",
			  "Operation not permitted",
			]
		`);
		expect(ordinary).toEqual(own);
	},
);

it.skipIf(whyNoPython !== undefined || process.getuid?.() !== 0)(
	'the fast path describes files as the tracer does, for both',
	async () => {
		const noDifferences = ['unchanged []', 'changed []', 'as another user []'];
		expect((await simulateAsNobody('known_files.py')).lines).toEqual(noDifferences);
		expect((await simulate('known_files.py')).lines).toEqual(noDifferences);
	},
);
