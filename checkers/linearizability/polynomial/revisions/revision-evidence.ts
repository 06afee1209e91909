import { inconsistent } from '../../model.ts';
import type { OperationTable } from '../../table/operations.ts';
import { describeRow } from '../describe-row.ts';
import type { MonitorEvidence } from '../monitor.ts';
import type { RevisionDomain } from './revision-domain.ts';
import type { StatedRows } from './stated-rows.ts';

/** A dead end: no operation can have created this revision from this state, or another operation contradicts it. */
export interface RevisionDeadEnd<State> {
	readonly revision: number;
	readonly before: State;
	/** Crashed operations that created earlier revisions. */
	readonly used: ReadonlySet<number>;
}

/**
 * The proof that no order exists.
 *
 * @param from the first revision that several operations can have created. All revisions before it have only one state,
 * so the proof needs no earlier operations.
 * @param deepest the dead end with the highest revision
 */
export function evidenceOf<State>(
	table: OperationTable,
	rows: StatedRows,
	domain: RevisionDomain<State>,
	{ from, deepest }: { readonly from: RevisionDeadEnd<State>; readonly deepest: RevisionDeadEnd<State> },
): MonitorEvidence {
	const stated = rows.revisions.filter((revision) => revision >= from.revision);
	const until = stated.find((revision) => revision >= deepest.revision) ?? deepest.revision;
	const involved = stated.filter((revision) => revision <= until).flatMap((revision) => rows.at.get(revision) ?? []);
	const end = involved.reduce((latest, row) => Math.max(latest, table.completed[row]!), -1);
	const crashed = rows.crashed.filter((row) => !from.used.has(row) && table.invoked[row]! < end);
	const sentence = until === deepest.revision ? contradiction : missingRevision;
	return {
		rows: [...involved, ...crashed],
		before: { state: from.before },
		...sentence(table, rows, domain, { ...deepest, revision: until }),
	};
}

type Sentence = Pick<MonitorEvidence, 'sentence' | 'kind'>;

function contradiction<State>(
	table: OperationTable,
	rows: StatedRows,
	domain: RevisionDomain<State>,
	{ revision, before }: RevisionDeadEnd<State>,
): Sentence {
	const { model, explain } = domain;
	const stating = rows.at.get(revision)!;
	const step = (state: State, row: number) => model.step(state, rows.operation(row));
	const maker = stating.find(
		(row) => step(before, row) !== inconsistent && model.isReadOnly?.(rows.operation(row)) !== true,
	);
	const made = maker === undefined ? before : (step(before, maker) as State);
	const failing = stating.find((row) => row !== maker && step(made, row) === inconsistent) ?? stating[0]!;
	const { because, ...kind } = explain?.(rows.operation(failing), made) ?? {};
	const state = model.describe?.(made) ?? JSON.stringify(made);
	return {
		...kind,
		sentence: `${describeAction(table, rows, domain, failing)} ${because ?? `is impossible after the state ${state}`}.`,
	};
}

function missingRevision<State>(
	table: OperationTable,
	rows: StatedRows,
	domain: RevisionDomain<State>,
	{ revision, before }: RevisionDeadEnd<State>,
): Sentence {
	const [row] = rows.at.get(revision) as readonly [number];
	const missing = (domain.model.revisions?.of(before) as number) + 1;
	const action = describeAction(table, rows, domain, row);
	return { sentence: `${action} returned revision ${revision}, but no operation can have made revision ${missing}.` };
}

/** `client 3's read of a` */
export function describeAction<State>(
	table: OperationTable,
	rows: StatedRows,
	{ describe }: RevisionDomain<State>,
	row: number,
): string {
	if (describe === undefined) return describeRow(table, row);
	return `client ${table.processes[table.invoked[row]!]}'s ${describe(rows.operation(row))}`;
}
