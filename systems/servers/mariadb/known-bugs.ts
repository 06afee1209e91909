import type { Anomaly, BugEvidence, KnownBug } from '../../../harness/model/index.ts';
import { isPowerFailure } from '../../../harness/model/index.ts';
import { failedStartWith } from '../shared/failed-start.ts';
import { lostAfterFailedSync, periodsAfterFailedSync } from '../shared/failed-sync.ts';
import { hasReadBeforeLog } from './early-read.ts';

export const mariadbBugs: readonly KnownBug[] = [
	{
		title: 'a power failure brings back the old definition of an altered table',
		link: 'https://jira.mariadb.org/browse/MDEV-20677',
		explains: hasOldDefinition,
	},
	{
		title: 'a power failure brings back the old log after the log was resized',
		link: 'docs/bugs-found.md#bugs-of-one-node',
		explains: failedStartWith(/InnoDB: Resiz(ed|ing redo) log/, /log sequence number \d+ is in the future/),
	},
	{
		title: 'the server loses later commits in a power failure after a sync of its log has failed',
		link: 'docs/bugs-found.md#bugs-of-one-node',
		explains: hasGapInLog,
	},
	{
		title: 'a checkpoint drops the log of a page that was written during a sync of its file',
		link: 'docs/bugs-found.md#bugs-of-one-node',
		explains: isCorruptAfterCheckpoint,
	},
	{
		title: 'the recovery deletes the file of a rebuilt table after a rename has failed',
		link: 'docs/bugs-found.md#bugs-of-one-node',
		explains: lacksFileAfterRollback,
	},
	{
		title: 'the recovery fails after a power failure has undone the renames of a rebuilt table',
		link: 'docs/bugs-found.md#bugs-of-one-node',
		explains: hasLostRenames,
	},
	{
		title: 'a client reads a commit before it is in the log, and a crash loses that commit',
		link: 'docs/bugs-found.md#bugs-of-one-node',
		explains: hasReadBeforeLog,
	},
];

/** The recovery ends at the gap. It refuses to start if a checkpoint shows that the log was longer. */
function hasGapInLog(anomaly: Anomaly, run: BugEvidence): boolean {
	const log = /\/ib_logfileN$/;
	const endsEarly = failedStartWith(/InnoDB: The log was only scanned up to/);
	if (endsEarly(anomaly, run)) return periodsAfterFailedSync(log, run.faults).length > 0;
	return lostAfterFailedSync(log)(anomaly, run);
}

function lacksFileAfterRollback({ type }: Anomaly, { logs }: BugEvidence): boolean {
	const signs = [
		/(prevents renaming|Cannot rename) file '\S+\.ibd' to '\S+#sql-alter/,
		/\.ibd' because the source file does not exist|Tablespace \d+ was not found at/,
	];
	const isLogged = [...logs().values()].some((lines) => signs.every((sign) => lines.some((line) => sign.test(line))));
	return ['failed-action', 'failed-start', 'node-crashed'].includes(type) && isLogged;
}

function hasLostRenames(anomaly: Anomaly, run: BugEvidence): boolean {
	const faults = run.faults.map(({ fault }) => fault);
	const rebuild = faults.findIndex((one) => one.kind === 'action' && ['optimize', 'alter-table'].includes(one.name));
	const lacksName = failedStartWith(/InnoDB: Missing FILE_CREATE, FILE_DELETE or FILE_MODIFY/);
	return rebuild !== -1 && faults.slice(rebuild).some(isPowerFailure) && lacksName(anomaly, run);
}

/** An error that was injected into a file of InnoDB would be another cause, unless it has only kept the file from growing. */
function isCorruptAfterCheckpoint(anomaly: Anomaly, run: BugEvidence): boolean {
	const failedCalls = run.faults.flatMap(({ fault }) => (fault.kind === 'syscall-error' ? fault.at : []));
	if (failedCalls.some(({ call, target }) => call !== 'allocate' && /\/ib(data|_logfile)N$|\.ibd$/.test(target)))
		return false;
	const files = run.faults.flatMap(({ lostDuringSync = [] }) => lostDuringSync);
	const isCorrupt = failedStartWith(/InnoDB: .*(is corrupted|Data structure corruption|Assertion failure)/);
	return files.some((file) => /(^ibdata\d+|\.ibd)#/.test(file)) && isCorrupt(anomaly, run);
}

function hasOldDefinition({ type }: Anomaly, { faults, logs }: BugEvidence): boolean {
	const hasLostPower = faults.some(({ fault }) => isPowerFailure(fault));
	const mismatch = /user defined columns in InnoDB|indexes inside InnoDB, which is different/;
	const isLogged = [...logs().values()].flat().some((line) => mismatch.test(line));
	return ['failed-action', 'failed-start', 'no-recovery', 'corrupt-storage'].includes(type) && hasLostPower && isLogged;
}
