import { readFileSync } from 'node:fs';
import { createInterface } from 'node:readline';
import { describe, expect, it } from 'vitest';
import * as z from 'zod';
import { deposedLeader } from '../../../systems/reference/raft/testing/schedules.ts';
import type { Outcome } from '../../model/index.ts';
import { setUpProgram } from '../testing/program.ts';

const { call, callPrinted } = setUpProgram({ FAULTLINE_OUTPUT: 'short' });
/** Only a new process detects a coding agent. */
const agent = setUpProgram({ FAULTLINE_OUTPUT: '', AI_AGENT: 'test' });
const schemaFile = new URL('../../../docs/schemas/outcome.schema.json', import.meta.url);
const schema = z.fromJSONSchema({ ...JSON.parse(readFileSync(schemaFile, 'utf8')), additionalProperties: false });
const wrong = [
	'raft',
	'--mutant',
	'stale-reads',
	'--nodes',
	'3',
	'--schedule',
	deposedLeader,
	'--time',
	'3s',
	'--recovery',
	'1s',
];

function outcomesOf({ stdout }: { readonly stdout: string }): Outcome[] {
	return z.array(schema).nonempty().parse(JSON.parse(stdout).outcomes) as Outcome[];
}

describe('in the shell of a coding agent', () => {
	it('a valid run prints three lines, and its next command works', async () => {
		const { stdout } = await agent.start(
			'run',
			'raft',
			'--time',
			'1s',
			'--recovery',
			'1s',
			'--nemesis',
			'none',
			'--seed',
			'1',
		);
		const [verdict, reason, next = '', ...rest] = stdout.split('\n');
		expect([verdict, rest]).toEqual(['VALID  raft · seed 1', []]);
		expect(reason).toContain('No checker found an anomaly');
		const campaign = await callPrinted(next.replace(/^next +/, '').replace('1..20', '1..2'));
		expect(campaign.stdout).toMatch(/^VALID\nNo checker found an anomaly: 2 valid/);
	});

	it('a campaign names finding, state, seed, schedule, reason and next command', async () => {
		const options = ['--seeds', '1', '--jobs', '1', '--shrink-budget', '1s', '--findings', 'findings'];
		const [outcome] = outcomesOf(await call('campaign', ...wrong, ...options, '--json'));
		expect(outcome).toMatchObject({
			verdict: 'invalid',
			state: 'new',
			next: `npx faultline verify ${outcome?.finding}`,
		});
		expect(outcome?.schedule.map(({ fault }) => fault)).toContainEqual(expect.stringMatching(/^cut /));
		const verified = await callPrinted(outcome?.next as string);
		expect(verified.stdout).toMatch(/^INVALID .* finding raft-[\w-]+ \(new\)\nThe recorded run still fails/);
		const run = await call('run', ...wrong, '--seed', outcome?.seed as string);
		expect(run.stdout).toMatch(/^INVALID {2}raft · [\s\S]*\nfaults before it[\s\S]*\nnext {4}npx faultline shrink /);
	});

	it('a wrong call is an outcome too', async () => {
		const result = await call('run', 'raft', '--sed', '1', '--json');
		expect(result.exitCode).toBe(254);
		expect(outcomesOf(result)).toMatchObject([{ verdict: 'error', reason: expect.stringContaining('--seed') }]);
	});
});

it('the MCP server runs commands as tools, and survives wrong requests', async () => {
	const server = agent.start('mcp');
	const replies = createInterface({ input: server.stdout })[Symbol.asyncIterator]();
	const send = async (line: string) => {
		server.stdin.write(`${line}\n`);
		return JSON.parse((await replies.next()).value);
	};
	const ask = (method: string, params?: object) => send(JSON.stringify({ jsonrpc: '2.0', id: 1, method, params }));
	const callTool = async (name: string, given: object) => (await ask('tools/call', { name, arguments: given })).result;
	expect((await ask('initialize', { protocolVersion: '2025-06-18' })).result.protocolVersion).toBe('2025-06-18');
	expect((await send('{')).error.code).toBe(-32700);
	expect((await ask('resources/list')).error.code).toBe(-32601);
	const { tools } = (await ask('tools/list')).result;
	expect(tools[0]).toMatchObject({ name: 'run', inputSchema: { properties: { seed: { type: 'string' } } } });
	expect(await callTool('run', { system: 'raft', time: '1s', nemesis: 'none', seed: 1 })).toMatchObject({
		isError: false,
		content: [{ text: expect.stringMatching(/^VALID {2}raft · seed 1/m) }],
	});
	expect(await callTool('run', { sead: 1 })).toMatchObject({
		isError: true,
		content: [{ text: expect.stringContaining('seed') }],
	});
	server.stdin.end();
	expect((await server).exitCode).toBe(0);
});
