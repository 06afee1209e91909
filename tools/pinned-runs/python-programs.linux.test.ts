import { deployed } from '../../harness/controller/drive/faults/fixtures/deployed.ts';
import { ask, ledger } from '../../harness/controller/drive/faults/fixtures/ledger.ts';
import { serverWith } from '../../harness/controller/recover/fixtures/systems.ts';
import type { ActionContext } from '../../harness/model/index.ts';
import { python } from '../../harness/runtimes/simulation/linux/fixtures/python.ts';
import type { System, TestDefinition } from '../../index.ts';
import { describedService } from '../../systems/index.ts';
import { jobs, journal } from './fixtures/servers.ts';
import { obstaclesTo, pathOf } from './host.ts';
import { ran } from './outcomes.ts';
import { pin } from './pin.ts';

const host = obstaclesTo([python], ['python3.11-minimal']);
const test = (system: System, schedule?: string, more: Partial<TestDefinition> = {}) =>
	ran({ system, ...(schedule && { schedule }), ...more });

const powerFailure = 'at 1s crash-lost n1 for 100ms';
const counter = (mode: string) => {
	const script = pathOf('harness/controller/recover/fixtures/counter.py');
	return serverWith(mode, { program: { command: () => [python, '-IS', script, mode] } });
};
const killAtCount = 'when n1 reaches "serving create count": kill';

pin(
	'recovery',
	{
		correct: test(serverWith('correct'), powerFailure),
		'a start that hangs': test(serverWith('hangs'), powerFailure),
		'a start that hangs once': test(serverWith('hangs-once'), powerFailure),
		'an operation that never works again': test(serverWith('half-broken'), powerFailure),
		'status 401 after the restart': test(serverWith('forgets-sessions'), powerFailure),
		'15 s without a limit': test(serverWith('slow'), powerFailure),
		'15 s with a limit of 5 s': test(serverWith('slow'), powerFailure, { recoveryLimit: '5s', recovery: '1s' }),
		'no success after a kill': test(counter('empty-count'), killAtCount),
		'no success without the kill either': test(counter('never-adds'), killAtCount),
		'an abort after ENOSPC': test(counter('aborts'), 'when n1 reaches "serving write new" 2 times: fail ENOSPC'),
	},
	host,
);

const flip = 'at 2s disk-bit-flip n1 for 100ms';
const truncate = 'at 2s disk-truncate n1 for 100ms';
const lostSync = 'at 1s disk-lost-sync n1 for 1s; at 2500ms crash-lost n1 for 100ms';
const writeError = 'at 500ms disk-write-error n1 for 2s; at 2800ms crash-lost n1 for 100ms';
const repairing = { nodeCount: 3, toleratesMinorityDamage: true };

pin(
	'damage',
	{
		'a flipped bit is served': test(journal('ignores-checksums'), flip),
		'a flipped bit is served, with hasChecksums': test(journal('ignores-checksums', { hasChecksums: true }), flip),
		'a flipped bit prevents the start': test(journal('none', { hasChecksums: true }), flip, { rate: 20 }),
		'a wipe': test(journal('none'), 'at 2s disk-wipe n1 for 100ms'),
		'a truncation': test(journal('none'), truncate),
		'a truncation that is tolerated': test(journal('none', { tolerates: ['disk-truncate'] }), truncate),
		'a truncation in a minority': test(journal('none', repairing), truncate),
		'a truncation and a wipe in a majority': test(
			journal('none', repairing),
			`at 1s disk-wipe n2 for 100ms; ${truncate}`,
		),
		'a truncation prevents the start': test(serverWith('checks-files'), 'at 1s disk-truncate n1 for 100ms'),
		'a truncation that is tolerated prevents the start': test(
			serverWith('checks-files', { tolerates: ['disk-truncate'] }),
			'at 1s disk-truncate n1 for 100ms',
			{ recoveryLimit: '5s' },
		),
		'lost syncs': test(journal('none'), lostSync),
		'lost syncs that are tolerated': test(journal('none', { tolerates: ['crash', 'disk-lost-sync'] }), lostSync),
		'write errors': test(journal('none'), writeError),
		'write errors that are ignored': test(journal('ignores-fsync'), writeError),
		'a power failure that is not tolerated': test(journal('forgets-id', { tolerates: ['pause'] }), powerFailure),
	},
	host,
);

const leap = 'at 500ms clock-leap n1 for 1s';

pin(
	'background jobs',
	{
		correct: test(jobs('none')),
		'postponed by a clock that is ahead': test(jobs('none'), leap),
		'postponed by a clock step that is tolerated': test(jobs('none', { tolerates: ['clock-step'] }), leap),
		dropped: test(jobs('drops')),
		'dropped before a clock is ahead': test(jobs('drops'), 'at 1500ms clock-leap n1 for 400ms'),
	},
	host,
);

const read = async (context: ActionContext) => ({
	data: Object.fromEntries((await ask(context, 'read')).map((number) => [number, true])),
});
const replicated = (mode: string) => ledger(mode, { nodeCount: 2, replicaData: { read } });
const backup = {
	run: (context: ActionContext) => ask(context, 'backup'),
	restore: async (_: ActionContext, numbers: unknown) => numbers as number[],
};
const backedUp = (mode: string) => ledger(mode, { actions: { backup } });

pin(
	'deployments',
	{
		'replicas that agree': test(replicated('correct'), undefined, { time: '1s' }),
		'replicas that differ': test(replicated('skips-replica'), undefined, { time: '1s' }),
		'a complete backup': test(backedUp('correct'), 'at 700ms backup'),
		'a stale backup': test(backedUp('stale-backup'), 'at 700ms backup'),
		'an action that loses data': test(ledger('compaction-drops'), 'at 1s compact n1'),
		'an upgrade that loses data': test(deployed('new-format'), 'at 2s upgrade for 100ms'),
		'a seed with stalls of connections': test(deployed(), undefined, { seed: 4, time: '1s', recovery: '1s' }),
		'a crash at a line of the log': test(deployed(), 'when store logs /saved 3$/: crash it for 100ms'),
	},
	host,
);

const library = (bug: string) => {
	const command = () => [python, '-IS', pathOf('systems/services/openapi/fixtures/library.py')];
	const program = { command, port: 8080, dataFolder: '/data', env: { BUG: bug } };
	return describedService({ name: 'library', program, description: 'served' });
};

pin(
	'control runs',
	{
		'a race that the control run does not have': test(library('unique'), undefined, {
			time: '2s',
			recovery: '100ms',
			seed: 1,
		}),
	},
	host,
);
