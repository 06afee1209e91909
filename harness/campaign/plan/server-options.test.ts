import { expect, it } from 'vitest';
import { registry } from '../../../registry.ts';
import { describeTest } from '../../../reports/campaign/describe-run.ts';
import { resolveOptions } from '../../controller/prepare/resolve-options.ts';
import { programOf, splitCommandLine, systemOf } from '../../model/index.ts';
import { replayCommand } from '../../model/run/replay-command.ts';
import { checkConfig } from '../../options/check-config.ts';
import { createRuntime } from '../../runtimes/index.ts';
import { testKeyOf } from '../findings/after-campaign.ts';
import { programKey } from './builds.ts';
import { planFrom } from './campaign-plan.ts';
import { planRuns } from './plan.ts';

function runsOf(systems: readonly unknown[]) {
	const config = checkConfig({ systems, seeds: 1 }, 'the config');
	const { matrices } = planFrom({}, { config, registry, file: null });
	const runs = planRuns(matrices, 'sim', { registry, runtimeOf: (runtime) => createRuntime({ runtime }) });
	return [...runs].map(({ options }) => options);
}

const command = `./shop --peers a,b --name "bob's shop" --openapi own`;
const server = { port: 80, openapi: 'my api.json', hints: 'items.tags = ["a","b"]; durable' };

it('passes each server of a config to its runs and to the printed command', () => {
	const other = { port: 81, openapi: 'served' };
	const runs = runsOf([{ command, ...server }, { command: './other', port: 81 }, 'raft']);
	expect(runs.map(({ system, server }) => [system, server])).toEqual([
		[command, server],
		['./other', other],
		['raft', undefined],
	]);
	expect(splitCommandLine(replayCommand(runs[0]!)).slice(3, 10)).toEqual([
		...[command, '--port', '80'],
		...['--openapi', server.openapi, '--hints', server.hints],
	]);
});

it('treats servers that differ only in their options as different programs and tests', () => {
	const runs = runsOf([
		{ command, ...server },
		{ command, ...server, hints: 'durable' },
	]);
	const tests = runs.map((options) => ({ ...options, options, mix: 'none', project: null }));
	for (const keys of [runs.map(programKey), tests.map(testKeyOf), tests.map(describeTest)])
		expect(new Set(keys).size).toBe(2);
});

it('refuses a mistyped option of a server', () => {
	expect(() => runsOf([{ command, port: 80, hint: 'durable' }])).toThrow(
		/`hint`. Did you mean `hints`[\s\S]*systems\[0\]/,
	);
});

it('does not take a Maelstrom program for a server because of its arguments', () => {
	const system = './node --port 80 --client client.ts';
	const options = resolveOptions({ system, workload: 'echo' }, registry, () => '1');
	expect(options.server).toBeNull();
	expect(programOf(systemOf(registry, options))).toMatchObject({ kind: 'executable', command: system.split(' ') });
});

it('refuses a command that needs a shell, and shows its other form', () => {
	expect(() => runsOf([{ command: './migrate && ./shop', port: 80 }])).toThrow("sh -c './migrate && ./shop'");
	expect(runsOf([{ command: "sh -c './migrate && ./shop'", port: 80 }])).toHaveLength(1);
});
