import { expect, it } from 'vitest';
import { type FaultEvent, History } from '../../../harness/model/index.ts';
import { mariadbBugs } from './known-bugs.ts';

const errorAt = (target: string, call: 'allocate' | 'rename' | 'sync' | 'write' = 'write'): FaultEvent['fault'] => ({
	kind: 'syscall-error',
	nodes: ['n1'],
	error: 'EIO',
	at: { phase: 'serving', call, target, occurrence: 1 },
});
const power = { kind: 'crash', nodes: ['n1'], unsynced: 'lost' } as const;
const faultsByName: Readonly<Record<string, Pick<FaultEvent, 'fault' | 'lostDuringSync'>>> = {
	power: { fault: power },
	'power during a sync of pages': { fault: power, lostDuringSync: ['ibdata1#11'] },
	'power during a sync of the log': { fault: power, lostDuringSync: ['ib_logfile0#12'] },
	'an error of InnoDB': { fault: errorAt('server/ibdataN') },
	'an error of a table': { fault: errorAt('server/test/items.ibd') },
	'a failed allocation': { fault: errorAt('server/ibdataN', 'allocate') },
	'a failed sync of the log': { fault: errorAt('server/ib_logfileN', 'sync') },
	'a failed rename of a definition': { fault: errorAt('server/test/items.frm', 'rename') },
	'an error of Aria': { fault: errorAt('server/aria_log_control') },
	optimize: { fault: { kind: 'action', name: 'optimize', nodes: ['n1'] } },
	alter: { fault: { kind: 'action', name: 'alter-table', nodes: ['n1'] } },
	kill: { fault: { kind: 'crash', nodes: ['n1'] } },
};
const faultsNamed = (names: string): readonly FaultEvent[] =>
	names.split(', ').map((name, id) => ({ time: id, type: 'inject', id, nemesis: name, ...faultsByName[name]! }));
const corrupt = "[ERROR] InnoDB: File './ibdata1' is corrupted";
const mismatch = 'Table test/items contains 3 user defined columns in InnoDB, but 2 columns in MariaDB';
const failedRename = "InnoDB: Full disk prevents renaming file './test/items.ibd' to './test/#sql-alter-55e-7.ibd'";
const missingFile = 'InnoDB: Tablespace 8 was not found at ./test/items.ibd.';
const missingName = 'InnoDB: Missing FILE_CREATE, FILE_DELETE or FILE_MODIFY before FILE_CHECKPOINT for tablespace 6';
const takenName =
	"InnoDB: Cannot rename './test/#sql-alter-5a8-63.ibd' to './test/items.ibd' because the target file exists.";
const shortLog =
	'InnoDB: The log was only scanned up to 57195, while the current LSN at the time of the latest checkpoint';

it.each([
	['power', [corrupt], undefined],
	['power during a sync of pages', [corrupt], 'a checkpoint'],
	['power during a sync of pages', [], undefined],
	['an error of Aria, power during a sync of pages', [corrupt], 'a checkpoint'],
	['a failed allocation, power during a sync of pages', [corrupt], 'a checkpoint'],
	['an error of InnoDB, power during a sync of pages', [corrupt], undefined],
	['an error of a table, power during a sync of pages', [corrupt], 'a checkpoint'],
	['power during a sync of the log', [corrupt], undefined],
	['kill', [corrupt], undefined],
	['power', [mismatch], 'old definition'],
	['kill', [mismatch], undefined],
	['a failed rename of a definition', [mismatch], 'keeps its old definition'],
	['a failed rename of a definition', [corrupt], undefined],
	['an error of a table', [mismatch], undefined],
	['kill', [failedRename, missingFile], 'a rename has failed'],
	['kill', [missingFile], undefined],
	['a failed sync of the log, kill, power', [shortLog], 'a sync of its log has failed'],
	['power, a failed sync of the log, kill', [shortLog], undefined],
	['a failed sync of the log, kill, power', [], undefined],
	['optimize, power', [missingName], 'undone the renames'],
	['optimize, power', [takenName], 'undone the renames'],
	['optimize, kill', [missingName], undefined],
	['power, optimize', [missingName], undefined],
])('explains a failed start after "%s" with the log %j by: %s', (names, lines, title) => {
	const faults = faultsNamed(names);
	const anomaly = { type: 'failed-start', message: '', operations: [], at: { timeNanos: 0, node: 'n1' } };
	const run = { workload: 'register', history: History.of([]), faults, logs: () => new Map([['n1', lines]]) };
	const bug = mariadbBugs.find(({ explains }) => explains(anomaly, run));
	expect(bug?.title).toEqual(title && expect.stringContaining(title));
});

it.each([
	['alter, power', "1146 Table 'test.items' doesn't exist", true],
	['alter, power', "Table '`test`.`items`' already exists", true],
	['alter, power', 'no answer within 2000 ms', false],
	['alter, kill', "1146 Table 'test.items' doesn't exist", false],
	['power, alter', "1146 Table 'test.items' doesn't exist", false],
])('takes an outage after "%s" with "%s" for a lost definition: %s', (names, message, isKnown) => {
	const run = { workload: 'register', history: History.of([]), faults: faultsNamed(names), logs: () => new Map() };
	expect(mariadbBugs.some(({ explains }) => explains({ type: 'no-recovery', message, operations: [] }, run))).toBe(
		isKnown,
	);
});

it.each([
	['corrupt-storage', true],
	['no-recovery', true],
	['no-progress', true],
	['lost-write', false],
])('takes %s for a symptom of a deleted file: %s', (type, isKnown) => {
	const logs = () => new Map([['n1', [failedRename, missingFile]]]);
	const run = { workload: 'register', history: History.of([]), faults: [], logs };
	expect(mariadbBugs.some(({ explains }) => explains({ type, message: '', operations: [] }, run))).toBe(isKnown);
});

it.each([
	[2, true],
	[4, false],
])('takes a crash at %i s for that of an aborted start at 2 s: %s', (seconds, isKnown) => {
	const lines = [
		'1000.000 ms Starting MariaDB',
		'2000.000 ms mariadbd(_ZN17Master_info_indexD1Ev+0x18)',
		'3000.000 ms Starting MariaDB',
	];
	const anomaly = { type: 'node-crashed', message: '', operations: [], at: { timeNanos: seconds * 1e9, node: 'n1' } };
	const run = { workload: 'register', history: History.of([]), faults: [], logs: () => new Map([['n1', lines]]) };
	expect(mariadbBugs.some(({ explains }) => explains(anomaly, run))).toBe(isKnown);
});
