import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, describe, expect, it } from 'vitest';
import { campaign } from '../../../library/campaign.ts';
import { run } from '../../../library/run.ts';
import { serviceWorkloads } from '../../../systems/index.ts';
import { set } from '../../../systems/servers/shared/workloads.ts';
import { fromFunction } from '../../generator/index.ts';
import {
	asyncClient,
	connectionEffects,
	connectionFaultKinds,
	defineSystem,
	faultPointCoverageOf,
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

/** It gets two writes, and then only reads. */
function register(bug: string): System {
	const program = fileURLToPath(new URL('fixtures/late_write.py', import.meta.url));
	const role = (name: string) => ({ command: [python, '-S', program, name], port: 8080, env: { BUG: bug } });
	return defineSystem({
		name: 'register',
		nodes: { api: role('api'), store: { ...role('store'), external: true } },
		createClient: asyncClient(({ http }) => ({
			async invoke({ f, value }) {
				const { text } = await (f === 'write' ? http('api', 'PUT', `/${value}`) : http('api', 'GET', '/'));
				return { type: 'ok', value: f === 'write' ? value : JSON.parse(JSON.parse(text)) };
			},
		})),
		operations: () =>
			fromFunction((_, index) => (index < 2 ? { f: 'write', value: index } : { f: 'read', value: null })),
		check: [{ checker: 'linearizability', options: { model: 'register' } }],
		defaults: { timeMs: 2000, recoveryMs: 500, rate: 10, concurrency: 1 },
	});
}

async function anomaliesOf(
	bug: string,
	options: Omit<Parameters<typeof run>[0], 'system'>,
): Promise<readonly string[]> {
	const { verdict } = await run({ system: gateway(bug), seed: 1, out, ...options });
	return Object.values(verdict.checkers).flatMap(({ anomalies }) => anomalies.map((one) => one.type));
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
			['retries-timeout', 'late-request', 'duplicate'],
			['gives-up', 'outage', 'lost'],
		])('show the bug %s with %s', async (bug, effect, type) => {
			const schedule = `when api reaches "serving request POST /set": ${effect}`;
			expect(await anomaliesOf(bug, { steps: 10, restarts: 'off', schedule })).toContainEqual(
				expect.stringContaining(type),
			);
		});

		it.each([
			['short-request', 'connection-truncated-request'],
			['ignores-dns', 'dns-error'],
		])('show the bug %s with the nemesis %s', async (bug, nemesis) => {
			const options = { nemesis, time: '3s', rate: 20 };
			expect([(await anomaliesOf(bug, options)).length > 0, await anomaliesOf('', options)]).toEqual([true, []]);
		});

		it('show a service that takes a truncated answer for the whole', async () => {
			const schedule = 'when api reaches "serving request GET /set": truncated-answer';
			const options = { seed: 1, steps: 10, restarts: 'off', workload: 'set', schedule, out } as const;
			const verdictOf = async (bug: string) =>
				(await run({ system: { ...gateway(bug), workloads: serviceWorkloads }, ...options })).verdict.valid;
			expect([await verdictOf('short-answer'), await verdictOf('')]).toEqual([expect.not.toBeOneOf([true]), true]);
		});

		it('show a write that arrives after its retry and a later write', async () => {
			const schedule = 'when api reaches "serving request PUT /N/N": late-request for 1s';
			const verdictOf = async (bug: string) =>
				(await run({ system: register(bug), seed: 1, schedule, out })).verdict.valid;
			expect([await verdictOf('1'), await verdictOf('')]).toEqual([false, true]);
		});

		it('do not need an outage for a single refusal, which a retry survives', async () => {
			const schedule = 'when api reaches "serving request POST /set": http-503';
			expect(await anomaliesOf('gives-up', { steps: 10, restarts: 'off', schedule })).toEqual([]);
		});

		it('delay a lookup until the healing', async () => {
			const { history } = await run({ system: gateway(''), seed: 1, schedule: 'at 500ms dns-slow api for 1s', out });
			const ends = [...history.events()].filter(({ type }) => type === 'ok').map(({ time }) => time);
			expect([history.count().info, ends.filter((time) => time > 0.6e9 && time < 1.5e9)]).toEqual([0, []]);
		});

		it('are each tried at each request, and do not accuse the correct form', async () => {
			const report = await campaign({ systems: [gateway('')], seeds: 1, faultPoints: 'all', out });
			const [coverage] = faultPointCoverageOf(report.faultPointReports ?? []);
			expect([coverage!.failures, coverage!.undecided, report.passed]).toEqual([[], [], true]);
			const ofTcp = connectionEffects.filter((effect) => !effect.startsWith('dns-')).toSorted();
			expect(
				coverage!.faultPoints.map(({ sender, target, tried }) => [sender, target, tried.toSorted()]).sort(),
			).toEqual([
				['api', 'DNS store', ['dns-error', 'dns-slow']],
				['api', 'GET /set', ofTcp],
				['api', 'POST /set', ofTcp],
			]);
		});

		it('hit clients and nodes at random times, and repeat', async () => {
			const options = { system: gateway(''), seed: 1, nemesis: 'connection', time: '8s', out };
			const first = await run(options);
			const second = await run(options);
			expect(first.history.count().info).toBeGreaterThan(0);
			expect(second.verdict).toMatchObject({ valid: true, traceHash: first.verdict.traceHash });
		});

		it('are an error if they hit no request', async () => {
			const schedule = 'at 1500ms connection-reset for 0.001ms';
			await expect(run({ system: gateway(''), seed: 1, schedule, out })).rejects.toThrow('hit no connection');
		});
	},
);
