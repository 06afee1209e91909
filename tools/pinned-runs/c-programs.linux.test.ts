import { defineStore } from '../../systems/index.ts';
import { diesOnce } from './fixtures/servers.ts';
import { obstaclesTo, useCompiled, useWorkingDirectory } from './host.ts';
import { explained, ran, replayed, shrunk, triedAtFaultPoints } from './outcomes.ts';
import { pin } from './pin.ts';

const host = obstaclesTo(['gcc-12'], ['gcc-12']);
useWorkingDirectory('stores');
const built = useCompiled({
	log: 'harness/controller/plan/steps/fixtures/log-store.c',
	snapshot: 'harness/explain/causes/fixtures/snapshot-store.c',
	file: 'tools/pinned-runs/fixtures/file-store.c',
	server: 'tools/pinned-runs/fixtures/dies-once.c',
});
type Store = 'log' | 'snapshot' | 'file';

const at = (faultPoint: string, count: number, action: string) =>
	`when n1 reaches "${faultPoint}" ${count} times: ${action}`;
const store = (name: Store, mode: string, schedule?: string) => ({
	system: `${built(name)} ${mode}`,
	workload: 'store',
	...(schedule && { schedule }),
});
const stepped = (name: Store, mode: string, schedule?: string, steps = 24) => ({
	...store(name, mode, schedule),
	steps,
});
const timed = (name: Store, mode: string, schedule: string) => ({
	...store(name, mode, schedule),
	time: '3s',
	recovery: '1s',
	rate: 20,
});

const inCompaction = at('serving sync log-store/new', 1, 'kill');
const failedSync = at('serving sync log-store/log', 5, 'fail EIO');
const lateKill = 'at 2800ms crash n1 for 100ms';

pin(
	'steps',
	{
		'no fault': ran(stepped('log', 'correct')),
		'a power failure in the first start': ran(
			stepped('log', 'correct', at('first-start rename log-store/log', 1, 'power-failure lost')),
		),
		'a kill in the shutdown': ran(stepped('log', 'correct', at('shutdown write log-store/new', 1, 'kill'))),
		'ENOSPC in a recovery': ran(stepped('log', 'correct', at('recovery write log-store/new', 1, 'fail ENOSPC'))),
		'a second kill in the recovery': ran(
			stepped('log', 'correct', `${inCompaction}; ${at('recovery sync log-store/new', 1, 'kill')}`),
		),
		'a failed sync': ran(stepped('log', 'correct', failedSync)),
		'a failed sync that is ignored': ran(stepped('log', 'ignores-sync', failedSync)),
		'a failed sync, and a restart that trusts the page cache': ran(stepped('log', 'trusts-cache', failedSync)),
		'a recovery that fails once': ran(stepped('log', 'fails-once', inCompaction)),
		'a recovery that exits': ran(stepped('log', 'exits', inCompaction)),
		'a recovery that sleeps': ran(stepped('log', 'sleeps', inCompaction)),
		'a kill before a failed assertion': ran(stepped('file', 'assertion', at('serving create busy', 1, 'kill'), 60)),
	},
	host,
);

pin(
	'a server that dies once',
	{
		'of SIGSEGV': ran({ system: diesOnce(built('server')) }),
		'of SIGSEGV, long after a pause': ran({
			system: diesOnce(built('server')),
			schedule: 'at 100ms pause n1 for 10ms',
		}),
		'with exit code 2': ran({ system: diesOnce(built('server'), 'panic') }),
	},
	host,
);

pin(
	'timed runs of stores',
	{
		'correct, with nemeses': ran({ ...store('log', 'correct'), nemesis: 'crash-lost,pause', time: '5s', rate: 10 }),
		'correct, with kills at fault points': ran({
			...store('log', 'correct'),
			nemesis: 'fault-point-kill',
			time: '2s',
			rate: 10,
		}),
		'a corrupt read before a kill': ran(timed('file', 'corrupt', lateKill)),
		'a corrupt read before a bit flip': ran(timed('file', 'corrupt', 'at 2800ms disk-bit-flip n1 for 100ms')),
		'a stale lock': ran(timed('file', 'lock', lateKill)),
		'a stale lock, after write errors without an effect': ran(
			timed('file', 'lock', `at 200ms disk-write-error n1 for 200ms; ${lateKill}`),
		),
	},
	host,
);

const afterPut = (action: string) => at('serving answer put', 2, action);

pin(
	'explains',
	{
		'no sync': explained(stepped('snapshot', 'no-sync', afterPut('power-failure lost'))),
		'a rename without a sync': explained(
			stepped('snapshot', 'renames-unsynced', at('serving answer compact', 1, 'power-failure names')),
		),
		'a lock file': explained(stepped('snapshot', 'lock-file', afterPut('kill'))),
		'a bug in the recovery': explained(stepped('snapshot', 'skips-journal', afterPut('power-failure lost'))),
		'one needed fault of three': explained({
			...timed(
				'snapshot',
				'no-sync',
				'at 200ms pause n1 for 50ms; at 400ms clock-step n1 for 50ms; at 800ms crash-lost n1 for 50ms',
			),
			time: '1s',
		}),
	},
	host,
);

const defined = (name: Store, mode: string) => defineStore({ name: mode, command: [built(name), mode] });
/** Power failures and errors at all fault points would take three times as long. */
const killed = (name: Store, mode: string) => ({
	systems: [{ ...defined(name, mode), tolerates: ['crash' as const] }],
	nemeses: ['crash-one'],
	idleNemeses: 'allowed' as const,
	time: '1s',
	recovery: '1s',
	rate: 10,
});

pin(
	'repros',
	{
		'a compaction in place': replayed('compaction-in-place.json', defined('log', 'compacts-in-place')),
	},
	host,
);

pin(
	'searches',
	{
		'shrinking a compaction in place': shrunk(
			stepped('log', 'compacts-in-place', at('serving create log-store/log', 1, 'kill')),
		),
		'kills at all fault points of a failed assertion': triedAtFaultPoints(killed('file', 'assertion')),
		'kills at fault points until a compaction in place fails': triedAtFaultPoints({
			...killed('log', 'compacts-in-place'),
			bail: true,
		}),
	},
	host,
);
