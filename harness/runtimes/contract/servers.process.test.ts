import { existsSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import type { ServerProgram } from '../../model/index.ts';
import { fileServer } from '../fixtures/file-server.ts';
import { leftovers } from '../fixtures/process-leftovers.ts';
import { processRuntime } from '../index.ts';
import { newRunId } from './node-programs.ts';
import { describeServerContract } from './servers.ts';

const program = fileServer(undefined, process.execPath);
const support = processRuntime.runs(program);
const isRequired = process.env['FAULTLINE_REQUIRE_SERVERS'] === '1';
if (!support.supported && !isRequired) {
	console.warn(`Servers as processes: skipped, ${support.reason}. FAULTLINE_REQUIRE_SERVERS=1 fails instead.`);
}

describe.skipIf(!support.supported && !isRequired)('servers as processes', { timeout: 120_000 }, () => {
	describeServerContract({
		runtime: processRuntime,
		fileServer: async () => program,
		node: process.execPath,
		newRunId,
		leftovers: async (runId) => leftovers(runId),
	});

	it('find the files of the current folder if that is their data folder, and change only copies', async () => {
		const script =
			"require('fs').copyFileSync('package.json', 'copied.json'); require('net').createServer().listen(3001)";
		const server = {
			kind: 'server',
			port: 3001,
			dataFolder: process.cwd(),
			command: () => [process.execPath, '-e', script],
		} as const;
		const cluster = await processRuntime.deploy({
			runId: newRunId(),
			seed: '1',
			nodes: ['n1'],
			program: server,
			faults: [],
		});
		await cluster.shutdown();
		expect(existsSync('copied.json')).toBe(false);
	});
});

describe('faults of servers as processes', () => {
	it('are those of the network and of processes', () => {
		const isPossible = (...kinds: Parameters<typeof processRuntime.supports>[0][]) =>
			kinds.map((kind) => processRuntime.supports(kind, program).supported);
		expect(isPossible('cut', 'crash', 'pause')).toEqual([true, true, true]);
		expect(isPossible('clock-step', 'disk-full', 'traitor', 'duplicate')).toEqual([false, false, false, false]);
		expect(processRuntime.supportsPowerFailure(program)).toMatchObject({
			reason: expect.stringContaining('`--runtime sim`'),
		});
	});

	it('need a command', () => {
		const { command: _, ...silent } = program;
		expect(processRuntime.runs(silent as ServerProgram)).toMatchObject({ reason: 'its definition has no `command`' });
	});
});
