import type { Anomaly, BugEvidence, KnownBug } from '../../../harness/model/index.ts';
import { isPowerFailure } from '../../../harness/model/index.ts';
import { timeOfLine } from '../../../harness/model/support/log-excerpt.ts';
import { failedStartWith } from '../shared/failed-start.ts';
import { lostAfterFailedSync, periodsAfterFailedSync } from '../shared/failed-sync.ts';
import { hasReadBeforeLog } from './early-read.ts';

const otherDefinition = /user defined columns in InnoDB|indexes inside InnoDB, which is different/;

export const mariadbBugs: readonly KnownBug[] = [
	{
		title: 'a power failure brings back the old definition of an altered table',
		link: 'https://jira.mariadb.org/browse/MDEV-20677',
		explains: hasOldDefinition,
	},
	{
		title: 'an altered table keeps its old definition after the rename of the new one has failed',
		link: 'docs/bugs-found.md#bugs-of-one-node',
		explains: hasKeptOldDefinition,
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
		title: 'a power failure after `ALTER TABLE` leaves the table without a definition',
		link: 'docs/bugs-found.md#bugs-of-one-node',
		explains: lacksDefinition,
	},
	{
		title: 'a client reads a commit before it is in the log, and a crash loses that commit',
		link: 'docs/bugs-found.md#bugs-of-one-node',
		explains: hasReadBeforeLog,
	},
	{
		title: 'the server crashes while it gives up its start after an error of `multi-master.info`',
		link: 'docs/bugs-found.md#bugs-of-one-node',
		explains: hasCrashedInAbort,
	},
];

/** The recovery ends at the gap. It refuses to start if a checkpoint shows that the log was longer. */
function hasGapInLog(anomaly: Anomaly, run: BugEvidence): boolean {
	const log = /\/ib_logfileN$/;
	const endsEarly = failedStartWith(/InnoDB: The log was only scanned up to/);
	if (endsEarly(anomaly, run)) return periodsAfterFailedSync(log, run.faults).length > 0;
	return lostAfterFailedSync(log)(anomaly, run);
}

function lacksFileAfterRollback(anomaly: Anomaly, run: BugEvidence): boolean {
	return breaksTableWith(
		/(prevents renaming|Cannot rename) file '\S+\.ibd' to '\S+#sql-alter/,
		/\.ibd' because the source file does not exist|Tablespace \d+ was not found at/,
	)(anomaly, run);
}

/** The recovery finds the old file under the table's name. What it then logs depends on the renames that its log has. */
function hasLostRenames(anomaly: Anomaly, run: BugEvidence): boolean {
	const signs = [
		/InnoDB: Missing FILE_CREATE, FILE_DELETE or FILE_MODIFY/,
		/InnoDB: Cannot rename '\S+#sql-\S+\.ibd' to '\S+' because the target file exists/,
		/InnoDB: Expected tablespace id \d+ but found/,
	];
	const isLogged = signs.some((sign) => breaksTableWith(sign)(anomaly, run));
	return isLogged && hasPowerFailureAfter(['optimize', 'alter-table'], run);
}

/** The server logs nothing. It answers that the table does not exist, and refuses to create it because its data file does. */
function lacksDefinition({ message }: Anomaly, run: BugEvidence): boolean {
	const isMissing = /Table 'test\.items' doesn't exist|Table '`test`\.`items`' already exists/.test(message);
	return isMissing && hasPowerFailureAfter(['alter-table'], run);
}

function hasPowerFailureAfter(actions: readonly string[], { faults }: BugEvidence): boolean {
	const first = faults.findIndex(({ fault }) => fault.kind === 'action' && actions.includes(fault.name));
	return first !== -1 && faults.slice(first).some(({ fault }) => isPowerFailure(fault));
}

/** An error that was injected into the same kind of file would be another cause, unless it has only kept the file from growing. */
function isCorruptAfterCheckpoint(anomaly: Anomaly, run: BugEvidence): boolean {
	const failed = run.faults.flatMap(({ fault }) =>
		fault.kind === 'syscall-error' && fault.at.call !== 'allocate' ? fault.at.target : [],
	);
	const lost = run.faults.flatMap(({ lostDuringSync = [] }) => lostDuringSync);
	const isOnlyLost = (kind: RegExp): boolean =>
		lost.some((file) => kind.test(file)) && !failed.some((file) => kind.test(file));
	const isCorrupt = failedStartWith(/InnoDB: .*(is corrupted|Data structure corruption|Assertion failure)/);
	return [/\bibdata/, /\.ibd\b/].some(isOnlyLost) && isCorrupt(anomaly, run);
}

/** The process that has crashed has logged the destructor in its stack. The times of the log are rounded. */
function hasCrashedInAbort({ type, at }: Anomaly, { logs }: BugEvidence): boolean {
	if (type !== 'node-crashed' || at?.node === undefined) return false;
	const untilCrash = (logs().get(at.node) ?? []).filter((line) => (timeOfLine(line) ?? 0) <= at.timeNanos + 1e3);
	const stack = untilCrash.slice(untilCrash.findLastIndex((line) => line.includes('Starting MariaDB')));
	return stack.some((line) => line.includes('Master_info_indexD'));
}

function hasOldDefinition(anomaly: Anomaly, run: BugEvidence): boolean {
	return run.faults.some(({ fault }) => isPowerFailure(fault)) && breaksTableWith(otherDefinition)(anomaly, run);
}

function hasKeptOldDefinition(anomaly: Anomaly, run: BugEvidence): boolean {
	const hasFailedRename = run.faults.some(
		({ fault }) => fault.kind === 'syscall-error' && fault.at.call === 'rename' && fault.at.target.endsWith('.frm'),
	);
	return hasFailedRename && breaksTableWith(otherDefinition)(anomaly, run);
}

/** Recognizes a missing or corrupt table by these errors in the log of one server. */
function breaksTableWith(...errors: readonly RegExp[]): KnownBug['explains'] {
	const types = ['failed-action', 'failed-start', 'node-crashed', 'no-recovery', 'no-progress', 'corrupt-storage'];
	return ({ type }, { logs }) =>
		types.includes(type) &&
		[...logs().values()].some((lines) => errors.every((error) => lines.some((line) => error.test(line))));
}
