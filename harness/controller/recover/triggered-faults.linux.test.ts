import { describe, expect, it } from 'vitest';
import { run, type TestDefinition } from '../../../index.ts';
import { registry } from '../../../registry.ts';
import { candidateOf } from '../../campaign/shrink/trials/repeat.ts';
import type { Action, RunRecord } from '../../model/index.ts';
import { createSimulation } from '../../runtimes/index.ts';
import { python, whyNoPython } from '../../runtimes/simulation/linux/fixtures/python.ts';
import { runTest } from '../run-test.ts';
import { versions } from '../store/versions.ts';
import { pathOf, serverWith } from './fixtures/systems.ts';

const counter = (mode: string) =>
	serverWith(mode, { program: { command: () => [python, '-IS', pathOf('counter.py'), mode] } });

function runWith(mode: string, schedule: string, settings: Partial<TestDefinition> = {}) {
	return run({ system: counter(mode), runtime: 'sim', seed: 1, schedule, ...settings });
}

function asScenario(mode: string, original: RunRecord, checkers?: readonly string[]): Promise<RunRecord> {
	const own = { ...registry, systems: [{ ...counter(mode), name: original.options.system }] };
	return runTest(candidateOf(original), {
		registry: own,
		versions,
		runtime: createSimulation(),
		...(checkers && { checkers }),
	});
}

const anomaly = (type: string, message: RegExp) => ({
	valid: false,
	checkers: { recovery: { anomalies: [{ type, message: expect.stringMatching(message) }] } },
});

describe.skipIf(whyNoPython !== undefined)('a triggered fault', () => {
	it('leaves the run unchanged until it is injected, and its scenario is the same run', async () => {
		const plain = await run({ system: counter('correct'), runtime: 'sim', seed: 1 });
		const injected = await runWith(
			'correct',
			`when n1 reaches "first-start rename config": power-failure lost
			when n1 reaches "serving sync new" 4 times: kill
			when n1 reaches "recovery read config" 2 times: power-failure for 10ms
			at 1500ms stop n1 for 100ms; when n1 reaches "shutdown write new": kill`,
		);
		expect(injected.verdict.valid).toBe(true);
		expect(injected.faults.filter(({ type }) => type === 'inject')).toHaveLength(5);
		expect(injected.faults[0]!.time).toBeLessThan(0);
		expect(candidateOf(injected).scenario.faults[2]?.fault).toMatchObject({ at: { call: 'sync', occurrence: 1 } });
		const eventsOf = ({ history, faults }: RunRecord) => [...history.events(), ...faults.map(({ time }) => time)];
		expect(eventsOf(await asScenario('correct', injected))).toEqual(eventsOf(injected));

		const late = await runWith('correct', 'when n1 reaches "serving answer add" 5 times: kill');
		const before = ({ history }: RunRecord) => [...history.events()].filter(({ time }) => time < late.faults[0]!.time);
		expect(before(late).length).toBeGreaterThan(10);
		expect(before(late)).toEqual(before(plain));
	});

	it('is an error if the fault point is never reached, unless idle nemeses are allowed', async () => {
		const schedule = 'when n1 reaches "serving truncate count": kill';
		await expect(runWith('correct', schedule)).rejects.toMatchObject({
			reason: 'fault-not-injected',
			message: expect.stringMatching(/never reached "serving truncate count".*"serving rename count" \d+ times/s),
		});
		const { verdict } = await runWith('correct', schedule, { idleNemeses: 'allowed' });
		expect(verdict.nemesesWithoutTarget).toEqual([schedule]);
	});

	describe('in the first start', () => {
		const schedule = 'when n1 reaches "first-start create config": kill';

		it('is invalid if the server never starts afterwards', async () => {
			const injected = await runWith('empty-config', schedule, { recoveryLimit: '5s' });
			expect(injected.verdict).toMatchObject(
				anomaly('failed-start', /killed right after it creates config in its first start.*ValueError/s),
			);
			// The fixed program never reaches the fault point.
			expect((await asScenario('correct', injected, ['recovery'])).verdict.valid).toBe(true);
		});

		it('does not accuse a server that never starts without it either', async () => {
			await expect(runWith('never-starts', schedule, { recoveryLimit: '5s' })).rejects.toThrow(
				/does not start.*unknown option/s,
			);
		});

		it('is valid if only one start fails and that is allowed, or if the start hangs after an error', async () => {
			const allow = ['exit of a node with code 1: found a temporary file'];
			const once = await runWith('fails-once', 'when n1 reaches "first-start write new": kill', { allow });
			expect(once.verdict.valid).toBe(true);
			const { verdict, faults } = await runWith('hangs', 'when n1 reaches "first-start write new": fail ENOSPC');
			expect([verdict.valid, faults.at(-1)?.nemesis]).toEqual([true, 'restart-after-error']);
		});
	});

	it('is invalid if no operation ever works after it, but only if they work without it', async () => {
		const schedule = 'when n1 reaches "serving create count": kill';
		expect((await runWith('empty-count', schedule)).verdict).toMatchObject(
			anomaly('no-recovery', /`add`.*status 500/s),
		);
		expect((await runWith('never-adds', schedule)).verdict).toMatchObject({
			valid: 'unknown',
			checkers: { recovery: { reason: expect.stringContaining('none succeeds without faults either') } },
		});
	});

	it('is valid if the server hangs after an injected error until the end of the faults', async () => {
		const schedule = 'when n1 reaches "serving write new" 2 times: fail ENOSPC';
		const { verdict, faults } = await runWith('hangs', schedule, { recovery: '1s', operationTimeout: '5s' });
		expect([verdict.valid, faults.at(-1)?.nemesis]).toEqual([true, 'restart-after-error']);
	});

	it.each([
		['until the next start', 'correct', []],
		['for good', 'never-compacts', ['failed-action']],
	])('judges an action that fails after an injected error %s', async (_, mode, types) => {
		const compact: Action = {
			async run({ node, http }) {
				const { status } = await http(node, 'GET', '/compact');
				if (status !== 200) throw new Error(`status ${status}`);
			},
		};
		const schedule = 'at 500ms compact n1; when n1 reaches "serving rename compacted": fail EIO';
		const system = { ...counter(mode), actions: { compact } };
		const { verdict } = await run({ system, runtime: 'sim', seed: 1, schedule });
		expect(Object.values(verdict.checkers).flatMap(({ anomalies }) => anomalies.map(({ type }) => type))).toEqual(
			types,
		);
		expect(verdict.valid).toBe(types.length === 0);
	});

	it.each(['aborts', 'read-only'])('is valid if an injected error leaves the server like this: %s', async (mode) => {
		const injected = await runWith(mode, 'when n1 reaches "serving write new" 2 times: fail ENOSPC', {
			recovery: '5s',
		});
		expect(injected.verdict.valid).toBe(true);
		expect(injected.history.count().fail + injected.history.count().info).toBeGreaterThan(0);
	});
});
