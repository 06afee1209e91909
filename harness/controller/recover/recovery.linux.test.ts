import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { run, type TestDefinition } from '../../../index.ts';
import { whyNoPython } from '../../runtimes/simulation/linux/fixtures/python.ts';
import { pathOf, serverWith } from './fixtures/systems.ts';

const powerFailure = 'at 1s crash-lost n1 for 100ms';

async function verdictOf(system: TestDefinition['system'], settings: Partial<TestDefinition> = {}) {
	return (await run({ system, runtime: 'sim', seed: 1, schedule: powerFailure, ...settings })).verdict;
}

const anomaly = (type: string, message: RegExp) => ({
	valid: false,
	checkers: { recovery: { anomalies: [{ type, message: expect.stringMatching(message) }] } },
});
const undecided = (checker: string, reason: RegExp) => ({
	valid: 'unknown',
	checkers: { [checker]: { reason: expect.stringMatching(reason) } },
});

describe.skipIf(whyNoPython !== undefined)('after a power failure', () => {
	it('a server that recovers is valid', async () => {
		const { valid, checkers } = await verdictOf(serverWith('correct'));
		expect({ valid, checkers: Object.keys(checkers) }).toEqual({ valid: true, checkers: ['progress'] });
	});

	it('a server that never starts again is invalid, with the fault and its log', async () => {
		expect(await verdictOf(serverWith('stale-lock'))).toMatchObject(
			anomaly('failed-start', /after `crash` at 1\.000 s.* \d\d starts.*lock exists/s),
		);
	});

	it('a server that hangs at its start gets another start, even if the clients stop at once', async () => {
		expect(await verdictOf(serverWith('hangs'), { recovery: '0s' })).toMatchObject(
			anomaly('failed-start', /in 2 starts.*waiting for a lock/s),
		);
		expect(await verdictOf(serverWith('hangs-once'))).toMatchObject(
			undecided('recovery', /to review: recovery by a further restart/),
		);
	});

	it('a kind of operation that never works again is invalid, without the checker `progress` too', async () => {
		expect(await verdictOf(serverWith('half-broken', { checker: 'statistics' }))).toMatchObject(
			anomaly('no-recovery', /^`read` had worked.*another restart of n1: status 503.*`crash` at 1\.000 s.*listening/s),
		);
	});

	it('clients go on after a healing that takes longer than the recovery time', async () => {
		const system = serverWith('ignores-stop', { checker: 'statistics' });
		expect(await verdictOf(system, { schedule: 'at 1s stop n1 for 100ms' })).toMatchObject(
			anomaly('no-recovery', /status 500/),
		);
	});

	it('a server that answers with status 401 is not accused', async () => {
		expect((await verdictOf(serverWith('forgets-sessions'))).valid).toBe('unknown');
	});

	it('a server that waits for a lease is not accused', async () => {
		expect(await verdictOf(serverWith('lease'))).toMatchObject(
			undecided('recovery', /to review: recovery within \d+s/),
		);
		const allow = ['exit of a node with code 1: the lease has not expired'];
		expect((await verdictOf(serverWith('lease'), { recoveryLimit: '60s', rate: 2, allow })).valid).toBe(true);
	});

	it('a recovery of 15 s is to review, until the user allows it or sets a limit', async () => {
		const slow = serverWith('slow');
		expect(await verdictOf(slow)).toMatchObject(undecided('recovery', /to review: recovery within 30s/));
		expect(await verdictOf(slow, { recovery: '20s' })).toMatchObject(
			undecided('progress', /to review: recovery within 25s/),
		);
		expect((await verdictOf(slow, { allow: ['recovery within 30s'] })).valid).toBe(true);
		expect((await verdictOf(slow, { recoveryLimit: '25s' })).valid).toBe(true);
		expect((await verdictOf(slow, { recoveryLimit: '5s' })).checkers['progress']?.valid).toBe(false);
		expect(await verdictOf(slow, { recoveryLimit: '5s', recovery: '1s' })).toMatchObject(
			anomaly('no-progress', /The limit is 5\.000 s/),
		);
	});

	it('a Maelstrom node that never starts again is invalid', async () => {
		const settings = { workload: 'echo', nodes: 1, time: '2s', rate: 10, schedule: 'at 1s crash-lost n0 for 100ms' };
		expect(await verdictOf(`${pathOf('node.py')} stale-lock`, settings)).toMatchObject(
			anomaly('failed-start', /lock exists/),
		);
	});
});

describe.skipIf(whyNoPython !== undefined)('not the fault of the program', () => {
	it('a run does not wait six minutes for a node that refuses damaged files', async () => {
		const out = mkdtempSync(join(tmpdir(), 'faultline-recovery-'));
		onTestFinished(() => rmSync(out, { recursive: true }));
		const schedule = 'at 1s disk-truncate n1 for 100ms';
		const { verdict, directory } = await run({ system: serverWith('checks-files'), seed: 1, schedule, out });
		const refusals = readFileSync(join(directory!, 'nodes/n1.log'), 'utf8').match(/data is damaged/g);
		expect(verdict).toMatchObject(
			undecided('recovery', /did not come up in 3 starts, within \d+\.\d+ s without faults/),
		);
		expect(refusals?.length).toBeLessThan(10);
	});

	it('it refuses files that a fault has damaged, unless it promises to tolerate that', async () => {
		const settings = { schedule: 'at 1s disk-truncate n1 for 100ms' };
		expect(await verdictOf(serverWith('checks-files'), settings)).toMatchObject(
			undecided('recovery', /does not promise to survive/),
		);
		expect(await verdictOf(serverWith('checks-files', { tolerates: ['disk-truncate'] }), settings)).toMatchObject(
			anomaly('failed-start', /data is damaged/),
		);
	});

	it('the client has a wrong path', async () => {
		expect(await verdictOf(serverWith('correct', { path: '/no-such-path' }), { recoveryLimit: '1s' })).toMatchObject(
			undecided('progress', /no operation ever succeeded/),
		);
	});

	it('a fault of the network is refused for a single node', async () => {
		const running = run({ system: serverWith('correct'), runtime: 'sim', nemesis: 'loss' });
		await expect(running).rejects.toThrow('a single node would not notice it');
	});

	it('a Maelstrom node opens a port', async () => {
		const system = pathOf('node.py');
		const { verdict } = await run({
			system,
			runtime: 'sim',
			workload: 'echo',
			nodes: 1,
			nemesis: 'none',
			time: '1s',
			seed: 1,
		});
		expect(verdict.valid).toBe(true);
	});

	it('disk-read-error is refused, because the program would not notice it', async () => {
		const running = run({ system: serverWith('correct'), runtime: 'sim', nemesis: 'disk-read-error' });
		await expect(running).rejects.toMatchObject({
			name: 'UsageError',
			message: expect.stringContaining('the program would never'),
		});
	});
});
