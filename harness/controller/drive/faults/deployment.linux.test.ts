import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { run } from '../../../../library/run.ts';
import { whyNoPython } from '../../../runtimes/simulation/linux/fixtures/python.ts';
import { deployed } from './fixtures/deployed.ts';

const out = mkdtempSync(join(tmpdir(), 'faultline-deployment-'));
afterAll(() => rmSync(out, { recursive: true }));

const runWith = (schedule: string, bug = '') => run({ system: deployed(bug), seed: 1, schedule, out });

const logOf = ({ directory }: { readonly directory?: string }): string =>
	readFileSync(join(directory!, 'nodes/store.log'), 'utf8');

describe.skipIf(whyNoPython !== undefined)('a deployment (needs Python and the simulation)', () => {
	describe('faults', () => {
		const bugs = [
			['truncates-on-stop', 'at 1s stop store for 100ms', 'lost'],
			['pid-file', 'at 1300ms crash-same-pids store for 100ms', 'failed-start'],
			['resolves-once', 'at 1600ms new-address store for 100ms', 'no-recovery'],
			['new-format', 'at 2s upgrade for 100ms', 'lost'],
			['wall-clock', 'every 700ms clock-rewind store for 300ms', 'lost'],
		] as const;

		it.each(bugs)('show the bug %s with `%s`', async (bug, schedule, type) => {
			const { verdict } = await runWith(schedule, bug);
			const types = Object.values(verdict.checkers).flatMap(({ anomalies }) => anomalies.map((one) => one.type));
			expect(types).toContainEqual(expect.stringContaining(type));
		});

		it('do not accuse the correct form, and repeat', async () => {
			const schedule = [...bugs.map(([, statement]) => statement), 'at 2500ms downgrade for 100ms'].join(';');
			const first = await runWith(schedule);
			const second = await runWith(schedule);
			expect(second.verdict).toMatchObject({ valid: true, traceHash: first.verdict.traceHash });
		});

		it('show data that the old build cannot read only with a downgrade', async () => {
			const upgrade = 'at 1s upgrade for 100ms';
			expect((await runWith(upgrade, 'one-way')).verdict.valid).toBe(true);
			expect((await runWith(`${upgrade}; at 2s downgrade for 100ms`, 'one-way')).verdict.valid).toBe(false);
		});

		it('start the new build at once without `for`', async () => {
			const { verdict } = await runWith('at 2s upgrade');
			const { verdict: explicit } = await runWith('at 2s upgrade for 100ms');
			expect([verdict.valid, verdict.traceHash]).toEqual([true, explicit.traceHash]);
		});

		it('upgrade all nodes of roles', async () => {
			const { verdict } = await runWith('at 2s upgrade all for 100ms', 'new-format');
			expect(verdict.valid).toBe(false);
		});

		it('are in the story, although no client talks to the node that they hit', async () => {
			const { story } = await runWith('at 2s upgrade for 100ms', 'new-format');
			const steps = story?.steps.map(({ text }) => text);
			expect(steps).toContain('store is shut down, to get the new build (SIGTERM)');
		});

		it('give new process ids after an ordinary kill', async () => {
			expect((await runWith('at 1s crash store for 100ms', 'pid-file')).verdict.valid).toBe(true);
		});
	});

	describe('a stop that takes time', () => {
		it('does not delay other statements', async () => {
			const result = await runWith('at 1s stop store for 100ms; at 1100ms crash store for 100ms', 'slow-stop');
			expect(result.faults[0]).toMatchObject({ time: 1.1e9, fault: { kind: 'crash' } });
			expect(logOf(result)).not.toContain('flushed');
		});

		it.each(['at 900ms pause store; at 1s stop store', 'at 1s stop store; at 1100ms pause store'])(
			'gives the program its grace period in `%s`',
			async (schedule) => expect(logOf(await runWith(schedule, 'slow-stop'))).toContain('flushed'),
		);

		it('does not delay the healing of other faults', async () => {
			const { faults } = await runWith('at 0s pause api; at 2900ms stop store', 'slow-stop');
			expect(faults.find(({ type }) => type === 'heal')).toMatchObject({ time: 3e9, fault: { kind: 'pause' } });
		});
	});

	it('is invalid if a server crashes once without a fault', async () => {
		const { verdict } = await runWith('at 2900ms pause api', 'segfaults');
		expect(verdict.checkers['exits']?.anomalies[0]?.message).toContain('store exited with code 139 (SIGSEGV)');
	});

	describe('triggers', () => {
		it('crash a node at each matching line, before it answers', async () => {
			const result = await runWith('when store logs /saved [35]$/: crash it for 100ms');
			expect(result.history.count().info).toBeGreaterThanOrEqual(2);
			expect(result.faults.filter(({ type }) => type === 'inject')).toHaveLength(2);
			expect(result.verdict.valid).toBe(true);
		});

		it('crash a node within a rename, so that it logs nothing of it', async () => {
			const log = logOf(await runWith('once when store renames state.json: crash it for 100ms'));
			expect(log).not.toMatch(/saved 1$/m);
			expect(log).toMatch(/saved 2$/m);
		});

		it('hit another node when a request is sent', async () => {
			const { faults } = await runWith('once when api sends "POST /3 ": pause store for 100ms');
			expect(faults).toMatchObject([{ type: 'inject', fault: { kind: 'pause', nodes: ['store'] } }, { type: 'heal' }]);
		});

		it.each([
			['when stor logs saved: crash it', 'Did you mean `store`?'],
			['when store prints saved: crash it', '`logs`'],
			['when store logs /(/: crash it', 'a valid regular expression'],
			['when store logs never: crash it', 'it never happened that store logs never'],
			['when store logs never: pause api', 'found no target'],
			['at 1s upgrade api for 1s', 'needs a second build'],
			['at 1s downgrade for 1s', 'upgraded before'],
		])('refuse `%s`', async (schedule, message) => {
			await expect(runWith(schedule)).rejects.toThrow(message);
		});
	});
});
