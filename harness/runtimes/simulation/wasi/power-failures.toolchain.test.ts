import { beforeAll, describe, expect, it } from 'vitest';
import { run } from '../../../../library/run.ts';
import { compileGo, hasGo } from './fixtures/toolchains.ts';

/** The program of `fixtures/durable-set`, in each of its modes, on a node with repeated power failures. */
describe.skipIf(!hasGo)('a Go program that keeps a set in a file', () => {
	let file: string;
	beforeAll(async () => {
		file = await compileGo('durable-set');
	}, 300_000);

	async function verdicts(mode: string): Promise<readonly unknown[]> {
		const options = { system: `${file} ${mode}`, workload: 'g-set', nodes: 1, nemesis: ['crash'], time: '5s' };
		const records = [];
		for (const seed of ['1', '2', '3']) records.push(await run({ ...options, seed }));
		return records.map(({ verdict }) => verdict.valid);
	}

	it('loses nothing if it syncs the file before it replies', async () => {
		expect(await verdicts('sync')).toEqual([true, true, true]);
	});

	const runWith = (schedule: string, mode = 'sync') =>
		run({ system: `${file} ${mode}`, workload: 'g-set', nodes: 1, schedule, time: '3s', seed: '1' });

	it.each(['at 0s disk-full n0 for 1s', 'at 500ms disk-write-error n0 for 1s'])(
		'exits at the error, and loses nothing in a later power failure: %s',
		async (fault) => {
			const { valid, operations } = (await runWith(`${fault}; at 2s crash-lost n0 for 100ms`)).verdict;
			expect(valid).toBe(true);
			expect(operations.info).toBeGreaterThan(0);
		},
	);

	it.each(['disk-bit-flip', 'disk-truncate'])('reads the damage of %s, and is not accused', async (fault) => {
		const { valid, checkers } = (await runWith(`at 2s ${fault} n0 for 100ms`)).verdict;
		expect(valid).toBe('unknown');
		expect(Object.values(checkers).map(({ reason }) => reason)).toContainEqual(
			expect.stringContaining('does not promise to survive'),
		);
	});

	it.each(['no-sync', 'replace'])('loses acknowledged elements in the mode %s', async (mode) => {
		expect((await runWith('every 500ms crash-lost n0 for 100ms', mode)).verdict.valid).toBe(false);
	});
});
