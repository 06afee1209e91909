import { describe, expect, it } from 'vitest';
import { run } from '../../../index.ts';
import { jobs } from '../../../tools/pinned-runs/fixtures/servers.ts';
import type { Nemesis } from '../../model/index.ts';
import { whyNoPython } from '../../runtimes/simulation/linux/fixtures/python.ts';
import { lacksLogStore, useLogStore } from '../plan/steps/fixtures/log-store.ts';

describe.skipIf(lacksLogStore())('a fault outside the promise', () => {
	const fileStore = useLogStore(new URL('../../../tools/pinned-runs/fixtures/file-store.c', import.meta.url));
	const verdictOf = async (bug: string, schedule: string, more = {}) => {
		const test = { workload: 'store', time: '3s', recovery: '1s', rate: 20, seed: 1 };
		return (await run({ system: fileStore(bug), schedule, ...test, ...more })).verdict;
	};
	const found = (checker: string, type: string) => ({
		valid: false,
		checkers: { [checker]: { anomalies: [{ type }] } },
	});

	it('does not excuse an earlier bug', async () => {
		const verdict = await verdictOf('corrupt', 'at 2800ms disk-bit-flip n1 for 100ms');
		expect(verdict.checkers['store']?.anomalies[0]).toMatchObject({ type: 'corrupt-value' });
	});

	it.each([
		'at 200ms disk-write-error n1 for 200ms; at 2800ms crash n1 for 100ms',
		'at 2800ms disk-truncate n1 for 100ms',
	])('does not excuse a bug that needs only a kill: %s', async (schedule) => {
		expect(await verdictOf('lock', schedule)).toMatchObject(found('recovery', 'failed-start'));
	});

	it('makes an anomaly unknown if it needs that fault, until the fault is included', async () => {
		const wipe = 'at 2800ms disk-wipe n1 for 100ms';
		expect((await verdictOf('none', wipe)).checkers['store']).toMatchObject({
			valid: 'unknown',
			reason: expect.stringContaining('add `--include-faults disk-wipe`'),
		});
		expect(await verdictOf('none', wipe, { includeFaults: ['disk-wipe'] })).toMatchObject({ valid: false });
	});

	it('is replaced by a kill at the same fault point if it is a power failure', async () => {
		const schedule = 'when n1 reaches "serving sync ." 3 times: power-failure lost';
		const verdict = await verdictOf('lock', schedule, { excludeFaults: ['power-failure'] });
		expect(verdict).toMatchObject(found('recovery', 'failed-start'));
	});
});

describe.skipIf(whyNoPython !== undefined)('a clock that is ahead', () => {
	const ahead = (offsetMs: number): Nemesis => ({
		name: 'ahead',
		description: 'sets the clock forward',
		kinds: ['clock-step'],
		choose: ({ nodes }) => ({ kind: 'clock-step', nodes, offsetMs }),
	});
	const verdictOf = async (bug: 'none' | 'drops', offsetMs: number) =>
		(await run({ system: jobs(bug), nemesis: ahead(offsetMs), rate: 20, seed: 1 })).verdict;
	const minutes = 200_000;
	const days = 2e8;

	it('postpones work, which is no anomaly', async () => {
		expect(await verdictOf('none', minutes)).toMatchObject({
			valid: true,
			checkers: {
				'exactly-once': { valid: true },
				'background-work': { remark: expect.stringContaining('200.000 s') },
			},
		});
	});

	it('leaves work to review that is postponed for longer than the run can wait', async () => {
		expect(await verdictOf('none', days)).toMatchObject({
			valid: 'unknown',
			checkers: { 'exactly-once': { toReview: [{ behavior: 'work postponed by a clock: lost-effect' }] } },
		});
	});

	it('or behind makes the run unknown only if the missing work needs it', async () => {
		expect(await verdictOf('drops', -days)).toMatchObject({ valid: false });
		expect((await verdictOf('none', -days)).valid).not.toBe(false);
	});

	it.each([minutes, days])('by %d ms does not excuse a job that is dropped', async (offsetMs) => {
		expect(await verdictOf('drops', offsetMs)).toMatchObject({ valid: false });
	});
});
