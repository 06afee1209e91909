import type { OperationTable } from '../../table/operations.ts';
import { illegal, type Monitor, type MonitorDecision, type MonitorEvidence, undecided } from '../monitor.ts';
import type { RevisionDomain } from './revision-domain.ts';
import { describeAction } from './revision-evidence.ts';
import { RevisionReplay } from './revision-replay.ts';
import { rowsByRevision, type StatedRows } from './stated-rows.ts';

/**
 * Decides histories in which every reply contains a revision: O(n) if all changes were acknowledged.
 *
 * The revisions determine the order of all operations, except of those that only read the same revision, and these
 * commute. So one pass in this order decides: each operation must be possible where its revision puts it, and must not
 * have returned before one with a smaller revision was invoked. A revision that no reply explains was created by a
 * crashed operation. If several can have created it, the monitor tries them, and gives up after a number of steps.
 */
export function revisionMonitor<State>(domain: RevisionDomain<State>): Monitor {
	return {
		decide(table, initial) {
			const rows = rowsByRevision(table, domain.model);
			if (rows === undefined) return undecided('an answer states no revision');
			return findOvertaken(table, rows, domain) ?? new RevisionReplay(table, rows, domain).decide(initial as State);
		},
	};
}

/** Finds an operation that was invoked after another one had returned a higher revision. */
function findOvertaken<State>(
	table: OperationTable,
	rows: StatedRows,
	domain: RevisionDomain<State>,
): MonitorDecision | undefined {
	for (const revision of rows.revisions) {
		const passed = rows.returnAbove(revision);
		const late = (rows.at.get(revision) ?? []).find((row) => table.invoked[row]! > passed);
		if (late !== undefined) return illegal(() => overtakenEvidence(table, rows, domain, { late, revision }));
	}
	return undefined;
}

function overtakenEvidence<State>(
	table: OperationTable,
	rows: StatedRows,
	domain: RevisionDomain<State>,
	{ late, revision }: { readonly late: number; readonly revision: number },
): MonitorEvidence {
	const [by, higher] = rows.revisions
		.filter((one) => one > revision)
		.flatMap((one) => (rows.at.get(one) ?? []).map((row) => [row, one] as const))
		.reduce((a, b) => (table.completed[b[0]]! < table.completed[a[0]]! ? b : a));
	return {
		rows: [late, by],
		kind: 'revision-went-back',
		sentence:
			`${describeAction(table, rows, domain, late)} returned revision ${revision}, ` +
			`after ${describeAction(table, rows, domain, by)} had returned revision ${higher}.`,
	};
}
