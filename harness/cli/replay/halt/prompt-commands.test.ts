import { afterAll, beforeAll, expect, it } from 'vitest';
import { registry } from '../../../../registry.ts';
import { resolveOptions } from '../../../controller/prepare/resolve-options.ts';
import { runTest } from '../../../controller/run-test.ts';
import { versions } from '../../../controller/store/versions.ts';
import { simulation } from '../../../runtimes/index.ts';
import type { Output } from '../../print/output.ts';
import { type PromptEnvironment, perform } from './prompt-commands.ts';
import { ReplaySession } from './session.ts';

const environment = { registry, runtime: simulation, versions };
const given = { system: 'raft', nodeCount: 3, timeMs: 1_000, recoveryMs: 200, schedule: 'at 400ms crash n2' };
const options = resolveOptions(given, registry, () => '3');
let lines: string[] = [];
const output = { line: (text = '') => void lines.push(text), live: false, color: false } as Output;
let prompt: PromptEnvironment;

beforeAll(async () => {
	const session = new ReplaySession(options, environment);
	await session.goTo(0.5e9);
	prompt = { session, recorded: await runTest(options, environment), registry, output };
});
afterAll(() => prompt.session.close());

async function answerTo(line: string): Promise<string> {
	lines = [];
	await perform(line, prompt);
	return lines.join('\n');
}

it.each([
	['nodes', /^n1 {2}up · role \w+ .*1 changed file\nn2 {2}down · 1 changed file\n[\s\S]*fault since 0.4 s: n2 crashes/],
	['ps n1', /^n1 has no processes: its program runs inside the simulation$/],
	['connections n2', /^n2 is down$/],
	['files n2', /^ +\d+ {2}\/raft.wal$/],
	['log n1', /^n1 has printed nothing$/],
	['operations', /^(operation since [\d.]+ s: client|no operation is pending)/],
	['step 10ms', /^n1/],
	['continue until 0.5s', /^n1/],
	['help', /step 10ms +continue for this long/],
])('%s', async (line, answer) => {
	expect(await answerTo(line)).toMatch(answer);
});

it.each([
	['nods', 'Expected a command, got `nods`. Did you mean `nodes`?'],
	['ps', 'Expected `ps n1`, got `ps`'],
	['files n7', 'Expected a node, got `n7`. Nodes: n1, n2, n3'],
	['until 9s', 'Expected a time within the run, which ends after 1.'],
	['fault crash n7', 'got `n7`'],
])('refuses %s', async (line, message) => {
	await expect(perform(line, prompt)).rejects.toThrow(message);
});

it('goes on to the recorded end', async () => {
	expect(await answerTo('go on')).toContain(`trace hash ${prompt.recorded.verdict.traceHash}`);
});
