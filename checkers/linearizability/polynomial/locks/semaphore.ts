import type { Numbering } from '../../table/numbering.ts';
import { CRASHED, type OperationTable } from '../../table/operations.ts';
import { describeRow } from '../describe-row.ts';
import { functionCodes } from '../function-codes.ts';
import { withLocalIds } from '../local-ids.ts';
import { illegal, type Monitor, type MonitorDecision, NONE, ok, undecided } from '../monitor.ts';
import { type Timeline, timelineOf } from '../timeline.ts';

/**
 * The time from an acquire to its release. The permit was certainly held in the gaps `from` to `to`, if there are
 * any.
 */
interface Hold {
	readonly acquire: number;
	/** `NONE` if it was never released. */
	readonly release: number;
	readonly from: number;
	readonly to: number;
}

/**
 * `acquire` and `release` by named holders, each of whom runs one operation at a time: O(n log n). With one permit it
 * is a lock with an owner.
 *
 * Every acquire belongs to the next release of its holder. Between the return of the acquire and the invocation of
 * the release, the permit was certainly held. If each acquire takes effect at its end and each release at its
 * beginning, the permit is held only then. So the semaphore is linearizable if and only if the number of permits that
 * are certainly held never exceeds the limit. A crashed acquire can be ignored if its holder did nothing afterwards.
 */
export const semaphoreMonitor: Monitor = {
	decide(table, initial) {
		const codes = functionCodes(table, ['acquire', 'release']);
		if (codes === undefined) return undecided('it has other operations than acquire and release');
		const { permits, holders } = initial as { readonly permits: number; readonly holders: readonly string[] };
		if (holders.length > 0) return undecided('permits are initially held');
		if (table.input.some((id) => table.values.value(id) === null)) return undecided('its permits have no holders');
		const timeline = timelineOf(table);
		const holds = pairUp(table, codes, timeline);
		return Array.isArray(holds) ? decide(table, holds, permits, timeline) : (holds as MonitorDecision);
	},
};

function pairUp(table: OperationTable, codes: Uint8Array, timeline: Timeline): Hold[] | MonitorDecision {
	const { invoked, completed, end } = timeline;
	return withLocalIds(table.values, (ids) => {
		if (!isSequential(table, ids, timeline)) {
			return undecided('a holder starts an operation before its previous one has returned');
		}
		/** Indexed by holder: its last operation so far. */
		const last: number[] = [];
		const holds: Hold[] = [];
		for (let row = 0; row < table.length; row++) {
			const holder = ids.of(table.input[row]!);
			const before = last[holder] ?? NONE;
			const isAcquire = codes[table.f[row]!] === 0;
			const wasAcquire = before !== NONE && codes[table.f[before]!] === 0;
			if (isAcquire === wasAcquire) {
				if (table.completed[row] === CRASHED) continue;
				return illegal(() => ({
					rows: [...(before === NONE ? [] : history(table, before)), row],
					sentence: misuse(table, row, isAcquire),
				}));
			}
			last[holder] = row;
			if (!isAcquire) {
				holds.push({
					acquire: before,
					release: row,
					from: completed[before]!,
					to: invoked[row]! - 1,
				});
			}
		}
		for (const row of last) {
			if (row === undefined || codes[table.f[row]!] !== 0 || table.completed[row] === CRASHED) continue;
			holds.push({ acquire: row, release: NONE, from: completed[row]!, to: end });
		}
		return holds;
	});
}

/** Whether every holder runs one operation at a time, and none after a crashed one. */
function isSequential({ length, input }: OperationTable, ids: Numbering, { invoked, completed }: Timeline): boolean {
	const returned = new Int32Array(length).fill(NONE);
	for (let row = 0; row < length; row++) {
		const holder = ids.of(input[row]!);
		if (returned[holder]! > invoked[row]!) return false;
		returned[holder] = completed[row]!;
	}
	return true;
}

/** The last operations of a holder up to this one. */
function history(table: OperationTable, until: number): number[] {
	const rows: number[] = [];
	for (let row = 0; row <= until; row++) if (table.input[row] === table.input[until]) rows.push(row);
	return rows.slice(-2);
}

function misuse(table: OperationTable, row: number, isAcquire: boolean): string {
	return `${describeRow(table, row)} succeeded although this holder ${isAcquire ? 'already held a permit' : 'held no permit'}.`;
}

function decide(table: OperationTable, holds: readonly Hold[], permits: number, { end }: Timeline): MonitorDecision {
	const changes = new Int32Array(end + 2);
	for (const { from, to } of holds) {
		changes[from] = changes[from]! + 1;
		changes[to + 1] = changes[to + 1]! - 1;
	}
	let held = 0;
	for (let gap = 0; gap <= end; gap++) {
		held += changes[gap]!;
		if (held <= permits) continue;
		return illegal(() => {
			const together = holds.filter(({ from, to }) => from <= gap && to >= gap).slice(-permits - 1);
			const rows = together.flatMap(({ acquire, release }) => (release === NONE ? [acquire] : [acquire, release]));
			const names = together.map(({ acquire }) => describeRow(table, acquire));
			return {
				rows,
				sentence: `${names.join(', ')} held permits at the same time, but there ${permits === 1 ? 'is only 1 permit' : `are only ${permits} permits`}.`,
			};
		});
	}
	return ok;
}
