import type { Operation } from '../../../harness/model/index.ts';
import type { AnomalyCollector } from '../../shared/anomaly-collector.ts';
import { same } from '../../shared/canonical.ts';
import { type MonotonicRow, type Observation, tableOf } from './observations.ts';
import { compareTimes } from './timestamps.ts';

/**
 * Checks reads of a table whose rows are sorted by time. Values must rise with the time (`order-against-time`), and no value occurs
 * twice (`duplicated-element`). A row that an operation returned before the read began must be there (`lost-element`).
 */
export function judgeTables(
	tables: readonly Operation[],
	observations: readonly Observation[],
	collector: AnomalyCollector,
): void {
	for (const read of tables) {
		const rows = tableOf(read)!;
		judgeOrder(read, rows, collector);
		const present = new Set(rows.map(({ value }) => value));
		for (const { operation, value } of observations) {
			if (operation.completed > read.invoked || present.has(value) || !same(operation.key, read.key)) continue;
			collector.add('lost-element', () => ({
				message: `Client ${read.process}'s read does not contain the row ${value}, which client ${operation.process} had seen before.`,
				operations: [operation.invoked, read.invoked],
				details: { value },
			}));
		}
	}
}

function judgeOrder(read: Operation, rows: readonly MonotonicRow[], collector: AnomalyCollector): void {
	for (const [i, row] of rows.entries()) {
		const before = rows[i - 1];
		if (before === undefined || before.value < row.value) continue;
		if (before.value === row.value) {
			collector.add('duplicated-element', () => ({
				message: `Client ${read.process}'s read contains the row ${row.value} twice.`,
				operations: [read.invoked],
				details: { value: row.value },
			}));
			continue;
		}
		const isSameTime = row.time !== undefined && before.time !== undefined && compareTimes(before.time, row.time) === 0;
		if (isSameTime) continue;
		collector.add('order-against-time', () => ({
			message: `In client ${read.process}'s read, the row ${row.value} has a later time than the greater row ${before.value}.`,
			operations: [read.invoked],
			details: { value: row.value },
		}));
	}
}
