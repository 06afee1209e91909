import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, describe, expect, it } from 'vitest';
import { campaign } from '../../../library/campaign.ts';
import { run } from '../../../library/run.ts';
import { set } from '../../../systems/servers/shared/workloads.ts';
import {
	asyncClient,
	connectionEffects,
	connectionFaultKinds,
	defineSystem,
	placeCoverageOf,
	type System,
} from '../../model/index.ts';
import { python, whyNoPython } from '../../runtimes/simulation/linux/fixtures/python.ts';

const out = mkdtempSync(join(tmpdir(), 'faultline-connections-'));
afterAll(() => rmSync(out, { recursive: true }));

const file = fileURLToPath(new URL('fixtures/gateway.py', import.meta.url));

function gateway(bug: string): System {
	const role = (name: string) => ({ command: [python, '-S', file, name], port: 8080, env: { BUG: bug } });
	return defineSystem({
		name: 'gateway',
		nodes: { api: role('api'), store: { ...role('store'), external: true } },
		createClient: asyncClient(({ http }) => ({
			async invoke({ f, value }) {
				const { status, text } = await (f === 'add' ? http('api', 'POST', `/${value}`) : http('api', 'GET', '/'));
				if (status !== 200) return { type: 'info', error: `status ${status}` };
				return { type: 'ok', value: f === 'add' ? value : JSON.parse(text) };
			},
		})),
		workloads: [set],
		tolerates: connectionFaultKinds,
		hasLeader: false,
		defaults: { timeMs: 2000, recoveryMs: 3000, rate: 10, concurrency: 2, operationTimeoutMs: 3000 },
	});
}

describe.skipIf(whyNoPython !== undefined)(
	'faults of connections (need Python and the simulation)',
	{ timeout: 300_000 },
	() => {
		it.each([
			['retries-reset', 'lost-answer', 'duplicate'],
			['ignores-reset', 'reset', 'lost'],
			['no-timeout', 'half-open', 'no-recovery'],
			['retries-timeout', 'late-answer', 'duplicate'],
			['one-read', 'split', 'unexpected'],
			['ignores-status', 'http-503', 'lost'],
		])('show the bug %s with %s', async (bug, effect, type) => {
			const schedule = `when api reaches "serving request POST /set": ${effect}`;
			const { verdict } = await run({ system: gateway(bug), seed: 1, steps: 10, restarts: 'off', schedule, out });
			const types = Object.values(verdict.checkers).flatMap(({ anomalies }) => anomalies.map((one) => one.type));
			expect(types).toContainEqual(expect.stringContaining(type));
		});

		it('are each tried at each request, and do not accuse the correct form', async () => {
			const report = await campaign({ systems: [gateway('')], seeds: 1, places: 'all', out });
			const [coverage] = placeCoverageOf(report.placeReports ?? []);
			expect([coverage!.failures, coverage!.undecided, report.passed]).toEqual([[], [], true]);
			expect(coverage!.places.map(({ sender, target, tried }) => [sender, target, tried.toSorted()]).sort()).toEqual([
				['api', 'GET /set', connectionEffects.toSorted()],
				['api', 'POST /set', connectionEffects.toSorted()],
			]);
		});

		it('hit clients and nodes at random times, and repeat', async () => {
			const options = { system: gateway(''), seed: 1, nemesis: 'connection', time: '8s', out };
			const [first, second] = [await run(options), await run(options)];
			expect(first.history.count().info).toBeGreaterThan(0);
			expect(second.verdict).toMatchObject({ valid: true, traceHash: first.verdict.traceHash });
		});

		it('are an error if they hit no request', async () => {
			const schedule = 'at 1500ms connection-reset for 0.001ms';
			await expect(run({ system: gateway(''), seed: 1, schedule, out })).rejects.toThrow('hit no connection');
		});
	},
);
