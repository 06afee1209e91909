import { expect, it } from 'vitest';
import type { ActionContext } from '../../../harness/model/index.ts';
import { describeInSimulation } from '../../../harness/runtimes/fixtures/installed-server.ts';
import { run } from '../../../library/run.ts';
import { damagedAtStart } from '../shared/fixtures/damage.ts';
import { operate } from './connection.ts';
import { nats } from './index.ts';
import { subjects } from './program.ts';

describeInSimulation(nats, () => {
	const options = { runtime: 'sim', seed: 1, nemesis: [], time: '1s', recovery: '500ms', rate: 50 } as const;

	it('keeps its registers through its actions, on all replicas and in a backup', async () => {
		const schedule = 'at 100ms purge; at 300ms delete-message; at 500ms edit-stream; at 800ms backup';
		const { verdict, faults } = await run({ ...options, system: nats, workload: 'register', schedule });
		expect(faults.filter(({ error }) => error !== undefined)).toEqual([]);
		const valid = { valid: true };
		expect(verdict).toMatchObject({ ...valid, checkers: { versions: valid, replicas: valid, backups: valid } });
	});

	it('has diverged if a replica has lost its first message', async () => {
		// A message begins with its length.
		const damage =
			'cd /data/jetstream/*G/streams/store/msgs && tail -c +$(($(od -An -tu2 -N2 1.blk) + 1)) 1.blk >cut && mv cut 1.blk && rm -f index.db';
		const system = damagedAtStart(nats, 'n3', damage);
		const { verdict } = await run({ ...options, system, schedule: 'at 700ms stop n3 for 100ms', recovery: '2s' });
		expect(verdict.checkers['replicas']?.anomalies).toMatchObject([
			{ type: 'diverged-replicas', details: { key: 'store' } },
		]);
	});

	it.each([
		['whose Raft node it has not started', '*SYS/_js_/S-*/snapshots/snap.*'],
		['that it has not created', '*SYS/_js_/S-*/snapshots/snap.* *G/streams/store/meta.inf'],
	])('does not compare a damaged replica %s', async (_, files) => {
		const system = damagedAtStart(nats, 'n3', `cd /data/jetstream && truncate -c -s -1 ${files}`);
		const schedule = 'at 500ms disk-truncate n3 for 100ms; at 1500ms stop n3 for 100ms';
		const { verdict } = await run({ ...options, system, schedule, time: '2s', recovery: '12s', rate: 10 });
		expect(verdict.checkers['replicas']).toMatchObject({ valid: true, remark: expect.stringContaining('n3 refused') });
	});

	it('may refuse connections for long after it has refused its damaged metadata', async () => {
		const system = damagedAtStart(nats, 'n3', 'truncate -c -s -1 /data/jetstream/*SYS/_js_/_meta_/snapshots/snap.*');
		const schedule = 'at 500ms disk-truncate n3 for 100ms; at 1500ms stop n3 for 100ms';
		const { verdict } = await run({ ...options, system, schedule, time: '2s', recovery: '60s', rate: 2 });
		const recovery = { remark: expect.stringContaining('n3 refused its damaged files') };
		expect(verdict).toMatchObject({ valid: true, checkers: { recovery } });
	});

	it('is judged after a power failure in the middle of an action', async () => {
		const schedule = 'when n1 reaches "serving write jetstream/$G/streams/store/meta.sum.tmp": power-failure lost';
		const { verdict, faults } = await run({ runtime: 'sim', seed: 1, system: nats, nodes: 1, steps: 10, schedule });
		expect(faults.filter(({ error }) => error !== undefined)).toMatchObject([{ fault: { name: 'edit-stream' } }]);
		expect(verdict.valid).toBe(true);
	});

	it('is accused if it stores a message twice', async () => {
		const repeat = (context: ActionContext) =>
			operate(context, (connection) => connection.jetstream().publish(`${subjects.element}.0`, '0'));
		const system = { ...nats, actions: { repeat } };
		const { verdict } = await run({ ...options, system, nodes: 1, schedule: 'at 500ms repeat' });
		expect(verdict.checkers['set-full']?.anomalies).toMatchObject([{ type: expect.stringContaining('duplicate') }]);
	});

	it('names a known bug only if the log shows its cause', async () => {
		const store = { ...options, workload: 'store', nodes: 1, time: '500ms' };
		const crash = 'at 400ms crash n1 for 10ms';
		const withoutChecksum = damagedAtStart(nats, 'n1', 'rm -f /data/jetstream/*G/streams/bucket/meta.sum');
		const known = await run({ ...store, system: withoutChecksum, schedule: crash });
		expect(known.verdict).toMatchObject({ valid: false, knownBug: { title: expect.stringContaining('checksum') } });

		const system = damagedAtStart(nats, 'n1', 'rm -rf /data/jetstream/*G/streams/bucket');
		const other = await run({ ...store, system, schedule: crash });
		expect(other.verdict.checkers['store']?.anomalies[0]?.type).toBe('lost-write');
		expect(other.verdict.knownBug).toBeUndefined();
	});

	it('is accused if its sequence numbers begin again', async () => {
		const system = damagedAtStart(nats, 'n1', 'rm -rf /data/jetstream/*G/streams/store/msgs');
		const { verdict } = await run({ ...options, system, nodes: 1, schedule: 'at 500ms crash n1 for 100ms' });
		expect(verdict.checkers['versions']?.anomalies[0]?.type).toBe('version-went-back');
	});
});
