import { expect, it, onTestFinished, vi } from 'vitest';
import { run } from '../../../library/run.ts';
import { LockTable } from '../transactions/locks.ts';
import type { TransactionId } from '../transactions/messages.ts';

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
	seed: 2078,
} as const;

it('allows lock timeouts that stay frequent after a crash', async () => {
	const { verdict } = await run(test);
	expect(verdict.valid).toBe(true);
	expect(verdict.checkers['recovery']?.remark).toMatch(/Allowed: errors of read without end/);
});

/** Nobody releases the hundredth exclusive lock of the first run. So the control runs are correct. */
function leakOneLock(): void {
	const { acquire, release } = LockTable.prototype;
	let locks = 0;
	let leak: { readonly table: LockTable; readonly tx: TransactionId } | undefined;
	vi.spyOn(LockTable.prototype, 'acquire').mockImplementation(function (this: LockTable, tx, key, mode, granted) {
		acquire.call(this, tx, key, mode, () => {
			if (mode === 'exclusive' && ++locks === 100) leak = { table: this, tx };
			granted();
		});
	});
	vi.spyOn(LockTable.prototype, 'release').mockImplementation(function (this: LockTable, tx) {
		if (leak?.table !== this || leak.tx !== tx) release.call(this, tx);
	});
	onTestFinished(() => void vi.restoreAllMocks());
}

it.each([
	['three-phase-commit', 'bank', false],
	['two-phase-commit', 'bank', false],
	['three-phase-commit', 'list-append', 'unknown'],
	['two-phase-commit', 'list-append', 'unknown'],
])('reports a lock that %s never releases in %s', async (system, workload, valid) => {
	leakOneLock();
	const { verdict } = await run({ ...test, system, workload });
	expect(verdict.checkers['recovery']?.valid).toBe(valid);
});
