import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { registry } from '../../../../registry.ts';
import { recordScenario } from '../../../controller/plan/scenario/record-scenario.ts';
import { resolveOptions } from '../../../controller/prepare/resolve-options.ts';
import { activeFaults } from '../../../controller/replay/halt-state.ts';
import { replay } from '../../../controller/replay/replay.ts';
import { runTest } from '../../../controller/run-test.ts';
import { versions } from '../../../controller/store/versions.ts';
import type { TestOptions } from '../../../model/index.ts';
import { simulation } from '../../../runtimes/index.ts';
import { ReplaySession } from './session.ts';

const environment = { registry, runtime: simulation, versions };
const withNemeses = optionsWith(['partition', 'crash']);

function optionsWith(nemeses: readonly string[]): TestOptions {
	const given = { system: 'raft', nodeCount: 3, timeMs: 2_000, recoveryMs: 500, nemeses };
	return resolveOptions(given, registry, () => '5');
}

async function hashOf(options: TestOptions): Promise<string | null> {
	return (await runTest(options, environment)).verdict.traceHash;
}

describe('a session', () => {
	it('goes through a run in both directions, without an effect on it', async () => {
		const session = new ReplaySession(withNemeses, environment);
		await session.goTo(1.2e9);
		const { cluster, history } = session.halt;
		const hash = cluster.traceHash();
		const events = history.length;
		using files = cluster.openFiles('n1');
		expect(await files.execute(['grep', '-q', 'entry', 'raft.wal'])).toBe(0);
		expect(await files.execute(['rm', 'raft.wal'])).toBe(0);
		await session.goTo(0.7e9);
		expect(session.halt.history.length).toBeLessThan(events);
		await session.goTo(1.2e9);
		expect(session.halt.cluster.traceHash()).toBe(hash);
		await expect(session.goTo(60e9)).rejects.toThrow('Expected a time within the run, which ends after 2.');
		expect(session.halt.cluster.traceHash()).toBe(hash);
		expect((await session.end()).verdict.traceHash).toBe(await hashOf(withNemeses));
	});

	it.each([
		['with nemeses', withNemeses],
		['without faults', optionsWith([])],
	])('adds a fault to a run %s, which changes nothing before, and which a schedule repeats', async (_, options) => {
		const session = new ReplaySession(options, environment);
		await session.goTo(1e9);
		const before = [...session.halt.history.events()];
		await expect(session.inject('crsh n1')).rejects.toThrow('Did you mean `crash`?');
		await session.inject('crash n1 for 300ms');
		expect([...session.halt.history.events()]).toEqual(before);
		expect(session.halt.cluster.view('n1').condition).toBe('down');
		const { traceHash } = (await session.end()).verdict;
		expect(traceHash).not.toBe(await hashOf(options));
		expect(traceHash).toBe(await hashOf({ ...options, schedule: 'at 1s crash n1 for 300ms' }));
	});

	it('adds a fault to a shrunk run, and stores the result, because no command line can express it', async () => {
		const recorded = await runTest(withNemeses, environment);
		const options = { ...withNemeses, nemeses: [], scenario: recordScenario(recorded) };
		const session = new ReplaySession(options, environment);
		await session.goTo(1e9);
		const before = [...session.halt.history.events()];
		const crashesNow = (): boolean =>
			activeFaults(session.halt).some(({ time, fault }) => time === 1e9 && fault.kind === 'crash');
		await expect(session.inject('crash n7')).rejects.toThrow('n7');
		await session.inject('crash n1 for 300ms');
		expect([...session.halt.history.events()]).toEqual(before);
		expect(crashesNow()).toBe(true);
		await session.goTo(1.1e9);
		await session.inject('heal');
		expect(activeFaults(session.halt)).toEqual([]);
		const out = mkdtempSync(join(tmpdir(), 'faultline-session-'));
		const { verdict, directory = '' } = await session.end(out);
		const { replayed, identical } = await replay(directory, environment);
		rmSync(out, { recursive: true });
		expect(identical).toBe(true);
		expect(replayed.verdict.traceHash).toBe(verdict.traceHash);
		expect(verdict.traceHash).not.toBe(await hashOf(options));
	});
});
