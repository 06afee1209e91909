import { expect, it, onTestFinished, vi } from 'vitest';
import { run } from '../../../library/run.ts';
import { LockTable } from '../transactions/locks.ts';

const test = {
	system: 'three-phase-commit',
	workload: 'bank',
	nemesis: 'coup-crash',
	concurrency: 20,
	rate: 100,
	time: '10s',
	pace: 'progress',
	recovery: '10s',
	operationTimeout: '5s',
	nodes: 3,
	seed: 2077,
} as const;

it('allows lock timeouts that stay frequent after a crash', async () => {
	const { verdict } = await run(test);
	expect(verdict.valid).toBe(true);
	expect(verdict.checkers['recovery']?.remark).toMatch(/Allowed: errors of read without end/);
});

it('does not allow a lock that is never released', async () => {
	const { release } = LockTable.prototype;
	let releases = 0;
	const leaky = vi.spyOn(LockTable.prototype, 'release').mockImplementation(function (this: LockTable, tx) {
		if (++releases % 500 !== 0) release.call(this, tx);
	});
	onTestFinished(() => leaky.mockRestore());
	expect((await run(test)).verdict.valid).toBe(false);
});
