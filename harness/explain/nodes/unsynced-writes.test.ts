import { describe, expect, it } from 'vitest';
import { History } from '../../model/index.ts';
import type { TrackedTraceRow } from './change-tracker.ts';
import { UnsyncedWriteDetector } from './unsynced-writes.ts';

const ms = 1e6;
const change = History.of([
	{ time: 10 * ms, process: 0, type: 'invoke', f: 'write', key: 'x', value: 996 },
	{ time: 20 * ms, process: 0, type: 'ok', f: 'write', key: 'x', value: 996 },
]).operation(0);

const write = (time: number, node = 'n1'): TrackedTraceRow => ({
	time: time * ms,
	kind: 'append',
	node,
	file: 'log.aof#3',
});
const lost = (time: number, detail: number, node = 'n1'): TrackedTraceRow => {
	return { time: time * ms, kind: 'lost', node, file: 'log.aof#3', detail };
};
const killed = (time: number, node = 'n1'): TrackedTraceRow => ({ time: time * ms, kind: 'kill', node });
const inFile = (time: number, text: string, file = 'log.aof#3'): TrackedTraceRow => {
	return { ...write(time), file, detail: { at: 0, base64: Buffer.from(text).toString('base64') } };
};
const reply: readonly TrackedTraceRow[] = [
	{ time: 18 * ms, kind: 'send', src: 'n1', dest: 'c0' },
	{ time: 20 * ms, kind: 'deliver', src: 'n1', dest: 'c0' },
];

function read(...rows: readonly TrackedTraceRow[]): UnsyncedWriteDetector {
	const writes = new UnsyncedWriteDetector(change);
	for (const row of rows) writes.read(row);
	return writes;
}

function told(...rows: readonly TrackedTraceRow[]): string | undefined {
	return read(...rows).describe();
}

it('says that a node acknowledged a change before it had synced a file', () => {
	const text = 'n1 acknowledged 996 before it had synced log.aof; its power failed 40 ms later.';
	expect(told(write(12), ...reply, lost(58, 1))).toBe(text);
	expect(told(write(12), ...reply, write(30), lost(58, 2))).toBe(text);
});

it('blames the disk if it had reported a sync that did not happen', () => {
	const sync = (time: number, kind: string, file = 'log.aof#3,names'): TrackedTraceRow => {
		return { time: time * ms, kind, node: 'n1', file, detail: 7 };
	};
	const text =
		'n1 acknowledged 996 after its disk had reported log.aof as synced, which was not true; its power failed 40 ms later.';
	const synced = [write(12), sync(13, 'sync'), sync(15, 'synced')];
	expect(told(...synced, ...reply, lost(58, 1))).toBe(text);
	expect(read(...synced, ...reply, lost(58, 1)).steps()[0]?.text).toBe(
		'n1 writes to log.aof, and its disk only says that it is synced',
	);
	const other = [write(12), sync(13, 'sync', 'other#1'), sync(15, 'synced', 'other#1')];
	expect(told(...other, ...reply, lost(58, 1))).toMatch('before it had synced log.aof');
});

it('names a failed sync that the node ignored, unless it wrote and synced the value again', () => {
	const failed = [inFile(12, '996'), { ...lost(14, 1), detail: 'EIO: a write failed' }];
	expect(told(...failed, ...reply, killed(58))).toMatch('A sync of log.aof returned EIO before n1 acknowledged 996');
	expect(read(...failed, ...reply).steps()).toMatchObject([
		{ time: 14 * ms, text: 'a sync of log.aof on n1 returns EIO' },
	]);
	const sync = (time: number, kind: string): TrackedTraceRow => ({ ...lost(time, 7), kind });
	expect(told(...failed, inFile(15, '996'), sync(16, 'sync'), sync(17, 'synced'), ...reply)).toBeUndefined();
});

it('says that a node had not written the change at all, or only later', () => {
	const never = 'n1 acknowledged 996 before it had written it to its disk; it crashed 40 ms later.';
	expect(told(...reply, killed(58))).toBe(never);
	// A packet that only closes the connection is not a reply.
	const end = { time: 19 * ms, kind: 'send', src: 'n1', dest: 'c0', body: { kind: 'fin', seq: 7 } };
	expect(told(...reply, end, killed(58))).toBe(never);
	const later = 'n1 acknowledged 996 before it had written it to log.aof; its power failed 40 ms later.';
	expect(told(...reply, inFile(30, 'add 996'), killed(58), lost(58, 1))).toBe(later);
	expect(told(...reply, inFile(30, 'add 9961'), killed(58), lost(58, 1))).toBeUndefined();
	expect(told(write(12, 'n2'), ...reply, killed(58))).toBeUndefined();
});

it('tells the write that had the value, and its loss', () => {
	const other = { ...lost(58, 1), file: 'other#1' };
	const rows = [inFile(11, 'x', 'other#1'), inFile(12, 'add 996'), ...reply, inFile(30, 'add 7'), other, lost(58, 2)];
	expect(
		read(...rows)
			.steps()
			.map(({ time, text }) => `${time / ms} ${text}`),
	).toEqual([
		'12 n1 writes 996 to log.aof, and does not sync it',
		'58 n1 loses 2 unsynced writes to log.aof, 996 among them',
	]);
	expect(told(...rows)).toContain('before it had synced log.aof');
	expect(
		read(write(12), ...reply, lost(58, 1))
			.steps()
			.map(({ text }) => text),
	).toEqual(['n1 writes to log.aof, and does not sync it', 'n1 loses 1 unsynced write to log.aof']);
});

describe('of a change that was on the disk', () => {
	const sync = (time: number, kind: string): TrackedTraceRow => {
		return { time: time * ms, kind, node: 'n1', file: 'store.db#4', detail: 7 };
	};
	const synced = [inFile(12, 'add 996', 'store.db#4'), sync(13, 'sync'), sync(15, 'synced')];

	it('says that a removal was not synced, as by SQLite, which commits by removing its journal', () => {
		const removal = { ...write(16), file: 'names', detail: { unlink: 'store.db-journal', in: 996 } };
		const rows = [...synced, removal, ...reply, inFile(30, 'add 996')];
		const text =
			'n1 acknowledged 996 before it had synced the removal of store.db-journal; its power failed 40 ms later.';
		expect(told(...rows, lost(58, 1), { ...lost(58, 1), file: 'names' })).toBe(text);
		expect(told(...rows, { ...lost(58, 1), file: 'names' }, lost(58, 1))).toBe(text);
	});

	it('does not say that it was acknowledged too early if another write was lost', () => {
		expect(told(...synced, write(16), ...reply, lost(58, 1))).toBe(
			'n1 had synced 996, but its power failed 40 ms later, and it lost an unsynced write to log.aof.',
		);
	});

	it('says that the file was written again', () => {
		const rows = [...synced, ...reply, inFile(30, 'add 996 7', 'store.db#4'), { ...lost(58, 1), file: 'store.db#4' }];
		expect(told(...rows)).toBe(
			'n1 had synced 996, but then wrote store.db again; its power failed before it had synced that.',
		);
	});
});

it.each([
	['later writes were lost alone', [write(12), ...reply, write(30), lost(58, 1)]],
	['another node lost them', [write(12, 'n2'), ...reply, lost(58, 1, 'n2')]],
	['the power had failed before the reply', [write(12), lost(15, 1), ...reply]],
	['nothing was lost', [write(12), ...reply]],
	['a sync failed', [write(12), ...reply, { ...lost(58, 1), detail: 'EIO: a write failed' }]],
] as const)('says nothing if %s', (_, rows) => {
	expect(told(...rows)).toBeUndefined();
});
