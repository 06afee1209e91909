import { spawnSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import { whyNoLinuxSimulation } from '../../../../harness/runtimes/simulation/linux/index.ts';
import { run } from '../../../../library/run.ts';
import { shrink } from '../../../../library/shrink.ts';
import { describedService } from '../index.ts';
import { learnedCallsIn } from '../read-lessons.ts';

const fixture = (name: string): string => fileURLToPath(new URL(`../fixtures/${name}`, import.meta.url));
const isMissing = whyNoLinuxSimulation() !== undefined || spawnSync('python3', ['--version']).status !== 0;
const short = { runtime: 'sim', time: '1s', recovery: '500ms', rate: 100, nemesis: 'none', seed: 1 } as const;
const calls = { options: { calls: true } } as const;

function orders(bug = '', hints = '') {
	const program = { command: () => ['python3', fixture('orders.py')], port: 8080, env: { BUG: bug } };
	return describedService({ name: 'orders', program, description: fixture('orders.yaml'), hints });
}

describe.skipIf(isMissing)('a run with calls (needs Python and the simulation)', () => {
	it('calls actions, bulk routes and uploads, leaves out what ends the test, and says why the others fail', async () => {
		const { verdict } = await run({
			...short,
			...calls,
			system: orders('forbids'),
			nemesis: 'crash,pause',
			time: '3s',
		});
		expect(verdict.valid, JSON.stringify(verdict.checkers)).toBe(true);
		const { called, failed, skipped } = verdict.checkers['api-objects']!.coverage!;
		for (const path of ['archive', '{id}/pay', '{id}/refund', '{id}/receipts'])
			expect(called).toContain(`POST /orders/${path}`);
		expect(failed).toEqual([
			{ subject: 'POST /imports', reason: expect.stringContaining('`$ref` missing.yaml#/Import cannot be resolved') },
			{ subject: 'GET /audit', reason: expect.stringMatching(/administrators only.*header Authorization/) },
		]);
		expect(Object.fromEntries(skipped.map(({ subject, reason }) => [subject, reason]))).toEqual({
			'POST /logout': expect.stringContaining('afterwards, GET /orders got status 403'),
			'POST /close': expect.stringContaining('afterwards, POST /orders got status 403'),
			'POST /shutdown': expect.stringContaining('the service has exited'),
		});
	});

	it('calls an action whose first request was declined, and names one that cannot be repeated', async () => {
		const program = {
			command: () => [process.execPath, fixture('like-responses.mjs'), 'later', 'declines'],
			port: 8080,
		};
		const system = describedService({ name: 'likes', program, description: 'served' });
		const { history, verdict } = await run({ ...short, ...calls, system });
		const like = learnedCallsIn(history.events())?.find(({ operation }) => operation === 'POST /things/{id}/like');
		expect(like).toMatchObject({ use: 'repeated', path: { id: { operation: 'POST /things' } } });
		expect(verdict.checkers['api-objects']?.coverage?.skipped).toEqual([
			{ subject: 'POST /setup', reason: expect.stringContaining('cannot be repeated') },
		]);
	});

	const skipping = 'skip /shutdown; skip /close';

	it('reports a call that crashes the service, and shrinks the run to it', async () => {
		const failed = await run({ ...short, ...calls, system: orders('crash', skipping) });
		expect(failed.verdict.valid).toBe(false);
		expect(JSON.stringify(failed.verdict.checkers)).toContain('SIGSEGV');
		const { operations } = (await shrink(failed)).repro.options.scenario;
		expect(operations.map(({ key }) => key)).toEqual(['/orders/{id}/refund']);
	});

	it('reports a race after which the service fails for ever', async () => {
		const { verdict } = await run({ ...short, ...calls, system: orders('race', skipping), rate: 500 });
		expect(verdict.checkers['recovery']).toMatchObject({ valid: false, anomalies: [{ type: 'no-recovery' }] });
	});

	it('leaves it to review if a single call has that effect', async () => {
		const { verdict } = await run({ ...short, ...calls, system: orders('broken', skipping) });
		expect(verdict.valid).toBe('unknown');
		expect(verdict.checkers['recovery']?.toReview?.[0]?.behavior).toMatch(/^lasting errors of [A-Z]+ \//);
	});

	it('replaces a run that has no object to test, and repeats exactly', async () => {
		const test = () => run({ ...short, system: orders('', 'only /register; only /login; only /logout') });
		const first = (await test()).verdict;
		const second = (await test()).verdict;
		expect(first.checkers['api-objects']).toMatchObject({
			toReview: [{ behavior: 'no operation checked against a model' }],
			coverage: { tested: [] },
		});
		expect(first.checkers['api-objects']?.coverage?.called).toContain('POST /register');
		expect(second.traceHash).toBe(first.traceHash);
	});
});
