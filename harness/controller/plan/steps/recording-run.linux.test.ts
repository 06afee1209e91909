import { describe, expect, it } from 'vitest';
import { run, shrink, type TestDefinition } from '../../../../index.ts';
import type { RunRecord, ServerContext } from '../../../model/index.ts';
import { whyNoPython } from '../../../runtimes/simulation/linux/fixtures/python.ts';
import { serverWith } from '../../recover/fixtures/systems.ts';
import { recordScenario } from '../scenario/record-scenario.ts';
import { lacksLogStore, useLogStore } from './fixtures/log-store.ts';

const at = (faultPoint: string, occurrence: number, action: string): string =>
	`when n1 reaches "${faultPoint}" ${occurrence} times: ${action}`;
const inCompaction = at('serving sync log-store/new', 1, 'kill');
const failedSync = (occurrence: number): string => at('serving sync log-store/log', occurrence, 'fail EIO');

function faultsOf({ faults }: RunRecord): readonly string[] {
	return faults
		.filter(({ type }) => type === 'inject')
		.map(({ fault }) => (fault.kind !== 'crash' ? fault.kind : fault.unsynced ? 'power failure' : 'kill'));
}

function resultOf({ verdict }: RunRecord): string {
	const [anomaly] = Object.values(verdict.checkers).flatMap(({ anomalies }) => anomalies);
	return anomaly?.type ?? String(verdict.valid);
}

describe.skipIf(lacksLogStore())('--steps with a store', () => {
	const commandOf = useLogStore();
	const runSteps = (mode: string, schedule?: string, more: Partial<TestDefinition> = {}) =>
		run({ system: commandOf(mode), workload: 'store', steps: 20, seed: 1, ...(schedule && { schedule }), ...more });

	it('kills and stops the node, and its scenario has all operations and faults', async () => {
		const first = await runSteps('correct');
		expect([resultOf(first), faultsOf(first)]).toEqual(['true', ['kill', 'stop']]);
		const { operations, finalOperations, faults } = recordScenario(first);
		expect([operations.length, finalOperations.length, faults.length]).toEqual([first.history.count().ok, 0, 2]);
		expect((await runSteps('correct')).verdict.traceHash).toBe(first.verdict.traceHash);
	});

	it.each([
		['the first start', at('first-start rename log-store/log', 1, 'power-failure lost'), ['power failure', 'kill']],
		['the shutdown', at('shutdown write log-store/new', 1, 'kill'), ['kill', 'kill', 'stop', 'kill']],
		['a recovery', at('recovery write log-store/new', 1, 'fail ENOSPC'), ['kill', 'syscall-error', 'kill', 'kill']],
		['a sync', failedSync(5), ['syscall-error', 'kill', 'power failure']],
		[
			'the recovery check',
			`${inCompaction}; ${at('recovery sync log-store/new', 1, 'kill')}`,
			['kill', 'kill', 'kill'],
		],
	])('checks the recovery after a fault in %s', async (_, schedule, faults) => {
		const injected = await runSteps('correct', schedule);
		expect([resultOf(injected), faultsOf(injected)]).toEqual(['true', faults]);
	});

	it('cuts the power right after an operation that has ignored a failed sync', async () => {
		const ignored = await runSteps('ignores-sync', failedSync(5));
		expect([ignored.verdict.valid, faultsOf(ignored)[1]]).toEqual([false, 'power failure']);
	});

	it('finds a write that a restart has appended to pages whose sync had failed', async () => {
		expect((await runSteps('trusts-cache', failedSync(5))).verdict.valid).toBe(false);
	});

	it.each([
		['fails-once', 'true'],
		['exits', 'failed-start'],
		['sleeps', 'failed-start'],
		['spins', 'failed-start'],
		['reads-clock', 'endless-loop'],
	])('judges a recovery that %s: %s', async (mode, result) => {
		expect(resultOf(await runSteps(mode, inCompaction, { allow: ['exit of a node with code 1'] }))).toBe(result);
	});

	it('shrinks a failure', async () => {
		const failed = await runSteps('compacts-in-place', at('serving create log-store/log', 1, 'kill'));
		const shrunk = await shrink(failed, { budget: '60s' });
		expect([failed.verdict.valid, resultOf(shrunk.run), faultsOf(shrunk.run)]).toEqual([
			false,
			resultOf(failed),
			['kill'],
		]);
		expect(shrunk.run.history.length).toBeLessThan(failed.history.length);
	});

	it('refuses faults that need a time', async () => {
		await expect(runSteps('correct', 'at 1s crash n1')).rejects.toThrow(/only with triggered faults/);
		await expect(runSteps('correct', undefined, { nemesis: ['pause'] })).rejects.toThrow(/--nemesis pause/);
		await expect(run({ system: 'raft', steps: 5 })).rejects.toThrow(/only for a Linux program/);
	});
});

describe.skipIf(whyNoPython !== undefined)('--steps with a server', () => {
	const runSteps = (mode: string, more: Partial<TestDefinition> = {}) =>
		run({ system: serverWith(mode), steps: 6, concurrency: 1, seed: 1, ...more });

	it('sends no operation before the server is ready, however long that takes', async () => {
		const { verdict } = await runSteps('lease', { allow: ['exit of a node with code 1: the lease has not expired'] });
		expect([verdict.valid, verdict.operations.fail, verdict.operations.info]).toEqual([true, 0, 0]);
	});

	it('finds a server that hangs before it listens', async () => {
		expect(resultOf(await runSteps('hangs'))).toBe('failed-start');
	});

	it('gives the error of an `isReady` that fails after a restart', async () => {
		const isReady = async ({ node, http }: ServerContext): Promise<boolean> => {
			if ((await http(node, 'GET', '/read')).status !== 200) throw new Error('the table is missing');
			return true;
		};
		const { verdict } = await runSteps('half-broken', { system: serverWith('half-broken', { program: { isReady } }) });
		expect(verdict.checkers['recovery']?.anomalies).toMatchObject([
			{
				type: 'failed-start',
				message: expect.stringMatching(/`isReady` of its program fails: .*the table is missing/),
			},
		]);
	});

	it('finds a kind of operation that never works again', async () => {
		expect(resultOf(await runSteps('half-broken'))).toBe('no-recovery');
	});
});

describe.skipIf(lacksLogStore())('a store that fails for good after a restart', () => {
	const commandOf = useLogStore(new URL('fixtures/locked-store.c', import.meta.url));

	it.each(['get', 'delete'])('has not recovered if it fails each `%s`', async (request) => {
		const { verdict } = await run({ system: commandOf(request), workload: 'store', steps: 60, seed: 1 });
		expect(verdict.checkers['recovery']?.anomalies[0]).toMatchObject({ type: 'no-recovery' });
	});
});
