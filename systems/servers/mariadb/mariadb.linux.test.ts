import { expect, it } from 'vitest';
import { describeInSimulation } from '../../../harness/runtimes/fixtures/installed-server.ts';
import { run } from '../../../library/run.ts';
import { everyAction, succeededIn, withDamage } from '../shared/fixtures/actions.ts';
import { withConnection } from './connection.ts';
import { mariadb } from './index.ts';

/** The entry of an index is computed in another time zone than that of the check, and the sequence begins again. */
const damaged = withDamage(mariadb, (context) =>
	withConnection(context, async (connection) => {
		await connection.query('CREATE TABLE test.hours (at timestamp, hour int AS (HOUR(at)) VIRTUAL, INDEX (hour))');
		await connection.query("SET time_zone = '+05:00'");
		await connection.query("INSERT INTO test.hours (at) VALUES ('2020-01-01 12:00')");
		await connection.query('ALTER SEQUENCE test.numbers RESTART');
	}),
);

describeInSimulation(mariadb, () => {
	const options = {
		system: 'mariadb',
		runtime: 'sim',
		workload: 'set',
		seed: '1',
		time: '2s',
		recovery: '2s',
	} as const;
	const schedule = 'at 300ms optimize; at 600ms backup; at 1600ms crash-lost for 500ms';

	it('loses some acknowledged elements in a power failure if its log is synced once a second, and the same ones again', async () => {
		const judge = async () => (await run({ ...options, schedule, mutant: 'flush-log-each-second' })).verdict;
		const first = await judge();
		expect(first.checkers['set-full']?.anomalies?.[0]).toMatchObject({ type: 'lost-element' });
		expect(first.checkers['backups']?.valid).toBe(true);
		expect((await judge()).traceHash).toBe(first.traceHash);
	});

	it('has serializable transactions during each action, and intact tables', async () => {
		const mixed = { workload: 'list-append', schedule: everyAction(mariadb, 100), rate: 30, recovery: '1s' };
		const { verdict, faults } = await run({ ...options, ...mixed });
		expect(verdict).toMatchObject({ valid: true, checkers: { integrity: { valid: true } } });
		expect(succeededIn(faults)).toEqual(Object.keys(mariadb.actions!).sort());
	});

	it('has increasing ids through a power failure, and shows a sequence and an index that are damaged', async () => {
		const ids = { ...options, workload: 'ids', time: '600ms', recovery: '1s' } as const;
		expect((await run({ ...ids, schedule: 'at 300ms crash-lost for 100ms' })).verdict.valid).toBe(true);
		const { checkers } = (await run({ ...ids, system: damaged, schedule: 'at 300ms damage' })).verdict;
		expect(checkers['versions']?.valid).toBe(false);
		expect(checkers['integrity']?.anomalies[0]?.message).toMatch(/test\.hours/);
	});

	it('keeps values with thousands of rows through a kill, and names an index that misses rows', async () => {
		const rows = { ...options, workload: 'store-rows', setting: 'small-buffers', time: '1s' } as const;
		expect((await run({ ...rows, schedule: 'at 700ms crash-one for 100ms' })).verdict.valid).toBe(true);
		const system = withDamage(mariadb, (context) =>
			withConnection(context, (connection) => connection.query('DELETE FROM test.letters WHERE place > 15')),
		);
		const { checkers } = (await run({ ...rows, system, schedule: 'at 900ms damage' })).verdict;
		expect(checkers['store']?.anomalies[0]?.message).toMatch(
			/the first 15 bytes of .* \(read through the index letters/,
		);
	});

	it('forms a Galera cluster, whose members get their data by rsync', async () => {
		const short = { time: '1s', recovery: '500ms' };
		const { verdict } = await run({ system: 'galera', runtime: 'sim', schedule: 'at 200ms desync', seed: 1, ...short });
		expect(verdict.valid).toBe(true);
	});
});
