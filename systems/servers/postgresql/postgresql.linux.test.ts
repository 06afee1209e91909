import { expect, it } from 'vitest';
import { describeInSimulation } from '../../../harness/runtimes/fixtures/installed-server.ts';
import { explain } from '../../../library/explain.ts';
import { run } from '../../../library/run.ts';
import { everyAction, succeededIn, withDamage } from '../shared/fixtures/actions.ts';
import { withConnection } from './connection.ts';
import { postgresql } from './index.ts';

/** The index misses a row, and the sequence begins again. */
const damaged = withDamage(postgresql, ({ address, node, signal }) =>
	withConnection(address(node), signal, async (client) => {
		const setReady = (isReady: boolean) =>
			client.query(`UPDATE pg_index SET indisready = ${isReady} WHERE indexrelid = 'items_by_reversed_key'::regclass`);
		await setReady(false);
		await client.query("INSERT INTO items VALUES ('unindexed', '1')");
		await setReady(true);
		await client.query("SELECT setval('ids_id_seq', 1)");
	}),
);

describeInSimulation(postgresql, () => {
	const options = {
		system: 'postgresql',
		runtime: 'sim',
		nemesis: 'none',
		seed: '1',
		time: '3s',
		recovery: '1s',
	} as const;

	it('has serializable transactions during each action, a complete backup, and intact indexes', async () => {
		const { verdict, faults } = await run({
			...options,
			schedule: everyAction(postgresql, 200),
			time: '2200ms',
			rate: 30,
		});
		const checkers = { backups: { valid: true }, integrity: { valid: true } };
		expect(verdict).toMatchObject({ valid: true, runtime: 'sim', checkers });
		expect(succeededIn(faults)).toEqual(Object.keys(postgresql.actions!).sort());
	});

	it('has increasing ids through a power failure, and shows a sequence and an index that are damaged', async () => {
		const ids = { ...options, workload: 'ids', time: '600ms' } as const;
		expect((await run({ ...ids, schedule: 'at 300ms crash-lost for 100ms' })).verdict.valid).toBe(true);
		const { checkers } = (await run({ ...ids, system: damaged, schedule: 'at 300ms damage' })).verdict;
		expect(checkers['versions']?.valid).toBe(false);
		expect(checkers['integrity']?.anomalies[0]?.message).toMatch(/lacks matching index tuple.*items_by_reversed_key/);
	});

	it('says that a commit was answered before it was on the disk, if a power failure takes it', async () => {
		// The high rate puts many commits between the last flush of the WAL and the power failure.
		const schedule = 'at 670ms crash-lost for 100ms';
		const lossy = { workload: 'register', nodes: 1, mutant: 'synchronous-commit-off', seed: '2' } as const;
		const { verdict, story } = await explain(await run({ ...options, ...lossy, schedule, time: '800ms', rate: 300 }), {
			budget: '0s',
		});
		expect(verdict.checkers['linearizability']?.anomalies?.[0]?.missed).toBeDefined();
		expect(story?.likelyCause?.text).toMatch(/before n1 acknowledged|n1 acknowledged .* before/);
	});

	it('keeps values with thousands of rows through a power failure, and names an index that misses rows', async () => {
		const rows = { ...options, workload: 'store-rows', time: '1s' } as const;
		expect((await run({ ...rows, schedule: 'at 700ms crash-lost for 100ms' })).verdict.valid).toBe(true);
		const system = withDamage(postgresql, ({ address, node, signal }) =>
			withConnection(address(node), signal, (client) => client.query('DELETE FROM letters WHERE place > 15')),
		);
		const { checkers } = (await run({ ...rows, system, schedule: 'at 900ms damage' })).verdict;
		expect(checkers['store']?.anomalies[0]?.message).toMatch(/the first 15 bytes of .* \(read through the index/);
	});

	it('keeps a prepared transaction through a power failure', async () => {
		const schedule = 'at 300ms crash-lost for 100ms';
		const { verdict } = await run({ ...options, workload: 'store-prepared', schedule, time: '400ms' });
		expect(verdict.checkers['store']?.valid).toBe(true);
	});

	it('shows write skew under repeatable read', async () => {
		const { verdict } = await run({ ...options, mutant: 'repeatable-read' });
		expect(verdict.checkers['transactions']?.anomalies?.map(({ type }) => type)).toContain('write-skew');
	});
});
