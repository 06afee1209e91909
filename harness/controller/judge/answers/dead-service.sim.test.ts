import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { campaign, defineSystem, run } from '../../../../index.ts';
import { registry } from '../../../../registry.ts';
import { mix, repeat } from '../../../generator/index.ts';
import type { Message } from '../../../model/index.ts';

const folder = mkdtempSync(join(tmpdir(), 'faultline-dead-'));
afterAll(() => rmSync(folder, { recursive: true }));

/** Works for the first requests, then refuses everything permanently. */
const dies = (served: number) =>
	defineSystem({
		name: 'dies',
		nodeCount: 1,
		nemeses: [],
		createNode(node) {
			let value = 0;
			let count = 0;
			return (message: Message<{ type: string; value: number }>) => {
				if (++count > served) return node.reply(message, { type: 'error', code: 11, text: 'status 500' });
				if (message.body.type === 'write') value = message.body.value;
				node.reply(message, { type: `${message.body.type}_ok`, value });
			};
		},
		operations: () => mix([repeat({ f: 'read', value: null }), repeat((_, i) => ({ f: 'write', value: i + 1 }))]),
		check: [{ checker: 'linearizability', options: { model: 'register', initial: 0 } }],
	});
const settings = { time: '10s', recovery: '0s' };
const reason = /`\w+` and `\w+` had worked, and then failed for \d+\.\d+ s without an active fault: 11: status 500/;

it('a service that dies without a fault is invalid, and every report says why', async () => {
	const dead = await run({ system: dies(10), seed: 1, ...settings });
	expect(dead.verdict).toMatchObject({ valid: false, checkers: { linearizability: { valid: true } } });
	expect(dead.verdict.checkers['recovery']?.anomalies[0]?.message).toMatch(reason);
	expect(registry.reports.terminal(dead, { color: false }).replaceAll('\n', ' ')).toMatch(reason);
	expect(registry.reports.html(dead)).toMatch(reason);
});

it('so is one that dies after most of the run, whatever share of successes the caller expects', async () => {
	expect((await run({ system: dies(800), seed: 1, ...settings })).verdict.valid).toBe(false);
	expect((await run({ system: dies(800), seed: 1, ...settings, successMin: 0 })).verdict.valid).toBe(false);
	expect((await run({ system: dies(2000), seed: 1, ...settings })).verdict.valid).toBe(true);
});

it('a campaign and its JUnit report say why', async () => {
	const { runs, passed } = await campaign({
		systems: [dies(10)],
		seeds: '1..1',
		out: folder,
		reporters: ['junit'],
		shrinkBudget: '0s',
		...settings,
	});
	expect(passed).toBe(false);
	expect(runs[0]).toMatchObject({ result: 'invalid', anomalies: [{ message: expect.stringMatching(reason) }] });
	expect(readFileSync(join(folder, 'junit.xml'), 'utf8')).toMatch(
		/<failure type="no-recovery" message="[^"]*status 500/,
	);
});
