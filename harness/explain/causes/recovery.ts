import { fileOf } from '../../runtimes/simulation/os/files/file-system.ts';
import type { DiskCall, DiskCrash } from '../files/disk-log.ts';
import { filesIn, shownPath } from '../files/disk-state.ts';
import { changesBefore, contentOf, type DiskEvidence, hasValue, isLog, lastRest } from './evidence.ts';

/** The first call of the next start that leaves at most this many bytes at a path. */
export function discardOf(evidence: DiskEvidence, crash: DiskCrash, path: string, size: number): DiskCall | undefined {
	return callsOfRecovery(evidence, crash).find((call) => (sizeLeftBy(call, path) ?? Infinity) <= size);
}

/**
 * The calls with which the next start destroys data that is older than the interrupted work. If the missed value is visible
 * in that data, only its files count.
 */
export function discardsOfOlderData(evidence: DiskEvidence, crash: DiskCrash): readonly DiskCall[] {
	const rest = lastRest(evidence, crash);
	const recent = new Set(changesBefore(evidence, crash).flatMap(({ order, record }) => (order > rest ? [record] : [])));
	const files = [...filesIn(crash.after).values()]
		.map(({ path, records }) => ({
			path: shownPath(path, crash.workingFolder),
			older: records.filter((record) => !recent.has(record)),
		}))
		.filter(({ path }) => !isLog(evidence, crash.node, path) && !/(lock|\.lck|\.pid)$/i.test(path));
	const { promise } = evidence;
	const holders = files.filter(({ older }) => promise && hasValue(contentOf(older), promise.operation));
	return (holders.length > 0 ? holders : files)
		.flatMap(({ path, older }) => discardOf(evidence, crash, path, fileOf(older).size - 1) ?? [])
		.sort((a, b) => a.order - b.order);
}

/** The successful calls of a node after a crash, until its first answer. */
function callsOfRecovery({ calls }: DiskEvidence, { node, order }: DiskCrash): readonly DiskCall[] {
	const later = calls.filter((call) => call.node === node && call.order > order && call.error === undefined);
	const answer = later.findIndex(({ call }) => call === 'answer');
	return answer < 0 ? later : later.slice(0, answer);
}

/** Returns undefined for a call that takes nothing from the path. */
function sizeLeftBy(call: DiskCall, path: string): number | undefined {
	if (call.call === 'rename') return call.from === path || call.path === path ? 0 : undefined;
	if (call.path !== path) return undefined;
	if (call.call === 'truncate') return call.length;
	return call.call === 'unlink' || (call.call === 'create' && call.sizeBefore) ? 0 : undefined;
}
